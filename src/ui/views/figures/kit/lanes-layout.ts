// Lays out the lanes, bars and labels of a timeline-style figure, with names on the left and time running to the right.

import { scaleLinear, tickStep, type ScaleLinear } from 'd3';
import type { Hue } from '../../../../projections/pictures/figures/kit/figure.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Box, Segment } from '../../../drawing/geometry.ts';
import { beside, inside, Placer, type LabelSide } from '../../../drawing/placer.ts';
import type { NameCardData } from './name-card.tsx';
import { largeSizes, placeNote, placeNotes, type Note, type NoteRequest } from './notes.tsx';
import type { TileStyle } from './primitives.tsx';

export interface LaneInterval {
  readonly from: number;
  readonly to: number;
}

export interface LaneBar extends LaneInterval {
  readonly key: string;
  readonly hue: Hue;
  /** The `key` style draws a key tile, which has a padlock if its hue is `lock`. */
  readonly look: TileStyle | 'key';
  readonly isPrimary?: boolean;
  /** Alternative labels, from longest to shortest. */
  readonly labels: readonly string[];
  readonly refs?: readonly string[];
  /** A highlighted bar fills its lane's height and uses the largest font. */
  readonly isMarked?: boolean;
}

export interface FigureLane {
  readonly key: string;
  readonly nameCard: NameCardData;
  readonly isMarked: boolean;
  readonly height: number;
  /** The bars' height, if it is less than the lane's. */
  readonly barHeight?: number;
  /** The space below the lane. */
  readonly gap: number;
  /** The sides where a label may go if it does not fit in its bar. */
  readonly sides?: readonly LabelSide[];
  readonly bars: readonly LaneBar[];
}

export interface LanesPlan {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly narrow: boolean;
  readonly from: Micros;
  readonly to: Micros;
  readonly lanes: readonly FigureLane[];
  readonly nameWidth: number;
  /** Long intervals that are drawn compressed. */
  readonly cuts?: readonly LaneInterval[];
}

export interface PlacedBar extends LaneBar {
  readonly box: Box;
}

export interface PlacedLane extends Omit<FigureLane, 'bars'> {
  readonly card: Box;
  /** The y coordinate of the lane's center line. */
  readonly y: number;
  readonly bars: readonly PlacedBar[];
}

export interface LanesLayout {
  readonly narrow: boolean;
  /** Instants outside the axis are clamped to the nearer end. The domain includes both ends of each compressed interval. */
  readonly x: ScaleLinear<number, number>;
  readonly lanes: readonly PlacedLane[];
  readonly top: number;
  /** The bottom of the last lane's gap. */
  readonly bottom: number;
}

/** Returns the end of a time axis, rounded up to a tick, so that the bars do not rescale in every frame as time advances. */
export function axisEnd(from: Micros, to: Micros): Micros {
  const span = Math.max(1000, to - from);
  const step = tickStep(0, span, 8);
  return from + Math.ceil(span / step) * step;
}

/** The duration that a compressed interval (cut) takes up on the axis. */
const CUT_TO: Micros = 500_000;

/** The amount of time that compressed intervals (cuts) remove from the axis before `at`. */
export const cutBefore = (cuts: readonly LaneInterval[], at: Micros): Micros =>
  cuts.reduce((sum, { from, to }) => sum + (to <= at ? to - from - CUT_TO : 0), 0);

/** The parts of an interval that none of the others covers. */
export function uncovered(
  { from, to }: LaneInterval,
  others: readonly LaneInterval[],
): LaneInterval[] {
  const parts: LaneInterval[] = [];
  let start = from;
  for (const other of others.toSorted((a, b) => a.from - b.from)) {
    parts.push({ from: start, to: Math.min(to, other.from) });
    start = Math.max(start, other.to);
  }
  return [...parts, { from: start, to }].filter((part) => part.to > part.from);
}

export function layOutLanes(plan: LanesPlan): LanesLayout {
  const { left, width, narrow, nameWidth, from, to, cuts = [] } = plan;
  const ends = [left + nameWidth + (narrow ? 6 : 14), left + width];
  const drawn = scaleLinear([from, to - cutBefore(cuts, to)], ends);
  const breakpoints = [from, ...cuts.flatMap((cut) => [cut.from, cut.to]), to];
  const x = scaleLinear(
    breakpoints,
    breakpoints.map((at) => drawn(at - cutBefore(cuts, at))),
  ).clamp(true);
  let { top } = plan;
  const lanes = plan.lanes.map((lane) => {
    const card = { x: left, y: top, width: nameWidth, height: lane.height };
    const y = top + lane.height / 2;
    top += lane.height + lane.gap;
    const bars = lane.bars
      .filter((bar) => bar.to >= from && bar.from <= to)
      .map((bar): PlacedBar => {
        const height = bar.isMarked ? lane.height : (lane.barHeight ?? lane.height);
        const length = Math.max(3, x(bar.to) - x(bar.from) - 2);
        return { ...bar, box: { x: x(bar.from) + 1, y: y - height / 2, width: length, height } };
      });
    return { ...lane, card, y, bars };
  });
  return { narrow, x, lanes, top: plan.top, bottom: top };
}

/** The area of the bars, including the gaps between them. */
export function areaOf({ x, top, bottom }: LanesLayout): Box {
  const left = x.range()[0] ?? 0;
  const right = x.range().at(-1) ?? 0;
  return { x: left, y: top, width: right - left, height: bottom - top };
}

interface LaneOverlay {
  /** The boxes of anything drawn on the lanes, such as badges and handles. */
  readonly boxes?: readonly Box[];
  readonly lines?: readonly Segment[];
  /** Other labels that need a place between the bars. They are placed before the bars' own labels. */
  readonly notes?: readonly NoteRequest[];
}

/** Places each label inside its bar if it fits. A highlighted label goes wherever it has room for a large font. */
export function labelLanes(
  layout: LanesLayout,
  { boxes = [], lines, notes: requests = [] }: LaneOverlay,
): Note[] {
  const { lanes, narrow } = layout;
  const area = areaOf(layout);
  const placer = new Placer(area, boxes, lines);
  const large = largeSizes(narrow);
  const pad = narrow ? 2 : 5;
  const notes: Note[] = [];
  const outside: NoteRequest[] = [];
  for (const { bars, sides = [] } of lanes)
    for (const { box, labels, hue, look, refs = [], isMarked = false } of bars.toReversed()) {
      if (look === 'key') continue;
      const request = { texts: labels, hue, refs, isMarked, isCentered: true };
      const spots = inside({ ...box, x: box.x + pad, width: box.width - 2 * pad });
      const note = placeNote(placer, { ...request, spots, isOnSolid: look === 'solid' }, narrow);
      if (note !== null && (!isMarked || large.includes(note.lines[0]?.size ?? 0)))
        notes.push(note);
      else
        outside.push({
          ...request,
          texts: labels.filter((text) => text.split('\n').length <= 2),
          ...(note !== null && { sizes: large, otherwise: note }),
          spots: beside(box, ...sides),
        });
    }
  const taken = [...boxes, ...lanes.flatMap(({ bars }) => bars.map(({ box }) => box))];
  return [
    ...notes,
    ...placeNotes(new Placer(area, taken, lines), [...requests, ...outside], narrow),
  ];
}
