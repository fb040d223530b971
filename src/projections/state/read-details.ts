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
  /** The value is the reader's `own` buffered write, or was still in the `lock` of a committed transaction. */
  readonly source: 'own' | 'lock' | 'version';
  /** Null if the key had no version yet, or the value is the reader's own. */
  readonly version: ReadVersion | null;
  /** The newest version, if the read did not get that one. */
  readonly newer: ReadVersion | null;
  /** Another transaction had locked the key or buffered a write, and had not committed. */
  readonly pending: { readonly startTs: number; readonly isLocked: boolean } | null;
}

export interface ReadDetails {
  /** The timestamp is its transaction's `start`, a `fresh` one, or one that the user has `chosen`. The others need none. */
  readonly basis: 'start' | 'fresh' | 'chosen' | 'latest' | 'locking';
  readonly ts: number | null;
  /** Only the first few keys are kept, and the most surprising comes first. */
  readonly keys: readonly KeyReadDetails[];
}
