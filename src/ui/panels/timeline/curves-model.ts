// Computes the timeline's traffic charts (throughput and latency): their time span, SVG paths and per-second figures.

import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { TrafficSecond } from '../../../projections/state/traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { timelineWindow, type TimelineWindow } from '../../state/selection/timeline-window.ts';
import type { TimelineRows, TimelineLayout } from './timeline-layout.ts';

const MINUTE: Micros = 60 * SECOND;

/** Returns the charts' time span. It grows in steps, so that the start of the load stays in view for as long as possible. */
export function curvesSpan({ traffic }: World, now: Micros, phone: boolean): Micros {
  const longest = (phone ? 2 : 3) * MINUTE;
  const first = traffic.seconds.find(({ second }) => second * SECOND >= now - longest);
  const began = first === undefined ? now : first.second * SECOND;
  const spans = [0.5, 1, 1.5, 2].map((minutes) => minutes * MINUTE);
  return spans.find((span) => timelineWindow(now, span).from <= began) ?? longest;
}

export const secondsIn = ({ traffic }: World, { from, to }: TimelineWindow): TrafficSecond[] =>
  traffic.seconds.filter(({ second }) => (second + 1) * SECOND > from && second * SECOND < to);

/**
 * Returns the statistics for the last second completed by `at`, or null if the load had stopped. They may lag, because a
 * second's statistics are finalized only when a later record arrives.
 */
export interface Plot {
  readonly top: number;
  readonly foot: number;
}

export interface CurveRows extends TimelineRows {
  /** The throughput plot. */
  readonly done: Plot;
  /** The latency plot. */
  readonly time: Plot;
}

export function curveRows(height: number): CurveRows {
  const hasAxis = height >= 150;
  const top = 25;
  const foot = height - (hasAxis ? 22 : 6);
  const middle = Math.round(top + (foot - top) * 0.52);
  return {
    marks: 12,
    band: top,
    bandHeight: foot - top,
    writes: middle,
    foot,
    axis: hasAxis ? foot : null,
    done: { top, foot: middle },
    time: { top: middle + 7, foot },
  };
}

/** The latency axis reaches at least this high, so that a healthy cluster's jitter does not look like a problem. */
const MIN_TIME_SCALE: Micros = 400_000;

/** Computes the SVG paths of the throughput and latency plots. Both start at zero, and a second without a value leaves a gap. */
export function curvePaths(
  seconds: readonly TrafficSecond[],
  layout: TimelineLayout,
  rows: CurveRows,
) {
  const rates = seconds.flatMap(({ done, wanted, failed }) => [done, wanted, failed]);
  const rateY = scaleOf(rows.done, [1, ...rates]);
  const timeY = scaleOf(rows.time, [MIN_TIME_SCALE, ...seconds.map(({ median }) => median ?? 0)]);
  const x = (second: number): string => layout.x(second * SECOND).toFixed(1);
  const steps = (yOf: (second: TrafficSecond) => number | null): string => {
    let previousEnd = -1;
    let path = '';
    for (const each of seconds) {
      const y = yOf(each);
      if (y === null) continue;
      path += each.second === previousEnd ? `V${y}` : `M${x(each.second)} ${y}`;
      previousEnd = each.second + 1;
      path += `H${x(previousEnd)}`;
    }
    return path;
  };
  const columns = (count: 'done' | 'failed'): string =>
    seconds
      .filter((it) => it[count] > 0)
      .map(
        (it) => `M${x(it.second)} ${rateY(0)}V${rateY(it[count])}H${x(it.second + 1)}V${rateY(0)}z`,
      )
      .join('');
  return {
    done: steps(({ done }) => rateY(done)),
    area: columns('done'),
    wanted: steps(({ wanted }) => rateY(wanted)),
    failed: columns('failed'),
    median: steps(({ median }) => (median === null ? null : timeY(median))),
    /** The y coordinates of the latency curve between two x coordinates. */
    medianBetween: (from: number, to: number): number[] =>
      seconds.flatMap(({ second, median }) =>
        median !== null &&
        layout.x((second + 1) * SECOND) >= from &&
        layout.x(second * SECOND) <= to
          ? timeY(median)
          : [],
      ),
    /** The y coordinate at which the demand curve ends. */
    wantedY: rateY(seconds.at(-1)?.wanted ?? 0),
  };
}

function scaleOf({ top, foot }: Plot, values: readonly number[]): (value: number) => number {
  const max = Math.max(...values);
  return (value) => Math.round(10 * (foot - ((foot - top) * value) / max)) / 10;
}

interface DemandLabel {
  readonly words: string;
  readonly x: number;
  /** Whether the label fits after the curve. Otherwise it ends at `x`, below the curve. */
  readonly isAfter: boolean;
}

export function demandLabel(
  last: TrafficSecond | undefined,
  layout: TimelineLayout,
): DemandLabel | null {
  if (last === undefined || last.wanted === 0) return null;
  const words = t('{count, number} wanted', { count: last.wanted });
  // Start the label after the next second, so that it clears the playhead.
  const after = layout.x((last.second + 2) * SECOND) + 6;
  const isAfter = after + textWidth(words, 12) <= layout.right + layout.rightMargin;
  return { words, x: isAfter ? after : layout.x((last.second + 1) * SECOND) - 6, isAfter };
}
