// Tests what the views say about an unavailable leader and a merging Region, using the real engine.

import { expect, test } from 'vitest';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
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
  expect(overviewOf(lab.world, lab.world.at).stripes[leader]).toEqual(['leader']);

  await runAll(lab, [`${verb} ${leader}`]);
  const { world } = lab;
  expect(statusLabel(regionStatus(world, 1))).toBe(label);
  const { heads, remarks } = overviewOf(world, world.at);
  expect(heads.find(({ node }) => node === leader)?.remark?.words).toBe(inHead);
  expect(remarks[1]?.words).toBe(label);
});
