// Computes the statistics that a store reports to PD. (TiKV: pdpb.StoreStats, worker/pd.rs handle_store_heartbeat)

import type { DiskFullness } from './message.ts';
import type { PeerFsm } from './peer.ts';

/**
 * The maximum percentage of free space at each usage level. TiKV considers a disk almost full when only its 5% reserve is
 * left.
 */
const FREE_PERCENT: Readonly<Record<DiskFullness, number>> = {
  Normal: 100,
  AlmostFull: 5,
  AlreadyFull: 0,
};

interface Disk {
  /** The configured capacity in bytes. 0 means the whole disk, whose size is unknown until it fills up. */
  readonly capacity: number;
  readonly usage: DiskFullness;
}

export function statsOf(all: Iterable<PeerFsm>, { capacity, usage }: Disk, arriving: number) {
  const peers = [...all];
  const usedBytes = peers.reduce((bytes, peer) => bytes + peer.stats.bytes, 0);
  const capacityBytes = capacity > 0 || usage === 'Normal' ? capacity : Math.max(1, usedBytes);
  const freeBytes = Math.floor((capacityBytes * FREE_PERCENT[usage]) / 100);
  return {
    regionCount: peers.length,
    leaderCount: peers.filter((peer) => peer.isLeader).length,
    usedBytes,
    capacityBytes,
    availableBytes: Math.max(0, Math.min(freeBytes, capacityBytes - usedBytes)),
    sendingSnapCount: peers.reduce((count, peer) => count + peer.sendingSnapshots, 0),
    receivingSnapCount: arriving + peers.filter((peer) => peer.installing).length,
  };
}
