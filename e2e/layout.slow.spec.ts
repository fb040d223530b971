// The whole layout sweep: every lesson, challenge and rule exercise, at every size, with every panel.

import { EXERCISES } from '../src/exercises/catalog.ts';
import { MOMENTS, sweep, sweepRule } from './support/sweep.ts';
import { expect, test } from './support/test.ts';

for (const moment of MOMENTS)
  test(`${moment.name} fits every size with every panel`, async ({ page }) => {
    expect(await sweep(page, moment)).toEqual([]);
  });

for (const exercise of EXERCISES)
  test(`the rule screens of ${exercise.name} fit every size`, async ({ page }) => {
    expect(await sweepRule(page, exercise)).toEqual([]);
  });
