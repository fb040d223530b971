// Tracks how long an operation has spent backing off, and fails it when that reaches the limit. Every retry goes
// through here, so no retry loop can run forever. (client-go: config/retry/backoff.go Backoffer)
//
// Time spent waiting for answers does not count, so an operation whose requests time out can take minutes to give up.

import { assert } from '../../base/assert.ts';
import type { Broken } from '../rules/rule.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { BackoffKind } from './backoff.ts';
import type { CallError } from './failure.ts';
import { BUSY_BACKOFF_MAX, RETRIES_AT_ONCE } from './limits.ts';
import { boundRetries, outwaitBusyStore } from './rules.ts';
import { failed, type Part } from './wait.ts';

export class Backoffer {
  readonly maxMs: number;
  /** The rules that are switched off for this operation. */
  readonly broken: Broken;
  waitedMs = 0;
  /** The part of `waitedMs` that was spent on busy stores, and does not count toward `maxMs`. */
  #excludedMs = 0;
  #waits = new Map<BackoffKind, number>();
  #retries = new Map<string, number>();

  constructor(maxMs: number, broken: Broken) {
    this.maxMs = maxMs;
    this.broken = broken;
  }

  copy(): Backoffer {
    const copy = new Backoffer(this.maxMs, this.broken);
    copy.waitedMs = this.waitedMs;
    copy.#excludedMs = this.#excludedMs;
    copy.#waits = new Map(this.#waits);
    copy.#retries = new Map(this.#retries);
    return copy;
  }

  get isSpent(): boolean {
    return this.waitedMs - this.#excludedMs >= this.maxMs;
  }

  /** Waits before a retry, or fails the operation with `error` if its backoff budget is exhausted. */
  *backOff(kind: BackoffKind, error: CallError, atMostMs?: number): Part<void> {
    const isExcluded = kind === 'serverBusy' && isOn(outwaitBusyStore, this.broken);
    const isBusyTooLong = isExcluded && this.#excludedMs >= Math.max(BUSY_BACKOFF_MAX, this.maxMs);
    if (this.isSpent || isBusyTooLong)
      throw failed({ type: 'gave-up', waitedMs: this.waitedMs, last: error });
    const attempt = this.#waits.get(kind) ?? 0;
    this.#waits.set(kind, attempt + 1);
    const bound = atMostMs === undefined ? {} : { atMostMs };
    const answer = yield { type: 'back-off', kind, attempt, error, ...bound };
    assert(answer.type === 'waited', 'a wait ends when it ends');
    this.waitedMs += answer.ms;
    if (isExcluded) this.#excludedMs += answer.ms;
  }

  /** Backs off if there is time left, but never fails, so that the remaining replicas are still tried. */
  *pause(kind: BackoffKind, error: CallError): Part<void> {
    if (!this.isSpent) yield* this.backOff(kind, error);
  }

  /**
   * Counts a retry after the client has removed an obstacle, for example by resolving a lock. The first `atOnce`
   * retries for the same obstacle are immediate, and later ones back off.
   */
  *retry(
    obstacle: string,
    kind: BackoffKind,
    error: CallError,
    atOnce: number = RETRIES_AT_ONCE,
  ): Part<void> {
    const count = (this.#retries.get(obstacle) ?? 0) + 1;
    this.#retries.set(obstacle, count);
    if (holds(boundRetries, { retries: count, maxImmediate: atOnce }, this.broken))
      yield* this.backOff(kind, error);
  }

  hasRetried(obstacle: string): boolean {
    return this.#retries.has(obstacle);
  }
}
