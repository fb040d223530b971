// Restates two decisions of a transaction in the simpler terms of the exercises in which a learner writes their rules.

import type { Ts } from '../mvcc/timestamp.ts';
import type { WriteType } from '../mvcc/write.ts';
import type { ExerciseLink } from '../rules/rule.ts';

/** The learner's rule is asked about other transactions' commits. The built-in rule handles rollbacks and ties. */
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
