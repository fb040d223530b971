// Restates two decisions of a transaction in the simpler terms of the exercises in which a learner writes their rules.

import type { ExerciseLink } from '../rules/rule.ts';
import type { OwnLockFacts, WriteConflictFacts } from './rules.ts';

/** The learner's rule is asked about other transactions' commits. The built-in rule handles rollbacks and ties. */
export const CONFLICT: ExerciseLink<WriteConflictFacts> = {
  name: 'conflict',
  question({ ts, conflictStartTs, conflictCommitTs, conflictType }) {
    const isTie = ts === conflictStartTs || ts === conflictCommitTs;
    if (isTie || conflictType === 'Rollback') return null;
    return { facts: { myStart: ts, theirStart: conflictStartTs, theirCommit: conflictCommitTs } };
  },
};

export const COMMIT_KEY: ExerciseLink<OwnLockFacts> = {
  name: 'commit-key',
  question: ({ lockTs, startTs }) => ({ facts: { lockStart: lockTs, myStart: startTs } }),
};
