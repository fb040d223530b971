// The interface through which a peer reads what its host has stored, and an in-memory implementation. Raft never
// writes to storage. A Ready tells the host what to write. (TiKV: raft-rs storage.rs)
//
// Reads are always synchronous. raft-rs can also fetch old entries asynchronously.

import { assert } from '../../base/assert.ts';
import { limitSize, NO_LIMIT, type Entry } from './entry.ts';
import { StorageError } from './error.ts';
import {
  EMPTY_CONF_STATE,
  NO_HARD_STATE,
  type ConfState,
  type HardState,
  type RaftSnapshot,
} from './message.ts';

export { StorageError, type StorageErrorKind } from './error.ts';

export interface RaftState {
  readonly hardState: HardState;
  readonly confState: ConfState;
}

/**
 * Read access to a peer's stored log: the entries from `firstIndex()` to `lastIndex()`, and the term of the entry before
 * them. Methods throw `StorageError` if the data is unavailable.
 */
export interface Storage {
  initialState(): RaftState;
  /** Returns the entries in [low, high), limited to `maxSize` bytes but always at least one. */
  entries(low: number, high: number, maxSize?: number): readonly Entry[];
  term(index: number): number;
  firstIndex(): number;
  lastIndex(): number;
  /** Returns a snapshot at or above `requestIndex` for the peer `to`. */
  snapshot(requestIndex: number, to: number): RaftSnapshot;
}

/**
 * An in-memory `Storage`, which is the reference implementation. Its snapshots are taken at the applied index, with that
 * entry's term and the most recently set conf state.
 */
export class MemStorage implements Storage {
  #hardState: HardState = NO_HARD_STATE;
  #confState: ConfState = EMPTY_CONF_STATE;
  #applied = 0;
  /** The entry just before the first one, as left by a snapshot or the last compaction. */
  #start = { index: 0, term: 0 };
  #data = '';
  #entries: Entry[] = [];

  initialState(): RaftState {
    return { hardState: this.#hardState, confState: this.#confState };
  }

  entries(low: number, high: number, maxSize: number = NO_LIMIT): readonly Entry[] {
    if (low <= this.#start.index) throw new StorageError('Compacted');
    if (high > this.lastIndex() + 1) throw new StorageError('Unavailable');
    const first = this.firstIndex();
    return limitSize(this.#entries.slice(low - first, high - first), maxSize);
  }

  term(index: number): number {
    if (index === this.#start.index) return this.#start.term;
    if (index < this.#start.index) throw new StorageError('Compacted');
    const entry = this.#entries[index - this.firstIndex()];
    if (entry === undefined) throw new StorageError('Unavailable');
    return entry.term;
  }

  firstIndex(): number {
    return this.#start.index + 1;
  }

  lastIndex(): number {
    return this.#start.index + this.#entries.length;
  }

  snapshot(requestIndex: number, _to: number): RaftSnapshot {
    const index = this.#applied;
    if (index === 0 || index < requestIndex)
      throw new StorageError('SnapshotTemporarilyUnavailable');
    return {
      data: this.#data,
      metadata: { confState: this.#confState, index, term: this.term(index) },
    };
  }

  append(entries: readonly Entry[]): void {
    const head = entries[0];
    if (head === undefined) return;
    assert(head.index > this.#start.index, 'an append would overwrite compacted entries');
    assert(head.index <= this.lastIndex() + 1, 'an append would leave a hole');
    this.#entries.length = head.index - this.firstIndex();
    for (let i = 0; i < entries.length; i++) this.#entries.push(entries[i] as Entry);
  }

  setHardState(hardState: HardState): void {
    this.#hardState = hardState;
  }

  setConfState(confState: ConfState): void {
    this.#confState = confState;
  }

  setApplied(index: number): void {
    this.#applied = index;
  }

  applySnapshot(snapshot: RaftSnapshot): void {
    const { confState, index, term } = snapshot.metadata;
    if (index < this.#start.index) throw new StorageError('Compacted', 'the snapshot is too old');
    this.#start = { index, term };
    this.#data = snapshot.data;
    this.#entries = [];
    this.#confState = confState;
    this.#applied = index;
    const { term: now, vote } = this.#hardState;
    this.#hardState = { term: Math.max(now, term), vote: now < term ? 0 : vote, commit: index };
  }

  /** Drops the entries below `index`. The term at index − 1 stays available. */
  compact(index: number): void {
    const first = this.firstIndex();
    if (index <= first) return;
    assert(index <= this.lastIndex() + 1, 'a compaction would drop what is not there');
    const last = this.#entries[index - 1 - first] as Entry;
    this.#start = { index: last.index, term: last.term };
    this.#entries.splice(0, index - first);
  }
}

/** Creates a storage that is empty, starts with a conf state, or has just applied a snapshot. */
export function newMemStorage(init?: ConfState | RaftSnapshot): MemStorage {
  const store = new MemStorage();
  if (init !== undefined && 'metadata' in init) store.applySnapshot(init);
  else if (init !== undefined) store.setConfState(init);
  return store;
}
