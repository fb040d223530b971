// The whole layout sweep: every lesson and challenge, at every size, with every panel.

import { MOMENTS, sweep } from './support/sweep.ts';
import { expect, test } from './support/test.ts';

for (const moment of MOMENTS)
  test(`${moment.name} fits every size with every panel`, async ({ page }) => {
    expect(await sweep(page, moment)).toEqual([]);
  });
