// Tests that the list of the engine's rules is consistent with the editions, mutations and exercises.

import { expect, test } from 'vitest';
import { NEWEST_EDITION } from '../editions.ts';
import { ALL_RULES, lackedBy } from './all-rules.ts';
import { EXERCISE_RULES } from './writable-rules.ts';

test('the newest edition lacks no rule', () => {
  expect(lackedBy(NEWEST_EDITION)).toEqual([]);
});

test('every id is declared once', () => {
  expect(new Set(ALL_RULES.map(({ id }) => id)).size).toBe(ALL_RULES.length);
});

test('a rule that an edition or a mutation switches off defines its fallback', () => {
  const switched = ALL_RULES.filter(
    (rule) => rule.edition !== undefined || rule.mutation !== undefined,
  );
  expect(switched.filter((rule) => rule.holds !== undefined && rule.off === undefined)).toEqual([]);
});

test('every exercise teaches a rule with a predicate', () => {
  const taught = ALL_RULES.flatMap((rule) => (rule.holds && rule.exercise?.name) ?? []);
  expect(new Set(taught)).toEqual(new Set(Object.keys(EXERCISE_RULES)));
});
