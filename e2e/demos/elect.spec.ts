import { expect, test } from './scene-page.ts';

test('three stores elect a leader', async ({ scene }) => {
  await scene.open('elect');
  await expect(scene.sentence).toContainText('no leader yet');
  await scene.next();
  await scene.next();
  await expect(scene.sentence).toContainText('its own timer');
  await expect(scene.verdict).toHaveText('Nobody leads, and S1 is asking.');
  await scene.toTheEnd();
  await expect(scene.verdict).toHaveText('S1 leads. It won with 2 of 3 votes.');
});
