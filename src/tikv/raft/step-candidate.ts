// Handles the messages that a candidate or pre-candidate receives, after step.ts has checked their term.

import { poll } from './campaign.ts';
import { handleAppend, handleHeartbeat, handleSnapshot } from './follow.ts';
import type { Message } from './message.ts';
import { dropProposal } from './propose.ts';
import { becomeFollower, reportDroppedRead, type Raft } from './raft.ts';
import { maybeCommitByVote } from './vote.ts';

export function stepCandidate(raft: Raft, message: Message): void {
  switch (message.msgType) {
    case 'MsgPropose':
      return dropProposal(raft, 'candidate');
    // A message from a leader shows that this term's election is over, so the candidate becomes a follower.
    case 'MsgAppend':
      becomeFollower(raft, message.term, message.from);
      return handleAppend(raft, message);
    case 'MsgHeartbeat':
      becomeFollower(raft, message.term, message.from);
      return handleHeartbeat(raft, message);
    case 'MsgSnapshot':
      becomeFollower(raft, message.term, message.from);
      return handleSnapshot(raft, message);
    case 'MsgRequestPreVoteResponse':
      return raft.role === 'PreCandidate' ? takeVote(raft, message) : undefined;
    case 'MsgRequestVoteResponse':
      return raft.role === 'Candidate' ? takeVote(raft, message) : undefined;
    case 'MsgReadIndex':
      return reportDroppedRead(raft, message, 'not-leader');
    default:
      return;
  }
}

function takeVote(raft: Raft, message: Message): void {
  poll(raft, message.from, message.reject !== true);
  maybeCommitByVote(raft, message);
}
