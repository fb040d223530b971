// Tests how the console, the derived cluster state and `why` describe a merge.

import { expect, test } from 'vitest';
import { mergedOn } from './merge.ts';
import { mapRegions } from '../cluster/region-map.ts';
import { storyOf } from '../../explanations/story/story.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';

const ids = (regions: readonly { readonly id: number }[]) => regions.map(({ id }) => id);

async function twoRegions() {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['config set leader-schedule-limit 0', 'wait 3s', 'put ann 1', 'put zoe 1']);
  await runAll(lab, ['split m', 'wait 2s']);
  const follower = ['s1', 's2', 's3'].find(
    (store) => lab.world.replicas[store]?.[1]?.role !== 'leader',
  );
  return { lab, follower: follower ?? '' };
}

test('a merged Region leaves the world at once, and does not come back with a store that missed the merge', async () => {
  const { lab, follower } = await twoRegions();
  await runAll(lab, [`pause ${follower}`, 'operator add merge-region 1001 1', 'wait 500ms']);
  const { world } = lab;
  const [mark] = world.timeline.merges;
  expect([ids(mapRegions(world)), mark?.source.id]).toEqual([[1], 1001]);
  expect(world.regions[1]?.data.map(([key]) => key)).toEqual(['ann', 'zoe']);
  expect(mark && mergedOn(world, mark)).not.toContain(follower);
  expect(storyOf(world)[0]?.text).toBe('Region 1001 merged into Region 1.');
  await runAll(lab, [`kill ${follower}`]);
  await runAll(lab, [`restart ${follower}`, 'wait 3s']);
  expect(Object.keys(lab.world.regions)).toEqual(['1']);
  expect(Object.keys(lab.world.replicas[follower] ?? {})).toEqual(['1']);
  expect(lab.world.timeline.merges).toMatchObject([
    { mergedAt: expect.any(Number), endedAt: expect.any(Number) },
  ]);
  await runAll(lab, ['get ann', 'wait 1s']);
  expect(JSON.stringify(await lab.run('why op 3'))).toMatch(
    /was merged into Region 1.*CommitMerge.*PrepareMerge.*PD planned to merge/,
  );
});

test('a merge whose target changes first is reported as rolled back', async () => {
  const { lab, follower } = await twoRegions();
  await runAll(lab, [
    'merge r1001 r1',
    "wait until {seen('raftstore/order-received', e => e.order == 'merge')}",
  ]);
  await runAll(lab, [`demote r1 ${follower}`, 'wait 2s']);
  expect(lab.world.timeline.merges).toMatchObject([
    { mergedAt: null, endedAt: expect.any(Number) },
  ]);
  expect(storyOf(lab.world).map(({ text }) => text)).toContain(
    'Region 1001’s merge was rolled back.',
  );
});

test('commands without a Region still work when Region 1 is the one that went away', async () => {
  const { lab, follower } = await twoRegions();
  await runAll(lab, [
    'merge r1 r1001',
    'wait 2s',
    `campaign ${follower}`,
    'raft region',
    'wait until {leader() != null}',
    'kill leader',
  ]);
  expect(Object.keys(lab.world.regions)).toEqual(['1001']);
});
