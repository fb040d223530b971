// Plays the lesson on network partitions, in which two stores briefly both claim to be the leader.
import { expect, test } from './scene-page.ts';

test('a partition leaves two leaders until the old one steps down', async ({ scene }) => {
  await scene.open('partition');
  for (let i = 0; i < 3; i++) await scene.next();
  await expect(scene.sentence).toContainText('still thinks it leads');
  await expect(scene.page.getByRole('button', { name: /^S\d, leader/ })).toHaveCount(2);
  await scene.toTheEnd();
  await expect(scene.page.getByRole('button', { name: /^S3, leader/ })).toBeVisible();
});
