import { expect, test } from 'vitest';
import { NEWEST_EDITION } from '../editions.ts';
import { ALL_RULES, lackedBy } from './all-rules.ts';
import { EXERCISE_RULES } from './writable-rules.ts';

/** Stored recordings depend on these lists, so they never change. */
const RELEASED = {
  '2': [
    'client/certain-outcome',
    'client/options-in-transactions',
    'client/outwait-lock-wait',
    'client/release-unanswered-locks',
    'pd/liveness-by-heartbeat',
    'pd/refit-replicas',
    'pd/step-makes-progress',
    'raftstore/safe-removal',
  ],
  '3': [
    'client/commit-record-decides',
    'pd/count-coming-voters',
    'pd/drop-tombstone-replicas',
    'pd/force-above-terms',
    'pd/forget-unheld-regions',
    'pd/keep-last-copy',
    'pd/name-holdup',
    'pd/salvage-keys',
    'pd/try-every-repair',
    'raftstore/cancel-own-removal',
    'raftstore/distrust-lost-news',
    'raftstore/drop-leftovers',
    'raftstore/drop-unused-peers',
    'raftstore/force-feeds-survivors',
    'raftstore/force-from-applied',
    'raftstore/ignore-failed-stores',
    'raftstore/outrank-tombstones',
    'raftstore/room-among-answering',
  ],
  '4': [
    'client/keep-reporting',
    'client/withdraw-own-report',
    'pd/await-readers',
    'pd/bury-with-whole-map',
    'pd/outrank-forgotten',
    'pd/outrank-missed-split',
    'raftstore/removal-lease',
  ],
};

test('a released edition keeps exactly its rules, and the newest edition lacks none', () => {
  for (const [edition, ids] of Object.entries(RELEASED)) {
    const added = ALL_RULES.filter((rule) => rule.edition === Number(edition));
    expect(added.map(({ id }) => id).toSorted()).toEqual(ids);
  }
  expect(lackedBy(NEWEST_EDITION)).toEqual([]);
});

test('every id is declared once', () => {
  expect(new Set(ALL_RULES.map(({ id }) => id)).size).toBe(ALL_RULES.length);
});

test('a rule that an edition or a mutation switches off says what decides instead', () => {
  const switched = ALL_RULES.filter(
    (rule) => rule.edition !== undefined || rule.mutation !== undefined,
  );
  expect(switched.filter((rule) => rule.holds !== undefined && rule.off === undefined)).toEqual([]);
});

test('every exercise teaches a rule with a predicate', () => {
  const taught = ALL_RULES.flatMap((rule) => (rule.holds && rule.exercise?.name) ?? []);
  expect(new Set(taught)).toEqual(new Set(Object.keys(EXERCISE_RULES)));
});
