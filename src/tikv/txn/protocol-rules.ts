// The rules that order the steps of transactions and garbage collection. No single store sees all of these steps, so the
// rules are evaluated mainly by clients. The model checker uses them too.

import type { Bytes } from '../../base/bytes.ts';
import type { Rule } from '../rules/rule.ts';

/**
 * A client may get its commit timestamp only after it has locked every key. A reader with a later timestamp then finds
 * either the lock or the new version. Otherwise it could read a key that is not locked yet, and miss the commit.
 */
export const commitTsAfterPrewrite: Rule<{
  /** How many of the transaction's keys are locked so far. */
  prewritten: number;
  /** How many keys the transaction writes. */
  keys: number;
}> = {
  id: 'txn/commit-ts-after-prewrite',
  paper: 'Percolator §2.3',
  source: 'client-go txnkv/transaction/2pc.go execute',
  holds: ({ prewritten, keys }) => prewritten === keys,
  off: () => true,
  mutation: 'mut:M22',
  writable: { prewritten: 'number', keys: 'number' },
};

/**
 * A client may commit the secondary keys only after it has committed the primary. Until then, another client can still
 * roll the primary back, and a secondary that was already committed would leave half a transaction behind.
 */
export const primaryFirst: Rule<{
  /** The keys that the client wants to commit now. */
  keys: readonly Bytes[];
  /** The transaction's primary key. */
  primary: Bytes;
  /** True if the client knows that the primary key is committed. */
  primaryCommitted: boolean;
}> = {
  id: 'txn/primary-first',
  paper: 'Percolator §2.2',
  source: 'client-go txnkv/transaction/2pc.go doActionOnGroupMutations',
  holds: ({ primaryCommitted, keys, primary }) =>
    primaryCommitted || (keys.length === 1 && keys[0] === primary),
  off: () => true,
  mutation: 'mut:M21',
};

/**
 * A client may resolve a secondary lock only after it has learned the transaction's outcome from the primary key. An
 * expired lock proves nothing, because its owner may have committed the primary just before it crashed.
 */
export const primaryDecides: Rule<{
  /**
   * What the client has learned from the primary key. A rule that you write uses `decided` instead, which is true once
   * the outcome is known.
   */
  primaryStatus: 'unknown' | 'committed' | 'rolled-back';
}> = {
  id: 'txn/primary-decides',
  paper: 'Percolator §2.2',
  source: 'client-go txnkv/txnlock/lock_resolver.go resolveLocks',
  holds: ({ primaryStatus }) => primaryStatus === 'committed' || primaryStatus === 'rolled-back',
  off: () => true,
  mutation: 'mut:M23',
  writable: { decided: 'boolean' },
  recorded: ({ primaryStatus }) => ({ decided: primaryStatus !== 'unknown' }),
};

/**
 * An async commit is committed as soon as all its keys are locked, and its client may already have reported success. A
 * client that finds its expired locks therefore checks the keys in every Region, and commits if all are locked. If a
 * lock is missing, the commit or rollback record on that key decides instead.
 */
export const asyncAllLocked: Rule<{
  /** How many of the checked keys have the transaction's lock. */
  lockedKeys: number;
  /** How many keys the client asked this Region about. */
  checkedKeys: number;
}> = {
  id: 'txn/async-all-locked',
  source: 'client-go txnkv/txnlock/lock_resolver.go addKeys',
  holds: ({ lockedKeys, checkedKeys }) => lockedKeys === checkedKeys,
};

/**
 * A client may treat an error as proof of failure only if the transaction cannot have committed anyway. Otherwise it
 * could roll back some keys of a committed transaction. The outcome can be in doubt at three points in a commit, and each
 * of this rule's facts covers one of them.
 */
export const certainOutcome: Rule<{
  /** True if an async or one-phase prewrite got no answer, so it may have committed the transaction. */
  hasUnansweredPrewrite?: boolean;
  /**
   * True if a uniqueness check could fail after the locks of an async commit have already committed the transaction.
   */
  hasPendingCheck?: boolean;
  /** True if the key has no lock and no record of the transaction. Garbage collection may have removed its commit. */
  isRecordMissing?: boolean;
}> = {
  id: 'client/certain-outcome',
  source: 'client-go txnkv/transaction/2pc.go execute',
  edition: 2,
  holds: ({ hasUnansweredPrewrite, hasPendingCheck, isRecordMissing }) =>
    !hasUnansweredPrewrite && !hasPendingCheck && !isRecordMissing,
  off: () => true,
};

/**
 * Garbage collection may remove versions only after every lock up to the safe point is resolved. Resolving a lock needs
 * the commit record of its primary. If that record were gone, a committed write would be rolled back.
 */
export const resolvedBeforeGc: Rule<{
  /** How many locks at or before the safe point may still be unresolved. */
  locksLeft: number;
}> = {
  id: 'txn/resolved-before-gc',
  source: 'client-go tikv/gc.go GC',
  holds: ({ locksLeft }) => locksLeft === 0,
  off: () => true,
  mutation: 'mut:M24',
  writable: { locksLeft: 'number' },
};
