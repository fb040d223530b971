// A clock that is advanced manually. Video recording advances it one frame at a time, however long each takes to draw.

import type { PageClock } from './wall-clock.ts';

export interface ManualClock extends PageClock {
  /** Runs the timers that become due, each at its own time. */
  advance(ms: number): void;
}

interface Timer {
  readonly at: number;
  readonly run: () => void;
}

/** Creates a manual clock that gets animation frames from `real`, and starts at `real`'s time so animations do not jump. */
export function manualClock(real: PageClock): ManualClock {
  let now = Math.ceil(real.now());
  const origin = real.date() - now;
  const timers = new Set<Timer>();
  const firstDueBy = (end: number): Timer | undefined =>
    [...timers].filter(({ at }) => at <= end).toSorted((a, b) => a.at - b.at)[0];
  return {
    ...real,
    now: () => now,
    date: () => Math.floor(origin + now),
    after(ms, run) {
      // Use the real clock for a zero delay, which only yields to other tasks and must not wait for the next `advance`.
      if (ms <= 0) return real.after(0, run);
      const timer = { at: now + ms, run };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
    nextFrame: (draw) => real.nextFrame(() => draw(now)),
    advance(ms) {
      const end = now + ms;
      for (let timer = firstDueBy(end); timer !== undefined; timer = firstDueBy(end)) {
        timers.delete(timer);
        now = timer.at;
        timer.run();
      }
      now = end;
    },
  };
}
