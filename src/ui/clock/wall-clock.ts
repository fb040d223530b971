// The page's only source of real time, timers and animation frames, so that video recording and tests can replace them.
// The cluster's virtual time is separate, and belongs to the session.

export type Cancel = () => void;

export interface PageClock {
  /** In milliseconds since the page was opened. */
  now(): number;
  /** In milliseconds since 1970. */
  date(): number;
  after(ms: number, run: () => void): Cancel;
  nextFrame(draw: (now: number) => void): Cancel;
  /** Calls `run` when the browser has nothing else to do, or after `withinMs` at the latest. */
  whenIdle(withinMs: number, run: () => void): void;
}

/** Uses the browser's timers until it is replaced. */
export let wallClock: PageClock = {
  now: () => performance.now(),
  date: () => Date.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
  nextFrame(draw) {
    const frame = requestAnimationFrame(draw);
    return () => cancelAnimationFrame(frame);
  },
  whenIdle(withinMs, run) {
    // Safari has no idle callbacks.
    if ('requestIdleCallback' in globalThis) requestIdleCallback(run, { timeout: withinMs });
    else setTimeout(run, withinMs);
  },
};

/** Replaces the page's clock. Timers that are already running stay on the old one. */
export function replaceClock(clock: PageClock): void {
  wallClock = clock;
}
