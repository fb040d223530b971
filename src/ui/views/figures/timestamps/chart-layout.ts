// Lays out the chart of PD's timestamps. Values run vertically, so a timestamp above the saved bound is drawn above it.

import { pairs, scaleLinear, type ScaleLinear } from 'd3';
import type {
  SavedBound,
  Oracle,
  Stamp,
  Takeover,
} from '../../../../projections/pictures/figures/timestamps/oracle.ts';
import type { TimestampsFacts } from '../../../../projections/pictures/figures/timestamps/timestamps-facts.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Box, Point, Segment } from '../../../drawing/geometry.ts';
import type { DrawingProps, HandleRef } from '../kit/drawing.ts';
import { handleBox, handleSize } from '../../../drawing/handle.tsx';

type Scale = ScaleLinear<number, number>;

export interface StampChartProps extends DrawingProps<TimestampsFacts> {
  readonly oracle: Oracle;
  readonly x: Scale;
  readonly top: number;
  readonly bottom: number;
  /** The handle that sets the new leader's clock. */
  readonly control: HandleRef | undefined;
}

export interface StampDot extends Point {
  readonly stamp: Stamp;
  readonly radius: number;
  readonly hue: 'ink' | 'commit' | 'fault';
  readonly refs: readonly string[];
}

export interface TakeoverMarks {
  readonly takeover: Takeover;
  /** The new leader's clock, up to the end of the axis. */
  readonly clock: Segment;
  /** The clock's reading at the takeover. */
  readonly ring: Point;
  /** The arrow from that reading to the first timestamp, if they differ. */
  readonly jump: Segment | null;
  /** The range of timestamps allowed by the new leader's first saved bound. */
  readonly allowed: Box;
}

export interface StampChart {
  readonly plot: Box;
  readonly ticks: readonly { readonly ms: number; readonly y: number }[];
  readonly dots: readonly StampDot[];
  /** The line that joins the dots in order. It is omitted if the step line for PD's saved bounds is shown. */
  readonly order: readonly Point[];
  /** The corners of the step line that shows PD's saved timestamp bounds. */
  readonly stairs: readonly Point[];
  /** The relevant bound: the one that a new leader found, or else the newest. */
  readonly level: (Segment & { readonly bound: SavedBound }) | null;
  /** The marks for a new PD leader's takeover. */
  readonly start: TakeoverMarks | null;
  /** The arrow from the level of the highest timestamp (the `guide` line) down to a timestamp that went backward. */
  readonly fall: (Segment & { readonly guide: Segment }) | null;
  /** The box of the clock's handle, and its position for each value. */
  readonly grip: { readonly box: Box; readonly spot: (value: HandleValue) => Point } | null;
}

/** The room above the highest value for its label. */
const HEADROOM = 34;
/** How long before the takeover the handle sits on the clock's line. */
const GRIP_MS = 600;

function scaleOf(
  { facts, oracle, top, bottom, narrow }: StampChartProps,
  bounds: readonly number[],
): Scale {
  const clock = facts.showsClock && oracle.takeover !== null ? [oracle.takeover.clockMs] : [];
  const values = [...oracle.stamps.map(({ ms }) => ms), ...bounds, ...clock];
  const highest = Math.max(1000, ...values);
  // Without a bound above them, the highest dots need room for their labels.
  const high = bounds.length > 0 ? highest : highest + (highest - Math.min(highest, ...values)) / 8;
  const least = Math.min(high, ...values);
  const low = facts.from === 0 ? 0 : least - Math.max(500, (high - least) / 8);
  return scaleLinear([low, high], [bottom, top + (narrow ? 22 : HEADROOM)]);
}

function dotsOf(props: StampChartProps, y: Scale, level: StampChart['level']): StampDot[] {
  const { oracle, x, narrow, isMarked } = props;
  return oracle.stamps.map((stamp, i) => {
    const isNewest = i === oracle.stamps.length - 1;
    const refs = isNewest ? ['mark:newest'] : stamp === oracle.earlier ? ['mark:earlier'] : [];
    const radius = (narrow ? 5 : 8) + (refs.some(isMarked) ? 3 : 0);
    // Nudge a timestamp that exceeds the bound, so that it is visibly above it. A 1 ms gap is less than a pixel.
    const isAbove = level !== null && stamp.ms > level.bound.ms;
    const lowest = isAbove ? level.from.y - radius - 3 : Infinity;
    const hue = stamp.isBack ? 'fault' : isNewest ? 'commit' : 'ink';
    return { stamp, x: x(stamp.at), y: Math.min(y(stamp.ms), lowest), radius, hue, refs };
  });
}

function takeoverOf({ facts, oracle, x, top }: StampChartProps, y: Scale): TakeoverMarks | null {
  const { takeover, aheadMs } = oracle;
  if (!facts.showsClock || takeover === null) return null;
  const { at, clockMs, clockFrom, startMs } = takeover;
  const [first = 0, last = 0] = x.domain();
  const rate =
    at === clockFrom.at ? 0.001 : (clockMs - clockFrom.ms) / (at - clockFrom.at) || 0.001;
  const reading = (when: number): Point => ({ x: x(when), y: y(clockMs + (when - at) * rate) });
  const timeAt = (ms: number): number => at + (ms - clockMs) / rate;
  const from = Math.max(clockFrom.at, first, timeAt(y.domain()[0] ?? 0));
  const ring = reading(at);
  const ceiling = y(startMs + aheadMs);
  return {
    takeover,
    clock: { from: reading(from), to: reading(Math.min(last, timeAt(y.invert(top + HEADROOM)))) },
    ring,
    jump: startMs > clockMs ? { from: ring, to: { x: ring.x, y: y(startMs) - 22 } } : null,
    allowed: { x: ring.x, y: ceiling, width: x(last) - ring.x, height: y(startMs) - ceiling },
  };
}

/** Positions the new leader's clock handle. Each value uses the scale it would produce, so the handle tracks the pointer. */
function gripOf(props: StampChartProps, start: TakeoverMarks | null): StampChart['grip'] {
  const { control, oracle, narrow, bottom } = props;
  if (control === undefined || start === null) return null;
  const { at, found } = start.takeover;
  const spot = (value: HandleValue): Point => {
    const { width, height } = handleSize(control.label(value), narrow);
    const clockMs = at / 1000 + Number(value);
    const y = scaleOf(props, [Math.max(clockMs, found.ms) + oracle.aheadMs]);
    const widest = Math.max(
      ...control.values.map((each) => handleSize(control.label(each), narrow).width),
    );
    const middle = Math.min(y(clockMs - GRIP_MS), bottom - height / 2 + 2);
    return { x: start.ring.x - 12 - Math.max(width, widest) / 2, y: middle };
  };
  return { spot, box: handleBox({ control, spot }, narrow, props.space.width) };
}

function fallOf(dots: readonly StampDot[]): StampChart['fall'] {
  const newest = dots.at(-1);
  const earlier = dots.find(({ refs }) => refs.includes('mark:earlier'));
  if (newest?.stamp.isBack !== true || earlier === undefined) return null;
  const from = { x: newest.x, y: earlier.y };
  const to = { x: newest.x, y: Math.max(from.y, newest.y - newest.radius - 2) };
  return { from, to, guide: { from: earlier, to: from } };
}

export function layOutChart(props: StampChartProps): StampChart {
  const { facts, oracle, x, top, bottom } = props;
  const bounds = facts.showsBound ? oracle.bounds : [];
  const values = bounds.map(({ ms }) => ms);
  const y = scaleOf(props, values);
  const [left = 0, right = 0] = x.range();
  const start = takeoverOf(props, y);
  const bound = start?.takeover.found ?? bounds.at(-1);
  const level = bound && {
    bound,
    from: { x: x(bound.at), y: y(bound.ms) },
    to: { x: right, y: y(bound.ms) },
  };
  const stairs = bounds.flatMap(({ at, ms }, i) => {
    const next = bounds[i + 1];
    return [x(at), next === undefined ? right : x(next.at)].map((each) => ({ x: each, y: y(ms) }));
  });
  const dots = dotsOf(props, y, level ?? null);
  const fall = fallOf(dots);
  const plot = { x: left, y: top, width: right - left, height: bottom - top };
  const ticks = y.ticks(Math.min(5, plot.height / 60)).map((ms) => ({ ms, y: y(ms) }));
  const order = bounds.length === 0 ? dots : [];
  const grip = gripOf(props, start);
  return { plot, ticks, dots, order, stairs, level: level ?? null, start, fall, grip };
}

/** The lines that no label may cross. */
export const chartLinesOf = ({ order, stairs, level, start, fall }: StampChart): Segment[] =>
  [
    ...pairs(order, (from, to) => ({ from, to })),
    ...pairs(stairs, (from, to) => ({ from, to })),
    level,
    start?.clock,
    start?.jump,
    fall,
    fall?.guide,
  ].flatMap((line) => line ?? []);
