// Tests that a band's label keeps clear of the lines that cross the band.

import { expect, test } from 'vitest';
import { bandLabel } from './band-label.ts';

const TEXTS = ['S2, term 6', 'S2'];

test.each([
  ['stays at the start if no line is in its way', 300, [50, 250], { text: 'S2, term 6', x: 109 }],
  ['moves past the lines that would cross it', 300, [170, 140], { text: 'S2, term 6', x: 179 }],
  ['is shortened if no gap has room for it', 100, [150], { text: 'S2', x: 109 }],
  ['is left out if nothing fits', 40, [120], { text: '', x: 109 }],
])('a label %s', (_, width, crossings, label) => {
  expect(bandLabel({ x: 100, width }, TEXTS, 13, crossings)).toEqual(label);
});
