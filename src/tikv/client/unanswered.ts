// Tracks the unanswered requests that may have committed a transaction. This state belongs to the whole transaction, so
// it survives when keys are regrouped or the commit changes its protocol. (client-go: 2pc.go undeterminedErr)

import type { Bytes } from '../../base/bytes.ts';
import type { Doubt } from './failure.ts';
import { outcomeUnknown } from './rules.ts';
import type { StoreRequest } from './wait.ts';

export class Unanswered {
  readonly #primary: Bytes;
  /** An unanswered one-phase prewrite, which may have committed the whole transaction by itself. */
  #onePhase: Doubt | null = null;
  /** The unanswered async prewrites for each key. If every key got its lock, the transaction is committed. */
  readonly #async = new Map<Bytes, Doubt>();
  #primaryCommit: Doubt | null = null;
  #hasOrdinaryLock = false;
  /** The keys of the first prewrite that the client gave up on. */
  #abandoned: readonly Bytes[] | null = null;

  constructor(primary: Bytes) {
    this.#primary = primary;
  }

  /** Records a request that may have been executed, or may still be on its way. */
  add(request: StoreRequest, doubt: Doubt): void {
    if (request.type === 'commit')
      this.#primaryCommit = { type: 'primary-unanswered', primary: this.#primary };
    if (request.type !== 'prewrite') return;
    if (request.tryOnePc) this.#onePhase = doubt;
    else if (request.useAsyncCommit)
      for (const { key } of request.mutations) this.#async.set(key, doubt);
  }

  /** Records that a key got an ordinary two-phase lock. From then on, prewrites alone cannot commit the transaction. */
  sawOrdinaryLock(): void {
    this.#hasOrdinaryLock = true;
  }

  /** Records that a later response has shown whether the primary was committed. */
  settlePrimaryCommit(): void {
    this.#primaryCommit = null;
  }

  /**
   * Records that the client gave up on a prewrite. Only the first failure is kept, because it cancels the transaction's
   * other prewrites.
   */
  abandon(keys: readonly Bytes[]): void {
    this.#abandoned ??= keys;
  }

  /** Returns whether an async or one-phase prewrite of any of these keys went unanswered. */
  hasPrewriteOf(keys: readonly Bytes[]): boolean {
    return this.#onePhase !== null || keys.some((key) => this.#async.has(key));
  }

  /** Forgets the unanswered prewrites of these keys. */
  forget(keys: readonly Bytes[]): void {
    this.#onePhase = null;
    for (const key of keys) this.#async.delete(key);
  }

  /**
   * Why the transaction may have committed, or null if it definitely has not. An async commit needs a lock on every key,
   * including those that the client gave up on, which can be locked only if one of their prewrites went unanswered.
   */
  get doubt(): Doubt | null {
    const key = this.#abandoned?.find((each) => this.#async.has(each));
    const prewrite = (key === undefined ? null : this.#async.get(key)) ?? this.#onePhase;
    const isUnknown = outcomeUnknown.holds({
      isCommitUnanswered: this.#primaryCommit !== null,
      isPrewriteUnanswered: prewrite !== null,
      hasOrdinaryLock: this.#hasOrdinaryLock,
    });
    return isUnknown ? (this.#primaryCommit ?? prewrite) : null;
  }
}
