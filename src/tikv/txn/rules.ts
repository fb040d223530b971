// The rules that a store follows when it prewrites, commits or rolls back a key, and when it removes old versions.
// The rules that span several stores are in protocol-rules.ts.

import type { Bytes } from '../../base/bytes.ts';
import { plainFacts } from '../mvcc/recorded-facts.ts';
import { physicalOf, TS_MAX, type Ts } from '../mvcc/timestamp.ts';
import type { WriteType } from '../mvcc/write.ts';
import type { Rule } from '../rules/rule.ts';
import { COMMIT_KEY, CONFLICT } from './exercise-questions.ts';
import { recordedMaxTs, recordedOwnRollback, recordedRollbackMark } from './recorded-facts.ts';

/**
 * Another transaction's lock blocks both a prewrite and a request for a pessimistic lock. The lock's owner has already
 * checked the key for conflicts, and relies on it staying unchanged until the commit.
 */
export const lockBlocksWrite: Rule<{
  /** The start timestamp of the transaction that holds the lock. */
  lockTs: Ts;
  /** The start timestamp of the transaction that wants to lock the key. */
  startTs: Ts;
}> = {
  id: 'txn/lock-blocks-write',
  paper: 'Percolator §2.2',
  source: 'tikv src/storage/txn/actions/prewrite.rs check_lock',
  holds: ({ lockTs, startTs }) => lockTs !== startTs,
};

/**
 * A write conflicts if another transaction committed on the same key after the writer took its snapshot. The writer
 * never saw that change and would silently overwrite it, so the first transaction to commit wins.
 */
export const writeConflict: Rule<{
  key: Bytes;
  /** The timestamp at which the writer read: its `start_ts`, or its `for_update_ts` if it takes a pessimistic lock. */
  ts: Ts;
  conflictStartTs: Ts;
  /** The commit timestamp of the key's newest record. */
  conflictCommitTs: Ts;
  conflictType: WriteType;
}> = {
  id: 'txn/write-conflict',
  paper: 'Percolator §2.2',
  source: 'tikv src/storage/txn/actions/prewrite.rs check_for_newer_version',
  holds: ({ conflictCommitTs, ts }) => conflictCommitTs > ts,
  off: () => false,
  mutation: 'mut:M19',
  exercise: CONFLICT,
  recorded: plainFacts,
};

/**
 * A transaction may commit a key only while it still holds the key's lock. If the lock is gone, another client may have
 * rolled the transaction back, in which case it must not commit.
 */
export const ownLockStands: Rule<{
  key: Bytes;
  /** The start timestamp of the transaction that wants to commit. */
  startTs: Ts;
  /** The start timestamp of the transaction that holds the lock, or null if the key is not locked. */
  lockTs: Ts | null;
}> = {
  id: 'txn/own-lock-stands',
  paper: 'Percolator §2.2',
  source: 'tikv src/storage/txn/actions/commit.rs commit',
  holds: ({ lockTs, startTs }) => lockTs === startTs,
  off: () => true,
  mutation: 'mut:M25',
  exercise: COMMIT_KEY,
  recorded: plainFacts,
};

/**
 * A lock expires when its time to live has passed, and other clients may then roll its transaction back. Otherwise a
 * client that crashed while committing would block its keys forever.
 */
export const lockExpired: Rule<{
  key: Bytes;
  /** The start timestamp of the transaction that holds the lock. */
  lockTs: Ts;
  /** The lock's time to live, in milliseconds. */
  ttl: number;
  /** A fresh timestamp from PD. `physicalOf` gives a timestamp's time in milliseconds. */
  currentTs: Ts;
}> = {
  id: 'txn/lock-expired',
  source: 'tikv src/storage/txn/actions/check_txn_status.rs check_txn_status_lock_exists',
  holds: ({ lockTs, ttl, currentTs }) => physicalOf(lockTs) + ttl < physicalOf(currentTs),
  recorded: plainFacts,
};

/**
 * A reader that runs into a live transaction's lock raises the primary lock's min_commit_ts above its own timestamp. The
 * transaction can then commit only after the reader's snapshot, so the reader can use the old value without waiting.
 */
export const pushMinCommitTs: Rule<{
  key: Bytes;
  /** The reader's timestamp. A reader at `TS_MAX` leaves the lock unchanged, because no later timestamp exists. */
  callerStartTs: Ts;
  /** The earliest timestamp at which the lock may be committed, or 0 if the lock sets no such limit. */
  minCommitTs: Ts;
}> = {
  id: 'txn/push-min-commit-ts',
  source: 'tikv src/storage/txn/actions/check_txn_status.rs check_txn_status_lock_exists',
  holds: ({ callerStartTs, minCommitTs }) =>
    callerStartTs >= minCommitTs && minCommitTs !== 0 && callerStartTs !== TS_MAX,
  recorded: plainFacts,
};

/**
 * A commit timestamp below the lock's min_commit_ts is too old, and the client must get a new one. A reader may already
 * have read past the lock, and such an early commit would change that reader's snapshot.
 */
export const commitTsExpired: Rule<{
  key: Bytes;
  /** The timestamp at which the client wants to commit. */
  commitTs: Ts;
  /** The earliest timestamp at which the lock may be committed, or 0 if the lock sets no such limit. */
  minCommitTs: Ts;
}> = {
  id: 'txn/commit-ts-expired',
  source: 'tikv src/storage/txn/actions/commit.rs commit',
  holds: ({ commitTs, minCommitTs }) => commitTs < minCommitTs,
  recorded: plainFacts,
};

/**
 * A rollback that finds no lock still writes a record, unless the key already records the transaction's outcome. The
 * prewrite might just be delayed. Without the record it would succeed, and a rolled-back transaction could commit.
 */
export const rollbackLeavesMark: Rule<{
  key: Bytes;
  startTs: Ts;
  /** What the key's records say about the transaction, or null if they do not mention it. */
  outcome: 'Committed' | 'RolledBack' | null;
}> = {
  id: 'txn/rollback-leaves-mark',
  source: 'tikv src/storage/txn/actions/check_txn_status.rs check_txn_status_missing_lock',
  holds: ({ outcome }) => outcome !== 'Committed' && outcome !== 'RolledBack',
  off: () => false,
  mutation: 'mut:M26',
  recorded: recordedRollbackMark,
};

/**
 * A transaction was rolled back on a key if the key has a rollback record at its start timestamp. It may not lock that
 * key again, because other clients already rely on its failure.
 */
export const selfRolledBack: Rule<{
  key: Bytes;
  /** The transaction's start timestamp. */
  startTs: Ts;
  /** The timestamp of the record that was found on the key. */
  foundTs: Ts;
  /** The type of the record that was found on the key. */
  foundType: WriteType;
  /** True if the record is another transaction's commit that also represents a rollback at the same timestamp. */
  hasOverlappedRollback: boolean;
}> = {
  id: 'txn/self-rolled-back',
  source: 'tikv src/storage/txn/actions/prewrite.rs check_for_newer_version',
  holds: ({ foundTs, startTs, foundType, hasOverlappedRollback }) =>
    foundTs === startTs && (foundType === 'Rollback' || hasOverlappedRollback),
  recorded: recordedOwnRollback,
};

/**
 * A primary key's rollback record is protected, because it holds the outcome of the whole transaction. Other rollback
 * records may be replaced by the key's next rollback to save space.
 */
export const rollbackProtected: Rule<{
  /** The key that is being rolled back. */
  key: Bytes;
  /** The transaction's primary key. */
  primary: Bytes;
  startTs: Ts;
}> = {
  id: 'txn/rollback-protected',
  source: 'tikv src/storage/txn/actions/check_txn_status.rs rollback_lock',
  holds: ({ key, primary }) => key === primary,
  recorded: plainFacts,
};

export type CommitKind = 'two-phase' | 'async' | 'one-phase';

/**
 * In an async or one-phase commit, the stores choose the commit timestamp. A store must then raise min_commit_ts above
 * max_ts, the latest timestamp at which it has served a read, or the commit would change what that read should have
 * returned. A two-phase commit is safe without this, because it gets a fresh timestamp from PD after locking its keys.
 */
export const minCommitTsAboveReads: Rule<{
  maxTs: Ts;
  startTs: Ts;
  /** How the transaction commits: `two-phase`, `async` or `one-phase`. */
  commitKind: CommitKind;
}> = {
  id: 'txn/min-commit-ts-above-reads',
  source: 'tikv src/storage/txn/actions/prewrite.rs async_commit_timestamps',
  holds: ({ commitKind }) => commitKind === 'async' || commitKind === 'one-phase',
  off: () => false,
  mutation: 'mut:M27',
  recorded: recordedMaxTs,
};

/**
 * A new leader accepts only two-phase prewrites until it has raised its max_ts to a fresh timestamp from PD. It does
 * not know which reads the previous leader served, so a commit timestamp that it chose could fall below one of them.
 */
export const maxTsSynced: Rule<{
  /** True if PD has sent a timestamp since this peer became the leader and since its Region last merged. */
  isMaxTsSynced: boolean;
  /** How the transaction commits: `two-phase`, `async` or `one-phase`. */
  commitKind: CommitKind;
}> = {
  id: 'txn/max-ts-synced',
  source: 'tikv src/storage/txn/commands/prewrite.rs check_max_ts_synced',
  holds: ({ isMaxTsSynced, commitKind }) => isMaxTsSynced || commitKind === 'two-phase',
  off: () => true,
};

/**
 * A pessimistic lock that is kept in memory is lost if the leader crashes. The prewrite may continue without it if
 * nobody has written the key since the transaction began, because the lock would then have made no difference.
 */
export const amendAllowed: Rule<{
  key: Bytes;
  /** The start timestamp of the transaction that wants to commit. */
  startTs: Ts;
  /** The commit timestamp of the key's newest record, or null if it has none. */
  newestCommitTs: Ts | null;
}> = {
  id: 'txn/amend-allowed',
  source: 'tikv src/storage/txn/actions/prewrite.rs amend_pessimistic_lock',
  holds: ({ newestCommitTs, startTs }) => newestCommitTs === null || newestCommitTs < startTs,
  recorded: plainFacts,
};

/**
 * When a transaction starts to wait for a lock, the detector follows the chain of waits from the lock's holder. If the
 * chain leads back to the waiter, none of these transactions could ever continue, so the new wait is refused.
 */
export const deadlock: Rule<{
  /** The start timestamp of the transaction that is about to wait. */
  waiter: Ts;
  /** The start timestamp of a transaction that the waiter would wait for, directly or through others. */
  waitsFor: Ts;
}> = {
  id: 'txn/deadlock',
  source: 'tikv src/server/lock_manager/deadlock.rs do_detect',
  holds: ({ waitsFor, waiter }) => waitsFor === waiter,
};

/**
 * Garbage collection removes a record at or before the safe point, unless it holds the value that the key had at the
 * safe point. Nobody may read at an earlier timestamp, so no read can notice that the other records are gone.
 */
export const gcRemovesVersion: Rule<{
  /** The record's commit timestamp. */
  commitTs: Ts;
  /** The oldest timestamp at which reads are still allowed. */
  safePoint: Ts;
  /** True if the key has a newer `Put` or `Delete` that is also at or before the safe point. */
  isSuperseded: boolean;
  /** The type of the record. Only a `Put` holds a value. */
  writeType: WriteType;
}> = {
  id: 'txn/gc-removes-version',
  source: 'tikv src/storage/txn/actions/gc.rs step',
  holds: ({ commitTs, safePoint, isSuperseded, writeType }) =>
    commitTs <= safePoint && (isSuperseded || writeType !== 'Put'),
};
