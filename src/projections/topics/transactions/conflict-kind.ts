// Classifies write conflicts. This is separate from their descriptions, which the first screen does not need to load.

import type { PlainTxnError } from '../../../tikv/txn/error.ts';

export type PlainConflict = Extract<PlainTxnError, { kind: 'WriteConflict' }>;

/**
 * Returns what a WriteConflict ran into. Only `later-commit` is a write conflict in the usual sense, and even that may be
 * a Lock record.
 */
export function conflictKind({
  reason,
  startTs,
  conflictStartTs,
  conflictCommitTs,
}: PlainConflict) {
  // A rollback record is stored at its transaction's start timestamp.
  const isRollback = conflictCommitTs === conflictStartTs;
  if (reason === 'SelfRolledBack') return 'own-rollback';
  if (conflictStartTs === startTs) return isRollback ? 'own-rollback' : 'own-commit';
  if (conflictCommitTs === 0) return reason === 'PessimisticRetry' ? 'release' : 'later-lock';
  if (isRollback) return 'rollback';
  return Number(conflictCommitTs) > Number(startTs) ? 'later-commit' : 'commit';
}

/** Whether a lock request ran into a commit. It is compared with the statement's timestamp, which the error lacks. */
export const isAfterStatement = (error: PlainConflict): boolean =>
  error.reason === 'PessimisticRetry' && conflictKind(error) === 'later-commit';
