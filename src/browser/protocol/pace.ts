// Paces the simulation by converting the wall-clock time between animation frames into virtual time. The functions are
// pure, and take the wall-clock time as an argument.

import type { Micros } from '../../tikv/ids.ts';

/** Longer frames are capped at this duration, so time does not jump after a hiccup or a hidden tab. */
export const LONGEST_FRAME_MS = 100;
/** With auto pace on, time passes this many times faster while the cluster is idle. */
export const AUTO_FACTOR = 10;
/** The minimum speed while the cluster is idle, at which an election timeout takes about two seconds. */
const IDLE_SPEED: Micros = 600_000;
/** The initial speed, at which a leader sends heartbeats every two real seconds, and each travels for a third of one. */
export const OPENING_SPEED: Micros = 100_000;
export const REAL_SPEED: Micros = 1_000_000;

/** The amount of virtual time to advance in one frame. */
export interface FrameStep {
  /** The minimum amount to advance. */
  readonly by: Micros;
  /** The amount to advance if the cluster stays idle. Any activity cuts this short. Never less than `by`. */
  readonly idleBy: Micros;
}

export interface PaceState {
  /** The last frame's timestamp, or null if time was stopped until now. */
  readonly wallMs: number | null;
  /** The fraction of a microsecond that is carried over to the next frame. */
  readonly rest: number;
}

export const STOPPED_PACE: PaceState = { wallMs: null, rest: 0 };

export interface PaceSettings {
  readonly speed: Micros;
  readonly autoPace: boolean;
  /** How long the page deliberately slept before this frame. This is added to the maximum frame length. */
  readonly napMs?: number;
}

/** Returns the step for a frame at `wallMs`, and the new state. The first frame after a stop does not advance time. */
export function paceFrame(
  state: PaceState,
  wallMs: number,
  { speed, autoPace, napMs = 0 }: PaceSettings,
): { readonly state: PaceState; readonly stretch: FrameStep } {
  if (state.wallMs === null) return { state: { wallMs, rest: 0 }, stretch: { by: 0, idleBy: 0 } };
  const elapsed = Math.min(Math.max(wallMs - state.wallMs, 0), LONGEST_FRAME_MS + napMs);
  const due = (elapsed * speed) / 1000 + state.rest;
  const by = Math.floor(due);
  return {
    state: { wallMs, rest: due - by },
    stretch: { by, idleBy: autoPace ? idleStepOf(by, elapsed) : by },
  };
}

const idleStepOf = (by: Micros, wallMs: number): Micros =>
  by === 0 ? 0 : Math.max(by * AUTO_FACTOR, Math.floor((wallMs * IDLE_SPEED) / 1000));

/** Merges two pending frame steps, capping the total at the maximum frame length. */
export function addFrameSteps(
  a: FrameStep,
  b: FrameStep,
  { speed, autoPace, napMs = 0 }: PaceSettings,
): FrameStep {
  const maxStep = Math.floor((LONGEST_FRAME_MS * speed) / 1000);
  const by = Math.min(a.by + b.by, maxStep + Math.floor((napMs * speed) / 1000));
  return {
    by,
    idleBy: Math.min(a.idleBy + b.idleBy, autoPace ? idleStepOf(maxStep, LONGEST_FRAME_MS) : by),
  };
}

/** Running totals of the virtual time that was requested and that was actually simulated. */
export interface Lag {
  readonly asked: number;
  readonly reached: number;
}

export const NO_LAG: Lag = { asked: 0, reached: 0 };
/** The decay factor for a moving average over roughly the last 60 frames. */
const DECAY = 59 / 60;

export function noteLag(lag: Lag, asked: Micros, reached: Micros): Lag {
  const total = lag.asked * DECAY + asked;
  // Cap progress at the requested total, so that the engine can catch up but cannot build up credit.
  return { asked: total, reached: Math.min(lag.reached * DECAY + reached, total) };
}

/** Returns the factor by which the engine lags behind the requested speed, to the nearest 0.5, or 1 if it keeps up. */
export function behindOf({ asked, reached }: Lag): number {
  if (asked === 0) return 1;
  const factor = asked / Math.max(reached, 1);
  return factor < 1.25 ? 1 : Math.round(factor * 2) / 2;
}
