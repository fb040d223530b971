// The entry point for every Raft message. It checks the message's term first, and then passes the message to the
// handler for votes or for the peer's role. A higher term usually turns the peer into a follower, and a message from
// a lower term is dropped.

import { decide, holds } from '../rules/decide.ts';
import { hup } from './campaign.ts';
import { higherTerm, voteStickiness } from './election-rules.ts';
import { CAMPAIGN_TRANSFER, newMessage, type Message } from './message.ts';
import { becomeFollower, type Raft } from './raft.ts';
import { appendTerm } from './replication-rules.ts';
import { send } from './send.ts';
import { stepCandidate } from './step-candidate.ts';
import { stepFollower } from './step-follower.ts';
import { stepLeader } from './step-leader.ts';
import { handleVoteRequest } from './vote.ts';
import { isWritten, overrideTermCheck } from './written.ts';

/** Handles one message. Throws a RaftError if the message is a proposal that has to be dropped. */
export function step(raft: Raft, message: Message): void {
  if (!checkTerm(raft, message)) return;
  switch (message.msgType) {
    case 'MsgHup':
      return hup(raft, false);
    case 'MsgRequestVote':
    case 'MsgRequestPreVote':
      return handleVoteRequest(raft, message);
    default:
      break;
  }
  switch (raft.role) {
    case 'Follower':
      return stepFollower(raft, message);
    case 'Candidate':
    case 'PreCandidate':
      return stepCandidate(raft, message);
    case 'Leader':
      return stepLeader(raft, message);
  }
}

/** Compares the message's term with the peer's own. Returns true if the peer should go on to handle the message. */
function checkTerm(raft: Raft, message: Message): boolean {
  if (message.msgType === 'MsgAppend' && isWritten(raft, 'accept')) {
    const accepted = overrideTermCheck(raft, message);
    if (accepted !== null) return accepted;
  }
  // Proposals, reads and messages from the peer to itself have no term.
  if (message.term === raft.term || message.term === 0) return true;
  const isHigher = holds(higherTerm, { messageTerm: message.term, term: raft.term }, raft.broken);
  return isHigher ? enterTerm(raft, message) : handleStale(raft, message);
}

/**
 * Reacts to a message from a higher term, usually by becoming a follower. Returns false if the message must be
 * ignored.
 */
function enterTerm(raft: Raft, message: Message): boolean {
  switch (message.msgType) {
    case 'MsgRequestVote':
      if (ignoresVoteRequest(raft, message)) return false;
      becomeFollower(raft, message.term, 0);
      return true;
    case 'MsgRequestPreVote':
      return !ignoresVoteRequest(raft, message);
    case 'MsgRequestPreVoteResponse':
      // A granted pre-vote only repeats the term that this peer proposed. A rejection carries the voter's real term,
      // so this peer must adopt it.
      if (message.reject === true) becomeFollower(raft, message.term, 0);
      return true;
    case 'MsgAppend':
    case 'MsgHeartbeat':
    case 'MsgSnapshot':
      becomeFollower(raft, message.term, message.from);
      return true;
    default:
      becomeFollower(raft, message.term, 0);
      return true;
  }
}

/** Returns true if the peer ignores this vote request because it has recently heard from a leader. */
function ignoresVoteRequest(raft: Raft, message: Message): boolean {
  const facts = {
    checkQuorum: raft.checkQuorum,
    leader: raft.leaderId,
    electionElapsed: raft.electionElapsed,
    electionTick: raft.settings.electionTick,
    transfer: message.context === CAMPAIGN_TRANSFER,
  };
  const verdict = decide(voteStickiness, facts, raft.broken);
  if (!verdict.holds && raft.trace) {
    raft.tell({
      type: 'raft/vote-ignored',
      region: raft.region,
      candidate: message.from,
      term: message.term,
      pre: message.msgType === 'MsgRequestPreVote',
      verdict,
    });
  }
  return !verdict.holds;
}

/**
 * Handles a message from an older term. Returns false to drop it, or true for an append that a switched-off or
 * user-written rule accepts.
 */
function handleStale(raft: Raft, message: Message): boolean {
  const { msgType } = message;
  let answered = false;
  if (msgType === 'MsgAppend' || msgType === 'MsgHeartbeat') {
    const { term: messageTerm } = message;
    const taken = decide(appendTerm, { messageTerm, term: raft.term }, raft.broken);
    if (taken.holds && msgType === 'MsgAppend' && raft.role === 'Follower') return true;
    // This peer may have raised its term while it was cut off. With check-quorum or pre-vote, its vote requests do not
    // make the leader adopt that term, so the peer could never rejoin. This response carries the higher term, which
    // makes the leader step down.
    answered = raft.checkQuorum || raft.preVote;
    if (answered) send(raft, newMessage('MsgAppendResponse', message.from));
  } else if (msgType === 'MsgRequestPreVote') {
    const refusal = newMessage('MsgRequestPreVoteResponse', message.from);
    refusal.term = raft.term;
    refusal.reject = true;
    send(raft, refusal);
    answered = true;
  }
  if (raft.trace) {
    raft.tell({
      type: 'raft/stale-ignored',
      region: raft.region,
      from: message.from,
      message: msgType,
      messageTerm: message.term,
      term: raft.term,
      answered,
    });
  }
  return false;
}
