// A log entry and its size. Entries are immutable, so arrays may share them. (TiKV: eraftpb.proto, raft-rs util.rs)

import { NONE } from '../../base/lists.ts';
import type { Bytes } from '../../base/bytes.ts';
import { unitAt } from '../../base/hash.ts';

export type EntryType = 'EntryNormal' | 'EntryConfChange' | 'EntryConfChangeV2';

export interface Entry {
  readonly entryType: EntryType;
  readonly term: number;
  readonly index: number;
  readonly data: Bytes;
  readonly context?: Bytes;
}

/** A shared empty list of entries. */
export const NO_ENTRIES: readonly Entry[] = NONE;

/** A size limit that means "unlimited". */
export const NO_LIMIT: number = Number.MAX_SAFE_INTEGER;

export const isConfChange = (entry: Entry): boolean => entry.entryType !== 'EntryNormal';

/** Copies an entry with a different term and index. */
export function entryAt(entry: Entry, term: number, index: number): Entry {
  const { entryType, data, context } = entry;
  return context === undefined
    ? { entryType, term, index, data }
    : { entryType, term, index, data, context };
}

/** Returns the entry's size on the wire, in bytes (protobuf, with absent fields omitted). */
export function entrySize(entry: Entry): number {
  let size = entry.entryType === 'EntryNormal' ? 0 : 2;
  if (entry.term > 0) size += 1 + varintSize(entry.term);
  if (entry.index > 0) size += 1 + varintSize(entry.index);
  const data = entry.data.length;
  if (data > 0) size += 1 + varintSize(data) + data;
  const context = entry.context?.length ?? 0;
  if (context > 0) size += 1 + varintSize(context) + context;
  return size;
}

function varintSize(value: number): number {
  let size = 1;
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) size++;
  return size;
}

/** Counts the leading entries whose total size is at most `maxSize`. The first entry always counts. */
export function countWithin(entries: readonly Entry[], maxSize: number): number {
  if (maxSize >= NO_LIMIT) return entries.length;
  let size = 0;
  for (let i = 0; i < entries.length; i++) {
    size += entrySize(entries[i] as Entry);
    if (size > maxSize && i > 0) return i;
  }
  return entries.length;
}

/** Returns the longest prefix whose size is at most `maxSize`, but always at least one entry. */
export function limitSize(entries: readonly Entry[], maxSize: number): readonly Entry[] {
  const count = countWithin(entries, maxSize);
  return count === entries.length ? entries : entries.slice(0, count);
}

/** Returns the total size of the entries' data, in bytes. */
export function payloadSize(entries: readonly Entry[]): number {
  let size = 0;
  for (let i = 0; i < entries.length; i++) size += (entries[i] as Entry).data.length;
  return size;
}

const SLOTS = 256;

/**
 * Memoizes a function of a log entry for the most recent entries, because every replica calls it several times per entry.
 * Callers share the results.
 */
export function onceForEntry<T, E extends { readonly index: number } = Entry>(
  compute: (entry: E) => T,
): (entry: E) => T {
  const entries = Array.from({ length: SLOTS }, (): E | null => null);
  const results = Array.from({ length: SLOTS }, (): T | null => null);
  return (entry) => {
    const slot = entry.index % SLOTS;
    if (entries[slot] !== entry) {
      results[slot] = compute(entry);
      entries[slot] = entry;
    }
    return results[slot] as T;
  };
}

/** A 32-bit hash of an entry's content. The invariant checkers compare this hash instead of the data. */
export const entryDigest = onceForEntry(({ entryType, data }) =>
  digestFrom(entryType === 'EntryNormal' ? 0x811c9dc5 : 0x050c5d1f, data),
);

function digestFrom(start: number, data: Bytes): number {
  let hash = start;
  const { length } = data;
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ unitAt(data, i), 0x01000193);
  hash ^= hash >>> 15;
  return Math.imul(hash, 0x2c1b3c6d) >>> 0;
}
