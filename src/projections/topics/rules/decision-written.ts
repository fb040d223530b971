// When a user's expression replaces a rule, its facts and its answer go into a separate record. This file finds the
// record that belongs to a given verdict.

import type { JournalRecord } from '../../../sim/record.ts';
import type { Verdict } from '../../../tikv/rules/rule.ts';
import type { RuleAnswer } from '../../../tikv/rules/written-rules.ts';
import { last, type Asked, type RecordOf } from '../journal/search.ts';
import { inputOf, recordsIn } from '../journal/inputs.ts';

/** Exercises use simpler names for some facts. For each exercise, this maps its names to those in the verdict. */
const RENAMED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fit: { prevIndex: 'index', prevTerm: 'logTerm', myLastIndex: 'lastIndex' },
  accept: { senderTerm: 'messageTerm', myTerm: 'term' },
  commit: { copies: 'holders', myTerm: 'term' },
  conflict: { myStart: 'ts', theirStart: 'conflictStartTs', theirCommit: 'conflictCommitTs' },
  lock: { lockStart: 'lockTs', readAt: 'readTs' },
  'commit-key': { lockStart: 'lockTs', myStart: 'startTs' },
};

/** Whether an answer and a verdict agree on the result, and on every fact that both have. */
const agrees = ({ rule, said, facts }: RuleAnswer, verdict: Verdict): boolean =>
  said === verdict.holds &&
  Object.entries(facts).every(([name, value]) => {
    const recorded = verdict.facts[RENAMED[rule]?.[name] ?? name];
    return recorded === undefined || recorded === value;
  });

/**
 * Returns the distinct answers of the written rule `name` that could have produced this verdict. A node can ask a rule
 * many times in one step, so the facts are certain only if exactly one answer matches.
 */
export function answersBehind(
  asked: Asked,
  record: JournalRecord,
  verdict: Verdict,
  name: string,
): RuleAnswer[] {
  const isCandidate = ({ n, id, event }: RecordOf<'node/rule-asked'>): boolean =>
    n < record.n && id.node === record.id.node && event.rule === name && agrees(event, verdict);
  // A transaction's command is recorded only after its write, some steps after it asked the rules.
  const asking = record.event.type.startsWith('txn/')
    ? last(asked, 'node/rule-asked', record, isCandidate)
    : record;
  const answers = recordsIn(asking && inputOf(asked, asking), 'node/rule-asked')
    .filter(isCandidate)
    .map(({ event }) => [JSON.stringify(event.facts), event] as const);
  return [...new Map(answers).values()];
}
