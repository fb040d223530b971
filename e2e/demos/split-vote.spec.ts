import { expect, test } from './scene-page.ts';

test('a vote that nobody wins', async ({ scene }) => {
  await scene.open('split-vote');
  await scene.next();
  await scene.says('all-ask');
  await expect(scene.page.locator('.figure .store-card[data-mark=candidate]')).toHaveCount(3);
  await scene.toTheEnd();
  await expect(scene.page.locator('.figure .store-card[data-mark=leader]')).toContainText('S2');
});
