// A leader's lease, during which it may serve reads without asking a majority. It runs from the time the leader *sent* a
// message that a majority then confirmed. It is shorter than any election timeout, so it ends before followers elect
// another leader on their own. A late MsgTimeoutNow can start an election before it ends
// (differences.md#flaws-that-loom-shares-with-tikv). (TiKV: raftstore/src/store/util.rs Lease)

import type { Micros } from '../ids.ts';

export type LeaseState = 'valid' | 'suspect' | 'expired';

/** The end of a lease, on the node's own clock. `suspect` means that another store may be about to take over. */
export type LeaseBound = { readonly type: 'valid' | 'suspect'; readonly until: Micros };

export class Lease {
  /** The end of the lease, or null if the leader has had none or has given it up. */
  bound: LeaseBound | null;

  constructor(bound: LeaseBound | null = null) {
    this.bound = bound;
  }

  inspect(now: Micros): LeaseState {
    if (this.bound === null) return 'expired';
    if (this.bound.type === 'suspect') return 'suspect';
    return now < this.bound.until ? 'valid' : 'expired';
  }

  /**
   * Renews the lease after a majority has confirmed a message sent at `sentAt`. Returns false if nothing changes. A
   * lease never gets shorter, so a suspect lease becomes valid again only if the new end is not before the current one.
   */
  renew(sentAt: Micros, length: Micros): boolean {
    const until = sentAt + length;
    if (this.bound !== null && until < this.bound.until) return false;
    const same = this.bound?.type === 'valid' && this.bound.until === until;
    this.bound = { type: 'valid', until };
    return !same;
  }

  suspect(now: Micros, length: Micros): void {
    this.bound = { type: 'suspect', until: now + length };
  }

  /** Shortens a valid lease. Unlike after `expire`, an idle leader then renews it. */
  endAt(now: Micros): void {
    this.bound = { type: 'valid', until: now };
  }

  expire(): void {
    this.bound = null;
  }

  /** True if the lease ends within `advance`. */
  ending(now: Micros, advance: Micros): boolean {
    return this.bound !== null && now + advance >= this.bound.until;
  }
}
