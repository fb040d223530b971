// Tests the grid of small key tiles, which shows a Region before and after its split.

import { expect, test } from 'vitest';
import { topicGrid } from './topic-tiles.ts';

test('a card keeps its columns when a split halves its height', () => {
  for (const width of [104, 120, 230, 330]) {
    const columns = [300, 130, 60].map((height) => topicGrid('sizes', { width, height })?.perLine);
    expect(new Set(columns).size, `${width} pixels`).toBe(1);
  }
});

test('a tile on a narrow card is wide enough for four letters', () => {
  expect(topicGrid('sizes', { width: 112, height: 50 })?.perLine).toBe(2);
});
