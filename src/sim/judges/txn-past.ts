// The transaction history that the invariant checks share: each key's locks and records as the first replica applied
// them, the results of reads, and each transaction's outcome. Garbage collection does not erase it, so a second outcome
// is always noticed. It is plain data, so a structured clone can copy it.

import { phrase, type Phrase } from '../../base/phrase.ts';
import type { Bytes } from '../../base/bytes.ts';
import { deleteKeyRange, setKey } from '../../base/key-ranges.ts';
import { printable } from '../../base/printable.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { TxnRequest } from '../../tikv/txn/request.ts';
import type { EventOfType, JournalRecord } from '../record.ts';
import type { RecordId } from '../record-id.ts';

export interface LockPast {
  readonly startTs: Ts;
  /** The type of the prewrite, or `Pessimistic`. */
  readonly type: string;
  readonly primary: Bytes;
  readonly forUpdateTs: Ts;
  readonly isAsync: boolean;
  /** The short value, or null if there is none or it is too long to fit in a lock. */
  readonly value: Bytes | null;
  readonly by: RecordId;
  /** The journal position of `by`. */
  readonly n: number;
}

/** A record in the `write` column family. */
export interface WritePast {
  /** The commit_ts or, for a rollback, the start_ts. */
  readonly ts: Ts;
  readonly startTs: Ts;
  readonly type: string;
  readonly isProtected: boolean;
  /** Whether this record also marks the rollback of the transaction that began at `ts`. */
  readonly hasRollback: boolean;
  /** The earlier record with the same `ts`, which is restored if a recovery loses this one. */
  readonly replaced?: WritePast;
  /** Garbage collection has removed the record. */
  isCollected?: true;
  readonly by: RecordId;
  /** The journal position of `by`. */
  readonly n: number;
}

/** The latest read that returned a given version. `startTs` is null if the key did not exist. */
export interface ReadPast {
  readonly readTs: Ts;
  readonly startTs: Ts | null;
  readonly by: RecordId;
  /** The journal position of `by`. */
  readonly n: number;
}

export interface KeyPast {
  lock: LockPast | null;
  /** The newest records, sorted by `ts`. */
  writes: WritePast[];
  /** The reads that a commit could still contradict. */
  reads: ReadPast[];
}

export interface TxnPast {
  readonly startTs: Ts;
  /** A display name such as `c1’s transaction t5`, or null if no client has named the transaction. */
  name: Phrase | null;
  primary: Bytes | null;
  /** The secondaries listed in the primary's lock, for an async commit. */
  secondaries: readonly Bytes[] | null;
  /** The minimum commit_ts of each prewritten key. */
  readonly prewritten: Map<Bytes, Ts>;
  /** Whether any key was prewritten for two-phase commit, in which case the primary key determines the outcome. */
  hasPlainLock: boolean;
  forUpdateTs: Ts;
  /** Keys that a pessimistic transaction prewrote without a lock. Stores skip the conflict check for them. */
  readonly unlocked: Set<Bytes>;
  /** The transaction's first commit record, on any key. */
  commit: { readonly ts: Ts; readonly by: RecordId } | null;
  /** The journal record in which the primary key was committed, or null. */
  decided: RecordId | null;
  /** The commit_ts that the client reported. */
  acknowledged: { readonly ts: Ts; readonly by: RecordId } | null;
  /** The record in which the client reported a failure. */
  failed: RecordId | null;
  /** The transaction's first rollback record, on any key. */
  rollback: { readonly key: Bytes; readonly by: RecordId } | null;
  /** The keys on which a store has reported the transaction as rolled back. A rollback on the primary is final. */
  readonly over: Map<Bytes, RecordId>;
}

export interface TxnsPast {
  readonly keys: Map<Bytes, KeyPast>;
  readonly txns: Map<Ts, TxnPast>;
  /** GC may have removed any version that no read at or after this timestamp needs. */
  safePoint: Ts;
  /** Transactions that have lost a lock or a record to an unsafe recovery or to UnsafeDestroyRange. */
  readonly torn: Set<Ts>;
  /**
   * For a cluster that reuses older disks, the first timestamp that PD issued in this run, or Infinity until then.
   * Earlier transactions appear in the journal only in fragments, as the stores replay their logs.
   */
  firstIssued: Ts;
  /** The highest timestamp that PD has issued. */
  issued: Ts;
  /**
   * Read timestamps that an external program used before PD had reached them, such as ones derived from the wall clock.
   * PD can still issue a lower commit_ts, so such a read is not a consistent snapshot, in TiKV or in Loom.
   */
  readonly madeUp: Set<Ts>;
}

/** Limits on the transactions and per-key records that are tracked. The oldest are evicted first. */
const TXNS_MAX = 4096;
const WRITES_MAX = 64;
const READS_MAX = 16;

export const newTxnsPast = (): TxnsPast => ({
  keys: new Map(),
  txns: new Map(),
  safePoint: 0,
  torn: new Set(),
  firstIssued: 0,
  issued: 0,
  madeUp: new Set(),
});

export function keyPast(past: TxnsPast, key: Bytes): KeyPast {
  let known = past.keys.get(key);
  if (known === undefined) {
    known = { lock: null, writes: [], reads: [] };
    setKey(past.keys, key, known);
  }
  return known;
}

function txnPast(past: TxnsPast, startTs: Ts): TxnPast {
  let known = past.txns.get(startTs);
  if (known !== undefined) return known;
  known = {
    startTs,
    name: null,
    primary: null,
    secondaries: null,
    prewritten: new Map(),
    hasPlainLock: false,
    forUpdateTs: 0,
    unlocked: new Set(),
    commit: null,
    decided: null,
    acknowledged: null,
    failed: null,
    rollback: null,
    over: new Map(),
  };
  past.txns.set(startTs, known);
  if (past.txns.size > TXNS_MAX) past.txns.delete(past.txns.keys().next().value!);
  return known;
}

/** Adds an event to the transaction history. Callers pass MVCC changes only from the first replica that applies them. */
export function takeTxn(past: TxnsPast, { event, id: by, n }: JournalRecord): void {
  switch (event.type) {
    case 'mvcc/lock-written':
      return lockWritten(past, event, by, n);
    case 'mvcc/lock-removed':
      keyPast(past, event.key).lock = null;
      return;
    case 'mvcc/write-written':
      return writeWritten(past, event, by, n);
    case 'mvcc/write-removed': {
      const write = past.keys.get(event.key)?.writes.find(({ ts }) => ts === event.commitTs);
      if (write !== undefined) write.isCollected = true;
      return;
    }
    case 'mvcc/range-deleted':
      return deleteKeyRange(past.keys, event.from, event.to || null);
    case 'mvcc/key-read':
      return keyRead(past, event, by, n);
    case 'txn/rolled-back': {
      const txn = past.txns.get(tsOf(event.startTs));
      for (const key of event.keys) txn?.over.set(key, by);
      return;
    }
    case 'txn/status-checked': {
      const txn = past.txns.get(tsOf(event.startTs));
      if (ROLLED_BACK.has(event.status)) txn?.over.set(event.primary, by);
      return;
    }
    case 'pd/safe-point-moved':
      past.safePoint = event.gcSafePoint;
      return;
    case 'world/started':
      if (event.cluster.begins !== undefined)
        past.firstIssued = event.cluster.program?.firstReserved ?? Infinity;
      return;
    case 'pd/tso-given':
      past.firstIssued = Math.min(past.firstIssued, event.timestamp - event.count + 1);
      past.issued = Math.max(past.issued, event.timestamp);
      return;
    case 'client/outside-sent':
      if (event.message.type === 'txn-request') noteMadeUp(past, event.message.request);
      return;
    case 'client/txn-begun':
      txnPast(past, event.startTs).name = phrase('{client}’s transaction {name}', {
        client: by.node,
        name: event.name,
      });
      return;
    case 'client/autocommit-begun':
      txnPast(past, event.startTs).name = phrase('{client}’s write of {key}', {
        client: by.node,
        key: printable(event.key),
      });
      return;
    case 'client/autocommit-ended':
    case 'client/txn-ended': {
      const { startTs, commitTs: ts } = event;
      if (ts !== null) txnPast(past, startTs).acknowledged = { ts, by };
      if (event.status === 'failed') txnPast(past, startTs).failed = by;
      return;
    }
    default:
  }
}

export function takeRequest(past: TxnsPast, request: TxnRequest): void {
  if (request.type !== 'prewrite' || request.forUpdateTs === 0) return;
  for (const { key, pessimisticAction } of request.mutations)
    if (pessimisticAction === 'SkipPessimisticCheck')
      txnPast(past, request.startTs).unlocked.add(key);
}

function noteMadeUp({ issued, madeUp }: TxnsPast, request: TxnRequest): void {
  if (!('version' in request) || request.version === 'max' || request.version <= issued) return;
  madeUp.add(request.version);
  if (madeUp.size > TXNS_MAX) madeUp.delete(madeUp.values().next().value!);
}

/** The statuses that a store returns for a transaction that will never commit. */
const ROLLED_BACK: ReadonlySet<string> = new Set(['TtlExpire', 'LockNotExist', 'RolledBack']);

function lockWritten(
  past: TxnsPast,
  event: EventOfType<'mvcc/lock-written'>,
  by: RecordId,
  n: number,
): void {
  const { key, primary, lockType: type, useAsyncCommit: isAsync, shortValue: value } = event;
  const startTs = tsOf(event.startTs);
  const forUpdateTs = tsOf(event.forUpdateTs);
  keyPast(past, key).lock = { startTs, type, primary, forUpdateTs, isAsync, value, by, n };
  const txn = txnPast(past, startTs);
  txn.forUpdateTs = Math.max(txn.forUpdateTs, forUpdateTs);
  txn.primary = primary;
  if (type === 'Pessimistic') return;
  txn.prewritten.set(key, tsOf(event.minCommitTs));
  if (!isAsync) txn.hasPlainLock = true;
  else if (key === primary) txn.secondaries = event.secondaries;
}

function writeWritten(
  past: TxnsPast,
  event: EventOfType<'mvcc/write-written'>,
  by: RecordId,
  n: number,
): void {
  const { key, writeType: type, protected: isProtected, overlappedRollback: hasRollback } = event;
  const ts = tsOf(event.commitTs);
  const startTs = tsOf(event.startTs);
  const known = keyPast(past, key);
  if (hasRollback) txnPast(past, ts).rollback ??= { key, by };
  insertWrite(known.writes, { ts, startTs, type, isProtected, hasRollback, by, n });
  const txn = txnPast(past, startTs);
  if (type === 'Rollback') {
    txn.rollback ??= { key, by };
    return;
  }
  txn.commit ??= { ts, by };
  if (key === txn.primary) txn.decided ??= by;
  known.reads = known.reads.filter(({ readTs }) => readTs >= ts);
}

/** Inserts the write in `ts` order, replacing one with the same `ts`. It is nearly always the newest. */
function insertWrite(writes: WritePast[], write: WritePast): void {
  let i = writes.length;
  while (i > 0 && (writes[i - 1] as WritePast).ts > write.ts) i -= 1;
  const replaced = writes[i - 1];
  if (replaced?.ts === write.ts) writes[i - 1] = { ...write, replaced };
  else writes.splice(i, 0, write);
  if (writes.length > WRITES_MAX) writes.splice(writes[0] === write ? 1 : 0, 1);
}

function keyRead(
  past: TxnsPast,
  read: EventOfType<'mvcc/key-read'>,
  by: RecordId,
  n: number,
): void {
  const { key, readTs } = read;
  if (readTs === 'max' || past.madeUp.has(readTs)) return;
  const known = keyPast(past, key);
  const startTs = read.startTs === null ? null : tsOf(read.startTs);
  const before = known.reads.find((other) => other.startTs === startTs);
  if (before !== undefined && before.readTs >= readTs) return;
  const others = known.reads.filter((other) => other !== before);
  known.reads = [...others.slice(1 - READS_MAX), { readTs, startTs, by, n }];
}

/** Returns the newest put or delete committed at or before `ts`, or null if there is none. */
export function visibleAt({ writes }: KeyPast, ts: Ts): WritePast | null {
  for (let i = writes.length - 1; i >= 0; i--) {
    const write = writes[i] as WritePast;
    if (write.ts <= ts && isData(write)) return write;
  }
  return null;
}

export const isData = ({ type }: { readonly type: string }): boolean =>
  type === 'Put' || type === 'Delete';
