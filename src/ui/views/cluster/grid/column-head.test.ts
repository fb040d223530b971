// Tests that a column's number is measured in the size in which it is drawn.

import { expect, test } from 'vitest';
import type { CardSpace } from './card-space.ts';
import { numberIn } from './column-head.tsx';
import { textWidth } from '../../../../language/text-width.ts';

test('a wide column drops the word before its number if both fit only in small type', () => {
  const width = textWidth('Region 1234', 12);
  expect(numberIn({ region: 1234 }, { size: 'marks', width } as CardSpace)).toBe('Region 1234');
  expect(numberIn({ region: 1234 }, { size: 'line', width } as CardSpace)).toBe('1234');
});
