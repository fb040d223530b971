// The countdowns on a workshop plan's slides. They use the wall clock and are stored, so they keep running while hidden.

import { isRecord } from '../../../base/plain.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';

export interface Countdown {
  /** The minutes allotted in the plan. If this is edited, the countdown restarts. */
  readonly minutes: number;
  /** The wall-clock time at which the countdown was last on screen. */
  readonly seenAt: number;
  /** The time remaining at `seenAt`, which is negative once time is up. */
  readonly leftMs: number;
  readonly isPaused: boolean;
  /** Whether the presenter left the slide within `GLANCE_MS`, and so only flipped past it. */
  readonly wasPassed: boolean;
}

export const MINUTE_MS = 60_000;

/** If the presenter leaves a slide within this time, it counts as skipped. */
const GLANCE_MS = 10_000;

/** A countdown that was hidden this long is assumed to be left over from a practice run, and restarts. */
const FORGET_AFTER_MS = { passed: 2 * MINUTE_MS, ended: 10 * MINUTE_MS, any: 45 * MINUTE_MS };

export const started = (minutes: number): Countdown => ({
  minutes,
  seenAt: wallClock.date(),
  leftMs: minutes * MINUTE_MS,
  isPaused: false,
  wasPassed: false,
});

/** Brings a countdown up to date, or restarts it if it is stale. */
function refreshed(countdown: Countdown): Countdown {
  const seenAt = wallClock.date();
  const awayMs = Math.max(0, seenAt - countdown.seenAt);
  const leftMs = countdown.leftMs - (countdown.isPaused ? 0 : awayMs);
  const isStale =
    awayMs > FORGET_AFTER_MS[countdown.wasPassed ? 'passed' : 'any'] ||
    Math.min(awayMs, -leftMs) > FORGET_AFTER_MS.ended;
  return isStale ? started(countdown.minutes) : { ...countdown, seenAt, leftMs, wasPassed: false };
}

export const toggled = (countdown: Countdown): Countdown => ({
  ...countdown,
  isPaused: !countdown.isPaused && countdown.leftMs > 0,
});

export const extended = (countdown: Countdown): Countdown => ({
  ...countdown,
  leftMs: Math.max(0, countdown.leftMs) + MINUTE_MS,
});

/** Records that the presenter has moved to another slide. */
export function turnedAway(countdown: Countdown): Countdown {
  const usedMs = countdown.minutes * MINUTE_MS - countdown.leftMs;
  return { ...countdown, wasPassed: !countdown.isPaused && usedMs >= 0 && usedMs < GLANCE_MS };
}

export function digitsOf({ leftMs }: Countdown): string {
  const seconds = Math.max(0, Math.ceil(leftMs / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

type BySlide = Readonly<Record<string, unknown>>;

/** An in-memory fallback for when the browser blocks storage. It lasts until a reload. */
const unstored = new Map<string, BySlide>();

const countdownsOf = (plan: string): BySlide =>
  unstored.get(plan) ?? readLocal('sessionStorage', `countdowns.${plan}`) ?? {};

function store(plan: string, countdowns: BySlide): void {
  if (writeLocal('sessionStorage', `countdowns.${plan}`, countdowns)) unstored.delete(plan);
  else unstored.set(plan, countdowns);
}

export function countdownOf(plan: string, slide: string, minutes: number): Countdown {
  const stored = countdownsOf(plan)[slide];
  if (!isRecord(stored) || stored['minutes'] !== minutes) return started(minutes);
  const { seenAt, leftMs, isPaused, wasPassed } = stored;
  if (typeof seenAt !== 'number' || typeof leftMs !== 'number') return started(minutes);
  return refreshed({
    minutes,
    seenAt,
    leftMs,
    isPaused: isPaused === true,
    wasPassed: wasPassed === true,
  });
}

export const saveCountdown = (plan: string, slide: string, countdown: Countdown): void =>
  store(plan, { ...countdownsOf(plan), [slide]: countdown });

export const forgetCountdowns = (plan: string): void => store(plan, {});
