import { expect, test } from './scene-page.ts';

test('the power fails everywhere', async ({ scene }) => {
  await scene.open('power-cut');
  await scene.next();
  await scene.next();
  await scene.says('dark');
  await expect(scene.page.locator('.figure .store-card[data-mark=down]')).toHaveCount(3);
  await scene.toTheEnd();
  await scene.says();
});
