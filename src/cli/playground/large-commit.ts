// Detects whether a large transaction is committing, so that the playground can postpone restarting its cluster for a
// new recording. A restart would delay the client, and the invariant checkers cannot follow a transaction across it.

import type { Micros } from '../../tikv/ids.ts';
import { isLarge, type QueuedRequest } from './request-queue.ts';

/** The longest gap between the requests of one commit, allowing for client backoff. */
const GAP: Micros = 3_000_000;

export class LargeCommit {
  #startTs: number | null = null;
  #until: Micros = 0;

  /** Tracks a large commit by its requests. Small ones count too, since clients break up large ones after a Region split. */
  note(queued: QueuedRequest, now: Micros): void {
    const { message } = queued.request;
    if (message.type !== 'txn-request') return;
    if (message.request.type !== 'prewrite' && message.request.type !== 'commit') return;
    const { startTs } = message.request;
    if (startTs !== this.#startTs && !isLarge(queued)) return;
    this.#startTs = startTs;
    this.#until = now + GAP;
  }

  isUnderWay(now: Micros): boolean {
    return now < this.#until;
  }
}
