// Tracks how much of the log a follower has, and how fast the leader may send it more. There are three states:
//
//   Probe      The leader sends one append and waits for the response. Once an append is accepted, it enters Replicate.
//   Replicate  The leader keeps a window of appends in flight. It returns to Probe if the follower rejects an append or
//              is unreachable.
//   Snapshot   The leader has sent a snapshot, usually because it has compacted entries that the follower needs. It
//              sends no appends, and returns to Probe when the snapshot arrives or fails, or the follower catches up.
//
// Invariant: matched < nextIdx. (TiKV: raft-rs tracker/progress.rs)

import { assert } from '../../base/assert.ts';
import { Inflights } from './inflights.ts';

export type ProgressState = 'Probe' | 'Replicate' | 'Snapshot';

/** The progress that was last recorded in the journal, so that only changes are reported. */
export interface ShownProgress {
  matched: number;
  nextIdx: number;
  state: ProgressState | 'none';
  paused: boolean;
  inflight: number;
  pendingSnapshot: number;
  recentActive: boolean;
}

export const notShown = (): ShownProgress => ({
  matched: 0,
  nextIdx: 0,
  state: 'none',
  paused: false,
  inflight: 0,
  pendingSnapshot: 0,
  recentActive: false,
});

export class Progress {
  readonly id: number;
  matched = 0;
  nextIdx: number;
  state: ProgressState = 'Probe';
  /** In the `Probe` state, true while an append is unanswered. */
  probeSent = false;
  /** In the `Snapshot` state, the index of the snapshot in flight. */
  pendingSnapshot = 0;
  /** The peer asked for a snapshot at or above this index. */
  pendingRequestSnapshot = 0;
  /** True if the peer has responded since the last quorum check. */
  recentActive = false;
  /** The appends in flight. Used only in the `Replicate` state. */
  readonly inflights: Inflights;
  commitGroupId = 0;
  committedIndex = 0;
  readonly shown: ShownProgress = notShown();

  constructor(id: number, nextIdx: number, window: number) {
    this.id = id;
    this.nextIdx = nextIdx;
    this.inflights = new Inflights(window);
  }

  /** Clears all state from an earlier term. */
  reset(nextIdx: number): void {
    this.matched = 0;
    this.nextIdx = nextIdx;
    this.#enter('Probe');
    this.pendingRequestSnapshot = 0;
    this.recentActive = false;
  }

  #enter(state: ProgressState): void {
    this.state = state;
    this.probeSent = false;
    this.pendingSnapshot = 0;
    this.inflights.reset();
  }

  becomeProbe(): void {
    // After a snapshot, probing resumes just past the snapshot's index, unless the peer has already matched further.
    const known = this.state === 'Snapshot' ? Math.max(this.matched, this.pendingSnapshot) : 0;
    this.#enter('Probe');
    this.nextIdx = Math.max(this.matched, known) + 1;
  }

  becomeReplicate(): void {
    this.#enter('Replicate');
    this.nextIdx = this.matched + 1;
  }

  becomeSnapshot(index: number): void {
    this.#enter('Snapshot');
    this.pendingSnapshot = index;
  }

  snapshotFailed(): void {
    this.pendingSnapshot = 0;
  }

  /** Returns whether the peer has already reached the index of the snapshot in flight. */
  hasSnapshot(): boolean {
    return this.state === 'Snapshot' && this.matched >= this.pendingSnapshot;
  }

  pause(): void {
    this.probeSent = true;
  }

  resume(): void {
    this.probeSent = false;
  }

  isPaused(): boolean {
    switch (this.state) {
      case 'Probe':
        return this.probeSent;
      case 'Replicate':
        return this.inflights.full();
      case 'Snapshot':
        return true;
    }
  }

  /** Records an acknowledgment of everything up to `index`. Returns false if that was already known. */
  accept(index: number): boolean {
    const isNew = this.matched < index;
    if (isNew) {
      this.matched = index;
      this.resume();
    }
    if (this.nextIdx < index + 1) this.nextIdx = index + 1;
    return isNew;
  }

  /**
   * Records that the peer's log does not match at `rejected`, or that it requests a snapshot. Returns false if the
   * response is stale.
   */
  reject(rejected: number, hint: number, requestSnapshot: number): boolean {
    const wantsSnapshot = requestSnapshot !== 0;
    if (this.state === 'Replicate') {
      if (rejected < this.matched || (rejected === this.matched && !wantsSnapshot)) return false;
      if (wantsSnapshot) this.pendingRequestSnapshot = requestSnapshot;
      else this.nextIdx = this.matched + 1;
      return true;
    }
    if (this.nextIdx - 1 !== rejected && !wantsSnapshot) return false;
    if (!wantsSnapshot) {
      this.nextIdx = Math.max(Math.min(rejected, hint + 1), this.matched + 1);
    } else if (this.pendingRequestSnapshot === 0) {
      this.pendingRequestSnapshot = requestSnapshot;
    }
    this.resume();
    return true;
  }

  /** Records that an append ending at `last` has been sent. */
  sent(last: number): void {
    if (this.state === 'Replicate') {
      this.nextIdx = last + 1;
      this.inflights.add(last);
    } else {
      assert(this.state === 'Probe', 'an append leaves for a peer that awaits a snapshot');
      this.pause();
    }
  }

  sawCommitted(index: number): void {
    if (index > this.committedIndex) this.committedIndex = index;
  }
}
