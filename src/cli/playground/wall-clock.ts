// Ties virtual time to the wall clock, so that a program's timeouts and timestamps match real time.

import type { Micros } from '../../tikv/ids.ts';

/**
 * A jump in the system clock within this range means that the computer slept, during which the monotonic clock stops. A
 * larger jump means that the clock was reset.
 */
const SLEEP_MS_MIN = 1000;
const SLEEP_MS_MAX = 30 * 24 * 3_600_000;

export class WallClock {
  /** The virtual time that matches the last reading. */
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
    const shown = Date.now() - this.#timeOfDayMs;
    this.#monotonicMs += passed;
    this.#timeOfDayMs += shown;
    const hasSlept = shown > passed + SLEEP_MS_MIN && shown < SLEEP_MS_MAX;
    this.#time += 1000 * (hasSlept ? shown : passed);
    return Math.floor(this.#time);
  }

  /** Returns the virtual time that the cluster should have reached. A cluster that has got ahead runs at half speed. */
  due(now: Micros): Micros {
    const passed = this.read() - this.#lastDue;
    this.#lastDue += passed;
    return this.#lastDue >= now ? this.#lastDue : now + Math.floor(passed / 2);
  }
}
