// Acquires the locks that restrict a stored cluster to one tab, and keeps waiting if a lock's holder does not respond.
//
// A timeout proves only that the lock is slow to come. So the session's phase is then `waiting`, and the cluster opens
// when the lock comes. Only an owner's answer leads to `elsewhere`. If the browser refuses locks when the page opens,
// clusters run in memory.

import { reportIfSlow, WHOLE_STORAGE } from '../protocol/database-requests.ts';
import { claim, type LockClaim, type Locks } from '../storage/locks.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';

const lockName = (id: string): string => `loom/${id}`;

export class ClusterLocks {
  #locks: Locks;
  readonly #locksAfterLoss: Locks;
  #wait: AbortController | null = null;

  constructor(locks: Locks, locksAfterLoss: Locks) {
    this.#locks = locks;
    this.#locksAfterLoss = locksAfterLoss;
  }

  /** Rejects if the browser offers locks but refuses to grant them. No cluster can be stored safely then. */
  async check(): Promise<void> {
    const name = lockName(crypto.getRandomValues(new Uint32Array(2)).join('-'));
    const release = await reportIfSlow(WHOLE_STORAGE, this.#locks.hold(name));
    release();
  }

  /** Call this after the site's data is cleared, because the browser may have replaced its Web Locks with a new set. */
  renew(): void {
    this.#locks = this.#locksAfterLoss;
  }

  /** Returns a predicate that tells whether any tab holds a cluster's lock, or null if the browser cannot tell. */
  async held(): Promise<((id: string) => boolean) | null> {
    if (!this.#locks.exclusive) return null;
    const names = await reportIfSlow(WHOLE_STORAGE, this.#locks.held());
    return (id) => names.has(lockName(id));
  }

  claim({ id, starting }: ClusterEntry, onLost?: () => void): Promise<LockClaim> {
    const name = lockName(id);
    // Use no timeout for a new cluster. No other tab knows about it, so a delay only means that the browser is slow.
    const signal = starting === true ? new AbortController().signal : undefined;
    return reportIfSlow(WHOLE_STORAGE, claim(this.#locks, name, { onLost, signal }));
  }

  /**
   * Waits in the background until the lock is free or its owner responds, canceling any earlier wait. The lock is
   * released again, because the user may pick another cluster before this one is opened.
   */
  async wait(id: string): Promise<'free' | 'owned' | 'canceled'> {
    this.cancelWait();
    this.#wait = new AbortController();
    const { signal } = this.#wait;
    const claimed = await claim(this.#locks, lockName(id), { signal });
    if (claimed.status === 'granted') claimed.release();
    if (signal.aborted) return 'canceled';
    return claimed.status === 'owned' ? 'owned' : 'free';
  }

  cancelWait(): void {
    this.#wait?.abort();
  }
}
