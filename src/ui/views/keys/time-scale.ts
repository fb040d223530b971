// An axis of timestamps, for Rows on disk and for Versions. A timestamp is given by its place: the n-th that PD has issued.

import { range as steps, tickStep } from 'd3';
import type { Range } from '../../state/selection/versions-store.ts';

export interface TimeAxis {
  readonly range: Range;
  /** Bars begin and end between these two. */
  readonly left: number;
  readonly right: number;
  /** From one timestamp to the next. */
  readonly pitch: number;
  /** The height of a bar, and the size of its type. */
  readonly bar: number;
  readonly type: number;
  readonly x: (at: number) => number;
}

/** Where the read line is, and how far it may go. */
export interface ReadLimits {
  readonly read: number;
  readonly first: number;
  readonly last: number;
}

/** What begins before the axis begins at its edge. */
export const clampedX = ({ left, right, x }: TimeAxis, at: number): number =>
  Math.min(right, Math.max(left, x(at)));

export const nearest = ({ pitch, x }: TimeAxis, place: number): number =>
  Math.round((place - x(0)) / pitch);

/** The timestamps between two places of the axis, at least three of them. */
export function zoomed(axis: TimeAxis, one: number, other: number): Range {
  const from = nearest(axis, Math.min(one, other));
  return { from, to: Math.max(nearest(axis, Math.max(one, other)), from + 3) };
}

/** Which timestamps have their number written: every one, every second, every fifth … */
export function numbersOf({ range, pitch }: TimeAxis): number[] {
  const room = `${Math.max(1, Math.round(range.to))}`.length * 8 + 8;
  const closest = tickStep(0, Math.max(1, room / pitch), 1);
  // D3 may round the step down, and the numbers would then touch.
  const by = closest * pitch < room ? tickStep(0, 2 * closest, 1) : closest;
  const first = Math.max(by, Math.ceil(range.from / by) * by);
  return steps(first, Math.floor(range.to) + 1, by);
}
