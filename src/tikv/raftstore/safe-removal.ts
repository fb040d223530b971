// Implements the rule `raftstore/safe-removal`. Suppose that a Region has two voters, A and B, and that B is removed.
// Until A has stored the fact that the removal is committed, A cannot win an election without B. If B is destroyed and
// A then loses power, the Region is stuck. So A announces the commit only after it has applied the removal, and A can
// also learn of the commit from B's tombstone.
//
// TiKV has no such guards. These cases were found in Loom, and have not been reproduced on TiKV.

import { decodeConfChange } from '../raft/conf-change.ts';
import type { Message } from '../raft/message.ts';
import { hasPendingConf, type Raft } from '../raft/raft.ts';
import { maybeCommitByVote } from '../raft/vote.ts';
import { isOn } from '../rules/decide.ts';
import { safeRemoval } from './lifecycle-rules.ts';
import type { RaftMessage } from './message.ts';
import { epochStale, type Region } from './region.ts';
import type { StaleCheck } from './stale-state.ts';

/** Returns the other voter if the Region has exactly two and `me` is one of them. Otherwise it returns null. */
function onlyOtherVoter({ peers }: Region, me: number): number | null {
  const voters = peers.filter(({ role }) => role !== 'Learner').map(({ id }) => id);
  return voters.length === 2 && voters.includes(me)
    ? (voters.find((id) => id !== me) ?? null)
    : null;
}

/**
 * Returns whether the message's commit index covers the removal of the only other voter, although the sender has not
 * applied that removal yet. The caller drops such a message, so that the other voter is not destroyed too early.
 */
export function revealsRemovalEarly(
  { from: sender, commit }: Message,
  { raft, region }: { readonly raft: Raft; readonly region: Region },
  broken: readonly string[],
): boolean {
  const { log } = raft;
  if (!hasPendingConf(raft) || commit <= log.applied) return false;
  const other = onlyOtherVoter(region, sender);
  if (other === null || !isOn(safeRemoval, broken)) return false;
  const from = Math.max(log.applied + 1, log.firstIndex());
  const entries = from > commit ? [] : (log.slice(from, commit + 1) ?? []);
  return entries
    .filter(({ entryType }) => entryType !== 'EntryNormal')
    .map(decodeConfChange)
    .flatMap((change) => ('changes' in change ? change.changes : []))
    .some(({ type, nodeId }) => type === 'RemoveNode' && nodeId === other);
}

/**
 * Handles a reply from the store where the only other voter has been destroyed. If that voter's tombstone has a higher
 * `confVer`, a membership change was committed without this peer learning of it. With two voters, every committed entry
 * is in both logs, so this peer can commit the first unapplied change in its own log. Returns whether there was such a
 * change to commit.
 */
export function learnRemoval(
  { fromPeer, toPeer, regionEpoch }: RaftMessage,
  { raft, region }: { readonly raft: Raft; readonly region: Region },
  broken: readonly string[],
): boolean {
  if (regionEpoch.confVer <= region.epoch.confVer || !isOn(safeRemoval, broken)) return false;
  if (onlyOtherVoter(region, toPeer.id) !== fromPeer.id) return false;
  const { log } = raft;
  const commit = log.findConfChange(log.applied + 1, log.lastIndex() + 1);
  if (commit <= log.committed) return false;
  maybeCommitByVote(raft, { commit, commitTerm: log.term(commit) });
  return true;
}

/** Whether PD's description of the Region proves that the peer was removed. */
export function isForgotten(
  peer: { readonly peerId: number; readonly region: Region; readonly stale: StaleCheck },
  described: Region,
  broken: readonly string[],
): boolean {
  if (epochStale(described.epoch, peer.region.epoch)) return false;
  if (described.peers.some(({ id }) => id === peer.peerId)) return false;
  return !(peer.stale.mayPredate(described) && isOn(safeRemoval, broken));
}
