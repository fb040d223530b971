// Ties virtual time to the wall clock, so that a program's timeouts and timestamps mean what they say.

import type { Micros } from '../../tikv/ids.ts';

/** The monotonic clock stands still while a computer sleeps, and the time of day jumps. A longer jump is a reset clock. */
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

  /** The wall clock, as a virtual time. */
  read(): Micros {
    const passed = performance.now() - this.#monotonicMs;
    const shown = Date.now() - this.#timeOfDayMs;
    this.#monotonicMs += passed;
    this.#timeOfDayMs += shown;
    const hasSlept = shown > passed + SLEEP_MS_MIN && shown < SLEEP_MS_MAX;
    this.#time += 1000 * (hasSlept ? shown : passed);
    return Math.floor(this.#time);
  }

  /** The instant that the cluster should have reached. One that is ahead, after a rollover, runs at half speed. */
  due(now: Micros): Micros {
    const passed = this.read() - this.#lastDue;
    this.#lastDue += passed;
    return this.#lastDue >= now ? this.#lastDue : now + Math.floor(passed / 2);
  }
}
