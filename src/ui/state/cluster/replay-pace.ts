// Converts between real time and virtual time for the replays in a run's story, “What if”, reviews, embeds, traces and
// the Calls view. Each caller only says how long each part should take to watch.

import type { Micros } from '../../../tikv/ids.ts';

/** An interval of virtual time that plays at a constant speed and takes `wallMs` of real time. */
export interface ReplayPart {
  readonly from: Micros;
  readonly to: Micros;
  readonly wallMs: number;
}

/**
 * Returns the instant that a replay shows `elapsedMs` after it showed `at`. The parts must be in order, and gaps
 * between them are skipped. A frame stops at the end of its part, so that a fast part cannot jump over a short one. The
 * result is not rounded, because a part of a few microseconds may take seconds to watch.
 */
export function advanceReplay(parts: readonly ReplayPart[], at: number, elapsedMs: number): number {
  const part = parts.find(({ to }) => at < to);
  if (part === undefined) return at;
  const { from, to, wallMs } = part;
  const next = at + ((to - from) * elapsedMs) / wallMs;
  if (next >= to) return parts.find((later) => to < later.to)?.from ?? to;
  return part === parts[0] ? next : Math.max(from, next);
}

const wallMsOf = (parts: readonly ReplayPart[]): number =>
  parts.reduce((sum, { wallMs }) => sum + wallMs, 0);

/** The fraction of a replay that has been watched when it shows `at`. This is the position of its slider. */
export function fractionAt(parts: readonly ReplayPart[], at: Micros): number {
  const part = parts.find(({ to }) => at < to);
  if (part === undefined) return 1;
  const { from, to, wallMs } = part;
  const within = at > from ? (wallMs * (at - from)) / (to - from) : 0;
  return (wallMsOf(parts.slice(0, parts.indexOf(part))) + within) / wallMsOf(parts);
}

/** The inverse of `fractionAt`. The slider's end is the present, which keeps moving, so it maps to infinity. */
export function timeAtFraction(parts: readonly ReplayPart[], fraction: number): Micros {
  if (fraction >= 1) return Infinity;
  let restMs = fraction * wallMsOf(parts);
  for (const { from, to, wallMs } of parts) {
    if (restMs < wallMs) return from + Math.floor(((to - from) * restMs) / wallMs);
    restMs -= wallMs;
  }
  return Infinity;
}
