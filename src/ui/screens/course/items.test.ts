// Tests the durations that the course map shows.

import { expect, test } from 'vitest';
import { ROAD } from '../../../lessons/road.ts';
import { minutesOf, roadMinutes } from './items.ts';

test('with its openings and closings, the road takes little more than an hour', () => {
  expect(ROAD.map(minutesOf)).not.toContain(null);
  expect(roadMinutes()).toBeLessThanOrEqual(65);
});

test('the openings and closings in which the reader tries out runs count for longer', () => {
  const longer = ROAD.filter((place) => place.stop === null && minutesOf(place)! > 1);
  expect(longer.map(({ id }) => id)).toEqual([
    'transactions-closing',
    'isolation-opening',
    'isolation-closing',
  ]);
});
