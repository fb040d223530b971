// Applies membership changes. A change takes effect on each peer when that peer applies its log entry.

import { decide } from '../rules/decide.ts';
import { enterJoint, leaveJoint, simpleChange, type Change } from './configuration.ts';
import { asV2, entersJoint, leavesJoint, type ConfChange } from './conf-change.ts';
import { maybeCommit } from './commit-rule.ts';
import { confOneVoter } from './membership-rules.ts';
import type { ConfState } from './message.ts';
import { abortTransfer, type Raft } from './raft.ts';
import { confirmReads } from './reads.ts';
import { bcastAppend, maybeSendAppend } from './replicate.ts';

export function applyConfChange(raft: Raft, change: ConfChange): ConfState {
  raft.tracker.apply(nextMembership(raft, change), raft.log.lastIndex());
  return postConfChange(raft);
}

function nextMembership(raft: Raft, change: ConfChange): Change {
  const { members } = raft.tracker;
  const v2 = asV2(change);
  if (leavesJoint(v2)) return leaveJoint(members);
  const joint = entersJoint(v2);
  const { length: changes } = v2.changes;
  const atOnce = decide(confOneVoter, { changes, joint: joint !== null }, raft.broken);
  if (joint === null) return simpleChange(members, v2.changes);
  return atOnce.holds
    ? simpleChange(members, v2.changes, true)
    : enterJoint(members, v2.changes, joint.autoLeave);
}

/** Updates the peer after its membership has changed. A leader rechecks everything that was waiting for a quorum. */
export function postConfChange(raft: Raft): ConfState {
  const { tracker } = raft;
  const confState = tracker.confState();
  raft.promotable = tracker.isVoter(raft.id);
  if (raft.trace) raft.tell({ type: 'raft/conf-changed', region: raft.region, confState });
  if (raft.role !== 'Leader' || confState.voters.length === 0) return confState;
  // A leader that is no longer a voter keeps its role for now, and skips the steps below.
  if (!raft.promotable) return confState;
  if (maybeCommit(raft)) {
    // Under the new membership, more entries have reached a quorum. The leader announces the new commit index.
    bcastAppend(raft);
  } else {
    // The leader contacts new peers right away, instead of waiting for the next heartbeat.
    for (const peer of tracker.peers) if (peer.id !== raft.id) maybeSendAppend(raft, peer, false);
  }
  const waiting = raft.readOnly.lastPendingToken();
  if (waiting !== null) confirmReads(raft, raft.id, waiting);
  if (raft.leadTransferee !== 0 && !tracker.isVoter(raft.leadTransferee))
    abortTransfer(raft, 'removed');
  return confState;
}
