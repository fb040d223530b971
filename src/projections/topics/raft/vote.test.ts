import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { votesOf } from './vote.ts';

test('a replica that missed its removal counts the voters that it knows', async () => {
  const settings = { 'schedule.leader-schedule-limit': 0, 'schedule.replica-schedule-limit': 0 };
  const lab = await labOf(1, { stores: 3, settings });
  const lines = ['set-timer s1 300ms', 'wait 2s', 'isolate s3', 'remove-peer r1 s3', 'wait 5s'];
  await runAll(lab, lines);
  const { world } = lab;
  expect(world.regions[1]?.region.peers).toHaveLength(2);
  expect(votesOf(world, world.replicas['s3']![1]!)).toEqual([
    { store: 's1', state: 'none' },
    { store: 's2', state: 'none' },
    { store: 's3', state: 'has' },
  ]);
});
