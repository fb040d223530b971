// Restates `writeConflict` and `ownLockStands` in simpler terms, for the exercises in which a student writes them.

import type { Ts } from '../mvcc/timestamp.ts';
import type { WriteType } from '../mvcc/write.ts';
import type { ExerciseLink } from '../rules/rule.ts';

/**
 * The student's rule decides only about other transactions' commits. The built-in rule still handles rollback records,
 * and records whose start or commit timestamp equals the writer's timestamp.
 */
export const CONFLICT: ExerciseLink<{
  ts: Ts;
  conflictStartTs: Ts;
  conflictCommitTs: Ts;
  conflictType: WriteType;
}> = {
  name: 'conflict',
  question({ ts, conflictStartTs, conflictCommitTs, conflictType }) {
    const isTie = ts === conflictStartTs || ts === conflictCommitTs;
    if (isTie || conflictType === 'Rollback') return null;
    return { facts: { myStart: ts, theirStart: conflictStartTs, theirCommit: conflictCommitTs } };
  },
};

export const COMMIT_KEY: ExerciseLink<{ lockTs: Ts | null; startTs: Ts }> = {
  name: 'commit-key',
  question: ({ lockTs, startTs }) => ({ facts: { lockStart: lockTs, myStart: startTs } }),
};
