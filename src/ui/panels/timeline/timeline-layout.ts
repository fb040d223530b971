// Computes the timeline's geometry: the time scale, the rows, and the positions of labels and numbered steps.

import { least, scaleLinear, ticks as niceTicks } from 'd3';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import type { Box } from '../../drawing/geometry.ts';
import { beside, Placer } from '../../drawing/placer.ts';
import { UNSQUEEZED, type TimelineWindow } from '../../state/selection/timeline-window.ts';

export interface TimelineLayout {
  readonly window: TimelineWindow;
  readonly x: (at: Micros) => number;
  /** The time at an x position. */
  readonly at: (x: number) => Micros;
  readonly ticks: readonly { readonly x: number; readonly label: string }[];
  readonly left: number;
  readonly right: number;
  readonly rightMargin: number;
}

export interface TimelineSize {
  readonly width: number;
  /** The x position at which the time axis begins, after the row labels. */
  readonly left: number;
  readonly rightMargin: number;
}

export interface TimelineRows {
  /** The middle of the row of commands and numbered steps. */
  readonly marks: number;
  /** The top of the Leader row. */
  readonly band: number;
  readonly bandHeight: number;
  /** The middle of the Writes row. */
  readonly writes: number;
  /** The bottom of the lowest row. */
  readonly foot: number;
  /** The y position of the axis, or null if the timeline is too short for one. */
  readonly axis: number | null;
}

export function timelineRowsOf(height: number): TimelineRows {
  if (height >= 124)
    return { marks: 18, band: 35, bandHeight: 28, writes: 85, foot: 98, axis: 102 };
  if (height < 96) return { marks: 13, band: 25, bandHeight: 20, writes: 63, foot: 77, axis: null };
  return { marks: 19, band: 33, bandHeight: 24, writes: 78, foot: 92, axis: null };
}

const PIXELS_PER_TICK = 170;
/** The width that an axis label needs. */
const TICK_WIDTH = 40;

export function layoutTimeline(
  window: TimelineWindow,
  { width, left, rightMargin }: TimelineSize,
): TimelineLayout {
  const { from, to, squeezedFrom } = window;
  const right = width - rightMargin;
  // A window may compress time from `squeezedFrom` on, so that an earlier interval and the present both fit.
  const squeezeX = left + (right - left) * UNSQUEEZED;
  const scale =
    squeezedFrom === undefined
      ? scaleLinear([from, to], [left, right])
      : scaleLinear([from, squeezedFrom, to], [left, squeezeX, right]);
  const tickCount = Math.max(3, (right - left) / PIXELS_PER_TICK);
  const regular = niceTicks(from, squeezedFrom ?? to, tickCount);
  const squeezed =
    squeezedFrom === undefined
      ? []
      : niceTicks(squeezedFrom, to, 2)
          .filter((tick) => scale(tick) > squeezeX + TICK_WIDTH)
          .slice(-1);
  const ticks = [...regular, ...squeezed]
    .filter((tick) => tick % (SECOND / 10) === 0)
    .map((tick) => ({ x: scale(tick), label: `${tick / SECOND}\u00a0s` }));
  return {
    window,
    x: (at) => Math.min(right, Math.max(left, scale(at))),
    at: (x) => Math.round(scale.invert(x)),
    ticks,
    left,
    right,
    rightMargin,
  };
}

const SNAP = 6;

/** The time at `x`, snapped to the nearest mark if one is close enough. */
export function snapped(layout: TimelineLayout, x: number, marks: readonly Micros[]): Micros {
  const distance = (mark: Micros): number => Math.abs(layout.x(mark) - x);
  const nearest = least(marks, distance);
  return nearest !== undefined && distance(nearest) <= SNAP ? nearest : Math.max(0, layout.at(x));
}

/** A horizontal range. */
export interface Extent {
  readonly from: number;
  readonly to: number;
}

export const extentAround = (x: number, half: number): Extent => ({ from: x - half, to: x + half });

/** Converts a horizontal range to a box one unit high, so that `Placer` can lay out a single row. */
export const boxOver = ({ from, to }: Extent): Box => ({
  x: from,
  y: 0,
  width: to - from,
  height: 1,
});

interface LabelRequest {
  readonly key: string;
  readonly x: number;
  readonly width: number;
}

const GAP = 7;

/** Places each label to the left of its mark, or else to the right, newest first. With `leads`, the right is tried first. */
export function placeTexts(
  requests: readonly LabelRequest[],
  bounds: Extent,
  obstacles: readonly Extent[],
  { leads = false } = {},
) {
  const taken = [...obstacles, ...requests.map(({ x }) => extentAround(x, GAP - 2))];
  const placer = new Placer(boxOver(bounds), taken.map(boxOver));
  const placedOnRight = (leads ? requests.toReversed() : []).flatMap(
    ({ key, x, width }) =>
      placer.place([{ key, width, height: 1 }], beside(boxOver(extentAround(x, 0)), 'right')) ?? [],
  );
  return requests.toReversed().flatMap(({ key, x, width }) => {
    const placed = placedOnRight.find((each) => each.key === key);
    if (placed !== undefined) return placed;
    // Widen the anchor to include any obstacle on top of the mark, so that the label is placed beside both.
    const onMark = obstacles.filter(({ from, to }) => from < x + GAP && to > x - GAP);
    const from = Math.min(x, ...onMark.map((each) => each.from + GAP));
    const to = Math.max(x, ...onMark.map((each) => each.to - GAP));
    const choices = [{ key, width, height: 1 }];
    // If two labels share a position, put the later one on the right so that they read in order.
    const isLater = requests.find((other) => other.x === x)?.key !== key;
    const mark = boxOver({ from, to });
    const right = isLater ? placer.place(choices, beside(mark, 'right')) : null;
    return right ?? placer.place(choices, beside(mark, 'left', 'right')) ?? [];
  });
}

/** Shifts ascending positions as little as possible, so that they are at least `pitch` apart and inside the bounds. */
export function spread(positions: readonly number[], pitch: number, bounds: Extent): number[] {
  // A run is a group of neighbors that would overlap. They are spaced evenly around their mean position.
  const runs: { sum: number; count: number }[] = [];
  const startOf = ({ sum, count }: (typeof runs)[number]): number => {
    const length = (count - 1) * pitch;
    return Math.max(bounds.from, Math.min(sum / count - length / 2, bounds.to - length));
  };
  for (const x of positions) {
    let run = { sum: x, count: 1 };
    for (let last = runs.at(-1); last !== undefined; last = runs.at(-1)) {
      if (startOf(last) + last.count * pitch <= startOf(run)) break;
      run = { sum: last.sum + run.sum, count: last.count + run.count };
      runs.pop();
    }
    runs.push(run);
  }
  return runs.flatMap((run) =>
    Array.from({ length: run.count }, (_, i) => startOf(run) + i * pitch),
  );
}

/** Converts a length in drawing units to CSS, so that it scales with the font size. */
// Untranslated: this is CSS.
export const px = (length: number): string => `calc(${length.toFixed(1)} * var(--px))`;
