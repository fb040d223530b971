// A peer's log, made up of the entries in storage and the newer, unstable ones. (TiKV: raft-rs raft_log.rs)
//
//   firstIndex ........ applied ........ committed ........ lastIndex
//   [------------- store -------------)[------- unstable ----------]
//
// `persisted` can trail the end of storage, because storage accepts entries before they reach the disk.
// Invariants: applied <= committed, applied <= persisted + maxApplyUnpersisted, and persisted < unstable.offset (or the
// snapshot's index). If a leader restarts after applying entries that were not on its disk yet, `committed` starts out
// below `applied` and has to catch up.
//
// An index that the log lacks never matches, whereas in raft-rs it matches term 0.

import { assert, AssertionFailed } from '../../base/assert.ts';
import { isConfChange, limitSize, NO_ENTRIES, NO_LIMIT, type Entry } from './entry.ts';
import { Unstable } from './log-unstable.ts';
import type { RaftSnapshot } from './message.ts';
import type { Storage } from './storage.ts';

export class RaftLog {
  readonly store: Storage;
  readonly unstable: Unstable;
  committed: number;
  persisted: number;
  applied: number;
  /** How many entries a leader may apply before its own disk has them. It is 0 if the peer is not the leader. */
  maxApplyUnpersisted: number;

  constructor(store: Storage, maxApplyUnpersisted: number) {
    this.store = store;
    this.committed = this.applied = store.firstIndex() - 1;
    this.persisted = store.lastIndex();
    this.unstable = new Unstable(this.persisted + 1);
    this.maxApplyUnpersisted = maxApplyUnpersisted;
  }

  firstIndex(): number {
    return this.unstable.firstIndex() || this.store.firstIndex();
  }

  lastIndex(): number {
    return this.unstable.lastIndex() || this.store.lastIndex();
  }

  lastTerm(): number {
    return this.term(this.lastIndex());
  }

  /** The term at `index`, or 0 if the log has no entry there. */
  term(index: number): number {
    const known = this.unstable.term(index);
    if (known !== undefined) return known;
    if (index < this.firstIndex() - 1 || index > this.lastIndex()) return 0;
    return this.store.term(index);
  }

  matches(index: number, term: number): boolean {
    // Terms are known from the entry just before `firstIndex` onward. In a log that was never compacted, that is index
    // 0 with term 0, on which all logs agree.
    if (index < this.firstIndex() - 1 || index > this.lastIndex()) return false;
    return this.term(index) === term;
  }

  /**
   * Returns the index of the first of `entries` that the log lacks or has with a different term, or 0 if the log has
   * them all. The caller must have checked that the entry before them matches.
   */
  findConflict(entries: readonly Entry[]): number {
    const last = this.lastIndex();
    for (let i = 0; i < entries.length; i++) {
      const { index, term } = entries[i] as Entry;
      if (index > last || !this.matches(index, term)) return index;
    }
    return 0;
  }

  /**
   * Finds the last entry at or below `index` whose term is at most `term`. The other peer's log has `term` at `index`,
   * and terms never decrease along a log, so the skipped entries cannot match it.
   */
  findConflictByTerm(index: number, term: number): { index: number; term: number } {
    for (let at = index; at > 0; at--) {
      const entryTerm = this.term(at);
      if (entryTerm <= term) return { index: at, term: entryTerm };
    }
    return { index: 0, term: 0 };
  }

  append(entries: readonly Entry[]): void {
    const head = entries[0];
    if (head === undefined) return;
    assert(head.index > this.committed, 'an append would replace a committed entry');
    this.unstable.truncateAndAppend(entries);
    if (head.index <= this.persisted) this.persisted = head.index - 1;
  }

  /**
   * Deletes all entries after `index` by writing the entry at `index` again. This works because the store discards
   * everything that follows an overwritten entry.
   */
  cutAfter(index: number): void {
    const [entry] = this.slice(index, index + 1) ?? [];
    if (entry === undefined) return;
    this.unstable.truncateAndAppend([entry]);
    if (index <= this.persisted) this.persisted = index - 1;
  }

  commitTo(index: number): void {
    if (index <= this.committed) return;
    const last = this.lastIndex();
    if (index > last) throw new AssertionFailed(`commit ${index} is beyond the last entry ${last}`);
    this.committed = index;
  }

  /** The highest index that may be applied now. */
  applicable(): number {
    return Math.min(this.committed, this.persisted + this.maxApplyUnpersisted);
  }

  appliedTo(index: number): void {
    if (index === 0) return;
    // The upper bound is `committed` rather than `applicable()`, because `maxApplyUnpersisted` may have been lowered
    // since the entries were handed out.
    if (index < this.applied || index > this.committed)
      throw new AssertionFailed(`applied ${index} is outside [${this.applied}, ${this.committed}]`);
    this.applied = index;
  }

  /**
   * Records that the log is on disk up to this entry. Returns false if that was already known, or if the entry has been
   * replaced.
   */
  persistedTo(index: number, term: number): boolean {
    // Entries from this index on are about to be overwritten by new entries or a snapshot. A completed write at such an
    // index stored the old entry, so it does not count.
    const replaced = this.unstable.snapshot?.metadata.index ?? this.unstable.offset;
    if (index <= this.persisted || index >= replaced || this.term(index) !== term) return false;
    this.persisted = index;
    return true;
  }

  persistedSnapshot(index: number): boolean {
    if (index <= this.persisted) return false;
    assert(index <= this.committed, 'a snapshot is persisted above the commit index');
    assert(index < this.unstable.offset, 'a snapshot is persisted above the unstable entries');
    this.persisted = index;
    return true;
  }

  restore(snapshot: RaftSnapshot): void {
    const { index } = snapshot.metadata;
    assert(index >= this.committed, 'a snapshot would take the log back');
    // The snapshot replaces the log, but is not on disk yet. Of the entries on disk, only the committed ones are sure
    // to agree with it, so the rest no longer count as persisted.
    if (this.persisted > this.committed) this.persisted = this.committed;
    this.committed = index;
    this.unstable.restore(snapshot);
  }

  snapshot(requestIndex: number, to: number): RaftSnapshot {
    const waiting = this.unstable.snapshot;
    if (waiting !== null && waiting.metadata.index >= requestIndex) return waiting;
    return this.store.snapshot(requestIndex, to);
  }

  /** Returns the committed entries after `since` that may be applied, limited to `maxSize` bytes. */
  nextEntries(since: number, maxSize: number): readonly Entry[] {
    if (this.committed <= since) return NO_ENTRIES;
    const low = Math.max(since + 1, this.firstIndex());
    const high = this.applicable() + 1;
    return high > low ? (this.slice(low, high, maxSize) ?? NO_ENTRIES) : NO_ENTRIES;
  }

  hasNextEntries(since: number): boolean {
    return this.committed > since && this.applicable() + 1 > Math.max(since + 1, this.firstIndex());
  }

  /** Returns the entries from `low` onward, limited to `maxSize` bytes, or null if `low` has been compacted. */
  entriesFrom(low: number, maxSize: number): readonly Entry[] | null {
    const last = this.lastIndex();
    return low > last ? NO_ENTRIES : this.slice(low, last + 1, maxSize);
  }

  /** Returns the entries in [low, high), limited to `maxSize` bytes, or null if `low` has been compacted. */
  slice(low: number, high: number, maxSize = NO_LIMIT): readonly Entry[] | null {
    if (low < this.firstIndex()) return null;
    if (high > this.lastIndex() + 1)
      throw new AssertionFailed(`slice [${low}, ${high}) is beyond the log`);
    if (low >= high) return NO_ENTRIES;
    const { unstable, store } = this;
    if (low >= unstable.offset) return limitSize(unstable.slice(low, high), maxSize);
    const storedHigh = Math.min(high, unstable.offset);
    const stored = store.entries(low, storedHigh, maxSize);
    if (high <= unstable.offset || stored.length < storedHigh - low) return stored;
    return limitSize(stored.concat(unstable.slice(unstable.offset, high)), maxSize);
  }

  /** Returns the index of the first conf change in [low, high), or 0 if there is none. */
  findConfChange(low: number, high: number): number {
    const PAGE = 256;
    for (let from = Math.max(low, this.firstIndex()); from < high; from += PAGE) {
      const page = this.slice(from, Math.min(high, from + PAGE)) ?? [];
      const found = page.find(isConfChange);
      if (found !== undefined) return found.index;
    }
    return 0;
  }
}
