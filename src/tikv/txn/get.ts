// Get and BatchGet read keys at one timestamp. They first raise the store's max_ts to that timestamp, so that a later
// async or one-phase commit cannot change what they should have returned.
// (TiKV: src/storage/mod.rs get, batch_get)

import type { Bytes } from '../../base/bytes.ts';
import type { MvccEvent } from '../mvcc/event.ts';
import { lockInfoOf } from '../mvcc/lock.ts';
import { lockCheckFacts, readKey } from '../mvcc/point-getter.ts';
import type { ReadOptions, ReadResult } from '../mvcc/point-getter.ts';
import { lockBlocksRead } from '../mvcc/rules.ts';
import { plainTs, tsOf } from '../mvcc/timestamp.ts';
import { plainOf, type TxnError } from './error.ts';
import type { BatchGetRequest, GetRequest, ScanLockRequest, ScanRequest } from './request.ts';
import type { KvPair } from './response.ts';
import type { CommandOutput, Work } from './work.ts';

export function get(work: Work, request: GetRequest): CommandOutput {
  const options = readOptions(work, request);
  work.raiseMaxTs(options.ts);
  const { key } = request;
  const error = memoryLockRefusal(work, [key], options);
  if (error !== null) return rejectRead(work, request, { keys: [key], error });
  const lock = options.isolation === 'SI' ? work.reader.loadLock(key) : null;
  const result = readKey(work.reader, { key, lock }, options);
  const events = [eventOfRead(key, result, options)];
  if (result.type !== 'locked') {
    const value = result.type === 'found' ? result.value : null;
    return { response: { type: 'get', value }, events };
  }
  const locked: TxnError = { kind: 'KeyIsLocked', ...lockInfoOf(key, result.lock) };
  return { response: { type: 'refused', request: 'get', errors: [locked] }, events };
}

export function batchGet(work: Work, request: BatchGetRequest): CommandOutput {
  const options = readOptions(work, request);
  work.raiseMaxTs(options.ts);
  const error = memoryLockRefusal(work, request.keys, options);
  if (error !== null) return rejectRead(work, request, { keys: request.keys, error });
  const pairs: KvPair[] = [];
  const events: MvccEvent[] = [];
  for (const key of request.keys) {
    const lock = options.isolation === 'SI' ? work.reader.loadLock(key) : null;
    const result = readKey(work.reader, { key, lock }, options);
    events.push(eventOfRead(key, result, options));
    const pair = pairOf(key, result);
    if (pair !== null) pairs.push(pair);
  }
  return { response: { type: 'batch-get', pairs }, events };
}

/** Converts a read's result to an entry of the response, or returns null if the key does not exist. */
export function pairOf(key: Bytes, result: ReadResult): KvPair | null {
  if (result.type === 'none') return null;
  if (result.type === 'found') return { key, value: result.value, error: null };
  return { key, value: null, error: { kind: 'KeyIsLocked', ...lockInfoOf(key, result.lock) } };
}

/** Returns an error if the read is blocked by an async or one-phase prewrite whose lock is still only in memory. */
export function memoryLockRefusal(
  work: Work,
  keys: Iterable<Bytes>,
  options: ReadOptions,
): TxnError | null {
  const { lockTable } = work.context.concurrency;
  if (options.isolation !== 'SI' || lockTable.size === 0) return null;
  for (const key of keys) {
    const lock = lockTable.get(key);
    if (lock === undefined) continue;
    const { ts, bypassLocks, maxTs = 0 } = options;
    if (work.decide(lockBlocksRead, lockCheckFacts(key, lock, { ts, bypassLocks, maxTs }))) {
      return { kind: 'KeyIsLocked', ...lockInfoOf(key, lock) };
    }
  }
  return null;
}

export function rejectRead(
  work: Work,
  request: GetRequest | BatchGetRequest | ScanRequest | ScanLockRequest,
  { keys, error }: { readonly keys: readonly Bytes[]; readonly error: TxnError },
): CommandOutput {
  return {
    response: { type: 'refused', request: request.type, errors: [error] },
    events: [
      {
        type: 'txn/read-rejected',
        startTs: request.type === 'scan-lock' ? request.maxTs : request.version,
        keys,
        errors: [plainOf(error)],
        verdicts: work.verdicts,
      },
    ],
  };
}

export function eventOfRead(key: Bytes, result: ReadResult, options: ReadOptions): MvccEvent {
  const readTs = plainTs(options.ts);
  const { verdicts } = result;
  if (result.type === 'locked') {
    const { startTs, primary } = result.lock;
    const lockTs = plainTs(startTs);
    return { type: 'mvcc/read-blocked', key, readTs, lockTs, primary, verdicts };
  }
  const isFound = result.type === 'found';
  const commitTs = isFound && result.commitTs !== null ? plainTs(result.commitTs) : null;
  const startTs = isFound ? plainTs(result.startTs) : null;
  return { type: 'mvcc/key-read', key, readTs, found: isFound, commitTs, startTs, verdicts };
}

export function readOptions(
  work: Work,
  request: GetRequest | BatchGetRequest | ScanRequest,
): ReadOptions {
  return {
    ts: tsOf(request.version),
    isolation: request.isolation,
    bypassLocks: request.resolvedLocks,
    accessLocks: request.committedLocks,
    isReplicaRead: request.isReplicaRead,
    broken: work.broken,
    maxTs: work.maxTs,
  };
}
