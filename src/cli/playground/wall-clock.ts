// Ties virtual time to the wall clock, so that a program's timeouts and timestamps mean what they say.

import type { Micros } from '../../tikv/ids.ts';

/** A cluster that is further behind than this stops trying to catch up. */
const LAG_MAX: Micros = 10_000_000;

const wall = (): Micros => Math.floor(performance.now() * 1000);

export class WallClock {
  /** What the wall clock read when virtual time was 0. */
  #zero: Micros;
  #askedAt = wall();

  constructor(now: Micros) {
    this.#zero = wall() - now;
  }

  /** Goes on from `now`, and forgets any lag, as after a pause. */
  restart(now: Micros): void {
    this.#askedAt = wall();
    this.#zero = this.#askedAt - now;
  }

  /** The instant that the cluster should have reached. One that is ahead, after a rollover, runs at half speed. */
  due(now: Micros): Micros {
    const passed = wall() - this.#askedAt;
    this.#askedAt += passed;
    this.#zero = Math.max(this.#zero, this.#askedAt - now - LAG_MAX);
    return Math.max(this.#askedAt - this.#zero, now + Math.floor(passed / 2));
  }
}
