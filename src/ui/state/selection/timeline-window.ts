// Which stretch of time the timeline shows. Pure.

import { SECOND, type Micros } from '../../../tikv/ids.ts';

export interface TimelineWindow {
  readonly from: Micros;
  readonly to: Micros;
  /** From this instant on, time is squeezed, so that an earlier episode and the present are both in view. */
  readonly squeezedFrom?: Micros;
}

/** Something that the timeline keeps in view, such as a slow write with its cause. */
export interface Episode {
  readonly from: Micros;
  readonly to: Micros;
}

/** The newest moment stands no further right than this. */
const FULL = 0.88;
/** The share of the width that is left of the squeezed part. */
export const UNSQUEEZED = 0.86;

/** How much time is shown where nobody has chosen. */
export const usualSpan = (width: number): Micros =>
  (width >= 700 ? 12 : width >= 450 ? 8 : 6) * SECOND;

/** How much time the whole width would hold if none were squeezed. */
export const spanOf = ({ from, to, squeezedFrom }: TimelineWindow): Micros =>
  squeezedFrom === undefined ? to - from : Math.round((squeezedFrom - from) / UNSQUEEZED);

/** The window begins at zero while the recording is young, and then goes on by steps, so that marks stand still. */
export function timelineWindow(now: Micros, span: Micros): TimelineWindow {
  if (now <= span * FULL) return { from: 0, to: span };
  const step = span / 4;
  const from = Math.ceil((now - span * FULL) / step) * step;
  return { from, to: from + span };
}

/** An episode lies between these shares of the width, which leaves room for a label before it and a question after it. */
const WIDE = { from: 0.22, to: 0.66, closeUp: 4_500_000 };
const NARROW = { from: 0.08, to: 0.7, closeUp: 3_000_000 };

export interface Framing {
  /** The span that the viewer zoomed to. */
  readonly chosen: Micros | null;
  readonly phone: boolean;
}

/** The episode stands still however long time runs on. */
export function episodeWindow(
  episode: Episode,
  now: Micros,
  { chosen, phone }: Framing,
): TimelineWindow {
  const frame = phone ? NARROW : WIDE;
  const needed = (episode.to - episode.from) / (frame.to - frame.from);
  const span = chosen ?? Math.max(frame.closeUp, Math.ceil(needed / 250_000) * 250_000);
  const wished = Math.max(episode.from - span * frame.from, episode.to - span * frame.to);
  const step = span < WIDE.closeUp ? SECOND / 10 : SECOND / 4;
  const from = Math.max(0, Math.floor(wished / step) * step);
  if (now <= from + span * 0.97) return { from, to: from + span };
  const squeezedFrom = from + Math.round(span * UNSQUEEZED);
  const rest = span * (1 - UNSQUEEZED);
  const doublings = Math.ceil(Math.log2((now - squeezedFrom) / (rest * FULL)));
  return { from, squeezedFrom, to: squeezedFrom + Math.round(rest * 2 ** Math.max(1, doublings)) };
}

/** A held window moves only if the moment that is looked at lies outside it. */
export function windowAround(at: Micros, held: TimelineWindow): TimelineWindow {
  if (at >= held.from && at <= held.to) return held;
  const span = spanOf(held);
  const step = span / 8;
  const from = Math.max(0, Math.floor((at - span / 3) / step) * step);
  return { from, to: from + span };
}

const SHORTEST: Micros = 2 * SECOND;

/** Zooming goes from two seconds to everything that there is. */
export function zoomed(span: Micros, by: 1 | -1, now: Micros): Micros {
  const whole = Math.max(16 * SECOND, now / FULL);
  return Math.min(Math.max(by > 0 ? span / 2 : span * 2, SHORTEST), whole);
}
