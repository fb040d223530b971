// The errors that transactional commands return, named as in TiKV. Each carries its details as fields, so no caller has
// to parse text. Invariant: an error always means that the command changed nothing. (TiKV: src/storage/mvcc/mod.rs,
// src/storage/txn/mod.rs; kvproto: kvrpcpb.proto KeyError)
//
// Unlike in TiKV, `TxnLockNotFound` says whether the key has no record of the transaction, because only a rollback
// record proves that a commit failed.

import type { Bytes } from '../../base/bytes.ts';
import type { FixedText } from '../ids.ts';
import type { Cf } from '../kv/engine.ts';
import type { LockInfo } from '../mvcc/lock.ts';
import type { PlainTs, Ts } from '../mvcc/timestamp.ts';
import type { Assertion } from './request.ts';

export type WriteConflictReason =
  | 'Optimistic'
  | 'PessimisticRetry'
  | 'SelfRolledBack'
  | 'LazyUniquenessCheck';

/** The reason why a pessimistic lock that the client expects is missing. */
export type PessimisticLockNotFoundReason =
  | 'LockTsMismatch'
  | 'LockMissingAmendFail'
  | 'LockForUpdateTsMismatch'
  | 'NonLockKeyConflict';

export type TxnError =
  | ({ readonly kind: 'KeyIsLocked' } & LockInfo)
  | WriteConflict
  | { readonly kind: 'AlreadyExist'; readonly key: Bytes; readonly existingStartTs: Ts }
  | {
      readonly kind: 'TxnLockNotFound';
      /** Set if there is no rollback record either, meaning that any record of the outcome has been garbage collected. */
      readonly hasNoRecord?: true;
      readonly startTs: Ts;
      readonly commitTs: Ts;
      readonly key: Bytes;
    }
  | { readonly kind: 'TxnNotFound'; readonly startTs: Ts; readonly key: Bytes }
  | {
      readonly kind: 'Committed';
      readonly startTs: Ts;
      readonly commitTs: Ts;
      readonly key: Bytes;
    }
  | {
      readonly kind: 'CommitTsExpired';
      readonly startTs: Ts;
      readonly commitTs: Ts;
      readonly key: Bytes;
      readonly minCommitTs: Ts;
    }
  | {
      readonly kind: 'CommitTsTooLarge';
      readonly startTs: Ts;
      readonly minCommitTs: Ts;
      readonly maxCommitTs: Ts;
    }
  | { readonly kind: 'InvalidTxnTso'; readonly startTs: Ts; readonly commitTs: Ts }
  | {
      readonly kind: 'PessimisticLockNotFound';
      readonly startTs: Ts;
      readonly key: Bytes;
      readonly reason: PessimisticLockNotFoundReason;
    }
  | { readonly kind: 'PessimisticLockRolledBack'; readonly startTs: Ts; readonly key: Bytes }
  | {
      readonly kind: 'LockTypeNotMatch';
      readonly startTs: Ts;
      readonly key: Bytes;
      /** True if a pessimistic lock was found and none was expected. */
      readonly pessimistic: boolean;
    }
  | { readonly kind: 'LockIfExistsFailed'; readonly startTs: Ts; readonly key: Bytes }
  | {
      readonly kind: 'AssertionFailed';
      readonly startTs: Ts;
      readonly key: Bytes;
      readonly assertion: Assertion;
      readonly existingStartTs: Ts;
      readonly existingCommitTs: Ts;
    }
  | { readonly kind: 'PrimaryMismatch'; readonly lockInfo: LockInfo }
  | { readonly kind: 'MaxTimestampNotSynced'; readonly startTs: Ts }
  | Deadlock
  | {
      readonly kind: 'BadFormat';
      readonly family: Cf;
      /** The engine key. */
      readonly key: Bytes;
      readonly offset: number;
      readonly what: FixedText;
    }
  | { readonly kind: 'Other'; readonly reason: FixedText };

export interface WriteConflict {
  readonly kind: 'WriteConflict';
  readonly startTs: Ts;
  readonly conflictStartTs: Ts;
  readonly conflictCommitTs: Ts;
  readonly key: Bytes;
  readonly primary: Bytes;
  readonly reason: WriteConflictReason;
}

/** One edge in a chain of waits: `txn` waits for `waitForTxn`, which holds `key`. */
export interface WaitForEntry {
  readonly txn: Ts;
  readonly waitForTxn: Ts;
  readonly keyHash: number;
  readonly key: Bytes;
}

export interface Deadlock {
  readonly kind: 'Deadlock';
  readonly startTs: Ts;
  readonly lockTs: Ts;
  readonly lockKey: Bytes;
  readonly deadlockKeyHash: number;
  readonly waitChain: readonly WaitForEntry[];
}

/** Either a value or an error. */
export type Refusable<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: TxnError };

export const granted = <T>(value: T): Refusable<T> => ({ ok: true, value });
export const refused = (error: TxnError): { readonly ok: false; readonly error: TxnError } => ({
  ok: false,
  error,
});

type PlainOf<T> = T extends number
  ? PlainTs
  : T extends readonly (infer E)[]
    ? readonly PlainOf<E>[]
    : T extends object
      ? { readonly [K in keyof T]: PlainOf<T[K]> }
      : T;

/** An error in the form that the journal stores, with `TS_MAX` written as "max". */
export type PlainTxnError = PlainOf<TxnError>;

/** Makes a deep copy in which `TS_MAX` (2^64 − 1) is replaced by "max". */
export function plainOf<T>(value: T): PlainOf<T> {
  return plainValue(value) as PlainOf<T>;
}

function plainValue(value: unknown): unknown {
  if (value === Number.POSITIVE_INFINITY) return 'max';
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(plainValue);
  const copy: Record<string, unknown> = {};
  for (const name in value) copy[name] = plainValue(value[name as keyof object]);
  return copy;
}
