// Routes a Raft message before any peer sees it. The message may go to an existing peer, create a peer, reveal that a
// peer was removed, or come from a removed peer that needs to be told so. (TiKV: raftstore/src/store/fsm/store.rs
// check_msg, maybe_create_peer; fsm/peer.rs check_msg, handle_gc_peer_msg)
//
// A replica without data stores its term and vote, so that it cannot vote twice, and if its Region merges, it stays
// until its store restarts. TiKV keeps them in memory, and after a merge the replica asks its peers and destroys
// itself.

import type { PeerId, RegionId, StoreId } from '../ids.ts';
import { newMessage, type RaftSnapshot } from '../raft/message.ts';
import { decide, isOn } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { RAFT_INIT_LOG_INDEX, RAFT_INIT_LOG_TERM, unknownRegion } from './bootstrap.ts';
import type { RegionLocalState } from './engines.ts';
import { createsPeer, type SnapshotFacts } from './lifecycle-rules.ts';
import type { RaftMessage } from './message.ts';
import { distrustLostNews, outrankTombstones } from './recovery-rules.ts';
import {
  epochStale,
  peerById,
  peerOn,
  regionsOverlap,
  type Region,
  type RegionEpoch,
} from './region.ts';
import { decodeSnapshotData } from './snapshot-data.ts';

export type MessageRoute =
  | { readonly type: 'take' | 'drop' | 'tell-gone' | 'tell-members' | 'park' }
  | { readonly type: 'destroy'; readonly why: 'told' | 'replaced' }
  | { readonly type: 'merged' | 'tell-merged'; readonly target: Region }
  | { readonly type: 'create'; readonly verdict: Verdict };

const TAKE: MessageRoute = { type: 'take' };
const DROP: MessageRoute = { type: 'drop' };
/** The store keeps the message for later, because a pending split may create its recipient. */
const PARK: MessageRoute = { type: 'park' };
const TELL_GONE: MessageRoute = { type: 'tell-gone' };
/**
 * The local peer was destroyed, so the store replies with the last members it knew. The sender can ask them whether it is
 * still a member.
 */
const TELL_MEMBERS: MessageRoute = { type: 'tell-members' };

/** Whether the message says that its receiver, or another peer, has left the Region. */
export const tellsOfRemoval = ({ isTombstone, extra }: RaftMessage): boolean =>
  isTombstone === true || extra === 'check-stale-peer-response';

/**
 * Returns whether an unsafe recovery has undone a merge. A merge destroys its source Region, so a source whose epoch is
 * later than it was at the merge must have been revived by a recovery.
 */
const isMergeUndone = (
  merged: RegionEpoch,
  source: RegionEpoch,
  broken: readonly string[],
): boolean => epochStale(merged, source) && isOn(outrankTombstones, broken);

/** Decides what to do with a message for a Region that has a peer on this store. */
export function routeToPeer(
  envelope: RaftMessage,
  region: Region,
  peer: PeerId,
  broken: readonly string[] = [],
): MessageRoute {
  const { regionEpoch, fromPeer, toPeer } = envelope;
  if (envelope.isTombstone === true) {
    const { mergeTarget: target } = envelope;
    if (target !== undefined) {
      const isValid = toPeer.id === peer && !isMergeUndone(regionEpoch, region.epoch, broken);
      return isValid ? { type: 'merged', target } : DROP;
    }
    const newer = epochStale(region.epoch, regionEpoch);
    return newer && toPeer.id === peer ? { type: 'destroy', why: 'told' } : DROP;
  }
  // A sender with an older epoch that is no longer a member has missed its removal.
  const stale = epochStale(regionEpoch, region.epoch);
  if (stale && peerOn(region, fromPeer.storeId) === undefined) return TELL_GONE;
  if (toPeer.id < peer) return DROP;
  if (toPeer.id === peer) return TAKE;
  // The message is addressed to a newer peer, which normally proves that the local peer has been replaced. A
  // `check-stale-peer` message does not prove that. Its sender may have taken the id from a tombstone, and an unsafe
  // recovery may since have discarded the newer peer.
  const isSecondhand = envelope.extra === 'check-stale-peer' && isOn(distrustLostNews, broken);
  return isSecondhand ? DROP : { type: 'destroy', why: 'replaced' };
}

/**
 * Decides what to do with a message for a Region that has no peer on this store. `stored` is the state that an earlier
 * peer left on disk, if there was one.
 */
export function routeWithoutPeer(
  envelope: RaftMessage,
  stored: RegionLocalState | null,
  here: { readonly storeId: StoreId; readonly regions: readonly Region[] },
  broken: readonly string[] = [],
): MessageRoute {
  const { regionEpoch, fromPeer, toPeer, message } = envelope;
  if (envelope.isTombstone === true) return DROP;
  const notYet = isFirstMessage(message) ? PARK : DROP;
  if (stored !== null) {
    const { region } = stored;
    if (stored.state !== 'Tombstone') return notYet;
    const target = isMergeUndone(region.epoch, regionEpoch, broken) ? undefined : stored.mergedInto;
    if (target !== undefined && peerById(region, fromPeer.id) !== undefined)
      return asksWhetherMember(envelope) ? { type: 'tell-merged', target } : DROP;
    if (epochStale(regionEpoch, region.epoch)) {
      if (peerOn(region, fromPeer.storeId) === undefined) return TELL_GONE;
      return asksWhetherMember(envelope) ? TELL_MEMBERS : DROP;
    }
    // A peer that was destroyed before it applied its removal is still listed in its tombstone, and must not be
    // recreated.
    const localPeer = peerOn(region, here.storeId);
    if (localPeer !== undefined && toPeer.id <= localPeer.id) return DROP;
  }
  const { startKey = '', endKey = '' } = envelope;
  const range = { ...unknownRegion(envelope.regionId), startKey, endKey };
  const overlaps = here.regions.filter((region) => regionsOverlap(region, range)).length;
  const facts = { message: message.msgType, commit: message.commit, overlaps };
  const verdict = decide(createsPeer, facts, broken);
  if (verdict.holds) return { type: 'create', verdict };
  return overlaps > 0 ? notYet : DROP;
}

/**
 * Returns whether the sender may be trying to find out if it is still a member. A vote request counts as such a
 * question.
 */
function asksWhetherMember({ extra, message: { msgType } }: RaftMessage): boolean {
  if (extra !== undefined) return extra === 'check-stale-peer' || extra === 'wake-up';
  return msgType === 'MsgRequestVote' || msgType === 'MsgRequestPreVote';
}

/**
 * Returns whether the message belongs to a new Region's first election, or carries its leader's first entry. (TiKV:
 * util.rs is_first_message)
 */
function isFirstMessage({ msgType, term, entries }: RaftMessage['message']): boolean {
  if (msgType === 'MsgRequestVote' || msgType === 'MsgRequestPreVote')
    return term === RAFT_INIT_LOG_TERM + 1;
  const [entry] = entries;
  return (
    msgType === 'MsgAppend' &&
    entries.length === 1 &&
    entry?.data === '' &&
    entry.index === RAFT_INIT_LOG_INDEX + 1
  );
}

/** Builds the reply that tells the sender that it was removed. `region` is the Region as this store knows it. */
export function goneMessage(envelope: RaftMessage, region: Region): RaftMessage {
  return { ...answerTo(envelope, region), isTombstone: true };
}

/** Builds the reply that lists the Region's members as of the local peer's destruction. (TiKV: MsgCheckStalePeerResponse) */
export function membersMessage(envelope: RaftMessage, region: Region): RaftMessage {
  const extra = 'check-stale-peer-response';
  return { ...answerTo(envelope, region), extra, checkPeers: region.peers };
}

function answerTo({ regionId, fromPeer, toPeer }: RaftMessage, region: Region): RaftMessage {
  return {
    type: 'raft',
    regionId,
    fromPeer: toPeer,
    toPeer: fromPeer,
    regionEpoch: region.epoch,
    message: newMessage('MsgHup', fromPeer.id),
  };
}

/**
 * Compares a snapshot with the receiving peer and with the other Regions on its store. (TiKV: fsm/peer.rs
 * check_snapshot)
 */
export function snapshotFacts(
  snapshot: RaftSnapshot,
  peer: { readonly regionId: RegionId; readonly peerId: PeerId; readonly region: Region },
  regions: readonly Region[],
  sourcesUnder: (snapshot: Region) => readonly { readonly regionId: RegionId }[] = () => [],
): SnapshotFacts {
  const { region } = decodeSnapshotData(snapshot.data);
  const replaced = [peer, ...sourcesUnder(region)].map(({ regionId }) => regionId);
  const others = regions.filter(({ id }) => !replaced.includes(id));
  return {
    member: region.peers.some(({ id }) => id === peer.peerId),
    stale: epochStale(region.epoch, peer.region.epoch),
    overlaps: others.filter((other) => regionsOverlap(other, region)).length,
  };
}

/**
 * Returns whether this message can create a peer on a store that does not know the Region. (TiKV: util.rs
 * is_initial_msg)
 */
export function isInitialMessage(message: RaftMessage['message']): boolean {
  const { msgType } = message;
  if (msgType === 'MsgRequestVote' || msgType === 'MsgRequestPreVote') return true;
  return msgType === 'MsgHeartbeat' && message.commit === 0;
}
