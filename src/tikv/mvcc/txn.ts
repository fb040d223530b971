// Collects the changes of one command: its write batch, and the locks that it takes or releases. The command's own
// reads do not see these changes. The batch is applied later, in one atomic step.
// (TiKV: src/storage/mvcc/txn.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { Cf, KvOp } from '../kv/engine.ts';
import { appendTs, encodeKey } from './key.ts';
import { encodeLock, isPessimisticTxn, type Lock } from './lock.ts';
import type { MvccReader } from './reader.ts';
import type { Ts } from './timestamp.ts';
import { encodeWrite, type Write } from './write.ts';

/** Describes a lock that the batch removes, so that the requests waiting for it can be woken. */
export interface ReleasedLock {
  readonly key: Bytes;
  readonly startTs: Ts;
  /** The commit timestamp, or 0 if the lock was rolled back. */
  readonly commitTs: Ts;
  readonly isPessimisticTxn: boolean;
}

export interface KeyLock {
  readonly key: Bytes;
  readonly lock: Lock;
}

export class MvccTxn {
  readonly startTs: Ts;
  #batch: KvOp[] = [];
  #size = 0;
  /** Readers see these locks in memory from just before the batch is proposed until it is applied. */
  #memoryLocks: KeyLock[] = [];
  #released: ReleasedLock[] = [];
  #locksForOnePc: (KeyLock & { readonly wasLocked: boolean })[] = [];

  constructor(startTs: Ts) {
    this.startTs = startTs;
  }

  get batch(): readonly KvOp[] {
    return this.#batch;
  }
  get memoryLocks(): readonly KeyLock[] {
    return this.#memoryLocks;
  }
  get released(): readonly ReleasedLock[] {
    return this.#released;
  }
  /** The total size of the batch's keys and values, in bytes. */
  get size(): number {
    return this.#size;
  }

  putLock(key: Bytes, lock: Lock): void {
    this.#put('lock', encodeKey(key), encodeLock(lock));
  }

  unlock(key: Bytes, lock: Lock, commitTs: Ts): void {
    const { startTs } = lock;
    this.#released.push({ key, startTs, commitTs, isPessimisticTxn: isPessimisticTxn(lock) });
    this.#delete('lock', encodeKey(key));
  }

  putValue(key: Bytes, startTs: Ts, value: Bytes): void {
    this.#put('default', appendTs(encodeKey(key), startTs), value);
  }

  deleteValue(key: Bytes, startTs: Ts): void {
    this.#delete('default', appendTs(encodeKey(key), startTs));
  }

  putWrite(key: Bytes, commitTs: Ts, write: Write): void {
    this.#put('write', appendTs(encodeKey(key), commitTs), encodeWrite(write));
  }

  deleteWrite(key: Bytes, commitTs: Ts): void {
    this.#delete('write', appendTs(encodeKey(key), commitTs));
  }

  publish(key: Bytes, lock: Lock): void {
    this.#memoryLocks.push({ key, lock });
  }

  withdrawAll(): void {
    this.#memoryLocks = [];
  }

  /**
   * Sets aside a one-phase commit's lock. Once all keys have passed their checks, a commit record is written instead of
   * the lock. `wasLocked` is true if the key has a pessimistic lock that must then be released.
   */
  putLockForOnePc(key: Bytes, lock: Lock, wasLocked: boolean): void {
    this.#locksForOnePc.push({ key, lock, wasLocked });
  }

  takeLocksForOnePc(): readonly (KeyLock & { readonly wasLocked: boolean })[] {
    const taken = this.#locksForOnePc;
    this.#locksForOnePc = [];
    return taken;
  }

  /** Discards all changes, because the command was refused or turned out to be a duplicate. */
  clear(): void {
    this.#batch = [];
    this.#size = 0;
    this.#memoryLocks = [];
    this.#released = [];
    this.#locksForOnePc = [];
  }

  /**
   * Notes this rollback in another transaction's async-commit lock. That transaction could commit at exactly the
   * rollback's timestamp, and its commit record would then overwrite the rollback record. The note makes the commit
   * record carry a flag for the rollback.
   */
  markRollbackOnMismatchingLock(key: Bytes, lock: Lock, isProtected: boolean): void {
    if (!isProtected || !lock.useAsyncCommit || this.startTs < lock.minCommitTs) return;
    this.putLock(key, { ...lock, rollbackTs: [...lock.rollbackTs, this.startTs] });
  }

  /** Deletes the next older record if it is an unprotected rollback, so that rollback records do not pile up. */
  collapsePrevRollback(reader: MvccReader, key: Bytes): void {
    const found = reader.seekWrite(key, this.startTs);
    if (found === null || found.write.type !== 'Rollback') return;
    if (found.write.shortValue === null) this.deleteWrite(key, found.commitTs);
  }

  #put(cf: Cf, key: Bytes, value: Bytes): void {
    this.#size += key.length + value.length;
    this.#batch.push({ type: 'put', cf, key, value });
  }

  #delete(cf: Cf, key: Bytes): void {
    this.#size += key.length;
    this.#batch.push({ type: 'delete', cf, key });
  }
}
