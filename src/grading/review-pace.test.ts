// Tests that a review replay shows each action separately on the projector, regardless of the student's timing.

import { expect, test } from 'vitest';
import { SECOND } from '../tikv/ids.ts';
import { LONGEST_REPLAY, shotAt, shotsOf } from './review-pace.ts';

test('actions of one instant are shown one after the other', () => {
  const shots = shotsOf([SECOND, SECOND, SECOND], 2 * SECOND, false);
  const seen = [0.5, 1.5, 2.5, 4].map((seconds) => shotAt(shots, seconds * SECOND));
  expect(seen.map(({ shot }) => shot.actions)).toEqual([0, 1, 2, 3]);
  expect(seen.map(({ at }) => at)).toEqual([SECOND, SECOND, SECOND, SECOND]);
  expect(shotAt(shots, Infinity).at).toBe(2 * SECOND);
});

test.each([false, true])('a long run is shortened and loses no action (traffic: %s)', (isBusy) => {
  const times = Array.from({ length: 20 }, (_, i) => i * 60 * SECOND);
  const shots = shotsOf(times, 1800 * SECOND, isBusy);
  expect(shots.at(-1)?.shownAt).toBeLessThanOrEqual(LONGEST_REPLAY);
  expect(new Set(shots.map(({ actions }) => actions)).size).toBe(21);
  expect(shots).toEqual(shots.toSorted((a, b) => a.at - b.at || a.shownAt - b.shownAt));
});
