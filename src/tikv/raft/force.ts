// Lets a peer lead without a quorum during unsafe recovery. The host decides whose votes and logs are enough.
// (TiKV: fsm/peer.rs on_enter_force_leader, peer.rs maybe_force_forward_commit_index)

import { campaign, win } from './campaign.ts';
import { commitTo } from './commit-rule.ts';
import { restore } from './follow.ts';
import type { RaftSnapshot } from './message.ts';
import { becomeFollower, type Raft } from './raft.ts';
import { bcastAppend } from './replicate.ts';

/** Replaces the log with a snapshot that did not come from a leader. */
export function restoreByForce(raft: Raft, snapshot: RaftSnapshot): void {
  becomeFollower(raft, raft.term, 0);
  restore(raft, snapshot);
}

/** Starts an election in a new term higher than `above`, even on a learner. It skips the pre-vote, which could never succeed. */
export function campaignByForce(raft: Raft, above: number): void {
  if (raft.role === 'Leader' || raft.term < above)
    becomeFollower(raft, Math.max(raft.term, above), 0);
  campaign(raft, 'election');
}

export function leadByForce(raft: Raft): void {
  raft.checkQuorum = false;
  win(raft);
}

/**
 * Commits the entries that this peer and all of `others` have on disk, but only if the last such entry is from the
 * current term and its index is at least `minIndex`.
 */
export function commitByForce(raft: Raft, others: readonly number[], minIndex: number): void {
  const { log, tracker } = raft;
  const index = Math.min(log.persisted, ...others.map((id) => tracker.indexOf(id)));
  if (index < minIndex || index <= log.committed || log.term(index) !== raft.term) return;
  commitTo(raft, index, 'force');
  bcastAppend(raft);
}
