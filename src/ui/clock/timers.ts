// Timer functions built on `wallClock.after`. They differ in whether the page counts as settled while they wait.
// (architecture.md#the-clock-and-pending-work)

import { beginWork } from '../../browser/protocol/pending-work.ts';
import { wallClock, type Cancel } from './wall-clock.ts';

/** Repeats `run` until it is canceled. The page can settle between two runs. */
export function every(ms: number, run: () => void): Cancel {
  const tick = (): void => {
    cancel = wallClock.after(ms, tick);
    run();
  };
  let cancel = wallClock.after(ms, tick);
  return () => cancel();
}

const polls = new Set<() => void>();

/** Like `every`, for code that polls the DOM. The page settles only after the poll has seen the last change. */
export function poll(ms: number, look: () => void): Cancel {
  const stop = every(ms, look);
  polls.add(look);
  return () => {
    polls.delete(look);
    stop();
  };
}

export function pollNow(): void {
  for (const look of polls) look();
}

/** Continues an action after the tasks that are already waiting. Until then, it is pending work. */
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

/** Each function here ends the delay of one piece of postponed work. */
const hurries = new Set<() => void>();

/** Delays work that must eventually happen, usually to save effort. `settled` cuts the delay short. */
export function postpone(ms: number, run: () => void): Cancel {
  let cancelTimer = wallClock.after(ms, () => {
    hurries.delete(hurry);
    run();
  });
  const cancel = (): void => {
    hurries.delete(hurry);
    cancelTimer();
  };
  const hurry = (): void => {
    cancel();
    cancelTimer = inNextTask(run);
  };
  hurries.add(hurry);
  return cancel;
}

/** Turns all postponed work into pending work. */
export function hurryPostponed(): void {
  for (const hurry of hurries) hurry();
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
