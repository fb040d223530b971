// Tests that the logs of the page's clusters keep their newest entries, and are still trimmed under a store that is down.

// @ci
import { expect, test } from 'vitest';
import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import type { ClusterLab } from '../lab.ts';

const lengths = ({ world }: ClusterLab): number[] =>
  replicasOf(world, 1).map(({ log }) => log.lastIndex - log.firstIndex + 1);

const lastIndex = ({ world }: ClusterLab): number | undefined => leaderOf(world, 1)?.log.lastIndex;

test('an idle cluster keeps its first entries, and adds none', async () => {
  const lab = await firstVisit(1);
  await runAll(lab, ['try write', 'wait 1s']);
  const before = lengths(lab);
  await runAll(lab, ['wait 60s']);
  expect(before).toEqual([5, 5, 5]);
  expect(lengths(lab)).toEqual(before);
});

test.each([1, 2])('every log keeps a dozen entries and stays short (seed %i)', async (seed) => {
  const lab = await firstVisit(seed);
  await runAll(lab, ['config set region-max-keys 1000', 'config set region-max-size 99999']);
  const seen: number[] = [];
  for (let i = 0; i < 50; i++) {
    await runAll(lab, [`put ann ${i}`, i % 10 === 0 ? 'wait 5s' : 'wait 300ms']);
    if (i >= 8) seen.push(...lengths(lab));
  }
  expect(Math.min(...seen)).toBeGreaterThanOrEqual(12);
  expect(Math.max(...seen)).toBeLessThanOrEqual(24);
  await runAll(lab, ['wait 2s']);
  const last = lastIndex(lab);
  await runAll(lab, ['wait 30s']);
  expect(lastIndex(lab)).toBe(last);
});

test('the setting alone does not make an idle leader compact its own compactions', async () => {
  const lab = await labOf(7, { settings: { 'raftstore.raft-log-keep-entries': 4 } });
  await runAll(lab, ['load uniform 10/s for 2s', 'wait 12s']);
  const last = lastIndex(lab);
  await runAll(lab, ['wait 30s']);
  expect(lastIndex(lab)).toBe(last);
  expect(Math.max(...lengths(lab))).toBeLessThanOrEqual(7);
});

test('a store that stays down under load needs a snapshot', async () => {
  const records: JournalRecord[] = [];
  const lab = await firstVisit(1, (more) => void records.push(...more));
  const down = leaderOf(lab.world, 1)?.store === 's3' ? 's2' : 's3';
  await runAll(lab, ['config set region-max-keys 1000', `kill ${down}`]);
  await runAll(lab, ['load append 5/s for 7s', 'wait 8s']);
  expect(leaderOf(lab.world, 1)?.log.firstIndex).toBeLessThanOrEqual((lastIndex(lab) ?? 0) - 11);
  await runAll(lab, [`restart ${down}`, 'wait 3s']);
  expect(records.map(({ event }) => event.type)).toContain('raftstore/snapshot-generated');
  expect(lab.world.replicas[down]?.[1]?.applied).toBe(lastIndex(lab));
});
