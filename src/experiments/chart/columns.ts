// Lays out an experiment chart's horizontal axis: a labeled column for each value of the varied parameter.

import { extent, pairs, rank, scaleLinear, scaleLog } from 'd3';
import { clippedTo, textWidth } from '../../language/text-width.ts';
import type { VariedParam } from '../experiment.ts';
import { variedWords } from '../value-words.ts';

/** How columns are spaced. `even` is for numbers that would crowd together on any scale, and `named` for non-numeric values. */
export type Spacing = 'linear' | 'log' | 'even' | 'named';

export interface ChartColumn {
  /** An index into the varied parameter's values. */
  readonly index: number;
  readonly x: number;
  /** The width that the column's dots can spread across without touching the next column's. */
  readonly spreadWidth: number;
}

export interface ColumnLabel {
  readonly text: string;
  readonly x: number;
  readonly row: number;
}

/** The minimum distance between columns, as a fraction of the axis. */
const GAP_MIN = 0.02;
const WIDTH_MAX = 104;
const LABEL_GAP = 8;
/** Up to this many numeric labels may be staggered over two rows. Beyond that, it is more readable to omit some. */
const STAGGERED_MAX = 12;

/** Maps each value to a position from 0 to 1. */
function positionsOf({ values }: VariedParam, spacing: Spacing): number[] {
  if (spacing === 'named')
    return values.map((_, i) => scaleLinear([0, values.length - 1], [0, 1])(i));
  const numbers = spacing === 'even' ? [...rank(values.map(Number))] : values.map(Number);
  const [low = 0, high = 0] = extent(numbers);
  return numbers.map((spacing === 'log' ? scaleLog() : scaleLinear()).domain([low, high]));
}

export function spacingOf(varied: VariedParam): Spacing {
  if (!varied.values.every((value) => typeof value === 'number')) return 'named';
  const isPositive = varied.values.every((value) => value > 0);
  const keepsApart = (spacing: Spacing): boolean =>
    pairs(positionsOf(varied, spacing).toSorted((a, b) => a - b)).every(
      ([a, b]) => b - a >= GAP_MIN,
    );
  if (varied.scale === 'linear' && keepsApart('linear')) return 'linear';
  return isPositive && keepsApart('log') ? 'log' : 'even';
}

/** Returns the columns from left to right. */
export function chartColumnsOf(varied: VariedParam, left: number, right: number): ChartColumn[] {
  const spacing = spacingOf(varied);
  const equalWidth = (right - left) / varied.values.length;
  const maxWidth = spacing === 'named' ? equalWidth : Math.min(equalWidth, WIDTH_MAX);
  const toX = scaleLinear([left + maxWidth / 2, right - maxWidth / 2]);
  const placed = positionsOf(varied, spacing)
    .map((place, index) => ({ index, x: toX(place) }))
    .toSorted((a, b) => a.x - b.x);
  return placed.map(({ index, x }, i) => {
    const before = x - (placed[i - 1]?.x ?? -Infinity);
    const after = (placed[i + 1]?.x ?? Infinity) - x;
    return { index, x, spreadWidth: 0.86 * Math.min(maxWidth, before, after, 3 * WIDTH_MAX) };
  });
}

/** Places the column labels. One that would touch its neighbor moves to a second row, or is dropped if that is full too. */
export function columnLabels(
  varied: VariedParam,
  columns: readonly ChartColumn[],
  { width, textSize }: { readonly width: number; readonly textSize: number },
): ColumnLabel[] {
  const isDense = columns.length > STAGGERED_MAX && spacingOf(varied) !== 'named';
  const rowEnds = isDense ? [-Infinity] : [-Infinity, -Infinity];
  return columns.flatMap((column) => {
    const text = clippedTo(
      variedWords(varied, column.index),
      textSize,
      Math.min(width / 2, Math.max(WIDTH_MAX, 2 * column.spreadWidth)),
    );
    const half = textWidth(text, textSize) / 2;
    const x = Math.max(half, Math.min(column.x, width - half));
    const row = rowEnds.findIndex((end) => end + LABEL_GAP <= x - half);
    if (row < 0) return [];
    rowEnds[row] = x + half;
    return [{ text, x, row }];
  });
}
