// Defines the responses to transactional commands. Errors are ordinary responses, and `wait` is a response that is not
// final yet. Invariant: a response is plain data, and its `type` is the request's type, `refused` or `wait`. (kvproto:
// kvrpcpb.proto)

import type { Bytes } from '../../base/bytes.ts';
import type { Lock, LockInfo } from '../mvcc/lock.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import type { Write } from '../mvcc/write.ts';
import type { TxnError } from './error.ts';
import type { AcquirePessimisticLockRequest, TxnRequest } from './request.ts';

export type TxnStatus =
  | 'Uncommitted'
  | 'Committed'
  | 'RolledBack'
  | 'TtlExpire'
  | 'LockNotExist'
  | 'LockNotExistDoNothing'
  | 'PessimisticRollBack';

/** The action that CheckTxnStatus took, named as in kvproto. */
export type TxnStatusAction =
  | 'NoAction'
  | 'TTLExpireRollback'
  | 'LockNotExistRollback'
  | 'MinCommitTSPushed'
  | 'TTLExpirePessimisticRollback'
  | 'LockNotExistDoNothing';

export interface PessimisticLockResult {
  readonly type: 'LockResultNormal' | 'LockResultLockedWithConflict';
  /** Null if the key does not exist, or if values were not asked for. */
  readonly value: Bytes | null;
  /** Whether the key exists, or null if the request did not ask. */
  readonly existence: boolean | null;
  /** The timestamp of the conflicting version, or 0 if there was no conflict. */
  readonly lockedWithConflictTs: Ts;
}

export type KvPair =
  | { readonly key: Bytes; readonly value: Bytes; readonly error: null }
  | { readonly key: Bytes; readonly value: null; readonly error: TxnError };

export interface MvccInfo {
  readonly lock: Lock | null;
  /** The key's write records, newest first. */
  readonly writes: readonly { readonly commitTs: Ts; readonly write: Write }[];
  readonly values: readonly { readonly startTs: Ts; readonly value: Bytes }[];
}

/** The command has to wait for a lock, and has changed nothing. It is run again or answered once the lock is released. */
export interface WaitResponse {
  readonly type: 'wait';
  readonly request: AcquirePessimisticLockRequest;
  readonly lock: LockInfo;
}

export interface RefusedResponse {
  readonly type: 'refused';
  readonly request: TxnRequest['type'];
  /** There is at least one error, and more if a prewrite ran into several locks. */
  readonly errors: readonly TxnError[];
}

export type TxnResponse =
  | RefusedResponse
  | WaitResponse
  /**
   * `minCommitTs` is 0 unless async commit was used without falling back. `onePcCommitTs` is 0 unless it committed in one
   * phase.
   */
  | { readonly type: 'prewrite'; readonly minCommitTs: Ts; readonly onePcCommitTs: Ts }
  | { readonly type: 'commit'; readonly commitTs: Ts }
  | { readonly type: 'rollback' }
  | { readonly type: 'cleanup' }
  | {
      readonly type: 'check-txn-status';
      readonly status: TxnStatus;
      readonly action: TxnStatusAction;
      readonly lockTtl: number;
      readonly commitTs: Ts;
      readonly minCommitTs: Ts;
      readonly minCommitTsPushed: boolean;
      readonly lock: LockInfo | null;
    }
  | {
      readonly type: 'check-secondary-locks';
      readonly status: 'Locked' | 'Committed' | 'RolledBack';
      readonly locks: readonly LockInfo[];
      readonly commitTs: Ts;
    }
  | { readonly type: 'resolve-lock' }
  | { readonly type: 'resolve-lock-lite' }
  | {
      readonly type: 'acquire-pessimistic-lock';
      readonly results: readonly PessimisticLockResult[];
    }
  | { readonly type: 'pessimistic-rollback' }
  | { readonly type: 'txn-heart-beat'; readonly lockTtl: number }
  | { readonly type: 'get'; readonly value: Bytes | null }
  | { readonly type: 'batch-get'; readonly pairs: readonly KvPair[] }
  | { readonly type: 'scan'; readonly pairs: readonly KvPair[] }
  | { readonly type: 'scan-lock'; readonly locks: readonly LockInfo[] }
  | { readonly type: 'gc'; readonly found: number; readonly deleted: number }
  | { readonly type: 'get-store-safe-ts'; readonly safeTs: number }
  | { readonly type: 'unsafe-destroy-range' }
  | ({ readonly type: 'mvcc-get-by-key' } & MvccInfo)
  | ({ readonly type: 'mvcc-get-by-start-ts'; readonly key: Bytes | null } & MvccInfo);
