// Tests CI's time budget: each part's allowance, and the table of measured costs that is checked against it.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkAllowances, remeasured, costRowsOf, type Costs } from './ci-allowances.mjs';
import { readJson, root } from './project.mjs';

const TABLE: Costs = {
  quick: [100, 50],
  'incidents/faults': [10, 6],
  'incidents/mixes': [10, 4],
  'slow/pages: a.spec.ts › opens': [1, 8],
};
const ALLOWANCES = { quick: 60, incidents: 10, 'slow/pages': 20 };

const problemsOf = (ran: Costs) =>
  checkAllowances({ ...TABLE, ...ran }, TABLE, ALLOWANCES).problems;

test('the allowances add up to less than 31 minutes', () => {
  const allowances = readJson(join(root, '.ci/allowances.json'));
  const { package: packaging, conformance, schedules, incidents, trace, ...alone } = allowances;
  // These five CI parts run in two parallel lanes, so only the longer lane counts.
  const longerLane = Math.max(packaging + conformance + schedules, incidents + trace);
  expect(Object.values<number>(alone).reduce((a, b) => a + b, longerLane)).toBeLessThan(31 * 60);
});

test('a slow run alone never exceeds an allowance', () => {
  expect(problemsOf({ quick: [100, 9000] })).toEqual([]);
});

test('added tests use up the allowance of their part, or of its group', () => {
  expect(problemsOf({ quick: [120, 1] })).toEqual([]);
  expect(problemsOf({ quick: [121, 1], 'incidents/mixes': [11, 1] })).toEqual([
    expect.stringContaining('quick costs 61 s, and may cost 60 s'),
    expect.stringContaining('incidents costs 11 s, and may cost 10 s'),
  ]);
});

test('a newly tagged test must be measured, but a part outside the default run need not be', () => {
  expect(problemsOf({ 'slow/pages: a.spec.ts › closes': [1, 1], exports: [5, 5] })).toEqual([
    expect.stringContaining('closes has no measured cost. Run .ci/run --measure slow/pages'),
  ]);
});

test('tests that ran side by side share their part’s time', () => {
  const times = [
    { file: 'a.spec.ts', title: 'opens', tests: 1, seconds: 30 },
    { file: 'a.spec.ts', title: 'closes', tests: 1, seconds: 10 },
  ];
  expect(costRowsOf('slow/pages', [2, 20], times)).toEqual({
    'slow/pages: a.spec.ts › opens': [1, 15],
    'slow/pages: a.spec.ts › closes': [1, 5],
  });
});

test('remeasuring on a machine twice as fast frees no budget, and drops the rows of untagged tests', () => {
  const files = (seconds: number): Costs =>
    Object.fromEntries(Array.from({ length: 10 }, (_, i) => [`slow/unit: ${i}`, [1, seconds]]));
  const table: Costs = { ...TABLE, ...files(4), 'slow/unit: untagged': [1, 9] };
  expect(
    remeasured({ ...files(2), 'slow/unit: 0': [1, 5], 'slow/unit: new': [2, 3] }, table),
  ).toEqual({
    ...TABLE,
    ...files(4),
    'slow/unit: 0': [1, 10],
    'slow/unit: new': [2, 6],
  });
});
