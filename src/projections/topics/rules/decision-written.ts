// When a user's expression replaces a rule, the journal stores the expression's inputs and result in a separate record.
// This file finds that record for a given verdict (the result of a rule check).

import type { JournalRecord } from '../../../sim/record.ts';
import type { Verdict } from '../../../tikv/rules/rule.ts';
import type { RuleAnswer } from '../../../tikv/rules/written-rules.ts';
import { last, type Query, type RecordOf } from '../journal/search.ts';
import { inputOf, recordsIn } from '../journal/inputs.ts';

/** Maps each exercise's simplified names for a rule's inputs (its facts) to the names that the engine uses. */
const RENAMED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fit: { prevIndex: 'index', prevTerm: 'logTerm', myLastIndex: 'lastIndex' },
  accept: { senderTerm: 'messageTerm', myTerm: 'term' },
  commit: { copies: 'holders', myTerm: 'term' },
  conflict: { myStart: 'ts', theirStart: 'conflictStartTs', theirCommit: 'conflictCommitTs' },
  lock: { lockStart: 'lockTs', readAt: 'readTs' },
  'commit-key': { lockStart: 'lockTs', myStart: 'startTs' },
};

/** Whether an evaluation of the user's expression has the same result as a verdict, and agrees on every input they share. */
const agrees = ({ rule, said, facts }: RuleAnswer, verdict: Verdict): boolean =>
  said === verdict.holds &&
  Object.entries(facts).every(([name, value]) => {
    const recorded = verdict.facts[RENAMED[rule]?.[name] ?? name];
    return recorded === undefined || recorded === value;
  });

/**
 * Returns the distinct evaluations of the user's rule `name` that could have produced this verdict. A node can evaluate
 * a rule many times in one step, so the inputs are certain only if exactly one evaluation matches.
 */
export function answersBehind(
  query: Query,
  record: JournalRecord,
  verdict: Verdict,
  name: string,
): RuleAnswer[] {
  const isCandidate = ({ n, id, event }: RecordOf<'node/rule-asked'>): boolean =>
    n < record.n && id.node === record.id.node && event.rule === name && agrees(event, verdict);
  // A store records a transaction's command only after the write has finished. The rules were evaluated in an earlier
  // step, so search backward for that step.
  const evaluatedAt = record.event.type.startsWith('txn/')
    ? last(query, 'node/rule-asked', record, isCandidate)
    : record;
  const answers = recordsIn(evaluatedAt && inputOf(query, evaluatedAt), 'node/rule-asked')
    .filter(isCandidate)
    .map(({ event }) => [JSON.stringify(event.facts), event] as const);
  return [...new Map(answers).values()];
}
