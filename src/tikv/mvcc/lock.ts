// A record of the `lock` column family: which transaction is changing this key, and where its outcome is decided.
// Invariant: decodeLock(encodeLock(lock)) is the same lock, except for `useOnePc`, which exists only in memory.
// (TiKV: components/txn_types/src/lock.rs)

import type { Bytes } from '../../base/bytes.ts';
import { encodeCompactBytes, encodeU64, encodeVarU64, RecordReader } from './codec.ts';
import { TS_MAX, type Ts } from './timestamp.ts';

export type LockType = 'Put' | 'Delete' | 'Lock' | 'Pessimistic';

/** Values up to this many bytes stay inside the record; longer ones go to the `default` column family. */
export const SHORT_VALUE_MAX_LEN = 255;

/** The position of the newest Put or Delete beneath a series of Lock records. `ts` is 0 if there is none. */
export interface LastChange {
  readonly ts: Ts;
  readonly versions: number;
}

export interface Lock {
  readonly type: LockType;
  /** The user key whose record decides the outcome of the whole transaction. */
  readonly primary: Bytes;
  readonly startTs: Ts;
  /**
   * The lock's TTL in milliseconds, counted from the physical part of `startTs`. Once it expires, others may resolve the
   * lock.
   */
  readonly ttl: number;
  readonly shortValue: Bytes | null;
  /** Nonzero for a pessimistic transaction. */
  readonly forUpdateTs: Ts;
  readonly txnSize: number;
  /** The lowest allowed commit timestamp, which readers can push up. With 0, it cannot be pushed. */
  readonly minCommitTs: Ts;
  readonly useAsyncCommit: boolean;
  /** Exists only in memory. It keeps a read at the maximum timestamp from bypassing a one-phase commit. */
  readonly useOnePc: boolean;
  /** On the primary lock of an async commit, all the other keys of the transaction. */
  readonly secondaries: readonly Bytes[];
  /**
   * The start_ts of each transaction that was rolled back on this key while it was locked. This lock's commit_ts may turn
   * out to equal one of them.
   */
  readonly rollbackTs: readonly Ts[];
  /** Decoded and preserved for compatibility with TiKV's records, or null if unknown. Loom itself never sets it. */
  readonly lastChange: LastChange | null;
  readonly txnSource: number;
  readonly isLockedWithConflict: boolean;
  readonly generation: number;
}

/** A lock as reported to the transactions that it blocks, under TiKV's names. (kvproto: kvrpcpb LockInfo) */
export interface LockInfo {
  readonly key: Bytes;
  readonly primary: Bytes;
  readonly lockVersion: Ts;
  readonly lockTtl: number;
  readonly txnSize: number;
  readonly lockType: 'Put' | 'Del' | 'Lock' | 'PessimisticLock';
  readonly lockForUpdateTs: Ts;
  readonly useAsyncCommit: boolean;
  readonly minCommitTs: Ts;
  readonly secondaries: readonly Bytes[];
}

export function newLock(
  fields: Pick<Lock, 'type' | 'primary' | 'startTs' | 'ttl'> & Partial<Lock>,
): Lock {
  const { type, primary, startTs, ttl } = fields;
  // List every field explicitly, because spreading a defaults object makes decoding a lock several times slower.
  return {
    shortValue: null,
    forUpdateTs: 0,
    txnSize: 0,
    minCommitTs: 0,
    useAsyncCommit: false,
    useOnePc: false,
    secondaries: [],
    rollbackTs: [],
    lastChange: null,
    txnSource: 0,
    isLockedWithConflict: false,
    generation: 0,
    type,
    primary,
    startTs,
    ttl,
    ...(fields as Partial<Lock>),
  };
}

export const isPessimisticTxn = (lock: Lock): boolean => lock.forUpdateTs !== 0;

const OPS = { Put: 'Put', Delete: 'Del', Lock: 'Lock', Pessimistic: 'PessimisticLock' } as const;

export function lockInfoOf(key: Bytes, lock: Lock): LockInfo {
  return {
    key,
    primary: lock.primary,
    lockVersion: lock.startTs,
    lockTtl: lock.ttl,
    txnSize: lock.txnSize,
    lockType: OPS[lock.type],
    lockForUpdateTs: lock.forUpdateTs,
    useAsyncCommit: lock.useAsyncCommit,
    minCommitTs: lock.minCommitTs,
    secondaries: lock.secondaries,
  };
}

const FLAG = { Put: 'P', Delete: 'D', Lock: 'L', Pessimistic: 'S' } as const;
const TYPE_OF_FLAG = new Map<string, LockType>([
  ['P', 'Put'],
  ['D', 'Delete'],
  ['L', 'Lock'],
  ['S', 'Pessimistic'],
]);

/** Encodes a lock record. Fields have a fixed order, and each optional field is prefixed with a one-letter tag. */
export function encodeLock(lock: Lock): Bytes {
  let out = FLAG[lock.type] + encodeCompactBytes(lock.primary);
  out += encodeVarU64(lock.startTs) + encodeVarU64(lock.ttl);
  if (lock.shortValue !== null) out += encodeShortValue(lock.shortValue);
  if (lock.forUpdateTs !== 0) out += `f${encodeU64(lock.forUpdateTs)}`;
  if (lock.txnSize !== 0) out += `t${encodeU64(lock.txnSize)}`;
  if (lock.minCommitTs !== 0) out += `c${encodeU64(lock.minCommitTs)}`;
  if (lock.useAsyncCommit) {
    out += `a${encodeVarU64(lock.secondaries.length)}`;
    out += lock.secondaries.map(encodeCompactBytes).join('');
  }
  if (lock.rollbackTs.length > 0) {
    out += `r${encodeVarU64(lock.rollbackTs.length)}${lock.rollbackTs.map(encodeU64).join('')}`;
  }
  out += encodeLastChange(lock.lastChange);
  if (lock.txnSource !== 0) out += `s${encodeVarU64(lock.txnSource)}`;
  if (lock.isLockedWithConflict) out += 'F';
  if (lock.generation !== 0) out += `g${encodeU64(lock.generation)}`;
  return out;
}

export function encodeShortValue(value: Bytes): Bytes {
  return `v${String.fromCharCode(value.length)}${value}`;
}

export function encodeLastChange(lastChange: LastChange | null): Bytes {
  if (lastChange === null) return '';
  return `l${encodeU64(lastChange.ts)}${encodeVarU64(lastChange.versions)}`;
}

export function readShortValue(reader: RecordReader): Bytes {
  const length = reader.byte('the length of the short value').charCodeAt(0);
  return reader.bytes(length, 'the short value');
}

export function readLastChange(reader: RecordReader): LastChange | null {
  const ts = reader.u64('last change');
  const versions = reader.varU64('versions to the last change');
  return ts === 0 && versions === 0 ? null : { ts, versions };
}

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Decodes a lock record. `key` is the engine key, used in error messages. */
export function decodeLock(record: Bytes, key: Bytes): Lock {
  const reader = new RecordReader(record, { family: 'lock', key });
  const type = TYPE_OF_FLAG.get(reader.byte('the type'));
  if (type === undefined) throw reader.refuse('no type of a lock');
  const primary = reader.compactBytes('the primary');
  const startTs = reader.varU64('start_ts');
  const ttl = reader.ended ? 0 : reader.varU64('ttl');
  const lock: Mutable<Lock> = newLock({ type, primary, startTs, ttl });
  while (!reader.ended) readField(reader, lock);
  return lock;
}

/** Reads one optional field. TiKV stops at an unknown tag, but Loom never sees records in a newer format. */
function readField(reader: RecordReader, lock: Mutable<Lock>): void {
  switch (reader.byte('a field')) {
    case 'v':
      lock.shortValue = readShortValue(reader);
      return;
    case 'f':
      lock.forUpdateTs = reader.u64('for_update_ts');
      return;
    case 't':
      lock.txnSize = reader.u64('txn_size');
      return;
    case 'c':
      lock.minCommitTs = reader.u64('min_commit_ts');
      return;
    case 'a':
      lock.useAsyncCommit = true;
      lock.secondaries = readList(reader, 'secondaries', () => reader.compactBytes('a secondary'));
      return;
    case 'r':
      lock.rollbackTs = readList(reader, 'rollback_ts', () => reader.u64('a rollback_ts'));
      return;
    case 'l':
      lock.lastChange = readLastChange(reader);
      return;
    case 's':
      lock.txnSource = reader.varU64('txn_source');
      return;
    case 'F':
      lock.isLockedWithConflict = true;
      return;
    case 'g':
      lock.generation = reader.u64('generation');
      return;
    default:
      throw reader.refuse('no field of a lock');
  }
}

function readList<T>(reader: RecordReader, what: string, readItem: () => T): T[] {
  const length = reader.varU64(what);
  if (length === TS_MAX) throw reader.refuse(`${what} without end`);
  const list: T[] = [];
  for (let i = 0; i < length; i++) list.push(readItem());
  return list;
}
