// Serves linearizable reads without a log entry. The leader notes its commit index, confirms with a round of
// heartbeats that it still leads, and then returns that index.

import type { Bytes } from '../../base/bytes.ts';
import { decide, holds, isOn } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { newMessage, type Message } from './message.ts';
import { isMajority } from './quorum.ts';
import { reportDroppedRead, type Raft } from './raft.ts';
import { readContext } from './read-only.ts';
import { readIndexOwnTerm, readIndexQuorum, readsByPeer } from './read-rules.ts';
import { bcastHeartbeatWith } from './replicate.ts';
import { send } from './send.ts';
import { couldAnswerRead, isWritten, mayAnswerRead } from './written.ts';

/**
 * Starts a read at the current commit index. It waits for a round of heartbeats, unless the leader is the only voter
 * or relies on its lease.
 */
export function readIndexAsLeader(raft: Raft, request: Message): void {
  if (!knowsCommitIndex(raft)) return reportDroppedRead(raft, request, 'own-term');
  const { committed } = raft.log;
  const ctx = readContext(request);
  const from = request.from || raft.id;
  if (raft.trace)
    raft.tell({
      type: 'raft/read-index-requested',
      region: raft.region,
      from,
      ctx,
      index: committed,
    });
  const by = confirmationMethod(raft);
  const { incoming } = raft.tracker.members;
  const facts = {
    by,
    acks: 1,
    voterAcks: incoming.includes(raft.id) ? 1 : 0,
    voters: incoming.length,
    awaitsOldVoters: raft.tracker.isJoint(),
  } as const;
  const verdict = decide(readIndexQuorum, facts, raft.broken);
  const usesWrittenRule = isWritten(raft, 'read') && by !== 'lease';
  const confirmed = usesWrittenRule ? mayAnswerRead(raft, new Set([raft.id]), verdict) : verdict;
  if (confirmed.holds) return answer(raft, { request, index: committed }, confirmed);
  const asker = isOn(readsByPeer, raft.broken) ? from : 0;
  bcastHeartbeatWith(raft, raft.readOnly.add(request, committed, raft.id, asker));
}

function confirmationMethod(raft: Raft): 'alone' | 'lease' | 'acks' {
  if (raft.tracker.isAlone(raft.id)) return 'alone';
  // A lease can be trusted only if the quorum check makes an isolated leader step down.
  return raft.readOnlyOption === 'LeaseBased' && raft.checkQuorum ? 'lease' : 'acks';
}

/** Returns true if the leader may assume that its commit index covers every write acknowledged so far. */
function knowsCommitIndex(raft: Raft): boolean {
  const { log, term } = raft;
  const facts = { term, committed: log.committed, committedTerm: log.term(log.committed) };
  if (readIndexOwnTerm.holds(facts)) return true;
  // Correct Raft would drop the read here, but a switched-off or user-written rule may let it through. The original rule
  // is checked first, so that such a change can never drop a read that Raft allows.
  return readsEarly(raft) || holds(readIndexOwnTerm, facts, raft.broken);
}

/**
 * Records that `from` responded to the heartbeat with this token. Once a quorum has responded, the leader answers the
 * read that the token identifies, and all earlier reads.
 */
export function confirmReads(raft: Raft, from: number, token: Bytes): void {
  const acks = raft.readOnly.acknowledge(from, token);
  if (acks === null) return;
  const { incoming, outgoing } = raft.tracker.members;
  const hasConfirmed = (id: number): boolean => acks.has(id);
  const facts = {
    by: 'acks',
    acks: acks.size,
    voterAcks: incoming.filter(hasConfirmed).length,
    voters: incoming.length,
    awaitsOldVoters: !isMajority(outgoing, hasConfirmed),
  } as const;
  const verdict = decide(readIndexQuorum, facts, raft.broken);
  const usesWrittenRule = isWritten(raft, 'read');
  const confirmed = usesWrittenRule ? mayAnswerRead(raft, acks, verdict) : verdict;
  if (!confirmed.holds) return;
  for (const read of raft.readOnly.advance(token)) {
    // A student's rule can admit a read before the leader's first commit in its term, when the commit index may be
    // outdated. Such a read uses the current commit index, which the rule has just approved, instead of the one recorded
    // when the read arrived.
    const isEarly = usesWrittenRule && read.index <= raft.inheritedIndex;
    answer(raft, isEarly ? { ...read, index: raft.log.committed } : read, confirmed);
  }
}

/** Delivers a read index. A local read gets it in the next Ready, and a follower's read gets it in a message. */
function answer(
  raft: Raft,
  { request, index }: { request: Message; index: number },
  verdict: Verdict,
): void {
  const ctx = readContext(request);
  const from = request.from || raft.id;
  if (raft.trace)
    raft.tell({
      type: 'raft/read-index-confirmed',
      region: raft.region,
      from,
      ctx,
      index,
      verdict,
    });
  if (from === raft.id) {
    raft.readStates.push({ index, requestCtx: ctx });
    return;
  }
  const response = newMessage('MsgReadIndexResp', from);
  response.index = index;
  response.entries = request.entries;
  send(raft, response);
}

/** Returns true if a student's rule could answer a read even before the leader has committed an entry of its term. */
export const readsEarly = (raft: Raft): boolean => isWritten(raft, 'read') && couldAnswerRead(raft);
