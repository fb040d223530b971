// Paces virtual time: turns the wall time of animation frames into instants for the engine to reach. It is pure,
// because the wall time is an argument.

import type { Micros } from '../../tikv/ids.ts';

/** A frame that comes later than this counts as this long: no jump after a hiccup or a hidden tab. */
export const LONGEST_FRAME_MS = 100;
/** How much faster time passes while nothing is under way, with auto pace on. */
export const AUTO_FACTOR = 10;
/** However slow time is, a silence passes at least this fast: an election timeout in about two seconds. */
const IDLE_SPEED: Micros = 600_000;
/** 1 s = 250 ms. */
export const OPENING_SPEED: Micros = 250_000;
export const REAL_SPEED: Micros = 1_000_000;

/** How far the engine may go for one frame. */
export interface Stretch {
  /** It is asked for this much in any case. */
  readonly by: Micros;
  /** How far to advance while nothing is happening, stopping as soon as something does. At least `by`. */
  readonly idleBy: Micros;
}

export interface PaceState {
  /** The last frame's timestamp, or null if time was stopped until now. */
  readonly wallMs: number | null;
  /** Virtual time that was due, less than a microsecond. */
  readonly rest: number;
}

export const STANDING: PaceState = { wallMs: null, rest: 0 };

export interface PaceSettings {
  readonly speed: Micros;
  readonly autoPace: boolean;
  /** The frame is this late on purpose, so it may be longer by as much. */
  readonly napMs?: number;
}

/** What a frame at `wallMs` asks for, and the new state. The first frame after a stop asks for nothing. */
export function paceFrame(
  state: PaceState,
  wallMs: number,
  { speed, autoPace, napMs = 0 }: PaceSettings,
): { readonly state: PaceState; readonly stretch: Stretch } {
  if (state.wallMs === null) return { state: { wallMs, rest: 0 }, stretch: { by: 0, idleBy: 0 } };
  const elapsed = Math.min(Math.max(wallMs - state.wallMs, 0), LONGEST_FRAME_MS + napMs);
  const due = (elapsed * speed) / 1000 + state.rest;
  const by = Math.floor(due);
  return {
    state: { wallMs, rest: due - by },
    stretch: { by, idleBy: autoPace ? idleFor(by, elapsed) : by },
  };
}

const idleFor = (by: Micros, wallMs: number): Micros =>
  by === 0 ? 0 : Math.max(by * AUTO_FACTOR, Math.floor((wallMs * IDLE_SPEED) / 1000));

/** Two stretches for which the engine has had no time yet, as one; never longer than the longest frame. */
export function addStretch(
  a: Stretch,
  b: Stretch,
  { speed, autoPace, napMs = 0 }: PaceSettings,
): Stretch {
  const most = Math.floor((LONGEST_FRAME_MS * speed) / 1000);
  const by = Math.min(a.by + b.by, most + Math.floor((napMs * speed) / 1000));
  return {
    by,
    idleBy: Math.min(a.idleBy + b.idleBy, autoPace ? idleFor(most, LONGEST_FRAME_MS) : by),
  };
}

/** How the speed that is asked for compares to what is reached. */
export interface Lag {
  readonly asked: number;
  readonly reached: number;
}

export const NO_LAG: Lag = { asked: 0, reached: 0 };
/** Older frames count less, so the average covers about the last 60 of them. */
const FADING = 59 / 60;

export function noteLag(lag: Lag, asked: Micros, reached: Micros): Lag {
  const total = lag.asked * FADING + asked;
  // An engine can make up for a late answer, but it gets no credit in advance.
  return { asked: total, reached: Math.min(lag.reached * FADING + reached, total) };
}

/** How many times slower than asked time passes: 1 where the engine keeps up, else in steps of a half. */
export function behindOf({ asked, reached }: Lag): number {
  if (asked === 0) return 1;
  const factor = asked / Math.max(reached, 1);
  return factor < 1.25 ? 1 : Math.round(factor * 2) / 2;
}
