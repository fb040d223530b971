// Handles the messages that a leader receives, after step.ts has checked their term.

import { decide, holds } from '../rules/decide.ts';
import { shouldBcastCommit } from './commit.ts';
import { maybeCommit } from './commit-rule.ts';
import { checkQuorum, transferCaughtUp } from './election-rules.ts';
import { newMessage, type Message } from './message.ts';
import type { Progress } from './progress.ts';
import { proposeAsLeader } from './propose.ts';
import {
  abortTransfer,
  becomeFollower,
  ignoreTransfer,
  restartElectionTimer,
  type Raft,
} from './raft.ts';
import { confirmReads, readIndexAsLeader } from './reads.ts';
import { bcastAppend, bcastHeartbeat, sendAppend, sendAppendAggressively } from './replicate.ts';
import { send } from './send.ts';

export function stepLeader(raft: Raft, message: Message): void {
  switch (message.msgType) {
    case 'MsgBeat':
      return bcastHeartbeat(raft);
    case 'MsgCheckQuorum':
      return stepDownIfCutOff(raft);
    case 'MsgPropose':
      return proposeAsLeader(raft, message);
    case 'MsgReadIndex':
      return readIndexAsLeader(raft, message);
    case 'MsgTransferLeader':
      return transferLeader(raft, message.from);
    default:
      break;
  }
  const peer = raft.tracker.get(message.from);
  if (peer === undefined) return;
  switch (message.msgType) {
    case 'MsgAppendResponse':
      return handleAppendResponse(raft, message, peer);
    case 'MsgHeartbeatResponse':
      return handleHeartbeatResponse(raft, message, peer);
    case 'MsgSnapStatus':
      return handleSnapStatus(raft, message, peer);
    case 'MsgUnreachable':
      // Some of the appends in flight were probably lost, so the leader goes back to sending one at a time.
      if (peer.state === 'Replicate') peer.becomeProbe();
      return;
    default:
      return;
  }
}

/**
 * Records how much of the log a follower has on disk. This may complete a majority, so the leader tries to commit, and
 * then sends whatever the follower still lacks.
 */
function handleAppendResponse(raft: Raft, message: Message, peer: Progress): void {
  peer.recentActive = true;
  peer.sawCommitted(message.commit);
  if (message.reject === true) return handleRejection(raft, message, peer);
  const wasPaused = peer.isPaused();
  if (!peer.accept(message.index)) return;
  switch (peer.state) {
    case 'Probe':
      peer.becomeReplicate();
      break;
    case 'Replicate':
      peer.inflights.freeTo(message.index);
      break;
    case 'Snapshot':
      if (peer.hasSnapshot()) peer.becomeProbe();
      break;
  }
  if (maybeCommit(raft)) {
    if (shouldBcastCommit(raft)) bcastAppend(raft);
  } else if (wasPaused) {
    sendAppend(raft, peer);
  }
  sendAppendAggressively(raft, peer);
  if (raft.leadTransferee === peer.id) transferIfCaughtUp(raft, peer);
}

/** Retries a rejected append from an earlier index, to find the last entry that both logs share. */
function handleRejection(raft: Raft, message: Message, peer: Progress): void {
  const hint = message.rejectHint ?? 0;
  // The rejection includes the term of the follower's entry at `hint`. Up to that index, none of the leader's entries
  // with a higher term can match, so the leader skips them all at once.
  const probe =
    message.logTerm > 0 ? raft.log.findConflictByTerm(hint, message.logTerm).index : hint;
  if (!peer.reject(message.index, probe, message.requestSnapshot ?? 0)) return;
  if (peer.state === 'Replicate') peer.becomeProbe();
  sendAppend(raft, peer);
}

function handleHeartbeatResponse(raft: Raft, message: Message, peer: Progress): void {
  peer.sawCommitted(message.commit);
  peer.recentActive = true;
  peer.resume();
  // The follower is reachable, but the appends in flight may all have been lost. If the in-flight window is full, the
  // leader frees the oldest slot so that it can send another append.
  if (peer.state === 'Replicate' && peer.inflights.full()) peer.inflights.freeFirst();
  if (peer.matched < raft.log.lastIndex() || peer.pendingRequestSnapshot !== 0)
    sendAppend(raft, peer);
  if (message.context !== undefined) confirmReads(raft, peer.id, message.context);
}

/** Makes the leader step down unless a quorum has responded since the last check, one election timeout ago. */
function stepDownIfCutOff(raft: Raft): void {
  const { tracker } = raft;
  const hasQuorum = tracker.voterSets.every((voters) => {
    const active = voters.filter((peer) => peer.id === raft.id || peer.recentActive).length;
    return holds(checkQuorum, { active, voters: voters.length }, raft.broken);
  });
  for (const peer of tracker.peers) peer.recentActive = peer.id === raft.id;
  if (!hasQuorum) becomeFollower(raft, raft.term, 0);
}

function handleSnapStatus(raft: Raft, message: Message, peer: Progress): void {
  if (peer.state !== 'Snapshot') return;
  const failed = message.reject === true;
  if (failed) peer.snapshotFailed();
  peer.becomeProbe();
  // The leader pauses until the follower acknowledges the snapshot or, after a failure, responds to a heartbeat.
  peer.pause();
  peer.pendingRequestSnapshot = 0;
  if (raft.trace)
    raft.tell({
      type: 'raft/snapshot-reported',
      region: raft.region,
      peer: peer.id,
      status: failed ? 'Failure' : 'Finish',
    });
}

function transferLeader(raft: Raft, to: number): void {
  const peer = raft.tracker.get(to);
  if (peer === undefined) return ignoreTransfer(raft, to, 'unknown');
  if (raft.tracker.isLearner(to)) return ignoreTransfer(raft, to, 'learner');
  if (raft.leadTransferee === to) return ignoreTransfer(raft, to, 'already-running');
  abortTransfer(raft, 'superseded');
  if (to === raft.id) return ignoreTransfer(raft, to, 'already-leader');
  // The transfer is aborted unless it completes within one election timeout.
  restartElectionTimer(raft);
  raft.leadTransferee = to;
  const lastIndex = raft.log.lastIndex();
  const verdict = decide(transferCaughtUp, { matched: peer.matched, lastIndex }, raft.broken);
  if (raft.trace) raft.tell({ type: 'raft/transfer-started', region: raft.region, to, verdict });
  if (verdict.holds) sendTimeoutNow(raft, to);
  else sendAppend(raft, peer);
}

/** Tells the target of a leadership transfer to start its election, once it has the whole log. */
function transferIfCaughtUp(raft: Raft, peer: Progress): void {
  const lastIndex = raft.log.lastIndex();
  if (holds(transferCaughtUp, { matched: peer.matched, lastIndex }, raft.broken))
    sendTimeoutNow(raft, peer.id);
}

function sendTimeoutNow(raft: Raft, to: number): void {
  if (raft.trace) raft.tell({ type: 'raft/transfer-timeout-now-sent', region: raft.region, to });
  send(raft, newMessage('MsgTimeoutNow', to));
}
