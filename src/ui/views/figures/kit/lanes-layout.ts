// Where lanes, bars and their labels go: names at the left, and time running right.

import { scaleLinear, tickStep, type ScaleLinear } from 'd3';
import type { Hue } from '../../../../projections/figures/kit/figure.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType } from './drawing.ts';
import type { Named } from './name-card.tsx';
import type { Look } from './sheet.tsx';

export interface Bar {
  readonly key: string;
  readonly from: Micros;
  readonly to: Micros;
  readonly hue: Hue;
  readonly look: Look;
  /** Wordings from the longest to the shortest. If none fits, the shortest moves below the bar. */
  readonly labels: readonly string[];
  readonly refs?: readonly string[];
  /** A marked bar takes the whole height of its lane, and has the largest type. */
  readonly isMarked?: boolean;
}

export interface Lane {
  readonly key: string;
  readonly named: Named;
  readonly isMarked: boolean;
  readonly height: number;
  /** The bars' height, if it is less than the lane's. */
  readonly barHeight?: number;
  /** The space below it, where labels that do not fit their bars go. */
  readonly gap: number;
  readonly bars: readonly Bar[];
}

export interface LanesPlan {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly narrow: boolean;
  readonly from: Micros;
  readonly to: Micros;
  readonly lanes: readonly Lane[];
  readonly nameWidth?: number;
}

export interface PlacedLabel {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly isInside: boolean;
}

export interface PlacedBar extends Bar {
  readonly box: Box;
  readonly label: PlacedLabel | null;
}

export interface PlacedLane extends Omit<Lane, 'bars'> {
  readonly card: Box;
  /** The height of its middle line. */
  readonly y: number;
  readonly bars: readonly PlacedBar[];
}

export interface LanesLayout {
  readonly narrow: boolean;
  /** An instant outside the axis is at the nearer end. */
  readonly x: ScaleLinear<number, number>;
  readonly lanes: readonly PlacedLane[];
  /** Where the gap of the last lane ends. */
  readonly bottom: number;
}

/** The end of an axis that holds this much time. It grows in steps, so that bars do not shrink in every frame. */
export function axisEnd(from: Micros, to: Micros): Micros {
  const span = Math.max(1000, to - from);
  const step = tickStep(0, span, 8);
  return from + Math.ceil(span / step) * step;
}

export function layOutLanes(plan: LanesPlan): LanesLayout {
  const { left, width, narrow, nameWidth = narrow ? 62 : 112 } = plan;
  const start = left + nameWidth + (narrow ? 6 : 14);
  const x = scaleLinear([plan.from, plan.to], [start, left + width]).clamp(true);
  let top = plan.top;
  const lanes = plan.lanes.map((lane) => {
    const card = { x: left, y: top, width: nameWidth, height: lane.height };
    const y = top + lane.height / 2;
    top += lane.height + lane.gap;
    const shown = lane.bars.filter(({ from, to }) => to >= plan.from && from <= plan.to);
    return { ...lane, card, y, bars: placeBars({ ...lane, bars: shown }, { x, y, narrow }) };
  });
  return { narrow, x, lanes, bottom: top };
}

const PAD = 5;
const MARKED_TYPE = [24, 22, 18];

function placeBars(
  lane: Lane,
  { x, y, narrow }: Pick<LanesLayout, 'x' | 'narrow'> & { y: number },
) {
  const small = leastType(narrow);
  const [start = 0, end = 0] = x.range();
  let freeFrom = start;
  return lane.bars.map((bar): PlacedBar => {
    const height = bar.isMarked === true ? lane.height : (lane.barHeight ?? lane.height);
    const width = Math.max(3, x(bar.to) - x(bar.from) - 2);
    const box = { x: x(bar.from) + 1, y: y - height / 2, width, height };
    const middle = box.x + width / 2;
    const sizes = [...(bar.isMarked === true ? MARKED_TYPE : []), small + 2, small];
    const fitting =
      bar.isMarked === true
        ? sizes.flatMap((size) => bar.labels.map((text) => ({ text, size })))
        : bar.labels.flatMap((text) => sizes.map((size) => ({ text, size })));
    const inside = fitting.find(
      ({ text, size }) => size <= height - 4 && textWidth(text, size, true) + 2 * PAD <= width,
    );
    if (inside !== undefined)
      return { ...bar, box, label: { ...inside, x: middle, y, isInside: true } };
    const text = bar.labels.at(-1) ?? '';
    const half = textWidth(text, small, true) / 2;
    const at = Math.min(Math.max(middle, freeFrom + half), end - half);
    const below = y + lane.height / 2 + small / 2 + 3;
    // A label that would not touch its own bar would seem to belong to another.
    const hasRoom = lane.gap >= small + 3 && at - half >= freeFrom && at - half <= box.x + width;
    if (text === '' || !hasRoom) return { ...bar, box, label: null };
    freeFrom = at + half + 2 * PAD;
    return { ...bar, box, label: { text, size: small, x: at, y: below, isInside: false } };
  });
}
