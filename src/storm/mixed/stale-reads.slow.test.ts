// Tests stale reads in storms (randomized fault runs), and the oracle that checks them.

import { expect, test } from 'vitest';
import { labAfter } from '../../testing/harness/drivers/lab-after.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';
import { StaleReadOracle } from './stale-read-oracle.ts';
import { stormWithout } from '../storm-rules.ts';
import { safeTsMix, staleReadMix, type MixFeatureName } from './mix.ts';
import { runSwarm, runSwarmOnce } from './mixed-storm.ts';

test.each<[seed: number, names: MixFeatureName[]]>([
  [126, ['zones', 'merges', 'hibernation', 'short-logs', 'pessimistic']],
  // Several reads at one timestamp run into the same lock.
  [10_024, ['stale-reads']],
  [139, ['members', 'client-crashes', 'five-replicas']],
])(
  'the stale reads of storm %i with %j agree with its history',
  async (seed, names) => {
    const mix = staleReadMix(seed);
    expect(mix.drawn).toEqual(expect.arrayContaining(names));
    const { breaches, counts } = await runSwarm(seed, mix);
    expect(breaches).toEqual([]);
    expect(counts.staleAtFollowers).toBeGreaterThan(0);
    expect(counts.staleFellBack).toBeGreaterThan(0);
    expect(counts.staleOwed).toBeGreaterThan(0);
  },
  120_000,
);

test('a storm with stale reads gives the same hash when resumed from checkpoints', async () => {
  const mix = safeTsMix('stale-reads', 'zones', 'merges', 'slow-disks', 'switched-rounds')();
  const { breaches, recording, hash } = await runSwarmOnce(1, [], { ...mix, seconds: 4 });
  expect(breaches).toEqual([]);
  expect(await withSaves(recording, 1)).toBe(hash);
}, 120_000);

test('a storm finds a violation when a resolved-ts rule is off', async () => {
  const { breaches } = await stormWithout('resolved-ts/merge-takes-minimum', 1, 0);
  expect(breaches[0]).toMatch(/^inv:safe-ts/);
}, 120_000);

test('a storm notices a stale read that fails although a replica could answer', async () => {
  const { breaches } = await stormWithout('client/try-every-replica', 1, 0);
  expect(breaches[0]).toMatch(/^progress:stale-read/);
}, 120_000);

test('the oracle notices a read that misses a commit', async () => {
  const write = ['hold MsgAppend to s3', 'begin', 'put ann 1', 'commit', 2];
  const lab = await labAfter(
    [...write, 'read ann --stale 500ms --store s3', 1],
    ['resolved-ts/read-within-safe-ts'],
    { 'resolved-ts.enable': true },
  );
  const oracle = new StaleReadOracle();
  for (const record of lab.journal.since(0)) oracle.note(record);
  expect(oracle.wrongReads()).toEqual([expect.stringMatching(/ann = null .* has 1$/)]);
  expect(oracle.counts).toEqual({ staleAtFollowers: 1, staleAtLeader: 0, staleFellBack: 0 });
});
