// Defines the requests to a store's transaction layer. They are plain data: keys and values are the user's bytes, without
// prefix or encoding, and a timestamp that may be 2^64 − 1 is a `PlainTs`. (kvproto: kvrpcpb.proto)

import type { Bytes } from '../../base/bytes.ts';
import type { IsolationLevel } from '../mvcc/point-getter.ts';
import type { PlainTs, Ts } from '../mvcc/timestamp.ts';

export type MutationOp = 'Put' | 'Del' | 'Lock' | 'Insert' | 'CheckNotExists';
export type Assertion = 'None' | 'Exist' | 'NotExist';
export type AssertionLevel = 'Off' | 'Fast' | 'Strict';
export type PessimisticAction = 'SkipPessimisticCheck' | 'DoPessimisticCheck' | 'DoConstraintCheck';

export interface Mutation {
  readonly op: MutationOp;
  readonly key: Bytes;
  /** The value to write. It is empty for every operation except Put and Insert. */
  readonly value: Bytes;
  readonly assertion: Assertion;
  readonly pessimisticAction: PessimisticAction;
  /** The for_update_ts that the key's pessimistic lock must have, or null to accept any. */
  readonly expectedForUpdateTs: Ts | null;
}

export interface PrewriteRequest {
  readonly type: 'prewrite';
  readonly mutations: readonly Mutation[];
  readonly primary: Bytes;
  readonly startTs: Ts;
  readonly lockTtl: number;
  /** This is 0 for an optimistic transaction. */
  readonly forUpdateTs: Ts;
  readonly minCommitTs: Ts;
  /** The latest allowed commit timestamp, or 0 if there is no limit. */
  readonly maxCommitTs: Ts;
  readonly txnSize: number;
  readonly useAsyncCommit: boolean;
  readonly secondaries: readonly Bytes[];
  readonly tryOnePc: boolean;
  readonly isRetryRequest: boolean;
  readonly assertionLevel: AssertionLevel;
  /** Says where the write comes from. The store copies it into the lock and the commit record. */
  readonly txnSource?: number;
}

export interface CommitRequest {
  readonly type: 'commit';
  readonly keys: readonly Bytes[];
  readonly startTs: Ts;
  readonly commitTs: Ts;
}

export interface RollbackRequest {
  readonly type: 'rollback';
  readonly keys: readonly Bytes[];
  readonly startTs: Ts;
}

export interface CleanupRequest {
  readonly type: 'cleanup';
  readonly key: Bytes;
  readonly startTs: Ts;
  /** The current timestamp, used to check the lock's TTL. 0 skips that check. */
  readonly currentTs: PlainTs;
}

export interface CheckTxnStatusRequest {
  readonly type: 'check-txn-status';
  readonly primary: Bytes;
  readonly lockTs: Ts;
  readonly callerStartTs: PlainTs;
  readonly currentTs: PlainTs;
  readonly rollbackIfNotExist: boolean;
  readonly forceSyncCommit: boolean;
  readonly resolvingPessimisticLock: boolean;
  readonly verifyIsPrimary: boolean;
}

export interface CheckSecondaryLocksRequest {
  readonly type: 'check-secondary-locks';
  readonly keys: readonly Bytes[];
  readonly startTs: Ts;
}

/**
 * Resolves all of these transactions' locks in the Region, one batch at a time. A `commitTs` of 0 means roll back. The
 * command alternates between two phases. With `keys` null, it scans for locks and takes no latches. With `keys` set, it
 * latches those keys and resolves their locks.
 */
export interface ResolveLockRequest {
  readonly type: 'resolve-lock';
  readonly txns: readonly { readonly startTs: Ts; readonly commitTs: Ts }[];
  /**
   * The user key at which the scan resumes. While scanning, null means "from the start". While resolving, it means "no
   * more keys".
   */
  readonly scanKey: Bytes | null;
  readonly keys: readonly FoundLock[] | null;
}

/** A lock that a scan found. It may be gone by the time it is resolved, which is not an error for a pessimistic lock. */
export interface FoundLock {
  readonly key: Bytes;
  readonly isPessimistic: boolean;
}

export interface ResolveLockLiteRequest {
  readonly type: 'resolve-lock-lite';
  readonly startTs: Ts;
  readonly commitTs: Ts;
  readonly keys: readonly Bytes[];
}

export interface AcquirePessimisticLockRequest {
  readonly type: 'acquire-pessimistic-lock';
  readonly keys: readonly { readonly key: Bytes; readonly shouldNotExist: boolean }[];
  readonly primary: Bytes;
  readonly startTs: Ts;
  readonly forUpdateTs: Ts;
  readonly lockTtl: number;
  readonly minCommitTs: Ts;
  readonly returnValues: boolean;
  readonly checkExistence: boolean;
  readonly lockOnlyIfExists: boolean;
  readonly wakeUpMode: 'Normal' | 'ForceLock';
  /** How many milliseconds to wait for a lock. Null means not to wait, and 0 means the store's own limit. */
  readonly waitTimeoutMs: number | null;
}

export interface PessimisticRollbackRequest {
  readonly type: 'pessimistic-rollback';
  readonly keys: readonly Bytes[];
  readonly startTs: Ts;
  readonly forUpdateTs: Ts;
}

export interface TxnHeartBeatRequest {
  readonly type: 'txn-heart-beat';
  readonly primary: Bytes;
  readonly startTs: Ts;
  readonly adviseTtl: number;
}

interface ReadAt {
  readonly version: PlainTs;
  readonly isolation: IsolationLevel;
  /** The transactions known to be invisible at `version`. The read ignores their locks. */
  readonly resolvedLocks: readonly Ts[];
  /** The transactions known to be committed at or before `version`. The read uses the values in their locks. */
  readonly committedLocks: readonly Ts[];
  readonly isReplicaRead: boolean;
}

export interface GetRequest extends ReadAt {
  readonly type: 'get';
  readonly key: Bytes;
}

export interface BatchGetRequest extends ReadAt {
  readonly type: 'batch-get';
  readonly keys: readonly Bytes[];
}

/**
 * Scans `startKey` ≤ key < `endKey`, where a null `endKey` is unbounded. A reverse scan goes backward over `endKey` ≤ key
 * < `startKey`, where an empty `startKey` is unbounded.
 */
export interface ScanRequest extends ReadAt {
  readonly type: 'scan';
  readonly startKey: Bytes;
  readonly endKey: Bytes | null;
  readonly limit: number;
  readonly reverse: boolean;
  readonly keyOnly: boolean;
}

export interface ScanLockRequest {
  readonly type: 'scan-lock';
  readonly maxTs: PlainTs;
  readonly startKey: Bytes;
  readonly endKey: Bytes | null;
  /** The maximum number of locks to return, or 0 for no limit. */
  readonly limit: number;
}

/** Collects garbage for `keys` if they are set, and otherwise for the Region's keys from `scanKey` on, one batch at a time. */
export interface GcRequest {
  readonly type: 'gc';
  readonly safePoint: Ts;
  readonly keys: readonly Bytes[] | null;
  readonly scanKey: Bytes | null;
}

/** This request addresses a store rather than a Region. An empty `endKey` means no end. */
export interface UnsafeDestroyRangeRequest {
  readonly type: 'unsafe-destroy-range';
  readonly startKey: Bytes;
  readonly endKey: Bytes;
}

export interface MvccGetByKeyRequest {
  readonly type: 'mvcc-get-by-key';
  readonly key: Bytes;
}

export interface MvccGetByStartTsRequest {
  readonly type: 'mvcc-get-by-start-ts';
  readonly startTs: Ts;
}

/**
 * Asks for the lowest safe-ts among a store's replicas in a key range. An empty `endKey` means no end. No Region is
 * addressed.
 */
export interface StoreSafeTsRequest {
  readonly type: 'get-store-safe-ts';
  readonly startKey: Bytes;
  readonly endKey: Bytes;
}

export type TxnRequest =
  | StoreSafeTsRequest
  | PrewriteRequest
  | CommitRequest
  | RollbackRequest
  | CleanupRequest
  | CheckTxnStatusRequest
  | CheckSecondaryLocksRequest
  | ResolveLockRequest
  | ResolveLockLiteRequest
  | AcquirePessimisticLockRequest
  | PessimisticRollbackRequest
  | TxnHeartBeatRequest
  | GetRequest
  | BatchGetRequest
  | ScanRequest
  | ScanLockRequest
  | GcRequest
  | UnsafeDestroyRangeRequest
  | MvccGetByKeyRequest
  | MvccGetByStartTsRequest;

const READ_ONLY: readonly string[] = [
  'get',
  'batch-get',
  'scan',
  'scan-lock',
  'mvcc-get-by-key',
  'mvcc-get-by-start-ts',
];

/** Checks whether a command is read-only, and therefore needs no latches. */
export function isReadOnly(request: TxnRequest): boolean {
  if (request.type === 'resolve-lock') return request.keys === null;
  return READ_ONLY.includes(request.type);
}

/** Returns the user keys that a command may change, and whose latches it must therefore hold. */
export function keysOf(request: TxnRequest): readonly Bytes[] {
  switch (request.type) {
    case 'prewrite':
      return request.mutations.map(({ key }) => key);
    case 'acquire-pessimistic-lock':
      return request.keys.map(({ key }) => key);
    case 'commit':
    case 'rollback':
    case 'check-secondary-locks':
    case 'resolve-lock-lite':
    case 'pessimistic-rollback':
      return request.keys;
    case 'resolve-lock':
      return request.keys?.map(({ key }) => key) ?? [];
    case 'gc':
      return request.keys ?? [];
    case 'cleanup':
      return [request.key];
    case 'check-txn-status':
    case 'txn-heart-beat':
      return [request.primary];
    default:
      return [];
  }
}
