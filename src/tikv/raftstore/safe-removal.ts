// A destroyed peer never comes back, so destroying it must not leave its Region stuck. (Rule `raftstore/safe-removal`)
//
// When one of two voters is removed, the other needs its vote until it knows that the change is committed. A power loss
// can make it forget that, or come before it hears it.

import { decodeConfChange } from '../raft/conf-change.ts';
import type { Message } from '../raft/message.ts';
import { hasPendingConf, type Raft } from '../raft/raft.ts';
import { maybeCommitByVote } from '../raft/vote.ts';
import { isOn } from '../rules/decide.ts';
import { safeRemoval } from './lifecycle-rules.ts';
import type { RaftMessage } from './message.ts';
import { epochStale, type Region } from './region.ts';
import type { StaleCheck } from './stale-state.ts';

/** Null unless the Region has exactly two voters, and `me` is one of them. */
function onlyOtherVoter({ peers }: Region, me: number): number | null {
  const voters = peers.filter(({ role }) => role !== 'Learner').map(({ id }) => id);
  return voters.length === 2 && voters.includes(me)
    ? (voters.find((id) => id !== me) ?? null)
    : null;
}

/** Whether the message would tell of the other voter's removal before the sender has stored it. Such a message is dropped. */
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
 * The other voter's tombstone answers with a later configuration, so the next membership change was committed. With two
 * voters nothing commits without this peer, so that change is the first in its log that it has not applied. Returns whether
 * it has now committed it.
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
