// Plays the lesson on split votes, in which all three stores become candidates at once.
import { expect, test } from './scene-page.ts';

test('a split vote elects nobody, and a later election succeeds', async ({ scene }) => {
  await scene.open('split-vote');
  await scene.next();
  await scene.says('all-ask');
  await expect(scene.page.locator('.figure .store-card[data-mark=candidate]')).toHaveCount(3);
  await scene.toTheEnd();
  await expect(scene.page.locator('.figure .store-card[data-mark=leader]')).toContainText('S2');
});
