// Property tests for PD's scheduling on random clusters, with Regions of all sizes and stores that join, leave and die.
// Eventually PD must be idle, with each Region's replicas on different serving stores, and the stores as balanced as the
// schedulers guarantee.
// @ci
import { expect, test } from 'vitest';
import { below, between, newRng, pick } from '../../base/rng.ts';
import { evennessProblems } from '../../storm/profiles/balance-invariants.ts';
import { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

/** The seeds to test. Set `LOOM_SEEDS=400` for a longer run. */
const SEEDS = Array.from(
  { length: Number(process.env['LOOM_SEEDS'] ?? sampled(4, 12)) },
  (_, i) => i + 1,
);

function randomCluster(seed: number): { pd: PdHarness; stores: number } {
  const rng = newRng(seed, 'cluster');
  // Every other seed moves many replicas at a time.
  const pd = new PdHarness(
    { 'replication.max-replicas': 3, 'schedule.region-schedule-limit': seed % 2 === 0 ? 2 : 8 },
    seed,
  );
  pd.copiesTakeTime = true;
  pd.begin(3);
  for (let i = between(rng, 3, 24); i > 0; i--)
    pd.split(1, encodeRawKey(`k${String(30 - i).padStart(3, '0')}`));
  // For one seed in four, all Regions have the same size, so that miscounting a store by one replica is noticed.
  const isUniform = seed % 4 === 3;
  for (const fake of pd.regions.values()) fake.size = isUniform ? 100 : between(rng, 0, 600);
  const stores = between(rng, 4, 7);
  for (let id = 4; id <= stores; id++) pd.addStore(id);
  return { pd, stores };
}

/** Expects each Region to have three replicas on serving stores, and PD to have no moves left to make. */
function expectEven(pd: PdHarness, serving: readonly number[]): void {
  const regions = [...pd.regions.values()].map(({ region, leader, size }) => ({
    size,
    leader: leader.storeId,
    stores: region.peers.map(({ storeId }) => storeId),
  }));
  for (const { stores } of regions) {
    expect(new Set(stores).size).toBe(3);
    expect(serving).toEqual(expect.arrayContaining([...stores]));
  }
  expect(evennessProblems(regions, serving)).toEqual([]);
}

/** Waits until ten seconds pass without any operator ending. */
function untilIdle(pd: PdHarness): void {
  for (let round = 0; round < 60; round++) {
    const before = pd.ended.length;
    pd.pass(10_000);
    if (pd.ended.length === before) return;
  }
  expect.fail('PD never rests');
}

test.each(SEEDS)('balancing eventually stops with an even cluster, seed %i', (seed) => {
  const { pd, stores } = randomCluster(seed);
  untilIdle(pd);
  expectEven(
    pd,
    Array.from({ length: stores }, (_, i) => i + 1),
  );
  expect(new Set(pd.ended.map((each) => each.split(': ')[1]))).toEqual(new Set(['SUCCESS']));
});

test.each(SEEDS)(
  'a deleted store becomes a tombstone, and a dead store’s replicas are replaced, seed %i',
  (seed) => {
    const rng = newRng(seed, 'losses');
    const { pd, stores } = randomCluster(seed);
    if (stores < 5) pd.addStore(5);
    const all = Array.from({ length: Math.max(stores, 5) }, (_, i) => i + 1);
    pd.pass(between(rng, 0, 8000));
    const gone = pick(rng, all);
    expect(pd.ask({ type: 'delete-store', store: gone })).toBeNull();
    pd.pass(between(rng, 0, 20_000));
    const left = all.filter((id) => id !== gone);
    const dead = pick(rng, left);
    if (below(rng, 2) === 0) pd.reboot();
    pd.kill(dead);
    pd.pass(90_000);
    untilIdle(pd);
    expect(pd.stateOf(gone)).toBe('Tombstone');
    expect(pd.stateOf(dead)).toBe('Down');
    expectEven(
      pd,
      left.filter((id) => id !== dead),
    );
  },
);
