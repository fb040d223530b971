// Runs short storms (randomized fault runs) with the `generic`, `splits` and `tuning` profiles.

import { expect, test } from 'vitest';
import { tunedBy } from '../../projections/topics/tune/tuning.ts';
import { runStorm } from './kinds.ts';

// Samples two of the 64 configurations. `npm run storm -- --profile generic` tries them all.
test.each([0, 63])('clients read their acknowledged writes: seed %d', async (seed) => {
  const { breaches, counts } = await runStorm({ seed, profile: 'generic', seconds: 8 });
  expect(breaches).toEqual([]);
  expect(counts.ok).toBeGreaterThan(5);
});

test('a store that forgets what it acknowledged is detected', async () => {
  const plan = { seed: 8, profile: 'generic', seconds: 8, broken: ['mut:M05'] } as const;
  expect((await runStorm(plan)).breaches.length).toBeGreaterThan(0);
});

test('a cluster that splits under faults ends up balanced, with every acknowledged write', async () => {
  // A short run. `npm run storm -- --profile splits` runs seed after seed, each up to fifty splits.
  const { breaches, counts } = await runStorm({ seed: 5, profile: 'splits', seconds: 15 });
  expect(breaches).toEqual([]);
  expect(counts).toMatchObject({ undecided: 0 });
  expect(counts.ok).toBeGreaterThan(50);
  expect(counts.regions).toBeGreaterThan(15);
  expect(Math.min(counts.kills, counts.leaderMoves, counts.regionMoves)).toBeGreaterThan(0);
});

test('Requests and random tuning keep every safety check and the total, and replay exactly', async () => {
  const { breaches, counts, recording } = await runStorm({
    seed: 2,
    profile: 'tuning',
    seconds: 12,
  });
  expect(breaches).toEqual([]);
  expect(counts.ok).toBeGreaterThan(20);
  const controls = recording.commands.flatMap(({ command }) => tunedBy(command)?.control ?? []);
  expect(new Set(controls).size).toBeGreaterThan(2);
});
