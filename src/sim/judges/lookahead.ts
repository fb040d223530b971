// Looks ahead in an operation history to prune the linearizability search. It skips orders that must fail later, and
// orders that differ only in writes whose readers have all been called.

import type { RegisterOp, RegisterValue } from './register.ts';

export class Lookahead {
  /** For each value, the last call that writes it, that may need it, and that certainly needs it before the horizon. */
  readonly #lastWrite = new Map<RegisterValue, number>();
  readonly #lastNeed = new Map<RegisterValue, number>();
  readonly #lastCertainNeed = new Map<RegisterValue, number>();
  readonly #swapped = new Set<RegisterValue>();

  /** The operations are in the order of their calls. */
  constructor(ops: readonly RegisterOp[], horizon: number) {
    for (const { call, end, step } of ops) {
      if (step.sets !== undefined) this.#lastWrite.set(step.sets, call);
      if (step.needs === undefined) continue;
      this.#lastNeed.set(step.needs, call);
      if (step.sets !== undefined) this.#swapped.add(step.needs);
      if (end !== null && end < horizon) this.#lastCertainNeed.set(step.needs, call);
    }
  }

  /** Whether a later call finds this value, although no later call writes it. */
  isAwaited(value: RegisterValue, now: number): boolean {
    return (
      (this.#lastCertainNeed.get(value) ?? now) > now && (this.#lastWrite.get(value) ?? now) <= now
    );
  }

  /** Whether only reads need this value, and all of them have been called. */
  hasAllReaders(value: RegisterValue, now: number): boolean {
    return !this.#swapped.has(value) && (this.#lastNeed.get(value) ?? now) <= now;
  }
}
