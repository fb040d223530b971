// Fills in a message's sender and term, and puts it into the outbox for the next Ready.

import { pushed } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { Draft, Message } from './message.ts';
import type { Raft } from './raft.ts';

export function send(raft: Raft, message: Draft<Message>): void {
  if (message.from === 0) message.from = raft.id;
  switch (message.msgType) {
    case 'MsgRequestVote':
    case 'MsgRequestPreVote':
      assert(message.term !== 0, 'a vote request names its term');
      if (raft.priority !== 0) message.priority = raft.priority;
      break;
    case 'MsgRequestVoteResponse':
    case 'MsgRequestPreVoteResponse':
      assert(message.term !== 0, 'a vote names its term');
      break;
    // These are client requests that a follower forwards. They carry no term, because any leader may handle them.
    case 'MsgPropose':
    case 'MsgReadIndex':
      message.term = 0;
      break;
    default:
      if (message.term === 0) message.term = raft.term;
  }
  raft.msgs = pushed(raft.msgs, message);
}
