// Compares `regionFill` with what the engine's leaders measured, on seeded runs with raw and transactional keys.

import { describe, expect, test } from 'vitest';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, recorded, runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { foldRecord } from '../../fold/fold.ts';
import { newWorld } from '../../state/world.ts';
import { regionFill, type RegionFill } from './region-fill.ts';
import { mapRegions } from './region-map.ts';

/** Returns, for each automatic split, the fill on screen just before it and the fill by the leader's own figures. */
function fillsAtSplits(records: readonly JournalRecord[]) {
  const world = newWorld();
  const found: { shown: RegionFill | null; share: number }[] = [];
  for (const record of records) {
    const { event } = record;
    const isAutomatic =
      event.type === 'raftstore/split-asked' && (event.why === 'keys' || event.why === 'size');
    foldRecord(world, record);
    if (!isAutomatic) continue;
    const share = Math.max(
      event.count / world.settings['coprocessor.region-max-keys'],
      event.size / world.settings['coprocessor.region-max-size'],
    );
    found.push({ shown: regionFill(world, event.region), share });
  }
  return found;
}

const BY_SIZE = { 'coprocessor.region-max-size': 600, 'coprocessor.region-split-size': 400 };
const times = (count: number, line: (i: number) => string): string[] =>
  Array.from({ length: count }, (_, i) => [line(i), 'wait 400ms']).flat();
const DELETES = times(30, (i) => (i % 3 ? `put key${i} ${i}` : `delete gone${i}`));
const BANK = [
  'wait 2s',
  ...times(3, (i) => `put k${i} 100 --txn`),
  ...times(30, (i) => `move ${i + 1} k${i % 3} k${(i + 1) % 3}`),
];

const RUNS: [string, ClusterConfig['settings'], (string | number)[], RegionFill['unit']][] = [
  ['raw keys', {}, ['load names 20/s --raw', 8], 'keys'],
  ['raw keys by size', BY_SIZE, ['load append 20/s', 8], 'bytes'],
  ['deleted raw keys', {}, [...DELETES, 'wait 1s'], 'rows'],
  ['transactional keys', {}, ['load names 20/s --txn', 8], 'rows'],
  ['transactional keys by size', BY_SIZE, ['load names 10/s --txn', 8], 'bytes'],
  ['transfers', {}, BANK, 'rows'],
  ['transfers by size', BY_SIZE, BANK, 'bytes'],
];

describe.each([3, 7])('with seed %i, an automatic split begins with a full meter', (seed) => {
  test.each(RUNS)('%s', async (_, settings, steps, unit) => {
    const fills = fillsAtSplits(await recorded(seed, { settings }, steps));
    expect(fills.length).toBeGreaterThan(0);
    for (const { shown, share } of fills) {
      expect(shown).toMatchObject({ unit, share });
      expect(share).toBeGreaterThanOrEqual(1);
    }
  });
});

test('a key counts as soon as it is applied, and its tombstone until its range is deleted', async () => {
  const lab = await labOf();
  await runAll(lab, ['put a 1', 'put b 2', 'put a 3', 'wait 3s']);
  expect(regionFill(lab.world, 1)).toEqual({ count: 2, limit: 24, unit: 'keys', share: 2 / 24 });
  await runAll(lab, ['delete a', 'wait 1s']);
  expect(regionFill(lab.world, 1)).toMatchObject({ count: 2, unit: 'rows' });
  await runAll(lab, ['delete-range a b', 'wait 1s']);
  expect(regionFill(lab.world, 1)).toMatchObject({ count: 1, unit: 'keys' });
  expect(regionFill(lab.world, 99)).toBeNull();
});

test('an empty Region counts rows, as its transactional neighbors do', async () => {
  const lab = await txnLabOf();
  await runAll(lab, ['wait 3s', 'put zoe 1', 'wait 1s', 'split kim', 'wait 2s']);
  expect(mapRegions(lab.world).map(({ id }) => regionFill(lab.world, id))).toMatchObject([
    { count: 0, unit: 'rows' },
    { count: 1, unit: 'rows' },
  ]);
});

test('PD’s figures take over when a key has more versions than the world keeps', async () => {
  const settings = { 'coprocessor.region-max-keys': 100, 'coprocessor.region-max-size': 99_999 };
  const lab = await labOf(7, { settings });
  await runAll(lab, [...times(60, (i) => `put a ${i} --txn`), 'wait 5s']);
  expect(regionFill(lab.world, 1)).toMatchObject({ count: 60, unit: 'rows' });
});

test('a meter keeps its rows when the store that has applied the most is destroyed', async () => {
  const lab = await labOf();
  await runAll(lab, ['wait 4s', 'put a 1 --txn', 'put b 2 --txn', 'wait 2s', 'destroy s1']);
  expect(regionFill(lab.world, 1)).toMatchObject({ count: 2, unit: 'rows' });
});

test.each(['delete c', 'delete a', 'put b 2', 'delete-range a z'])(
  'a recovery that loses “%s” leaves the survivor’s tombstones',
  async (lost) => {
    const lab = await labOf();
    await runAll(lab, ['wait 4s', 'put a 1', 'delete b', 'wait 1s', 'isolate s3', 'wait 3s', lost]);
    await runAll(lab, ['wait 1s', 'destroy s1', 'destroy s2', 'heal', 'wait 4s']);
    await runAll(lab, ['unsafe remove-failed-stores s1,s2', 'wait 10s']);
    expect(lab.world.recovery.losses).toHaveLength(1);
    expect(lab.world.rawTombstones).toEqual(['b']);
    expect(regionFill(lab.world, 1)).toMatchObject({ count: 2, unit: 'rows' });
  },
);

test('an empty Region counts in the unit that its first key will have', async () => {
  const labs = [
    await txnLabOf(),
    await txnLabOf(7, { settings: { 'client.raw-keys': true } }),
    await labOf(),
  ];
  for (const lab of labs) await runAll(lab, ['wait 3s']);
  expect(labs.map(({ world }) => regionFill(world, 1)?.unit)).toEqual(['rows', 'keys', 'keys']);
});
