// The countdowns of a plan's slides. They go by the date and are stored, so they keep running while nobody looks.

import { isRecord } from '../../../base/plain.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { recall, remember } from '../../platform/memory.ts';

export interface Countdown {
  /** The plan allows this many minutes. If an edit changes them, the countdown starts over. */
  readonly minutes: number;
  /** The date at which the countdown was last on the screen. */
  readonly seenAt: number;
  /** The time that was left at that date. It is negative once time is up. */
  readonly leftMs: number;
  readonly isPaused: boolean;
  /** Whether the presenter only paged past the slide. */
  readonly wasPassed: boolean;
}

export const MINUTE_MS = 60_000;

/** A slide that is left this soon was only on the way to another. */
const GLANCE_MS = 10_000;

/** After this long out of sight, a countdown is taken to be left over from a rehearsal. */
const FORGET_AFTER_MS = { passed: 2 * MINUTE_MS, ended: 10 * MINUTE_MS, any: 45 * MINUTE_MS };

export const started = (minutes: number): Countdown => ({
  minutes,
  seenAt: wallClock.date(),
  leftMs: minutes * MINUTE_MS,
  isPaused: false,
  wasPassed: false,
});

/** Brings a countdown up to the present, or starts it over if it is left over from earlier. */
function seenNow(countdown: Countdown): Countdown {
  const seenAt = wallClock.date();
  const awayMs = Math.max(0, seenAt - countdown.seenAt);
  const leftMs = countdown.leftMs - (countdown.isPaused ? 0 : awayMs);
  const isLeftOver =
    awayMs > FORGET_AFTER_MS[countdown.wasPassed ? 'passed' : 'any'] ||
    Math.min(awayMs, -leftMs) > FORGET_AFTER_MS.ended;
  return isLeftOver
    ? started(countdown.minutes)
    : { ...countdown, seenAt, leftMs, wasPassed: false };
}

export const toggled = (countdown: Countdown): Countdown => ({
  ...countdown,
  isPaused: !countdown.isPaused && countdown.leftMs > 0,
});

export const extended = (countdown: Countdown): Countdown => ({
  ...countdown,
  leftMs: Math.max(0, countdown.leftMs) + MINUTE_MS,
});

/** Notes that the presenter has turned to another slide. */
export function turnedAway(countdown: Countdown): Countdown {
  const usedMs = countdown.minutes * MINUTE_MS - countdown.leftMs;
  return { ...countdown, wasPassed: !countdown.isPaused && usedMs >= 0 && usedMs < GLANCE_MS };
}

export function digitsOf({ leftMs }: Countdown): string {
  const seconds = Math.max(0, Math.ceil(leftMs / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

type BySlide = Readonly<Record<string, unknown>>;

/** If the browser blocks storage, a plan's countdowns last until a reload. */
const unstored = new Map<string, BySlide>();

const countdownsOf = (plan: string): BySlide =>
  unstored.get(plan) ?? recall('sessionStorage', `countdowns.${plan}`) ?? {};

function store(plan: string, countdowns: BySlide): void {
  if (remember('sessionStorage', `countdowns.${plan}`, countdowns)) unstored.delete(plan);
  else unstored.set(plan, countdowns);
}

export function countdownOf(plan: string, slide: string, minutes: number): Countdown {
  const stored = countdownsOf(plan)[slide];
  if (!isRecord(stored) || stored['minutes'] !== minutes) return started(minutes);
  const { seenAt, leftMs, isPaused, wasPassed } = stored;
  if (typeof seenAt !== 'number' || typeof leftMs !== 'number') return started(minutes);
  return seenNow({
    minutes,
    seenAt,
    leftMs,
    isPaused: isPaused === true,
    wasPassed: wasPassed === true,
  });
}

export const keepCountdown = (plan: string, slide: string, countdown: Countdown): void =>
  store(plan, { ...countdownsOf(plan), [slide]: countdown });

export const forgetCountdowns = (plan: string): void => store(plan, {});
