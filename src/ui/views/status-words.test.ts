// What the views say about a leader that is out, and about a Region that is merging, on the real engine.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { leaderOf } from '../../projections/topics/cluster/questions.ts';
import { mergePhases } from '../../projections/topics/pd/merge-words.ts';
import { overviewOf } from '../../projections/pictures/cluster/overview.ts';
import { regionStatus } from '../../projections/topics/status/region-status.ts';
import { statusLabel } from '../../projections/topics/status/status-words.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

test.each([
  ['pause', 'leader paused', 'paused'],
  ['kill', 'no leader', 'down'],
])('after %s, no view says that the leader leads', async (verb, label, inHead) => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s']);
  const leader = leaderOf(lab.world, 1)?.store ?? '';
  const name = leader.toUpperCase();
  expect(statusLabel(regionStatus(lab.world, 1))).toBe(`${name} leads`);
  expect(overviewOf(lab.world, lab.world.at, null).stripes[leader]).toEqual(['leader']);

  await runAll(lab, [`${verb} ${leader}`]);
  const { world } = lab;
  expect(statusLabel(regionStatus(world, 1))).toBe(label);
  const { heads, remarks } = overviewOf(world, world.at, null);
  expect(heads.find(({ node }) => node === leader)?.remark?.words).toBe(inHead);
  expect(remarks[1]?.words).toBe(label);
});

test('the phase Freeze of a merge lasts exactly as long as its source is frozen', async () => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s', 'split m', 'wait 2s', 'merge r1001 r1', 'wait 2s']);
  const mark = must(lab.world.timeline.merges.at(-1), 'a merge');
  expect(mergePhases(lab.world, mark)).toMatchObject([
    { name: 'Line up', to: mark.frozenAt },
    { name: 'Freeze', from: mark.frozenAt, to: mark.mergedAt },
    { name: 'Take over', from: mark.mergedAt },
  ]);
});
