// Computes the time axis of a space-time diagram. Long idle periods collapse into narrow bands, and the rest share one
// scale.

import type { Micros } from '../../../tikv/ids.ts';
import type { Interval } from '../../topics/journal/search.ts';
import type { DiagramItem } from './diagram.ts';

export interface AxisSegment extends Interval {
  readonly left: number;
  readonly right: number;
  readonly folded: boolean;
}

/** The shortest idle period that may be collapsed on the axis. */
const SHORTEST_FOLD: Micros = 60_000;
/** A message in flight for longer than this does not keep the axis from being collapsed. */
const LONGEST_FLIGHT: Micros = 400_000;
const FOLD_WIDTH = 34;
/** The maximum share of the width that collapsed periods may take up. Beyond this, each one gets narrower. */
const FOLDS_SHARE = 0.3;

/** Returns the long intervals within the span in which nothing is drawn. */
export function silencesOf(items: readonly DiagramItem[], span: Interval): Interval[] {
  const clamp = (at: Micros): Micros => Math.min(span.to, Math.max(span.from, at));
  const busy = items
    .flatMap((item): [Micros, Micros][] => {
      const end = item.type === 'message' ? (item.end?.at ?? span.to) : item.at;
      if (end - item.at <= LONGEST_FLIGHT) return [[item.at, end]];
      return [item.at, end].map((at) => [at, at]);
    })
    .toSorted(([a], [b]) => a - b);
  const gaps: Interval[] = [];
  let reached = span.from;
  for (const [from, to] of [...busy, [span.to, span.to] as const]) {
    if (clamp(from) > reached) gaps.push({ from: reached, to: clamp(from) });
    reached = Math.max(reached, clamp(to));
  }
  const idle = gaps.reduce((sum, { from, to }) => sum + to - from, 0);
  const shortest = Math.max(SHORTEST_FOLD, Math.min(0.15 * (span.to - span.from - idle), 300_000));
  return gaps.filter(({ from, to }) => to - from > shortest);
}

/** Returns segments that cover the span from `left` to `right` without gaps. */
export function axisOf(
  items: readonly DiagramItem[],
  span: Interval,
  left: number,
  right: number,
): AxisSegment[] {
  const silences = silencesOf(items, span);
  const busy = silences.reduce((sum, { from, to }) => sum - (to - from), span.to - span.from);
  // Leave a margin around each collapsed period, so that no mark sits on its edge.
  const margin = Math.min(
    SHORTEST_FOLD / 3,
    Math.max(1000, Math.round((busy * 14) / (right - left))),
  );
  const folds = silences.map(({ from, to }) => ({ from: from + margin, to: to - margin }));
  const foldWidth = Math.min(FOLD_WIDTH, (FOLDS_SHARE * (right - left)) / folds.length);
  const shown = busy + 2 * margin * folds.length;
  const scale = (right - left - foldWidth * folds.length) / Math.max(1, shown);
  const segments: AxisSegment[] = [];
  const add = (to: Micros, folded: boolean): void => {
    const { to: from, right: x } = segments.at(-1) ?? { to: span.from, right: left };
    const width = folded ? foldWidth : (to - from) * scale;
    segments.push({ from, to, left: x, right: x + width, folded });
  };
  for (const fold of folds) {
    add(fold.from, false);
    add(fold.to, true);
  }
  add(span.to, false);
  return segments;
}

/** Maps a value linearly from the range [a, b] to the range [c, d], clamping it to that range. */
const rescale = (value: number, [a, b]: readonly number[], [c, d]: readonly number[]): number =>
  a === b ? c! : c! + Math.min(1, Math.max(0, (value - a!) / (b! - a!))) * (d! - c!);

export function xAt(axis: readonly AxisSegment[], at: Micros): number {
  const { from, to, left, right } = axis.find((each) => at <= each.to) ?? axis.at(-1)!;
  return rescale(at, [from, to], [left, right]);
}

export function timeAtX(axis: readonly AxisSegment[], x: number): Micros {
  const { from, to, left, right } = axis.find((each) => x <= each.right) ?? axis.at(-1)!;
  return Math.round(rescale(x, [left, right], [from, to]));
}

/** Returns tick times at round values outside the collapsed periods, at least `spacing` apart on the axis. */
export function ticksOf(axis: readonly AxisSegment[], spacing: number): Micros[] {
  const ticks: Micros[] = [];
  for (const { from, to, left, right, folded } of axis) {
    if (folded || right <= left) continue;
    const minStep = Math.max(1000, (spacing * (to - from)) / (right - left));
    let decade = 1000;
    while (decade * 10 <= minStep) decade *= 10;
    const step = decade * ([1, 2, 5].find((factor) => factor * decade >= minStep) ?? 10);
    for (let at = Math.ceil(from / step) * step; at <= to; at += step) {
      const before = ticks.at(-1);
      if (before === undefined || xAt(axis, at) - xAt(axis, before) > spacing - 1) ticks.push(at);
    }
  }
  return ticks;
}
