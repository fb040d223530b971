// Runs mixed storms (randomized tests with many kinds of fault) with known seeds. A change to the engine or the nemesis
// shifts their schedules. `npm run storm -- --break corrections` then prints new seeds for the rules, and
// `npm run storm -- --seeds 200` shows each seed's features and the known issues that it hits.

import { expect, test } from 'vitest';
import { lackedBy } from '../../tikv/node/all-rules.ts';
import { SAFE_TS_MIXES, stormWithout } from '../storm-rules.ts';
import {
  drawMix,
  MIX_FEATURE_NAMES,
  staleReadMix,
  trafficMix,
  type MixFeatureName,
} from './mix.ts';
import { runSwarm, runSwarmOnce } from './mixed-storm.ts';

test('every feature is drawn by some storms and left out by others', () => {
  const mixes = Array.from({ length: 200 }, (_, i) =>
    (i % 4 === 0 ? staleReadMix : drawMix)(i + 1),
  );
  mixes.push(
    ...[1, 2, 3, 4, 5, 101, 102, 103, 104, 105, 106].map(trafficMix),
    ...Object.values(SAFE_TS_MIXES).flatMap((mix) => mix?.() ?? []),
  );
  for (const name of MIX_FEATURE_NAMES) {
    const count = mixes.filter(({ drawn }) => drawn.includes(name)).length;
    expect(count, name).toBeGreaterThan(0);
    expect(count, name).toBeLessThan(150);
  }
});

test.each<[seed: number, names: MixFeatureName[], cause: 'lateTimeoutNow' | 'missingLock' | null]>([
  [12, ['async', 'lost-answers', 'splits', 'short-backoff'], null],
  [43, ['gc', 'clock-jumps', 'pd-crashes'], null],
  [21, ['members', 'placement-rules', 'hibernation', 'deleted-stores'], 'missingLock'],
  [3, ['stalled-transfers', 'lease-reads', 'cut-off-leaders'], 'lateTimeoutNow'],
  // A Region that splits again after each merge, and a removed peer that a recovery brings back.
  [125, ['merge-checker', 'small-regions'], null],
  [192, ['lost-majority', 'members'], null],
  // The primary of an async commit is lost, and a read then bypasses its other lock.
  [633, ['lost-majority', 'async'], null],
  // A force leader's log promotes a learner whose disk is almost full.
  [1099, ['lost-majority', 'lasting-full-disk'], null],
  // One voter was told that it was removed, and another has missed the split that created its Region.
  [2299, ['lost-majority'], null],
  [2784, ['lost-majority'], null],
  // A read is under way while a recovery loses entries.
  [2536, ['lost-majority'], null],
  // The survivor's log holds a commit that the lost majority had dropped.
  [5122, ['lost-majority', '1pc'], null],
])(
  'storm %i with %j violates nothing and replays to its hash; known issue: %s',
  async (seed, names, cause) => {
    const mix = drawMix(seed);
    expect(mix.drawn).toEqual(expect.arrayContaining(names));
    // Use the rules of engine version 4, under which these seeds reach their intended cases.
    const { breaches, counts } = await runSwarm(seed, mix, lackedBy(4));
    expect(breaches).toEqual([]);
    // Skip this check after a stale lease read, which ends the run early.
    if (cause !== 'lateTimeoutNow') expect(counts.ok).toBeGreaterThan(10);
    if (cause !== null) expect(counts[cause]).toBeGreaterThan(0);
  },
  120_000,
);

test.each<[rule: string, judge: string, seed: number]>([
  ['client/certain-outcome', 'inv:true-failure', 42],
  ['client/certain-outcome', 'inv:true-commit', 5],
  ['client/options-in-transactions', 'replica-reads', 2],
  ['client/outwait-lock-wait', 'no lock', 13],
  ['pd/step-makes-progress', 'progress:operators', 1],
  ['raftstore/safe-removal', 'progress:leaders', 34],
])(
  'without %s, a storm ends with "%s"',
  async (rule, judge, seed) => {
    // Use the rules of engine version 5, where these seeds were found. Later fixes change their runs.
    const { breaches } = await runSwarmOnce(seed, [rule, ...lackedBy(5)]);
    expect(breaches[0]).toMatch(new RegExp(`^${judge}`));
  },
  120_000,
);

test.each<[rule: string, judge: string, seed: number]>([
  ['pd/liveness-by-heartbeat', 'progress:', 56],
  ['pd/refit-replicas', 'progress:replicas', 29],
  ['raftstore/room-among-answering', 'progress:commits', 5],
  ['raftstore/drop-leftovers', 'progress:leftovers', 1],
  ['raftstore/drop-unused-peers', 'progress:leftovers', 3],
  ['pd/count-coming-voters', 'progress:recovery', 2],
  ['pd/keep-last-copy', 'recovery:last-copy', 1],
])(
  'without %s, the storm that aims at it ends with "%s"',
  async (rule, judge, seed) => {
    expect((await stormWithout(rule, seed, 0)).breaches[0]).toMatch(new RegExp(`^${judge}`));
  },
  120_000,
);

test.each([206, 315, 345])(
  'storm %i violates no invariant on busy stores, and recovers',
  async (seed) => {
    const mix = trafficMix(seed);
    const drawn = mix.drawn.filter((name) => name !== 'load-splits');
    const { breaches, counts } = await runSwarm(seed, { ...mix, drawn });
    expect(breaches).toEqual([]);
    expect(counts.ok).toBeGreaterThan(50);
  },
);
