// Tests when PD starts and stops evicting leaders from a store with a high slow score.

import { expect, test } from 'vitest';
import { nextEviction, type Eviction } from './slow-store.ts';
import type { KnownStore } from './stores.ts';

const scoring = (scores: readonly number[]): KnownStore[] =>
  scores.map(
    (slowScore, i) => ({ id: i + 1, membership: 'Serving', stats: { slowScore } }) as KnownStore,
  );

test.each([
  [[1, 99, 1], []],
  [[79, 100, 1], [2]],
  [[1, 100, 80], []],
])('with the scores %j, PD evicts %j', (scores, stores) => {
  expect(nextEviction({ stores: [] }, scoring(scores), 0)).toEqual({ stores });
});

test('an eviction ends when the score has been 1 for 15 seconds without a break', () => {
  let eviction: Eviction = { stores: [1] };
  const report = (score: number, at: number) => {
    eviction = nextEviction(eviction, scoring([score, 100]), at);
    return eviction.stores;
  };
  report(1, 0);
  report(2, 4e6);
  report(1, 5e6);
  expect([report(1, 20e6 - 1), report(1, 20e6)]).toEqual([[1], []]);
});
