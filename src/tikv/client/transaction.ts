// A client's open transaction: what it has written, locked and read so far, as plain data. No store knows of the
// transaction before its first lock or its commit. (client-go: txnkv/transaction/txn.go, internal/unionstore)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../ids.ts';
import type { PlainTs } from '../mvcc/timestamp.ts';
import type { MutationOp } from '../txn/request.ts';
import type { TxnMode } from './request.ts';

/** `value` null is a delete. */
export interface Write {
  readonly key: Bytes;
  readonly value: Bytes | null;
  /** It was an insert first: the key may have no value when it is locked. */
  readonly isInsert: boolean;
}

/** A key that the transaction has locked, or will. `value` is the newest one that was there; null: none. */
export interface HeldLock {
  readonly key: Bytes;
  readonly value: Bytes | null;
}

export interface OpenTxn {
  readonly name: string;
  readonly startTs: number;
  readonly begunAt: Micros;
  /** A moment at which all that it may read was certainly there; null: none is known. */
  readonly visibleAt: Micros | null;
  readonly mode: TxnMode;
  /** By key. */
  readonly writes: readonly Write[];
  /** By key. An optimistic transaction only remembers them for its commit. */
  readonly locks: readonly HeldLock[];
  /** Keys that a failed statement may have locked, because a request went unanswered. Absent: none. */
  readonly strays?: { readonly keys: readonly Bytes[]; readonly forUpdateTs: number };
  /** A pessimistic transaction's primary key, or null if it has locked nothing yet. */
  readonly primary: Bytes | null;
  /** The for_update_ts of the newest statement that locked something, or 0. */
  readonly forUpdateTs: number;
  /** Names the heartbeat that keeps the primary's lock alive; 0: none does. */
  readonly heartbeat: number;
  readonly snapshot: Snapshot;
}

/** What reads at one timestamp have learned. */
export interface Snapshot {
  readonly version: PlainTs;
  readonly values: readonly HeldLock[];
  /** Transactions whose locks no read at this timestamp has to mind. */
  readonly passed: readonly number[];
  /** Transactions that were committed by then: their locks are read through. */
  readonly committed: readonly number[];
}

export const newSnapshot = (version: PlainTs): Snapshot => ({
  version,
  values: [],
  passed: [],
  committed: [],
});

export function newTxn(
  begun: Pick<OpenTxn, 'name' | 'startTs' | 'begunAt' | 'visibleAt'>,
  mode: TxnMode = {},
): OpenTxn {
  const nothing = { writes: [], locks: [], primary: null, forUpdateTs: 0, heartbeat: 0 };
  return { ...begun, mode, ...nothing, snapshot: newSnapshot(begun.startTs) };
}

const byKey = (a: { readonly key: Bytes }, b: { readonly key: Bytes }): number =>
  a.key < b.key ? -1 : 1;

/** Puts each row in place of the one with its key. */
export function withRows<T extends { readonly key: Bytes }>(
  rows: readonly T[],
  added: readonly T[],
): T[] {
  const keys = new Set(added.map(({ key }) => key));
  return [...rows.filter(({ key }) => !keys.has(key)), ...added].toSorted(byKey);
}

/** An insert stays one, whatever is written over it. */
export function withWrite(txn: OpenTxn, write: Write): readonly Write[] {
  const before = txn.writes.find(({ key }) => key === write.key);
  return withRows(txn.writes, [
    { ...write, isInsert: write.isInsert || before?.isInsert === true },
  ]);
}

/** One key of a commit. */
export interface KeyMutation {
  readonly key: Bytes;
  readonly op: MutationOp;
  readonly value: Bytes;
  /** The transaction holds a pessimistic lock on it. */
  readonly isLocked: boolean;
}

export const keysOf = (rows: readonly { readonly key: Bytes }[]): Bytes[] =>
  rows.map(({ key }) => key);

/** What the commit has to do, by key. (client-go: 2pc.go initKeysAndMutations) */
export function mutationsOf({ mode, writes, locks }: OpenTxn): readonly KeyMutation[] {
  const isPessimistic = mode.pessimistic === true;
  const locked = new Set(locks.map(({ key }) => key));
  const mutations: KeyMutation[] = [];
  for (const { key, value, isInsert } of writes) {
    const hasLock = locked.delete(key);
    const isLocked = hasLock && isPessimistic;
    const of = { key, value: value ?? '', isLocked };
    if (value !== null) mutations.push({ ...of, op: isInsert ? 'Insert' : 'Put' });
    else if (!isInsert) mutations.push({ ...of, op: 'Del' });
    // Inserted and deleted again: nothing is written, but an optimistic transaction has still to look.
    else if (!isPessimistic) mutations.push({ ...of, op: 'CheckNotExists' });
    else if (hasLock) mutations.push({ ...of, op: 'Lock' });
  }
  for (const key of locked) mutations.push({ key, op: 'Lock', value: '', isLocked: isPessimistic });
  return mutations.toSorted(byKey);
}
