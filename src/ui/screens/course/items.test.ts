// Tests the total length of the course's main lessons.

import { expect, test } from 'vitest';
import { ROAD } from '../../../lessons/road.ts';
import { minutesOf } from './items.ts';

test('with its openings and closings, the road takes at most an hour', () => {
  const minutes = ROAD.reduce((sum, place) => sum + (minutesOf(place) ?? Infinity), 0);
  expect(minutes).toBeLessThanOrEqual(60);
});
