// The scale of the timestamp axis in the “Rows on disk” view. The nth timestamp that PD has issued is at position n.

import { range as steps, tickStep, type ScaleLinear } from 'd3';

export interface TimeAxis {
  readonly range: { readonly from: number; readonly to: number };
  /** Bars are drawn between `left` and `right`. */
  readonly left: number;
  readonly right: number;
  /** The distance from one timestamp to the next. */
  readonly pitch: number;
  /** A bar's height. */
  readonly bar: number;
  readonly fontSize: number;
  readonly x: ScaleLinear<number, number>;
}

/** Clamps positions outside the axis to its edges. */
export const clampedX = ({ left, right, x }: TimeAxis, at: number): number =>
  Math.min(right, Math.max(left, x(at)));

/** Returns where a version's bar ends. The newest version has no end, so its bar reaches the edge. */
export const barEnd = (axis: TimeAxis, to: number | null): number =>
  to === null ? axis.right : clampedX(axis, to);

/** Returns the timestamps to label: all of them, or every second, every fifth, and so on. */
export function numbersOf({ range, pitch }: Pick<TimeAxis, 'range' | 'pitch'>): number[] {
  const labelWidth = `${Math.max(1, Math.round(range.to))}`.length * 8 + 8;
  const closest = tickStep(0, Math.max(1, labelWidth / pitch), 1);
  // Use the next larger step if D3 rounded down, or the labels would touch.
  const step = closest * pitch < labelWidth ? tickStep(0, 2 * closest, 1) : closest;
  const first = Math.max(step, Math.ceil(range.from / step) * step);
  return steps(first, Math.floor(range.to) + 1, step);
}
