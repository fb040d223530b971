// Tests the load that is reported to PD, and how PD reacts. Most cases also run on engine version 5, which gets them
// wrong.
import { expect, test } from 'vitest';
import { evenSplitKeys, PEOPLE } from '../../base/people.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { measureTraffic } from '../../projections/topics/traffic/measure.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import type { LoomEvent } from '../../sim/record.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { startInMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';
import { hotRegions, storeFlow } from '../pd-ctl/pd-select.ts';

/** Runs the lines after S1 becomes the leader and all keys are written. Each store can serve 20 requests per second. */
async function runInEdition(
  edition: number,
  lines: readonly string[],
  changes: SettingChanges = {},
): Promise<{ lab: ClusterLab; events: LoomEvent[] }> {
  const events: LoomEvent[] = [];
  const settings = { ...TRAFFIC_CLUSTER.settings, 'cpu.request-time': 50, ...changes };
  const lab = await startInMemory({
    seed: 1,
    edition,
    cluster: { ...TRAFFIC_CLUSTER, settings },
    onRecords: (more) => void events.push(...more.map(({ event }) => event)),
    lab: { loom: 'test', build: 'test', paced: true },
  });
  const puts = [PEOPLE.slice(0, 50), PEOPLE.slice(50)].map(
    (some) => `batch-put ${some.join(' 1 ')} 1`,
  );
  await runAll(lab, ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 2s']);
  await runAll(lab, [...puts, 'wait 1s', ...lines]);
  return { lab, events };
}

const split = (parts: number): string => `split-at-leader r1 ${evenSplitKeys(parts).join(' ')}`;

const hotMoves = (events: readonly LoomEvent[]): number =>
  events.filter(
    (event) => event.type === 'pd/operator-created' && event.operator.kinds.includes('hot-region'),
  ).length;

const readsAt = ({ world }: ClusterLab): number[] =>
  [1, 2, 3].map((id) => storeFlow(world, id).readKeysRate);

test.each([
  ['a batch of transactional keys', 'read ann bob'],
  ['a missing raw key', 'get nobody'],
  ['a batch of missing raw keys', 'batch-get nobody nothing'],
])('a read of %s is reported to PD', async (_, line) => {
  const lines = [line, line, line, 'wait 2500ms'];
  expect(storeFlow((await runInEdition(5, lines)).lab.world, 1).readBytesRate).toBe(0);
  expect(storeFlow((await runInEdition(6, lines)).lab.world, 1).readBytesRate).toBeGreaterThan(0);
});

test('follower reads count at the store that serves them, and make a Region hot only for reads', async () => {
  const lines = [
    'load traffic 18/s --reads 100 --keys one --path any',
    'wait 14s',
    'put a 1',
    'wait 2s',
  ];
  expect(readsAt((await runInEdition(5, lines)).lab).slice(1)).toEqual([0, 0]);
  const { lab, events } = await runInEdition(6, lines);
  for (const rate of readsAt(lab)) expect(Math.abs(rate - 6)).toBeLessThanOrEqual(1);
  expect([hotRegions(lab.world, 'read').length, hotRegions(lab.world, 'write')]).toEqual([1, []]);
  expect(hotMoves(events)).toBe(0);
});

test('the parts of a split by load merge only after the reads have stopped', async () => {
  const lines = ['load traffic 28/s --reads 100', 'wait 26s'];
  const settings = {
    'split.qps-threshold': 18,
    'schedule.max-merge-region-keys': 100,
    'schedule.max-merge-region-size': 10_000,
    'schedule.split-merge-interval': 5000,
  };
  const hasMerged = (events: readonly LoomEvent[]): boolean =>
    events.some(({ type }) => type === 'raftstore/region-merged');
  expect(hasMerged((await runInEdition(5, lines, settings)).events)).toBe(true);
  const { lab, events } = await runInEdition(6, lines, settings);
  expect([hasMerged(events), measureTraffic(lab.world, 5).done > 26]).toEqual([false, true]);
  await runAll(lab, ['load stop', 'wait 12s']);
  expect(hasMerged(events)).toBe(true);
});

test.each([
  ['reads', 'load traffic 30/s --reads 100'],
  ['writes', 'load traffic 23/s'],
])('two Regions with equally many %s on one full store are separated, once', async (_, load) => {
  const lines = [split(2), load, 'wait 20s'];
  const settings = { 'schedule.leader-schedule-limit': 0 };
  expect(hotMoves((await runInEdition(5, lines, settings)).events)).toBe(0);
  const { lab, events } = await runInEdition(6, lines, settings);
  const leaders = Object.keys(lab.world.regions).map((id) => leaderOf(lab.world, +id)?.store);
  expect([new Set(leaders).size, hotMoves(events)]).toEqual([2, 1]);
});

test('a leader does not go back and forth when four equally hot Regions share three stores', async () => {
  const { lab, events } = await runInEdition(6, [
    split(4),
    'load traffic 24/s --reads 100',
    'wait 15s',
  ]);
  expect(hotRegions(lab.world, 'read').length).toBeGreaterThan(2);
  events.length = 0;
  await runAll(lab, ['wait 60s']);
  expect(events.filter(({ type }) => type === 'pd/operator-created')).toEqual([]);
});

test('a Region that is hot with reads moves to a new store if no other replica can take it', async () => {
  const lines = [split(4), 'load traffic 72/s --reads 100', 'wait 8s', 'join s4', 'wait 20s'];
  const { lab } = await runInEdition(6, lines, { 'schedule.region-schedule-limit': 0 });
  expect(storeFlow(lab.world, 4).readKeysRate).toBeGreaterThan(10);
});
