// Runs a short storm (randomized fault run) for each profile, and checks that injected bugs are detected.

import { describe, expect, test } from 'vitest';
import { runStorm, runToViolation } from './kinds.ts';
import { PROFILES } from './profiles.ts';

describe('one short storm per profile (`npm run storm` runs many more)', () => {
  test.each(PROFILES.map((profile, i) => [profile, i + 1] as const))(
    '%s, seed %d',
    async (profile, seed) => {
      const stores = seed % 2 === 0 ? 5 : 3;
      const { breaches, counts } = await runStorm({
        seed,
        stores,
        clients: 3,
        profile,
        seconds: 8,
      });
      expect(breaches).toEqual([]);
      expect(counts.undecided).toBe(0);
      expect(counts.ok).toBeGreaterThan(3);
    },
  );
});

test.each([
  { rule: 'mut:M09', judge: 'inv:R11', profile: 'elections', seed: 44, stores: 5 },
  { rule: 'mut:M12', judge: 'inv:R4', profile: 'elections', seed: 1, stores: 5 },
  { rule: 'mut:M15', judge: 'inv:key-in-region', profile: 'regions', seed: 1, stores: 5 },
  { rule: 'mut:M16', judge: 'inv:S1', profile: 'regions', seed: 3, stores: 7 },
  { rule: 'mut:M18', judge: 'inv:route-monotonic', profile: 'routes', seed: 1, stores: 3 },
  { rule: 'mut:M29', judge: 'inv:R14', profile: 'leases', seed: 6, stores: 3 },
  {
    rule: 'raft/campaign-pending-conf',
    judge: 'inv:R4',
    profile: 'stragglers',
    seed: 1,
    stores: 5,
  },
] as const)('$rule is detected by $judge', async ({ rule, judge, seed, ...storm }) => {
  for (let tried = seed; tried < seed + 10; tried++) {
    const plan = { ...storm, seed: tried, clients: 3, seconds: 60, broken: [rule] };
    if ((await runToViolation(plan)).breaches[0]?.startsWith(judge) === true) return;
  }
  expect.fail(`no objection from seed ${seed} on`);
});

test('a former leader does not ask another peer to lead in a term that is not on its disk', async () => {
  const plan = { seed: 50_289, stores: 5, clients: 3, profile: 'raft', seconds: 15 } as const;
  expect((await runStorm(plan)).breaches).toEqual([]);
});

test('a lying disk is detected', async () => {
  const plan = { seed: 1, stores: 3, clients: 3, profile: 'liars', seconds: 15 } as const;
  const { breaches } = await runStorm(plan);
  expect(breaches[0]).toMatch(/^inv:R11 at record \d+: S\d lost entry \d+ .*on disk and committed/);
});

test('the same seed gives the same storm', async () => {
  const plan = { seed: 77, stores: 3, clients: 2, profile: 'mixed', seconds: 10 } as const;
  const one = await runStorm(plan);
  const two = await runStorm(plan);
  expect(two.hash).toBe(one.hash);
  expect(two.recording).toEqual(one.recording);
});
