// Holds a Region's pessimistic locks that exist only in its leader's memory. These locks are lost with the leader, and
// a prewrite then checks whether it can continue without them. Invariants: a lock is in memory or on disk, never both,
// and a lock that a proposed batch removes is never proposed again. (TiKV: components/raftstore/src/store/txn_ext.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { KvOp, WriteBatch } from '../kv/engine.ts';
import { decodeKey, encodeKey } from '../mvcc/key.ts';
import { decodeLock, encodeLock, type Lock } from '../mvcc/lock.ts';
import type { KeyLock } from '../mvcc/txn.ts';

/** A table accepts new locks only while it is `Normal`. */
export type LocksStatus = 'Normal' | 'TransferringLeader' | 'MergingRegion' | 'NotLeader';

export interface PessimisticLocks {
  status: LocksStatus;
  /** The maximum number of locks in memory. Further locks go to disk, so with 0 all of them do. */
  readonly limit: number;
  readonly locks: Map<Bytes, Lock>;
  /** The keys whose locks will be removed by a batch that has been proposed. */
  readonly leaving: Set<Bytes>;
}

export function newPessimisticLocks(limit: number): PessimisticLocks {
  return { status: 'Normal', limit, locks: new Map(), leaving: new Set() };
}

/** Moves the locks of the matching keys into a new table. */
export function splitOff(
  table: PessimisticLocks,
  matches: (key: Bytes) => boolean,
): PessimisticLocks {
  const split = newPessimisticLocks(table.limit);
  for (const [key, lock] of [...table.locks]) {
    if (!matches(key)) continue;
    split.locks.set(key, lock);
    table.locks.delete(key);
    if (table.leaving.delete(key)) split.leaving.add(key);
  }
  return split;
}

/** Converts locks to puts for a write batch. */
export function lockOps(locks: readonly KeyLock[]): KvOp[] {
  return locks.map(({ key, lock }) => ({
    type: 'put',
    cf: 'lock',
    key: encodeKey(key),
    value: encodeLock(lock),
  }));
}

/** Adds all the locks to the in-memory table, or none. Returns false if they must be written to disk instead. */
export function keepInMemory(table: PessimisticLocks, locks: readonly KeyLock[]): boolean {
  const added = locks.filter(({ key }) => !table.locks.has(key)).length;
  if (table.status !== 'Normal' || table.locks.size + added > table.limit) return false;
  for (const { key, lock } of locks) {
    table.locks.set(key, lock);
    table.leaving.delete(key);
  }
  return true;
}

/** Returns the keys whose in-memory locks this batch overwrites or deletes. */
function touched(table: PessimisticLocks, batch: WriteBatch): Bytes[] {
  if (table.locks.size === 0) return [];
  return batch.flatMap((op) => {
    if (op.type === 'delete-range' || op.cf !== 'lock') return [];
    const key = decodeKey(op.key, 'lock');
    return table.locks.has(key) ? [key] : [];
  });
}

/** Marks the locks that a proposed batch replaces, so that they are not proposed again. */
export function markLeaving(table: PessimisticLocks, batch: WriteBatch): void {
  for (const key of touched(table, batch)) table.leaving.add(key);
}

/** Undoes `markLeaving` after the batch has been abandoned. */
export function unmarkLeaving(table: PessimisticLocks, batch: WriteBatch): void {
  for (const key of touched(table, batch)) table.leaving.delete(key);
}

/** Removes the locks that an applied batch has replaced. */
export function dropReplaced(table: PessimisticLocks, batch: WriteBatch): void {
  for (const key of touched(table, batch)) {
    table.locks.delete(key);
    table.leaving.delete(key);
  }
}

/** Returns the locks as operations to propose before the leadership or the Region moves, and stops accepting new ones. */
export function proposeAll(table: PessimisticLocks, status: LocksStatus): KvOp[] {
  table.status = status;
  const staying = [...table.locks].filter(([key]) => !table.leaving.has(key));
  return lockOps(staying.map(([key, lock]) => ({ key, lock })));
}

export interface SavedPessimisticLocks {
  readonly status: LocksStatus;
  readonly limit: number;
  readonly locks: readonly (readonly [Bytes, Bytes])[];
  readonly leaving: readonly Bytes[];
}

export function savePessimisticLocks(table: PessimisticLocks): SavedPessimisticLocks {
  return {
    status: table.status,
    limit: table.limit,
    locks: [...table.locks].map(([key, lock]) => [key, encodeLock(lock)]),
    leaving: [...table.leaving],
  };
}

export function loadPessimisticLocks(saved: SavedPessimisticLocks): PessimisticLocks {
  return {
    status: saved.status,
    limit: saved.limit,
    locks: new Map(saved.locks.map(([key, record]) => [key, decodeLock(record, key)])),
    leaving: new Set(saved.leaving),
  };
}
