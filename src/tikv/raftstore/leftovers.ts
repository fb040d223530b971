// Finds replicas that no leader will ever remove, because their Region no longer exists. A store discovers them by
// asking PD after a long time without a leader. PD's side is in pd/leftovers.ts.

import { holds, isOn } from '../rules/decide.ts';
import { dropLeftovers, dropUnusedPeers } from './lifecycle-rules.ts';
import type { PeerFsm } from './peer.ts';
import { peerById, type Region } from './region.ts';

/**
 * Returns whether the store may destroy this peer based on what PD says about its Region. PD's reply can arrive late,
 * so this checks that the peer has not heard from a leader since it asked. The peer must also not be a forced leader,
 * or be in the middle of a snapshot, split, merge or membership change.
 */
const isAbandoned = (peer: PeerFsm): boolean =>
  peer.stale.hasAskedPd &&
  peer.force === null &&
  peer.settled &&
  !peer.installing &&
  peer.raw.raft.log.unstable.snapshot === null;

/** Returns whether a replica with data may be destroyed if PD confirms that newer Regions hold its keys. */
export const mayBeLeftover = (peer: PeerFsm, broken: readonly string[]): boolean =>
  isOn(dropLeftovers, broken) && peer.storage.initialized && isAbandoned(peer);

/** Returns whether an empty peer can be dropped. `described` is PD's view of the Region, or null if PD has none. */
export function isUnused(
  peer: PeerFsm,
  described: Region | null,
  broken: readonly string[],
): boolean {
  if (!isAbandoned(peer)) return false;
  const { initialized } = peer.storage;
  const isListed = described !== null && peerById(described, peer.peerId) !== undefined;
  const isWriting = peer.lastWrite !== undefined;
  return holds(dropUnusedPeers, { initialized, isListed, isWriting }, broken);
}
