// How long an operation has waited, and how much longer it may. Every retry passes here, so every retry loop ends.
// (client-go: config/retry/backoff.go Backoffer)

import { assert } from '../../base/assert.ts';
import type { Broken } from '../rules/rule.ts';
import { decide } from '../rules/decide.ts';
import type { BackoffKind } from './backoff.ts';
import type { CallError } from './failure.ts';
import { RETRIES_AT_ONCE } from './limits.ts';
import { boundRetries } from './rules.ts';
import { failed, type Part } from './wait.ts';

export class Patience {
  readonly maxMs: number;
  /** Rules that are broken on purpose. */
  readonly broken: Broken;
  waitedMs = 0;
  #waits = new Map<BackoffKind, number>();
  #retries = new Map<string, number>();

  constructor(maxMs: number, broken: Broken) {
    this.maxMs = maxMs;
    this.broken = broken;
  }

  copy(): Patience {
    const copy = new Patience(this.maxMs, this.broken);
    copy.waitedMs = this.waitedMs;
    copy.#waits = new Map(this.#waits);
    copy.#retries = new Map(this.#retries);
    return copy;
  }

  get isSpent(): boolean {
    return this.waitedMs >= this.maxMs;
  }

  *backOff(kind: BackoffKind, error: CallError, atMostMs?: number): Part<void> {
    if (this.isSpent) throw failed({ type: 'gave-up', waitedMs: this.waitedMs, last: error });
    const attempt = this.#waits.get(kind) ?? 0;
    this.#waits.set(kind, attempt + 1);
    const bound = atMostMs === undefined ? {} : { atMostMs };
    const answer = yield { type: 'back-off', kind, attempt, error, ...bound };
    assert(answer.type === 'waited', 'a wait ends when it ends');
    this.waitedMs += answer.ms;
  }

  /** A backoff that never gives up, so that the remaining replicas get their turn however little patience is left. */
  *pause(kind: BackoffKind, error: CallError): Part<void> {
    if (!this.isSpent) yield* this.backOff(kind, error);
  }

  /**
   * Counts a retry that should need no wait, because its obstacle has just been dealt with. If the same obstacle
   * comes back more than `atOnce` times, that was a mistake, and the operation backs off.
   */
  *retry(
    obstacle: string,
    kind: BackoffKind,
    error: CallError,
    atOnce: number = RETRIES_AT_ONCE,
  ): Part<void> {
    const count = (this.#retries.get(obstacle) ?? 0) + 1;
    this.#retries.set(obstacle, count);
    if (decide(boundRetries, { retries: count, maxImmediate: atOnce }, this.broken).holds)
      yield* this.backOff(kind, error);
  }

  hasRetried(obstacle: string): boolean {
    return this.#retries.has(obstacle);
  }
}
