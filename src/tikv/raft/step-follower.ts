// Handles the messages that a follower receives, after step.ts has checked their term.

import { hup } from './campaign.ts';
import { maybeCommitAt } from './commit-rule.ts';
import { handleAppend, handleHeartbeat, handleSnapshot } from './follow.ts';
import { redraft, type Message } from './message.ts';
import { dropProposal } from './propose.ts';
import { ignoreTransfer, reportDroppedRead, restartElectionTimer, type Raft } from './raft.ts';
import { readContext } from './read-only.ts';
import { send } from './send.ts';

export function stepFollower(raft: Raft, message: Message): void {
  switch (message.msgType) {
    case 'MsgAppend':
      noteLeaderContact(raft, message);
      return handleAppend(raft, message);
    case 'MsgHeartbeat':
      noteLeaderContact(raft, message);
      return handleHeartbeat(raft, message);
    case 'MsgSnapshot':
      noteLeaderContact(raft, message);
      return handleSnapshot(raft, message);
    case 'MsgPropose':
      if (raft.leaderId === 0) return dropProposal(raft, 'no-leader');
      if (raft.settings.disableProposalForwarding) return dropProposal(raft, 'forwarding-disabled');
      return forward(raft, message);
    case 'MsgTransferLeader':
      if (raft.leaderId !== 0) return forward(raft, message);
      return ignoreTransfer(raft, message.from, 'no-leader');
    case 'MsgTimeoutNow':
      // The leader has asked this peer to take over, so it skips the pre-vote.
      return hup(raft, true);
    case 'MsgReadIndex':
      if (raft.leaderId !== 0) return forward(raft, message);
      return reportDroppedRead(raft, message, 'no-leader');
    case 'MsgReadIndexResp':
      return takeReadIndex(raft, message);
    default:
      return;
  }
}

function noteLeaderContact(raft: Raft, message: Message): void {
  restartElectionTimer(raft);
  raft.leaderId = message.from;
}

function forward(raft: Raft, message: Message): void {
  const copy = redraft(message);
  copy.to = raft.leaderId;
  copy.term = 0;
  send(raft, copy);
}

function takeReadIndex(raft: Raft, message: Message): void {
  if (message.entries.length !== 1) return;
  const { index, term } = message;
  raft.readStates.push({ index, requestCtx: readContext(message) });
  // The follower can commit up to this index, because a leader responds only when the entry there is committed and
  // from its own term.
  maybeCommitAt(raft, { index, term, by: 'read-index' });
}
