// Replicas that nobody will ever tell of their removal, because their Region no longer exists. They find out when they
// ask PD after a long time without a leader. pd/leftovers.ts has PD's side.

import { decide, isOn } from '../rules/decide.ts';
import { dropLeftovers, dropUnusedPeers } from './lifecycle-rules.ts';
import type { PeerFsm } from './peer.ts';
import { peerById, type Region } from './region.ts';

/** PD's answer may be late, so the peer must still be without a leader, and have no change on its way to the disk. */
const isAbandoned = (peer: PeerFsm): boolean =>
  peer.stale.hasAskedPd &&
  peer.force === null &&
  peer.settled &&
  !peer.installing &&
  peer.raw.raft.log.unstable.snapshot === null;

/** Whether a replica with data may go once PD names the Regions that hold its keys. */
export const mayBeLeftover = (peer: PeerFsm, broken: readonly string[]): boolean =>
  isOn(dropLeftovers, broken) && peer.storage.initialized && isAbandoned(peer);

/** Whether a peer holds nothing but a vote that is on the disk, and is not in PD's description, if there is one. */
export function isUnused(
  peer: PeerFsm,
  described: Region | null,
  broken: readonly string[],
): boolean {
  if (!isAbandoned(peer)) return false;
  const { initialized } = peer.storage;
  const isListed = described !== null && peerById(described, peer.peerId) !== undefined;
  const isWriting = peer.lastWrite !== undefined;
  return decide(dropUnusedPeers, { initialized, isListed, isWriting }, broken).holds;
}
