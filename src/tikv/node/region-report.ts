// A Region's heartbeat to PD, and the changes that make a leader send one immediately. (TiKV: fsm/peer.rs heartbeat_pd)

import { SECOND, type PeerId } from '../ids.ts';
import type { RegionHeartbeat } from '../pd/message.ts';
import type { RegionEpoch } from '../raftstore/region.ts';
import type { Counted } from './region-watch.ts';
import type { PeerFsm } from '../raftstore/peer.ts';

/** What was last reported to PD about a Region. */
export interface Report {
  readonly term: number;
  readonly epoch: RegionEpoch;
  readonly pending: readonly PeerId[];
}

export const reportOf = ({ term, region: { epoch }, behind }: PeerFsm): Report => ({
  term,
  epoch,
  pending: behind.map(({ id }) => id),
});

/**
 * Returns whether there is a new leader, a new epoch or a peer that has caught up, any of which PD may be waiting for.
 * (any_new_peer_catch_up)
 */
export const needsImmediateHeartbeat = (before: Report | undefined, now: PeerFsm): boolean =>
  before === undefined ||
  before.term !== now.term ||
  before.epoch.confVer !== now.region.epoch.confVer ||
  before.epoch.version !== now.region.epoch.version ||
  before.pending.some((id) => !now.behind.some((peer) => peer.id === id));

/** Builds the Region heartbeat that a leader sends to PD. */
export const regionHeartbeatOf = (peer: PeerFsm, counted: Counted): RegionHeartbeat => ({
  region: peer.region,
  leader: peer.me,
  term: peer.term,
  pendingPeers: peer.behind,
  downPeers: peer.down.map((each) => ({
    peer: each.peer,
    downSeconds: Math.floor(each.silence / SECOND),
  })),
  ...counted,
  // Report at least 1, because a size of 0 means "unknown". (kvproto: pdpb.RegionHeartbeatRequest)
  approximateSize: Math.max(1, peer.stats.bytes),
  approximateKeys: peer.stats.versions,
});
