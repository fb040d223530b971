// Pure functions that compute which time range the timeline shows.

import type { Interval } from '../../../projections/topics/journal/search.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';

export interface TimelineWindow {
  readonly from: Micros;
  readonly to: Micros;
  /** Time is compressed from this instant on, so that an earlier interval and the present are both in view. */
  readonly squeezedFrom?: Micros;
}

/** The rightmost position of the present on the timeline, as a fraction of its width. */
const NOW_MAX = 0.88;
/** The fraction of the width to the left of the compressed part. */
export const UNSQUEEZED = 0.86;

/** The amount of time shown until the user zooms. */
export const defaultSpan = (width: number): Micros =>
  (width >= 700 ? 12 : width >= 450 ? 8 : 6) * SECOND;

/** The amount of time that the full width would show without compression. */
export const windowSpanOf = ({ from, to, squeezedFrom }: TimelineWindow): Micros =>
  squeezedFrom === undefined ? to - from : Math.round((squeezedFrom - from) / UNSQUEEZED);

/** Returns the visible time range. It starts at zero and advances in jumps, so that the timeline rarely moves. */
export function timelineWindow(now: Micros, span: Micros): TimelineWindow {
  if (now <= span * NOW_MAX) return { from: 0, to: span };
  const step = span / 4;
  const from = Math.ceil((now - span * NOW_MAX) / step) * step;
  return { from, to: from + span };
}

/**
 * The focus interval lies between these fractions of the width, leaving room for a label before it and a question after
 * it. `closeUp` is the shortest span shown unless the user zooms.
 */
const WIDE = { from: 0.22, to: 0.66, closeUp: 4_500_000 };
const NARROW = { from: 0.08, to: 0.7, closeUp: 3_000_000 };

export interface Framing {
  /** The span that the user zoomed to. */
  readonly chosen: Micros | null;
  readonly phone: boolean;
}

/** Returns a time range that keeps the focus interval in place, no matter how much time passes. */
export function focusWindow(
  focus: Interval,
  now: Micros,
  { chosen, phone }: Framing,
): TimelineWindow {
  const frame = phone ? NARROW : WIDE;
  const needed = (focus.to - focus.from) / (frame.to - frame.from);
  const span = chosen ?? Math.max(frame.closeUp, Math.ceil(needed / 250_000) * 250_000);
  const ideal = Math.max(focus.from - span * frame.from, focus.to - span * frame.to);
  const step = span < WIDE.closeUp ? SECOND / 10 : SECOND / 4;
  const from = Math.max(0, Math.floor(ideal / step) * step);
  if (now <= from + span * 0.97) return { from, to: from + span };
  const squeezedFrom = from + Math.round(span * UNSQUEEZED);
  const rest = span * (1 - UNSQUEEZED);
  const doublings = Math.ceil(Math.log2((now - squeezedFrom) / (rest * NOW_MAX)));
  return { from, squeezedFrom, to: squeezedFrom + Math.round(rest * 2 ** Math.max(1, doublings)) };
}

/** Returns the frozen range, shifted only if `at` lies outside it. */
export function windowAround(at: Micros, frozen: TimelineWindow): TimelineWindow {
  if (at >= frozen.from && at <= frozen.to) return frozen;
  const span = windowSpanOf(frozen);
  const step = span / 8;
  const from = Math.max(0, Math.floor((at - span / 3) / step) * step);
  return { from, to: from + span };
}

const SHORTEST: Micros = 2 * SECOND;

/** Halves or doubles the visible span, between a minimum of two seconds and a maximum of the whole run. */
export function zoomed(span: Micros, direction: 1 | -1, now: Micros): Micros {
  const longest = Math.max(16 * SECOND, now / NOW_MAX);
  return Math.min(Math.max(direction > 0 ? span / 2 : span * 2, SHORTEST), longest);
}
