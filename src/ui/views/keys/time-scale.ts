// The axis of timestamps in Rows on disk. A timestamp is given by its place: the n-th that PD has issued.

import { range as steps, tickStep, type ScaleLinear } from 'd3';

export interface TimeAxis {
  readonly range: { readonly from: number; readonly to: number };
  /** Bars begin and end between these two. */
  readonly left: number;
  readonly right: number;
  /** From one timestamp to the next. */
  readonly pitch: number;
  /** The height of a bar, and the size of its type. */
  readonly bar: number;
  readonly type: number;
  readonly x: ScaleLinear<number, number>;
}

/** What begins before the axis begins at its edge. */
export const clampedX = ({ left, right, x }: TimeAxis, at: number): number =>
  Math.min(right, Math.max(left, x(at)));

/** Where a version's bar ends. The newest version has no end, so its bar reaches the edge. */
export const barEnd = (axis: TimeAxis, to: number | null): number =>
  to === null ? axis.right : clampedX(axis, to);

/** Which timestamps have their number written: every one, every second, every fifth … */
export function numbersOf({ range, pitch }: Pick<TimeAxis, 'range' | 'pitch'>): number[] {
  const room = `${Math.max(1, Math.round(range.to))}`.length * 8 + 8;
  const closest = tickStep(0, Math.max(1, room / pitch), 1);
  // D3 may round the step down, and the numbers would then touch.
  const by = closest * pitch < room ? tickStep(0, 2 * closest, 1) : closest;
  const first = Math.max(by, Math.ceil(range.from / by) * by);
  return steps(first, Math.floor(range.to) + 1, by);
}
