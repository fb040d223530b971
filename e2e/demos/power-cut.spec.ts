// Plays the lesson in which every store loses power at once.
import { expect, test } from './scene-page.ts';

test('all stores lose power at once', async ({ scene }) => {
  await scene.open('power-cut');
  for (let step = 1; step < 5; step++) await scene.next();
  await scene.says('dark');
  await expect(scene.page.locator('.figure .store-card[data-mark=down]')).toHaveCount(3);
  await scene.toTheEnd();
  await scene.says();
});
