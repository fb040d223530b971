// Decides whether to admit a request. It runs TiKV's checks in TiKV's order, and a rejection includes what the client
// needs to correct its cache. (TiKV: fsm/peer.rs pre_propose_raft_command, collect_sibling_region)

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId, StoreId } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import type { RegionError, RequestContext } from './message.ts';
import type { PeerFsm } from './peer.ts';
import type { Region } from './region.ts';
import { epochCurrent, leaderOnly, termRecent } from './rules.ts';

export type Admission =
  | { readonly ok: true; readonly peer: PeerFsm }
  | { readonly ok: false; readonly error: RegionError };

interface AdmittingStore {
  readonly storeId: StoreId;
  readonly peers: ReadonlyMap<RegionId, PeerFsm>;
  readonly broken: readonly string[];
  readonly rightDerive: boolean;
}

/**
 * Returns the peer that may handle the request, or the error for the client. A stale read skips the checks for
 * leadership, snapshots and merges, because the replica's safe-ts protects it instead.
 */
export function admit(
  context: RequestContext,
  store: AdmittingStore,
  isStaleRead: boolean,
): Admission {
  const { regionId } = context;
  const reject = (error: RegionError): Admission => ({ ok: false, error });
  if (context.peer.storeId !== store.storeId)
    return reject({
      type: 'StoreNotMatch',
      requested: context.peer.storeId,
      actual: store.storeId,
    });
  const peer = store.peers.get(regionId);
  if (peer === undefined) return reject({ type: 'RegionNotFound', regionId });
  if (context.peer.id !== peer.peerId)
    return reject({ type: 'MismatchPeerId', requested: context.peer.id, actual: peer.peerId });
  const { broken } = store;
  const { isLeader, term, region } = peer;
  const isReplicaRead = context.read === 'replica';
  if (!holds(leaderOnly, { isLeader, isReplicaRead, isStaleRead }, broken)) {
    peer.wakeRegion();
    return reject({ type: 'NotLeader', regionId, leader: peer.leader });
  }
  if (peer.force !== null) return reject({ type: 'RecoveryInProgress', regionId });
  if (!peer.storage.initialized) return reject({ type: 'RegionNotInitialized', regionId });
  if (peer.installing && !isStaleRead)
    return reject({ type: 'ServerIsBusy', reason: 'a snapshot is being installed', backoffMs: 0 });
  if (!holds(termRecent, { known: context.term, term }, broken))
    return reject({ type: 'StaleCommand' });
  const { version } = context.regionEpoch;
  if (!holds(epochCurrent, { version, currentVersion: region.epoch.version }, broken))
    return reject({ type: 'EpochNotMatch', currentRegions: withSiblings(region, version, store) });
  if (peer.merge.isFrozen && !isStaleRead)
    return reject({ type: 'ProposalInMergingMode', regionId });
  return { ok: true, peer };
}

/** An EpochNotMatch error describes at most this many neighboring Regions. */
const SIBLINGS_MAX = 10;

/**
 * Returns the Region, followed by the neighbors that were split off from it since the client's `version`. The client
 * can update its cache from this list without asking PD.
 */
function withSiblings(region: Region, version: number, store: AdmittingStore): Region[] {
  const found = [region];
  let newest = region.epoch.version;
  let missing = newest - version;
  if (missing <= 0) return found;
  const others = [...store.peers.values()].map((peer) => peer.region).filter(isKnown);
  const siblings = store.rightDerive
    ? others
        .filter(({ startKey }) => startKey < region.startKey)
        .toSorted(byStart)
        .toReversed()
    : others.filter(({ startKey }) => startKey > region.startKey).toSorted(byStart);
  for (const each of siblings.slice(0, SIBLINGS_MAX)) {
    found.push(each);
    missing -= 1;
    // This neighbor may itself have been split again, in which case there are more Regions to find.
    if (each.epoch.version > newest) {
      missing += each.epoch.version - newest;
      newest = each.epoch.version;
    }
    if (missing === 0) break;
  }
  return found;
}

const byStart = (a: { startKey: Bytes }, b: { startKey: Bytes }) =>
  a.startKey < b.startKey ? -1 : 1;

/** Returns false for the placeholder Region of a peer that has not received its first snapshot yet. */
export const isKnown = (region: Region): boolean => region.peers.length > 0;
