// A node's own clock, in whole microseconds. It may be offset from virtual time and run fast or slow, but it never runs
// backward: after being set back, it stops until virtual time has caught up. (determinism.md#node-inputs)

import type { Micros } from '../tikv/ids.ts';

/** From `since` on, the clock reads `base` plus the elapsed time, sped up by `ppm` parts per million. */
export interface NodeClock {
  since: Micros;
  base: Micros;
  ppm: number;
  /** The latest time that the clock has returned. */
  shown: Micros;
}

/** The maximum drift: a clock gains or loses at most 10%. */
export const PPM_MAX = 100_000;

export const newClock = (): NodeClock => ({ since: 0, base: 0, ppm: 0, shown: 0 });

export const copyClock = ({ since, base, ppm, shown }: NodeClock): NodeClock => ({
  since,
  base,
  ppm,
  shown,
});

/** Returns the clock's time at a virtual instant, and remembers it so that the clock never goes backward. */
export function readClock(clock: NodeClock, at: Micros): Micros {
  const passed = at - clock.since;
  const gained = clock.ppm === 0 ? 0 : Math.floor((passed * clock.ppm) / 1_000_000);
  clock.shown = Math.max(clock.shown, clock.base + passed + gained);
  return clock.shown;
}

/** Returns the first virtual time, no earlier than `earliest`, at which the clock reads at least `time`. */
export function instantOf(clock: NodeClock, time: Micros, earliest: Micros): Micros {
  const target = time - clock.base;
  if (clock.ppm === 0) return Math.max(earliest, clock.since + target);
  let passed = Math.ceil((target * 1_000_000) / (1_000_000 + clock.ppm));
  // `readClock` rounds down, so one more microsecond may be needed.
  while (passed + Math.floor((passed * clock.ppm) / 1_000_000) < target) passed += 1;
  return Math.max(earliest, clock.since + passed);
}

/** Skews the clock: from `at` on, it is `offset` ahead of virtual time and drifts by `ppm` parts per million. */
export function setClock(
  clock: NodeClock,
  at: Micros,
  skew: { offset: Micros; ppm: number },
): void {
  readClock(clock, at);
  clock.since = at;
  clock.base = at + skew.offset;
  clock.ppm = skew.ppm;
}

/** A monotonic clock that starts at `at`. It drifts with its machine but cannot be set. */
export const steadyClock = (at: Micros, ppm: number): NodeClock => ({
  since: at,
  base: at,
  ppm,
  shown: at,
});

/** Changes the drift to `ppm` from `at` on, without making the clock jump. */
export function setRate(clock: NodeClock, at: Micros, ppm: number): void {
  setClock(clock, at, { offset: readClock(clock, at) - at, ppm });
}
