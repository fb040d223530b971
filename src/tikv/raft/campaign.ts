// Starts an election and counts the votes.
//
// Unlike in raft-rs, a peer does not campaign while it has a snapshot that is not stored yet.

import { decide } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { campaignVoter, voteCountOnce } from './election-rules.ts';
import { campaignPendingConf } from './membership-rules.ts';
import { CAMPAIGN_TRANSFER, newMessage, type Draft, type Message } from './message.ts';
import { openTerm } from './propose.ts';
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  type Raft,
} from './raft.ts';
import { bcastAppend } from './replicate.ts';
import { send } from './send.ts';

type Campaign = 'pre-election' | 'election' | 'transfer';

/** Starts an election, unless this peer is already the leader or a rule forbids it. */
export function hup(raft: Raft, transfer: boolean): void {
  if (raft.role === 'Leader') return;
  const voter = decide(campaignVoter, { promotable: raft.promotable }, raft.broken);
  if (!voter.holds) return refuse(raft, voter);
  const { applied, committed } = raft.log;
  const pending = firstUnappliedConfChange(raft);
  const settled = decide(campaignPendingConf, { pending, applied, committed }, raft.broken);
  if (!settled.holds) return refuse(raft, settled);
  if (transfer) campaign(raft, 'transfer');
  else campaign(raft, raft.preVote ? 'pre-election' : 'election');
}

function refuse(raft: Raft, verdict: Verdict): void {
  if (raft.trace)
    raft.tell({ type: 'raft/campaign-refused', region: raft.region, term: raft.term, verdict });
}

/**
 * Returns the index of the first committed membership change that is not applied yet, or 0 if there is none. A snapshot
 * that is not stored yet also counts, because it too may change the members.
 */
function firstUnappliedConfChange({ log }: Raft): number {
  if (log.applied >= log.committed) return 0;
  const { snapshot } = log.unstable;
  if (snapshot !== null) return snapshot.metadata.index;
  return log.findConfChange(log.applied + 1, log.committed + 1);
}

export function campaign(raft: Raft, kind: Campaign): void {
  const pre = kind === 'pre-election';
  if (pre) becomePreCandidate(raft);
  else becomeCandidate(raft);
  // A pre-vote request carries the next term, but the peer does not advance its own term yet.
  const term = pre ? raft.term + 1 : raft.term;
  if (poll(raft, raft.id, true) !== 'Pending') return;
  const { log } = raft;
  for (const voter of raft.tracker.voters()) {
    if (voter === raft.id) continue;
    const request = newMessage(pre ? 'MsgRequestPreVote' : 'MsgRequestVote', voter);
    request.term = term;
    request.index = log.lastIndex();
    request.logTerm = log.lastTerm();
    carryCommit(raft, request);
    if (kind === 'transfer') request.context = CAMPAIGN_TRANSFER;
    send(raft, request);
  }
}

/** Adds the sender's commit index to a vote message, so that peers can learn of commits even without a leader. */
export function carryCommit({ log }: Raft, message: Draft<Message>): void {
  message.commit = log.committed;
  const term = log.term(log.committed);
  if (term > 0) message.commitTerm = term;
}

/** Counts one voter's response. If that decides the election, the candidate either wins or becomes a follower again. */
export function poll(raft: Raft, from: number, granted: boolean): 'Won' | 'Lost' | 'Pending' {
  const { tracker } = raft;
  const counted = tracker.votes.has(from);
  const verdict = decide(voteCountOnce, { from, counted }, raft.broken);
  // Record a voter's first response using the original rule. `verdict` may come from a switched-off or user-written rule,
  // and decides only whether a duplicate counts as an extra vote.
  if (voteCountOnce.holds({ from, counted })) tracker.recordVote(from, granted);
  else if (verdict.holds && granted) tracker.surplusGrants++;
  if (raft.trace) {
    const { term } = raft;
    const pre = raft.role === 'PreCandidate';
    raft.tell({
      type: 'raft/vote-received',
      region: raft.region,
      from,
      term,
      pre,
      granted,
      verdict,
    });
  }
  const result = tracker.tally();
  if (result === 'Lost') becomeFollower(raft, raft.term, 0);
  else if (result === 'Won') win(raft);
  return result;
}

export function win(raft: Raft): void {
  if (raft.role === 'PreCandidate') return campaign(raft, 'election');
  becomeLeader(raft);
  openTerm(raft);
  bcastAppend(raft);
}
