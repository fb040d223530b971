// Turns a write batch into events. Only the batch is needed, so every replica can emit them. Invariant: one event for
// each operation on a transactional key, in the batch's order. Raw keys are skipped.

import { NONE } from '../../base/lists.ts';
import type { Bytes } from '../../base/bytes.ts';
import { bytesOn, type DiskImage } from '../disk.ts';
import { CFS, type KvOp, type WriteBatch } from '../kv/engine.ts';
import { DamagedRecord } from './codec.ts';
import type { MvccEvent } from './event.ts';
import { decodeKey, TXN_RANGE, truncateTs, tsOfKey } from './key.ts';
import { decodeLock } from './lock.ts';
import { plainTs } from './timestamp.ts';
import { AUTOCOMMIT_SOURCE, decodeWrite, isProtected } from './write.ts';

type RowEvent = Extract<MvccEvent, { type: `${string}-${'written' | 'removed'}` }>;

const isTxnKeyOp = (op: KvOp): op is Exclude<KvOp, { type: 'delete-range' }> =>
  op.type !== 'delete-range' && op.key >= TXN_RANGE.from && op.key < TXN_RANGE.to;

export const eventsOfBatch = (batch: WriteBatch): readonly RowEvent[] =>
  batch.some(isTxnKeyOp) ? batch.filter(isTxnKeyOp).map(eventOf) : NONE;

/**
 * Returns the events that would have produced a disk's contents. Unreadable records are skipped here; they fail later,
 * when a request reads them.
 */
export function eventsOfDisk(disk: DiskImage): RowEvent[] {
  return CFS.flatMap((cf) =>
    bytesOn(disk, `cf_${cf}`).flatMap(([key, value]) => {
      try {
        return eventsOfBatch([{ type: 'put', cf, key, value }]);
      } catch (error) {
        if (!(error instanceof DamagedRecord)) throw error;
        return [];
      }
    }),
  );
}

function eventOf(op: Exclude<KvOp, { type: 'delete-range' }>): RowEvent {
  if (op.cf === 'lock') {
    const key = decodeKey(op.key, 'lock');
    return op.type === 'put'
      ? lockWritten(key, op.value, op.key)
      : { type: 'mvcc/lock-removed', key };
  }
  const key = decodeKey(truncateTs(op.key), op.cf);
  const ts = plainTs(tsOfKey(op.key, op.cf));
  if (op.cf === 'default') {
    return op.type === 'put'
      ? { type: 'mvcc/value-written', key, startTs: ts, value: op.value }
      : { type: 'mvcc/value-removed', key, startTs: ts };
  }
  if (op.type === 'delete') return { type: 'mvcc/write-removed', key, commitTs: ts };
  const write = decodeWrite(op.value, op.key);
  return {
    type: 'mvcc/write-written',
    key,
    commitTs: ts,
    startTs: plainTs(write.startTs),
    writeType: write.type,
    protected: isProtected(write),
    overlappedRollback: write.hasOverlappedRollback,
    gcFence: write.gcFence === null ? null : plainTs(write.gcFence),
    shortValue: write.type === 'Put' ? write.shortValue : null,
    ...(write.txnSource === AUTOCOMMIT_SOURCE && { isAutocommit: true }),
  };
}

function lockWritten(key: Bytes, record: Bytes, engineKey: Bytes): RowEvent {
  const lock = decodeLock(record, engineKey);
  return {
    type: 'mvcc/lock-written',
    key,
    lockType: lock.type,
    primary: lock.primary,
    startTs: plainTs(lock.startTs),
    ttl: plainTs(lock.ttl),
    forUpdateTs: plainTs(lock.forUpdateTs),
    minCommitTs: plainTs(lock.minCommitTs),
    txnSize: plainTs(lock.txnSize),
    useAsyncCommit: lock.useAsyncCommit,
    secondaries: lock.secondaries,
    rollbackTs: lock.rollbackTs.map(plainTs),
    shortValue: lock.shortValue,
  };
}
