// Tests which step cards are visible in the strip under a wrong rule's reproduction.

import { expect, test } from 'vitest';
import { cardsInSight } from './strip-layout.ts';

const WIDTHS = [200, 200, 200, 200, 200, 200, 340];

test('the strip begins with the first step wherever the current one fits too', () => {
  expect(cardsInSight(WIDTHS, 1380, 4)).toEqual([0, 5]);
  expect(cardsInSight(WIDTHS, 1380, 6)).toEqual([1, 6]);
  expect(cardsInSight(WIDTHS, 2000, 6)).toEqual([0, 6]);
});

test('the current step is shown even where nothing fits', () => {
  expect(cardsInSight(WIDTHS, 100, 3)).toEqual([3, 3]);
});
