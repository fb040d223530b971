// What the unanswered requests of one commit may have decided. It belongs to the transaction, not to a request, so it
// survives when keys are regrouped or the commit changes its protocol. (client-go: 2pc.go undeterminedErr)

import type { Bytes } from '../../base/bytes.ts';
import type { Doubt } from './failure.ts';
import type { StoreRequest } from './wait.ts';

export class Unanswered {
  readonly #primary: Bytes;
  /** A one-phase prewrite, which commits the whole transaction by itself. */
  #onePhase: Doubt | null = null;
  /** Async prewrites, by key. Together with the locks of all other keys, they commit the transaction. */
  readonly #async = new Map<Bytes, Doubt>();
  #primaryCommit: Doubt | null = null;
  #hasOrdinaryLock = false;
  /** The keys of the first prewrite that the client gave up on. */
  #abandoned: readonly Bytes[] | null = null;

  constructor(primary: Bytes) {
    this.#primary = primary;
  }

  /** The request may have been executed, or may still be. */
  add(request: StoreRequest, doubt: Doubt): void {
    if (request.type === 'commit')
      this.#primaryCommit = { type: 'primary-unanswered', primary: this.#primary };
    if (request.type !== 'prewrite') return;
    if (request.tryOnePc) this.#onePhase = doubt;
    else if (request.useAsyncCommit)
      for (const { key } of request.mutations) this.#async.set(key, doubt);
  }

  /** A key has a lock of a two-phase commit, so no prewrite has committed the transaction, and none can. */
  sawOrdinaryLock(): void {
    this.#hasOrdinaryLock = true;
  }

  /** A later answer says what became of the commit of the primary. */
  settlePrimaryCommit(): void {
    this.#primaryCommit = null;
  }

  /** Only the first counts: the other prewrites are called off because of it. */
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
   * Why the transaction may be committed; null if it certainly is not. An async commit needs every lock, so one
   * abandoned prewrite that was certainly never executed rules it out, whatever became of the others.
   */
  get doubt(): Doubt | null {
    if (this.#primaryCommit !== null || this.#hasOrdinaryLock) return this.#primaryCommit;
    const key = this.#abandoned?.find((each) => this.#async.has(each));
    return (key === undefined ? null : this.#async.get(key)) ?? this.#onePhase;
  }
}
