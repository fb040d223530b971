// Classifies write conflicts. Kept apart from `conflict-words.ts`, so that the initial bundle need not load that text.

import type { PlainTxnError } from '../../../tikv/txn/error.ts';

export type PlainConflict = Extract<PlainTxnError, { kind: 'WriteConflict' }>;

/**
 * Returns what caused a WriteConflict. Only `later-commit` is a conflict in the usual sense, and even then the commit may
 * be a Lock record that changed nothing.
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

/** Whether a pessimistic lock request hit a commit newer than its for_update_ts, which the error does not include. */
export const isAfterStatement = (error: PlainConflict): boolean =>
  error.reason === 'PessimisticRetry' && conflictKind(error) === 'later-commit';
