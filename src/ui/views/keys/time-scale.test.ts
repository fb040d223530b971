// Tests the spacing of the numbers on a timestamp axis.

import { expect, test } from 'vitest';
import { numbersOf } from './time-scale.ts';

test.each([40, 200, 3000])('the numbers up to %i do not touch each other', (to) => {
  const pitch = 800 / to;
  const [first = 0, second = 0] = numbersOf({ range: { from: 0, to }, pitch });
  expect((second - first) * pitch).toBeGreaterThan(`${to}`.length * 7);
});
