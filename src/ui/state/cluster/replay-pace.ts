// Paces the replays of What if, embeds, traces and Calls. Each of them only says how long its parts take to watch.

import type { Micros } from '../../../tikv/ids.ts';

/** A stretch of virtual time that plays at a steady speed, and takes `wallMs` on the wall clock. */
export interface ReplayPart {
  readonly from: Micros;
  readonly to: Micros;
  readonly wallMs: number;
}

/**
 * The instant that a replay shows `elapsedMs` after it showed `at`. The parts must be in order.
 * A frame stops at the end of its part, so that a fast part cannot jump over a short one after it.
 */
export function advanceReplay(parts: readonly ReplayPart[], at: Micros, elapsedMs: number): Micros {
  const part = parts.find(({ to }) => at < to);
  if (part === undefined) return at;
  const { from, to, wallMs } = part;
  return Math.min(to, at + Math.ceil(((to - from) * elapsedMs) / wallMs));
}
