// Plays the lesson on leader election from start to finish.
import { shoot } from '../support/shots.ts';
import { expect, test } from './scene-page.ts';

test('three stores elect a leader', async ({ scene }) => {
  await scene.open('elect');
  await expect(scene.sentence).toContainText('no leader yet');
  await scene.page.locator('.figure').getByRole('slider').press('End');
  await expect(scene.verdict).toContainText('differs');
  await expect(scene.page.locator('.lesson')).toContainText('Each leader took a different change.');
  await shoot(scene.page, 'elect-two-leaders');
  await scene.next();
  await scene.next();
  await expect(scene.sentence).toContainText('its own timer');
  await expect(scene.verdict).toHaveText('Nobody leads, and S1 is asking.');
  await scene.toTheEnd();
  await expect(scene.verdict).toHaveText('S1 leads. It won with 2 of 3 votes.');
});
