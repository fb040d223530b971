// Timer functions built on `wallClock.after`. They differ in whether they count as pending work, which tests and demos
// wait for through `settled`. (architecture.md#the-clock-and-pending-work)

import { beginWork } from '../../browser/protocol/pending-work.ts';
import { wallClock, type Cancel } from './wall-clock.ts';

/** Repeats `run` until canceled. The wait between runs does not count as pending work. */
export function every(ms: number, run: () => void): Cancel {
  const tick = (): void => {
    cancel = wallClock.after(ms, tick);
    run();
  };
  let cancel = wallClock.after(ms, tick);
  return () => cancel();
}

const polls = new Set<() => void>();

/** Like `every`, but `settled` also runs `check`, so that code polling the DOM sees the last change. */
export function poll(ms: number, check: () => void): Cancel {
  const stop = every(ms, check);
  polls.add(check);
  return () => {
    polls.delete(check);
    stop();
  };
}

export function pollNow(): void {
  for (const check of polls) check();
}

/** Runs `run` after the tasks that are already queued. Until then, it counts as pending work. */
export function inNextTask(run: () => void): Cancel {
  const end = beginWork('task');
  const cancel = wallClock.after(0, () => {
    end();
    run();
  });
  return () => {
    end();
    cancel();
  };
}

/** One callback per postponed task. Calling it skips the rest of the task's delay. */
const expediters = new Set<() => void>();

/** Delays work that must eventually happen, usually to save effort. `settled` cuts the delay short. */
export function postpone(ms: number, run: () => void): Cancel {
  let cancelTimer = wallClock.after(ms, () => {
    expediters.delete(expedite);
    run();
  });
  const cancel = (): void => {
    expediters.delete(expedite);
    cancelTimer();
  };
  const expedite = (): void => {
    cancel();
    cancelTimer = inNextTask(run);
  };
  expediters.add(expedite);
  return cancel;
}

/** Schedules all postponed work to run in the next task. */
export function expeditePostponed(): void {
  for (const expedite of expediters) expedite();
}

export interface Throttled {
  /** Schedules the work, unless it is already scheduled. */
  readonly request: (ms: number) => void;
  readonly cancel: Cancel;
}

/** Coalesces many requests into one run. */
export function throttled(run: () => void): Throttled {
  let cancelRun: Cancel | null = null;
  return {
    request(ms) {
      cancelRun ??= postpone(ms, () => {
        cancelRun = null;
        run();
      });
    },
    cancel() {
      cancelRun?.();
      cancelRun = null;
    },
  };
}
