// Plays the lesson in which the leader crashes and another store takes over.
import { expect, test } from './scene-page.ts';

test('the leader is killed, and another store takes over', async ({ scene }) => {
  await scene.open('lose-the-leader');
  await scene.next();
  await scene.next();
  await scene.says('killed');
  await expect(scene.page.getByRole('button', { name: /^S1, down/ })).toBeVisible();
  await scene.toTheEnd();
  await expect(scene.page.getByRole('button', { name: /^S2, leader/ })).toBeVisible();
});
