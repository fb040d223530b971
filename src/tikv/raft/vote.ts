// Handles vote requests, and advances the commit index when a vote message reports a higher one.

import { decide } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { carryCommit } from './campaign.ts';
import { maybeCommitAt } from './commit-rule.ts';
import { voteLog, voteOnce, votePriority } from './election-rules.ts';
import { newMessage, type Message } from './message.ts';
import { becomeFollower, restartElectionTimer, type Raft } from './raft.ts';
import { send } from './send.ts';

/** Grants a vote or a pre-vote if all three voting rules allow it, and responds to the candidate either way. */
export function handleVoteRequest(raft: Raft, message: Message): void {
  const pre = message.msgType === 'MsgRequestPreVote';
  const verdicts = askVoteRules(raft, message, pre);
  const granted = verdicts.every(({ holds }) => holds);
  if (raft.trace) {
    const { from: candidate, term } = message;
    raft.tell({ type: 'raft/voted', region: raft.region, candidate, term, pre, granted, verdicts });
  }
  const type = pre ? 'MsgRequestPreVoteResponse' : 'MsgRequestVoteResponse';
  const answer = newMessage(type, message.from);
  if (granted) {
    // The response repeats the request's term, because a pre-vote is granted for a term that the voter has not
    // entered.
    answer.term = message.term;
    send(raft, answer);
    if (pre) return;
    raft.vote = message.from;
    restartElectionTimer(raft);
  } else {
    answer.term = raft.term;
    answer.reject = true;
    carryCommit(raft, answer);
    send(raft, answer);
    maybeCommitByVote(raft, message);
  }
}

function askVoteRules(raft: Raft, message: Message, pre: boolean): Verdict[] {
  const { log, broken } = raft;
  const { index, priority = 0 } = message;
  const myIndex = log.lastIndex();
  const request = {
    candidate: message.from,
    vote: raft.vote,
    leader: raft.leaderId,
    pre,
    term: raft.term,
    messageTerm: message.term,
    longerLog: index > myIndex,
  };
  return [
    decide(voteOnce, request, broken),
    decide(voteLog, { term: message.logTerm, index, myTerm: log.lastTerm(), myIndex }, broken),
    decide(votePriority, { priority, mine: raft.priority, index, myIndex }, broken),
  ];
}

/** Vote requests and rejections carry their sender's commit index. A peer that has that entry can commit it too. */
export function maybeCommitByVote(
  raft: Raft,
  { commit, commitTerm }: Pick<Message, 'commit' | 'commitTerm'>,
): void {
  if (commit === 0 || !commitTerm || raft.role === 'Leader') return;
  const before = raft.log.committed;
  if (!maybeCommitAt(raft, { index: commit, term: commitTerm, by: 'vote' })) return;
  if (raft.role !== 'Candidate' && raft.role !== 'PreCandidate') return;
  // If the newly committed entries include a membership change, this candidate may be asking an outdated set of voters.
  // It gives up the election, and can start another after it has applied the change.
  if (raft.log.findConfChange(before + 1, raft.log.committed + 1) !== 0)
    becomeFollower(raft, raft.term, 0);
}
