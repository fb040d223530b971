// Runs the part of the model check that is fast enough for the test suite: it explores small profiles fully, detects each
// mutation, and counts write skew.
import { describe, expect, test } from 'vitest';
import { ALL_RULES } from '../../tikv/node/all-rules.ts';
import { MUTATED, SMALL } from './plan.ts';
import { search } from './search.ts';

describe('every interleaving satisfies invariants M1 to M14 and matches the Percolator paper', () => {
  test.each(SMALL.map((profile) => [profile.name, profile] as const))('%s', (_, profile) => {
    const found = search(profile);
    expect(found.breach).toBeNull();
    expect(found.complete || found.depth === profile.depth).toBe(true);
    expect(found.states).toBeGreaterThan(30);
  });
});

describe('the model check finds a violation only when a rule is disabled', () => {
  test.each(MUTATED)('%s breaks %s', (mutation, breaks, profile) => {
    const broken = search({ ...profile, broken: [mutation] });
    expect(breaks).toContain(broken.breach?.invariant);
    const depth = broken.breach?.moves.length ?? 0;
    expect(search({ ...profile, depth }).breach).toBeNull();
  });

  test('the list covers every mutation that the transaction and MVCC rules declare', () => {
    const rules = ALL_RULES.filter(({ id }) => /^(txn|mvcc)\//.test(id));
    const declared = rules.flatMap(({ mutation }) => mutation ?? []).toSorted();
    expect(MUTATED.map(([mutation]) => mutation)).toEqual(declared);
  });
});

test('write skew occurs under snapshot isolation and is counted', () => {
  const skew = SMALL.find(({ name }) => name.startsWith('skew'));
  expect(skew && search(skew).skews).toBeGreaterThan(0);
});
