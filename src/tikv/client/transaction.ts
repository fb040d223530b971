// A client's open transaction: what it has written, locked and read so far, as plain data. No store knows of the
// transaction before its first lock or its commit. (client-go: txnkv/transaction/txn.go, internal/unionstore)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../ids.ts';
import type { PlainTs } from '../mvcc/timestamp.ts';
import type { MutationOp } from '../txn/request.ts';
import type { TxnMode } from './request.ts';

/** A buffered write. A null value deletes the key. */
export interface BufferedWrite {
  readonly key: Bytes;
  readonly value: Bytes | null;
  /** The transaction inserted this key, so the key must not already exist in the store. */
  readonly isInsert: boolean;
}

/**
 * A key that the transaction has locked or read, with the value that it found. The value is null if the key did not
 * exist.
 */
export interface HeldLock {
  readonly key: Bytes;
  readonly value: Bytes | null;
}

export interface OpenTxn {
  readonly name: string;
  readonly startTs: number;
  readonly begunAt: Micros;
  /** A time at which the snapshot was known to be safe from garbage collection, or null if none is known. */
  readonly visibleAt: Micros | null;
  readonly mode: TxnMode;
  /** The writes that are buffered until the commit, sorted by key. */
  readonly writes: readonly BufferedWrite[];
  /** The locked keys, in order. An optimistic transaction only lists them here, and locks them when it commits. */
  readonly locks: readonly HeldLock[];
  /** The keys that a failed statement may have locked, because its lock request went unanswered. */
  readonly strays?: { readonly keys: readonly Bytes[]; readonly forUpdateTs: number };
  /** A pessimistic transaction's primary key, or null if it has locked nothing yet. */
  readonly primary: Bytes | null;
  /** The for_update_ts of the newest statement that locked something, or 0. */
  readonly forUpdateTs: number;
  /** Identifies the heartbeat task that keeps the primary's lock alive. It is 0 if none is running. */
  readonly heartbeat: number;
  readonly snapshot: ReadSnapshot;
}

/** Caches the values and transaction outcomes that reads at one timestamp have found. */
export interface ReadSnapshot {
  readonly version: PlainTs;
  readonly values: readonly HeldLock[];
  /** These transactions cannot commit at or before this timestamp, so reads ignore their locks. */
  readonly passed: readonly number[];
  /** These transactions committed at or before this timestamp, so reads take the values from their locks. */
  readonly committed: readonly number[];
}

export const newSnapshot = (version: PlainTs): ReadSnapshot => ({
  version,
  values: [],
  passed: [],
  committed: [],
});

export function newTxn(
  begun: Pick<OpenTxn, 'name' | 'startTs' | 'begunAt' | 'visibleAt'>,
  mode: TxnMode = {},
): OpenTxn {
  const empty = { writes: [], locks: [], primary: null, forUpdateTs: 0, heartbeat: 0 };
  return { ...begun, mode, ...empty, snapshot: newSnapshot(begun.startTs) };
}

const byKey = (a: { readonly key: Bytes }, b: { readonly key: Bytes }): number =>
  a.key < b.key ? -1 : 1;

/** Adds rows, replacing any that have the same key, and returns the result sorted by key. */
export function withRows<T extends { readonly key: Bytes }>(
  rows: readonly T[],
  added: readonly T[],
): T[] {
  const keys = new Set(keysOf(added));
  return [...rows.filter(({ key }) => !keys.has(key)), ...added].toSorted(byKey);
}

/**
 * Returns the buffer with this write added. If the transaction inserted the key earlier, the new write also counts as
 * an insert, so the commit still checks that the key did not exist.
 */
export function withWrite(txn: OpenTxn, write: BufferedWrite): readonly BufferedWrite[] {
  const before = txn.writes.find(({ key }) => key === write.key);
  return withRows(txn.writes, [
    { ...write, isInsert: write.isInsert || before?.isInsert === true },
  ]);
}

/** The change that a commit makes to one key. */
export interface KeyMutation {
  readonly key: Bytes;
  readonly op: MutationOp;
  readonly value: Bytes;
  /** True if the transaction holds a pessimistic lock on the key. */
  readonly isLocked: boolean;
}

export const keysOf = (rows: readonly { readonly key: Bytes }[]): Bytes[] =>
  rows.map(({ key }) => key);

/**
 * Turns the buffered writes and locks into the mutations to prewrite, sorted by key. (client-go: 2pc.go
 * initKeysAndMutations)
 */
export function mutationsOf({ mode, writes, locks }: OpenTxn): readonly KeyMutation[] {
  const isPessimistic = mode.pessimistic === true;
  const locked = new Set(keysOf(locks));
  const mutations: KeyMutation[] = [];
  for (const { key, value, isInsert } of writes) {
    const hasLock = locked.delete(key);
    const isLocked = hasLock && isPessimistic;
    const fields = { key, value: value ?? '', isLocked };
    if (value !== null) mutations.push({ ...fields, op: isInsert ? 'Insert' : 'Put' });
    else if (!isInsert) mutations.push({ ...fields, op: 'Del' });
    // The key was inserted and then deleted. An optimistic transaction must still check that it did not exist.
    else if (!isPessimistic) mutations.push({ ...fields, op: 'CheckNotExists' });
    else if (hasLock) mutations.push({ ...fields, op: 'Lock' });
  }
  for (const key of locked) mutations.push({ key, op: 'Lock', value: '', isLocked: isPessimistic });
  return mutations.toSorted(byKey);
}
