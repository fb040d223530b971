// Records which versions a transactional read returned and which it skipped, as of the time of its response.

import type { Bytes } from '../../base/bytes.ts';

export interface ReadVersion {
  readonly startTs: number;
  readonly commitTs: number;
  /** Null means that the key was deleted. */
  readonly value: Bytes | null;
}

export interface KeyReadDetails {
  readonly key: Bytes;
  readonly value: Bytes | null;
  /**
   * Where the value came from: the reader's `own` write buffer, the leftover `lock` of a committed transaction, or a
   * stored `version`.
   */
  readonly source: 'own' | 'lock' | 'version';
  /** The version that was read. Null if the key had none yet, or if the reader got its own buffered write. */
  readonly version: ReadVersion | null;
  /** The newest version, if the read did not get that one. */
  readonly newer: ReadVersion | null;
  /** Set if another transaction had locked the key or buffered a write to it, but had not committed. */
  readonly pending: { readonly startTs: number; readonly isLocked: boolean } | null;
}

/** What another transaction did to a key in the range of a locking scan. */
export interface RangeChange {
  readonly key: Bytes;
  readonly startTs: number;
  readonly does: 'insert' | 'delete' | 'put';
}

export interface ReadDetails {
  /**
   * Where the read timestamp came from: the transaction's `start`, a `fresh` one from PD, one `chosen` by the user, or a
   * locking scan's `current` one. `latest` and `locking` reads need none.
   */
  readonly basis: 'start' | 'fresh' | 'chosen' | 'current' | 'latest' | 'locking';
  readonly ts: number | null;
  /** Details for the first few keys, with the most surprising result first. */
  readonly keys: readonly KeyReadDetails[];
  /** The first few changes that a locking scan saw, since its first run if it ran again, or else since its snapshot. */
  readonly changes?: readonly RangeChange[];
}
