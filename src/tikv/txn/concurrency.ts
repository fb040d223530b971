// A store's in-memory record of reads and of prewrites in progress. Invariants: max_ts only grows, and a lock enters the
// table before its prewrite reads max_ts and stays until its batch is applied. (TiKV:
// components/concurrency_manager/src/{lib,lock_table}.rs)

import type { Bytes } from '../../base/bytes.ts';
import { decodeLock, encodeLock, type Lock } from '../mvcc/lock.ts';
import type { KeyLock } from '../mvcc/txn.ts';
import { TS_MAX, type Ts } from '../mvcc/timestamp.ts';

export interface ConcurrencyManager {
  /** The highest timestamp that any read on this store may have used. */
  maxTs: Ts;
  /** Locks of async commits and one-phase commits whose batches are not applied yet, by user key. */
  readonly lockTable: Map<Bytes, Lock>;
}

export function newConcurrencyManager(maxTs: Ts = 0): ConcurrencyManager {
  return { maxTs, lockTable: new Map() };
}

/** Returns max_ts after a read at `ts`. `TS_MAX` is ignored, because it means "the latest" and is not a real timestamp. */
export function raisedMaxTs(maxTs: Ts, ts: Ts): Ts {
  return ts === TS_MAX ? maxTs : Math.max(maxTs, ts);
}

export function publishLocks(manager: ConcurrencyManager, locks: readonly KeyLock[]): void {
  for (const { key, lock } of locks) manager.lockTable.set(key, lock);
}

/** Removes published locks from the table, leaving other transactions' locks alone. */
export function withdrawLocks(
  manager: ConcurrencyManager,
  published: readonly { readonly key: Bytes; readonly startTs: Ts }[],
): void {
  for (const { key, startTs } of published) {
    if (manager.lockTable.get(key)?.startTs === startTs) manager.lockTable.delete(key);
  }
}

/** The saved state, as plain data. `useOnePc` is not part of a lock's record, so it is stored separately. */
export interface SavedConcurrencyManager {
  readonly maxTs: Ts;
  readonly locks: readonly {
    readonly key: Bytes;
    readonly record: Bytes;
    readonly onePc: boolean;
  }[];
}

export function saveConcurrencyManager(manager: ConcurrencyManager): SavedConcurrencyManager {
  const locks = [...manager.lockTable].map(([key, lock]) => ({
    key,
    record: encodeLock(lock),
    onePc: lock.useOnePc,
  }));
  return { maxTs: manager.maxTs, locks };
}

export function loadConcurrencyManager(saved: SavedConcurrencyManager): ConcurrencyManager {
  const manager = newConcurrencyManager(saved.maxTs);
  for (const { key, record, onePc } of saved.locks) {
    manager.lockTable.set(key, { ...decodeLock(record, key), useOnePc: onePc });
  }
  return manager;
}
