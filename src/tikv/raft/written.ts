// Raft's decisions under written rules. Each function is called only if its rule is written, and with a right rule it
// decides exactly as Raft does.

import { assert, must } from '../../base/assert.ts';
import { ruleSays, type Facts, type FlatRule } from '../../base/flat-rule.ts';
import { ask, decidedBy, rewritten, type WrittenRules } from '../rules/written-rules.ts';
import type { Message } from './message.ts';
import { holdersOf } from './quorum.ts';
import type { Raft } from './raft.ts';
import type { Verdict } from './rules.ts';
import { cutAfter, writeEntries } from './write-log.ts';

export const isWritten = ({ rules: { written } }: Raft, rule: string): boolean =>
  written !== null && written.has(rule);

const writtenOf = (raft: Raft): WrittenRules => must(raft.rules.written, 'written rules');
const ruleOf = (raft: Raft, rule: string): FlatRule => must(writtenOf(raft).get(rule), rule);

/** Raft's further checks stay: a pre-vote for a later term is free, and a peer that follows a leader has no vote left. */
export function voteAgain(raft: Raft, message: Message, sound: Verdict): Verdict {
  const isLater = message.msgType === 'MsgRequestPreVote' && message.term > raft.term;
  if (isLater || (raft.vote === 0 && raft.leaderId !== 0)) return sound;
  return rewritten(sound, raft.rules.written, 'vote-again', {
    candidate: message.from,
    votedFor: raft.vote === 0 ? null : raft.vote,
    longerLog: message.index > raft.log.lastIndex(),
  });
}

/** Asked before the append can raise the peer's term. Only a follower can take an older leader's entries. */
export function acceptsSender(raft: Raft, { term }: Message): boolean {
  if (term < raft.term && raft.role !== 'Follower') return false;
  const facts = { senderTerm: term, myTerm: raft.term };
  return ask(writtenOf(raft), 'accept', facts, term >= raft.term);
}

export function entriesFit(raft: Raft, { index, logTerm }: Message, sound: Verdict): Verdict {
  const myLastIndex = raft.log.lastIndex();
  const myTermThere = index > myLastIndex ? null : raft.log.term(index);
  const facts = { prevIndex: index, prevTerm: logTerm, myLastIndex, myTermThere };
  const verdict = rewritten(sound, raft.rules.written, 'fit', facts);
  assert(!verdict.holds || index <= myLastIndex, 'the new entries would leave a hole in its log');
  return verdict;
}

/** After a yes, the log ends with the message's entries. After a no, it keeps what it has and gains what is new. */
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

/** In a joint configuration, the rule must say yes for the old voters and for the new ones. */
function askBothHalves(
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

/** The highest entry that the rule commits, or null. `explain` restates one of Raft's verdicts as the rule's. */
export function entryToCommit(
  raft: Raft,
): { index: number; explain: (verdict: Verdict) => Verdict } | null {
  const { log, tracker, term: myTerm } = raft;
  const ends = new Set(tracker.peers.map(({ matched }) => matched));
  for (let index = log.lastIndex(); index > log.committed; index--) {
    const entryTerm = log.term(index);
    // Between the ends of logs and of terms, an entry has the same facts as the one after it.
    if (!ends.has(index) && entryTerm === log.term(index + 1)) continue;
    const { holds, facts } = askBothHalves(
      raft,
      'commit',
      (voters) => holdersOf(voters, tracker, index),
      { facts: { entryTerm, myTerm }, isOwnTerm: entryTerm === myTerm },
    );
    if (holds)
      return { index, explain: (sound) => decidedBy(sound, ruleOf(raft, 'commit'), facts, true) };
  }
  return null;
}

export function mayAnswerRead(raft: Raft, acks: ReadonlySet<number>, sound: Verdict): Verdict {
  const committedTerm = raft.log.term(raft.log.committed);
  const { holds, facts } = askBothHalves(
    raft,
    'read',
    (voters) => voters.filter((id) => acks.has(id)).length,
    { facts: { committedTerm, myTerm: raft.term }, isOwnTerm: committedTerm === raft.term },
  );
  return decidedBy(sound, ruleOf(raft, 'read'), facts, holds);
}

/** Whether any number of acks would satisfy the rule now. If none would, a new leader turns the read away, as in Raft. */
export function couldAnswerRead(raft: Raft): boolean {
  const { incoming } = raft.tracker.members;
  const committedTerm = raft.log.term(raft.log.committed);
  const facts = { voters: incoming.length, committedTerm, myTerm: raft.term };
  return incoming.some((_, i) => ruleSays(ruleOf(raft, 'read'), { ...facts, acks: i + 1 }));
}
