// A record of the `write` column family: a transaction's outcome on one key. A commit is stored at its commit_ts and
// points to the value. A rollback is stored at its start_ts, and keeps a late prewrite from succeeding. Invariant:
// decodeWrite(encodeWrite(write)) is the same record. (TiKV: components/txn_types/src/write.rs)

import type { Bytes } from '../../base/bytes.ts';
import { encodeU64, encodeVarU64, RecordReader } from './codec.ts';
import { encodeLastChange, encodeShortValue, readLastChange, readShortValue } from './lock.ts';
import type { LastChange, LockType, Mutable } from './lock.ts';
import type { Ts } from './timestamp.ts';

export type WriteType = 'Put' | 'Delete' | 'Lock' | 'Rollback';

export interface Write {
  readonly type: WriteType;
  readonly startTs: Ts;
  readonly shortValue: Bytes | null;
  /** True if this record also represents a protected rollback of another transaction, whose start_ts is this commit_ts. */
  readonly hasOverlappedRollback: boolean;
  /** Null unless the record was rewritten. In that case, the next version's commit_ts, or 0 if there is none. */
  readonly gcFence: Ts | null;
  readonly lastChange: LastChange | null;
  readonly txnSource: number;
}

/**
 * The txn_source of a put or delete that is a transaction of its own. TiKV leaves this bit unused. Loom sets it, so that
 * a message, a log entry or a version can be shown as that plain write without knowing its client.
 */
export const AUTOCOMMIT_SOURCE = 2 ** 20;

/** The value that marks a rollback as protected, so that it is never collapsed into a later rollback. */
const PROTECTED = 'p';

export function newWrite(type: WriteType, startTs: Ts, shortValue: Bytes | null = null): Write {
  return {
    type,
    startTs,
    shortValue,
    hasOverlappedRollback: false,
    gcFence: null,
    lastChange: null,
    txnSource: 0,
  };
}

export function newRollback(startTs: Ts, isProtected: boolean): Write {
  return newWrite('Rollback', startTs, isProtected ? PROTECTED : null);
}

export const isProtected = (write: Write): boolean =>
  write.type === 'Rollback' && write.shortValue === PROTECTED;

/** The write type that each lock type becomes on commit. A pessimistic lock leaves no record. */
export const WRITE_TYPE_OF: Record<Exclude<LockType, 'Pessimistic'>, WriteType> = {
  Put: 'Put',
  Delete: 'Delete',
  Lock: 'Lock',
};

const FLAG = { Put: 'P', Delete: 'D', Lock: 'L', Rollback: 'R' } as const;
const TYPE_OF_FLAG = new Map<string, WriteType>([
  ['P', 'Put'],
  ['D', 'Delete'],
  ['L', 'Lock'],
  ['R', 'Rollback'],
]);

export function encodeWrite(write: Write): Bytes {
  let out = FLAG[write.type] + encodeVarU64(write.startTs);
  if (write.shortValue !== null) out += encodeShortValue(write.shortValue);
  if (write.hasOverlappedRollback) out += 'R';
  if (write.gcFence !== null) out += `F${encodeU64(write.gcFence)}`;
  out += encodeLastChange(write.lastChange);
  if (write.txnSource !== 0) out += `S${encodeVarU64(write.txnSource)}`;
  return out;
}

/** Decodes a write record. `key` is the engine key, used in error messages. */
export function decodeWrite(record: Bytes, key: Bytes): Write {
  const reader = new RecordReader(record, { family: 'write', key });
  const type = TYPE_OF_FLAG.get(reader.byte('the type'));
  if (type === undefined) throw reader.refuse('no type of a write');
  const write: Mutable<Write> = newWrite(type, reader.varU64('start_ts'));
  while (!reader.ended) readField(reader, write);
  return write;
}

/** Reads one optional field. TiKV stops at an unknown tag, but Loom never sees records in a newer format. */
function readField(reader: RecordReader, write: Mutable<Write>): void {
  switch (reader.byte('a field')) {
    case 'v':
      write.shortValue = readShortValue(reader);
      return;
    case 'R':
      write.hasOverlappedRollback = true;
      return;
    case 'F':
      write.gcFence = reader.u64('gc_fence');
      return;
    case 'l':
      write.lastChange = readLastChange(reader);
      return;
    case 'S':
      write.txnSource = reader.varU64('txn_source');
      return;
    default:
      throw reader.refuse('no field of a write');
  }
}
