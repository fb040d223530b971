// Runs the exercises in which a student's rule replaces a whole step of Raft. These steps run only while such a rule is
// installed, and with a correct rule they decide exactly as Raft does.

import { assert, must } from '../../base/assert.ts';
import { evaluateRule, type Facts, type FlatRule } from '../../base/flat-rule.ts';
import type { Verdict } from '../rules/rule.ts';
import { ask, decidedBy, writtenIn, type WrittenRules } from '../rules/written-rules.ts';
import type { Message } from './message.ts';
import { holdersOf } from './quorum.ts';
import type { Raft } from './raft.ts';
import { cutAfter, writeEntries } from './write-log.ts';

export const isWritten = ({ broken }: Raft, exercise: string): boolean =>
  broken.length > 0 && writtenIn(broken)?.has(exercise) === true;

const writtenOf = (raft: Raft): WrittenRules => must(writtenIn(raft.broken), 'written rules');
const ruleOf = (raft: Raft, rule: string): FlatRule => must(writtenOf(raft).get(rule), rule);

/**
 * Asks the student's `accept` rule about an append, before the append can raise the peer's term. Returns the rule's
 * answer if Raft would decide differently, and null if the normal term check should run. A leader or a candidate always
 * drops an append from an older term, without asking the rule.
 */
export function overrideTermCheck(raft: Raft, { term }: Message): boolean | null {
  const tikvSays = term >= raft.term;
  if (!tikvSays && raft.role !== 'Follower') return null;
  const answer = ask(writtenOf(raft), 'accept', { senderTerm: term, myTerm: raft.term }, tikvSays);
  return answer === tikvSays ? null : answer;
}

/** Stops the store with a clear message if the `fit` rule accepted entries that start beyond the end of the log. */
export function assertNoHole({ log }: Raft, { index }: Message): void {
  assert(index <= log.lastIndex(), 'the new entries would leave a hole in its log');
}

/**
 * Stores an append according to the student's `truncate` rule. If the rule says yes, the follower replaces conflicting
 * entries, and deletes any uncommitted ones after the message's last entry. Otherwise the follower keeps all its entries,
 * even conflicting ones, and appends only those that lie beyond the end of its log.
 */
export function appendOrKeep(raft: Raft, { index, entries }: Message): void {
  const lastSent = index + entries.length;
  const myLastIndex = raft.log.lastIndex();
  const firstOther = raft.log.findConflict(entries);
  const conflict = firstOther !== 0 && firstOther <= myLastIndex;
  const deletes = ask(writtenOf(raft), 'truncate', { conflict, lastSent, myLastIndex }, conflict);
  const from = deletes && conflict ? firstOther : myLastIndex + 1;
  writeEntries(raft, entries.slice(from - index - 1));
  if (deletes) cutAfter(raft, lastSent);
}

/** Asks the student's rule. In a joint configuration, it must say yes for both the old and the new voters. */
function askForBothVoterSets(
  raft: Raft,
  rule: 'commit' | 'read',
  count: (voters: readonly number[]) => number,
  rest: { readonly facts: Facts; readonly isOwnTerm: boolean },
): { holds: boolean; facts: Facts } {
  const { incoming, outgoing } = raft.tracker.members;
  let facts: Facts = {};
  for (const half of [incoming, outgoing]) {
    if (half.length === 0) continue;
    const counted = count(half);
    facts = { [rule === 'read' ? 'acks' : 'copies']: counted, voters: half.length, ...rest.facts };
    const tikvSays = counted * 2 > half.length && rest.isOwnTerm;
    if (counted === 0 || !ask(writtenOf(raft), rule, facts, tikvSays))
      return { holds: false, facts };
  }
  return { holds: incoming.length > 0, facts };
}

/**
 * Finds the highest entry that the student's rule allows the leader to commit, or returns null if there is none. The
 * returned `explain` function marks a verdict as decided by that rule.
 */
export function entryToCommit(
  raft: Raft,
): { index: number; explain: (verdict: Verdict) => Verdict } | null {
  const { log, tracker, term: myTerm } = raft;
  const ends = new Set(tracker.peers.map(({ matched }) => matched));
  for (let index = log.lastIndex(); index > log.committed; index--) {
    const entryTerm = log.term(index);
    // The search runs backward, so the rule has already rejected entry `index + 1`. If this entry is on the same peers
    // and has the same term, the rule would reject it too.
    if (!ends.has(index) && entryTerm === log.term(index + 1)) continue;
    const { holds, facts } = askForBothVoterSets(
      raft,
      'commit',
      (voters) => holdersOf(voters, tracker, index),
      { facts: { entryTerm, myTerm }, isOwnTerm: entryTerm === myTerm },
    );
    if (holds)
      return {
        index,
        explain: (verdict) => decidedBy(verdict, ruleOf(raft, 'commit'), facts, true),
      };
  }
  return null;
}

export function mayAnswerRead(raft: Raft, acks: ReadonlySet<number>, verdict: Verdict): Verdict {
  const committedTerm = raft.log.term(raft.log.committed);
  const { holds, facts } = askForBothVoterSets(
    raft,
    'read',
    (voters) => voters.filter((id) => acks.has(id)).length,
    { facts: { committedTerm, myTerm: raft.term }, isOwnTerm: committedTerm === raft.term },
  );
  return decidedBy(verdict, ruleOf(raft, 'read'), facts, holds);
}

/**
 * Returns true if some number of acknowledgments would satisfy the `read` rule now. If none would, a new leader drops
 * the read, as it does in Raft.
 */
export function couldAnswerRead(raft: Raft): boolean {
  const { incoming } = raft.tracker.members;
  const committedTerm = raft.log.term(raft.log.committed);
  const facts = { voters: incoming.length, committedTerm, myTerm: raft.term };
  return incoming.some((_, i) => evaluateRule(ruleOf(raft, 'read'), { ...facts, acks: i + 1 }));
}
