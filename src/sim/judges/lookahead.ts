// Looks ahead in an operation history to prune the linearizability search. It rules out orders that are bound to fail
// later, and orders that differ only in writes whose readers have all started already.

import type { RegisterOp, RegisterValue } from './register.ts';

export class Lookahead {
  /** For each value, the start times of the last write, the last possible read, and the last certain read before the horizon. */
  readonly #lastWrite = new Map<RegisterValue, number>();
  readonly #lastNeed = new Map<RegisterValue, number>();
  readonly #lastCertainNeed = new Map<RegisterValue, number>();
  /** The values that some compare-and-swap expects. */
  readonly #swapped = new Set<RegisterValue>();

  /** `ops` must be sorted by start time. */
  constructor(ops: readonly RegisterOp[], horizon: number) {
    for (const { call, end, step } of ops) {
      if (step.sets !== undefined) this.#lastWrite.set(step.sets, call);
      if (step.needs === undefined) continue;
      this.#lastNeed.set(step.needs, call);
      if (step.sets !== undefined) this.#swapped.add(step.needs);
      if (end !== null && end < horizon) this.#lastCertainNeed.set(step.needs, call);
    }
  }

  /** Checks whether an operation that starts after `now` reads this value, but no operation that starts after `now` writes it. */
  isAwaited(value: RegisterValue, now: number): boolean {
    return (
      (this.#lastCertainNeed.get(value) ?? now) > now && (this.#lastWrite.get(value) ?? now) <= now
    );
  }

  /** Checks whether every read of this value has started by `now`, and no compare-and-swap expects the value. */
  hasAllReaders(value: RegisterValue, now: number): boolean {
    return !this.#swapped.has(value) && (this.#lastNeed.get(value) ?? now) <= now;
  }
}
