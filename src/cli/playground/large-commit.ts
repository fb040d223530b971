// Detects whether a large transaction is committing, so that a rollover can wait. The invariant checkers can follow it
// only within one segment, and a rollover would delay its program.

import type { Micros } from '../../tikv/ids.ts';
import { isLarge, type QueuedRequest } from './request-queue.ts';

/** The requests of one commit follow each other within this time, even if their client backs off. */
const GAP: Micros = 3_000_000;

export class LargeCommit {
  #startTs: number | null = null;
  #until: Micros = 0;

  /** After a split, a client divides its large requests among the new Regions, so small ones count too. */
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
