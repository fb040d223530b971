// Tests the accessible label of a replica's card.

import { expect, test } from 'vitest';
import { cellOf, type CardProps } from './card-parts.tsx';

test('a card that is headed by its Region names it only once, however the heading is worded', () => {
  const card = {
    store: 's1',
    region: 7,
    role: 'R7',
    namesRegion: true,
    notes: ['leader'],
    numbers: [],
    gap: [],
    lockedKeys: [],
  };
  expect(cellOf({ card, box: {} } as unknown as CardProps)['aria-label']).toBe(
    'Store 1, Region 7, leader',
  );
});
