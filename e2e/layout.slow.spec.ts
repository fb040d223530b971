// The whole layout sweep: every lesson and challenge, at every size, with every panel, and two rule exercises.

import { EXERCISES } from '../src/exercises/catalog.ts';
import { MOMENTS, sweep, sweepRule } from './support/sweep.ts';
import { expect, test } from './support/test.ts';

for (const moment of MOMENTS)
  test(`${moment.name} fits every size with every panel`, async ({ page }) => {
    expect(await sweep(page, moment)).toEqual([]);
  });

// The exercises share their screens, so the widest picture of logs and one of timestamps stand for all.
for (const exercise of EXERCISES.filter(({ name }) => name === 'fit' || name === 'conflict'))
  test(`the rule screens of ${exercise.name} fit every size`, async ({ page }) => {
    expect(await sweepRule(page, exercise)).toEqual([]);
  });
