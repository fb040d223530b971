// Ties virtual time to the wall clock, so that a program's timeouts and timestamps match real time. PD's timestamps
// still lag it by up to 50 ms, and lead it briefly after a new segment begins, because that restart is fast-forwarded.

import type { Micros } from '../../tikv/ids.ts';

/**
 * If the system clock jumps by an amount in this range, the computer was asleep, which stops the monotonic clock. A
 * larger jump means that the clock was reset.
 */
const SLEEP_MS_MIN = 1000;
const SLEEP_MS_MAX = 30 * 24 * 3_600_000;

export class WallClock {
  /** The virtual time at the last clock reading. */
  #time: Micros;
  #monotonicMs = performance.now();
  #timeOfDayMs = Date.now();
  #lastDue: Micros;

  constructor(now: Micros) {
    this.#time = now;
    this.#lastDue = now;
  }

  /** Returns the current wall-clock time, converted to virtual time. */
  read(): Micros {
    const passed = performance.now() - this.#monotonicMs;
    const passedByDate = Date.now() - this.#timeOfDayMs;
    this.#monotonicMs += passed;
    this.#timeOfDayMs += passedByDate;
    const hasSlept = passedByDate > passed + SLEEP_MS_MIN && passedByDate < SLEEP_MS_MAX;
    this.#time += 1000 * (hasSlept ? passedByDate : passed);
    return Math.floor(this.#time);
  }

  /** Returns the virtual time that the cluster should have reached. If the cluster is ahead, it runs at half speed. */
  due(now: Micros): Micros {
    const passed = this.read() - this.#lastDue;
    this.#lastDue += passed;
    return this.#lastDue >= now ? this.#lastDue : now + Math.floor(passed / 2);
  }
}
