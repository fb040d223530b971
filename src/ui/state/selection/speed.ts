// The speeds that the slider offers, in virtual time per real second. Each is about twice the previous one.

import type { Speed } from '../../../browser/protocol/session-types.ts';

export const MILLISECOND = 1000;

export const SPEEDS: readonly Speed[] = [
  ...[2, 5, 10, 20, 40, 100, 250, 500, 1000, 2000, 5000, 10_000, 30_000].map(
    (ms) => ms * MILLISECOND,
  ),
  'max',
];

/** Returns the index of the entry in `SPEEDS` that is closest to this speed. */
export function stopOf(speed: Speed): number {
  if (speed === 'max') return SPEEDS.length - 1;
  const distances = SPEEDS.map((each) =>
    each === 'max' ? Infinity : Math.abs(Math.log(each / speed)),
  );
  return distances.indexOf(Math.min(...distances));
}

/** Returns the next slower (−1) or faster (1) speed. */
export function stepped(speed: Speed, direction: 1 | -1): Speed {
  const stop = Math.min(SPEEDS.length - 1, Math.max(0, stopOf(speed) + direction));
  return SPEEDS[stop] ?? speed;
}
