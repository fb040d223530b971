// What a read of a key would find at a timestamp, from the rows that a store has applied. The engine's own reader and
// rules decide; here its records are only put back together.

import type { Bytes } from '../../base/bytes.ts';
import { KvEngine, type KvOp } from '../../tikv/kv/engine.ts';
import { appendTs, encodeKey } from '../../tikv/mvcc/key.ts';
import { encodeLock, newLock, type Lock } from '../../tikv/mvcc/lock.ts';
import { readKey, type ReadResult } from '../../tikv/mvcc/point-getter.ts';
import { MvccReader } from '../../tikv/mvcc/reader.ts';
import { lockBlocksRead, type Verdict } from '../../tikv/mvcc/rules.ts';
import { tsOf } from '../../tikv/mvcc/timestamp.ts';
import { encodeWrite, newRollback, newWrite, type WriteType } from '../../tikv/mvcc/write.ts';
import { txnOf } from './transaction.ts';
import type { KeyVersions, LockRow, WriteRow } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';

export interface ReadAt {
  readonly result: ReadResult;
  /** What the rule says of the key's lock; null where it has none. */
  readonly lock: Verdict | null;
}

/** Rows are replaced when they change, so each needs one reader for all timestamps. */
const readers = new WeakMap<KeyVersions, MvccReader>();

function readerOf(versions: KeyVersions): MvccReader {
  const known = readers.get(versions);
  if (known !== undefined) return known;
  const engine = new KvEngine();
  engine.write(opsOf(versions));
  const reader = new MvccReader(engine, new Map());
  readers.set(versions, reader);
  return reader;
}

/** What a client that has asked a lock's primary tells the store about the lock. */
export type Resolved = 'committed' | 'passed';

/** When the transaction that holds a lock was committed, as its primary says; null: it is not. */
export function commitOfLock(world: World, { startTs, minCommitTs }: LockRow): number | null {
  const txn = txnOf(world, startTs);
  if (txn === null || txn.committedAt === null) return null;
  return txn.commitTs ?? Number(minCommitTs);
}

export interface SettledRead {
  /** Null: the key does not exist at that timestamp. */
  readonly value: Bytes | null;
  /** The version's commit; null where there is none, or where it was read through a lock. */
  readonly commitTs: number | null;
  /** The primary of the lock that was in the way; null: none was. */
  readonly asked: Bytes | null;
}

/** What a client's read finds in the end: where a lock is in its way, it asks the lock's primary and reads again. */
export function settledRead(world: World, versions: KeyVersions, ts: number): SettledRead {
  const { lock } = versions;
  const first = readAt(versions, ts).result;
  const blocked = first.type === 'locked' && lock !== null;
  const committed = blocked ? commitOfLock(world, lock) : null;
  const isSeen = committed !== null && committed <= ts;
  const result = blocked ? readAt(versions, ts, isSeen ? 'committed' : 'passed').result : first;
  const asked = blocked ? lock.primary : null;
  return result.type === 'found'
    ? { value: result.value, commitTs: result.commitTs, asked }
    : { value: null, commitTs: null, asked };
}

/** A snapshot-isolation read of the key. `resolved`: it met the key's lock before, and asked. */
export function readAt(
  versions: KeyVersions,
  ts: number,
  resolved: Resolved | null = null,
): ReadAt {
  const { key } = versions;
  const reader = readerOf(versions);
  const lock = versions.lock === null ? null : lockOf(versions.lock);
  const told = (as: Resolved) => (lock !== null && resolved === as ? [lock.startTs] : []);
  const options = {
    ts,
    isolation: 'SI' as const,
    bypassLocks: told('passed'),
    accessLocks: told('committed'),
    isReplicaRead: false,
    broken: [],
  };
  const result = readKey(reader, { key, lock }, options);
  return { result, lock: lock === null ? null : lockBlocksRead(lock, { key, ts }, []) };
}

function opsOf({ key, lock, writes, values }: KeyVersions): KvOp[] {
  const encoded = encodeKey(key);
  const put = (cf: 'lock' | 'write' | 'default', at: Bytes, value: Bytes): KvOp => ({
    type: 'put',
    cf,
    key: at,
    value,
  });
  return [
    ...(lock === null ? [] : [put('lock', encoded, encodeLock(lockOf(lock)))]),
    ...writes.map((row) =>
      put('write', appendTs(encoded, tsOf(row.commitTs)), encodeWrite(writeOf(row))),
    ),
    ...values.map((row) => put('default', appendTs(encoded, tsOf(row.startTs)), row.value)),
  ];
}

export function lockOf(row: LockRow): Lock {
  return newLock({
    type: row.lockType as Lock['type'],
    primary: row.primary,
    startTs: tsOf(row.startTs),
    ttl: Number(row.ttl),
    shortValue: row.shortValue,
    forUpdateTs: tsOf(row.forUpdateTs),
    txnSize: Number(row.txnSize),
    minCommitTs: tsOf(row.minCommitTs),
    useAsyncCommit: row.useAsyncCommit,
    secondaries: row.secondaries,
    rollbackTs: row.rollbackTs.map(tsOf),
  });
}

function writeOf(row: WriteRow) {
  const startTs = tsOf(row.startTs);
  const write =
    row.writeType === 'Rollback'
      ? newRollback(startTs, row.protected)
      : newWrite(row.writeType as WriteType, startTs, row.shortValue);
  const gcFence = row.gcFence === null ? null : tsOf(row.gcFence);
  return { ...write, hasOverlappedRollback: row.overlappedRollback, gcFence };
}
