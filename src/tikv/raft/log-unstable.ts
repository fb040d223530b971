// The tail of the log, and any snapshot, that has not been handed to storage yet. Entry i of `entries` has index
// `offset + i`. If there is a snapshot, it ends just before `offset`. (raft-rs log_unstable.rs)

import { NONE, pushed } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { Entry } from './entry.ts';
import type { RaftSnapshot } from './message.ts';

export class Unstable {
  offset: number;
  entries: readonly Entry[] = NONE;
  snapshot: RaftSnapshot | null = null;

  constructor(offset: number) {
    this.offset = offset;
  }

  /** Returns the first index after the pending snapshot, or 0 if there is none and the caller must ask storage. */
  firstIndex(): number {
    return this.snapshot === null ? 0 : this.snapshot.metadata.index + 1;
  }

  /** Returns the last unstable index, or 0 if nothing is unstable and the caller must ask storage. */
  lastIndex(): number {
    const count = this.entries.length;
    if (count > 0) return this.offset + count - 1;
    return this.snapshot === null ? 0 : this.snapshot.metadata.index;
  }

  /** Returns the term at `index`, or undefined if the caller must ask storage. */
  term(index: number): number | undefined {
    if (index >= this.offset) return this.entries[index - this.offset]?.term;
    const metadata = this.snapshot?.metadata;
    return metadata !== undefined && metadata.index === index ? metadata.term : undefined;
  }

  /** Drops the entries that were handed to storage. From now on, they are read from there. */
  stableEntries(index: number, term: number): void {
    const last = this.entries.at(-1);
    assert(
      this.snapshot === null && last !== undefined && last.index === index && last.term === term,
      'the unstable entries changed while the host stored them',
    );
    this.offset = index + 1;
    this.entries = NONE;
  }

  stableSnapshot(index: number): void {
    assert(
      this.snapshot?.metadata.index === index,
      'the unstable snapshot changed while the host stored it',
    );
    this.snapshot = null;
  }

  restore(snapshot: RaftSnapshot): void {
    this.entries = NONE;
    this.offset = snapshot.metadata.index + 1;
    this.snapshot = snapshot;
  }

  /** Writes the entries at their indexes, replacing all existing entries from the first of those indexes onward. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const after = (entries[0] as Entry).index;
    const end = this.offset + this.entries.length;
    assert(after <= end, 'an append would leave a hole in the log');
    if (after === end) {
      for (let i = 0; i < entries.length; i++)
        this.entries = pushed(this.entries, entries[i] as Entry);
    } else if (after <= this.offset) {
      this.offset = after;
      this.entries = entries.slice();
    } else {
      this.entries = this.entries.slice(0, after - this.offset).concat(entries);
    }
  }

  /** Returns the entries in [low, high), which must lie within the unstable part. */
  slice(low: number, high: number): Entry[] {
    // A fast path, because most appends carry a single entry.
    if (high - low === 1) return [this.entries[low - this.offset] as Entry];
    return this.entries.slice(low - this.offset, high - this.offset);
  }
}
