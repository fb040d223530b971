// Tests the math functions that expressions can use, such as `sum`, `pow` and `choose`.

import { expect, test } from 'vitest';
import { evaluateText, type Evaluation } from './evaluation.ts';
import { MATH_FUNCTIONS } from './math-functions.ts';

const evaluated = (text: string): Evaluation =>
  evaluateText(text, { names: {}, functions: MATH_FUNCTIONS });

test.each([
  ['sum([1, 2, 3])', 6],
  ['sum([])', 0],
  ['max(1, 7, -2)', 7],
  ['min([4, 2, 9])', 2],
  ['max([])', null],
  ['min(1, null)', null],
  ['round(49.5)', 50],
  ['round(-1.2)', -1],
  ['round(null)', null],
  ['pow(2, 10)', 1024],
  ['pow(-2, -3)', -0.125],
  ['pow(0, 0)', 1],
  ['pow(10, 400)', null],
  ['choose(52, 5)', 2_598_960],
  ['choose(3, 4)', 0],
  ['choose(900000000000, 400000000000)', null],
  ['sum([2, 3].map(k => choose(3, k) * pow(0.75, k) * pow(0.25, 3 - k)))', 27 / 32],
])('%s is %s', (text, value) => {
  expect(evaluated(text)).toMatchObject({ ok: true, value });
});

test.each([
  ["sum(['1'])", 'only with numbers'],
  ['max([1], [2])', 'only with numbers'],
  ['round([1])', 'only with numbers'],
  ['pow(2, 0.5)', 'whole number'],
  ['choose(-1, 0)', 'at least 0'],
])('%s is refused', (text, reason) => {
  expect(evaluated(text)).toMatchObject({ ok: false, reason: expect.stringContaining(reason) });
});
