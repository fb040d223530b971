// Defines Regions, peers and epochs, which are the metadata that TiKV keeps for each range of keys. (kvproto:
// metapb.proto; TiKV: raftstore/src/store/util.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { PeerId, RegionId, StoreId } from '../ids.ts';

export type PeerRole = 'Voter' | 'Learner' | 'IncomingVoter' | 'DemotingVoter';

/** A replica of a Region. Its id is unique in the cluster and never used again. */
export interface Peer {
  readonly id: PeerId;
  readonly storeId: StoreId;
  readonly role: PeerRole;
}

/** `confVer` increases with each membership change, and `version` with each split or merge. */
export interface RegionEpoch {
  readonly confVer: number;
  readonly version: number;
}

/**
 * A range of keys and the peers that replicate it. The bounds are encoded keys, and an empty `endKey` means no upper
 * bound.
 */
export interface Region {
  readonly id: RegionId;
  readonly startKey: Bytes;
  readonly endKey: Bytes;
  readonly epoch: RegionEpoch;
  readonly peers: readonly Peer[];
}

export const sameEpoch = (a: RegionEpoch, b: RegionEpoch): boolean =>
  a.version === b.version && a.confVer === b.confVer;

/** Returns whether `epoch` is behind `than` in either counter. (TiKV: util.rs is_epoch_stale) */
export const epochStale = (epoch: RegionEpoch, than: RegionEpoch): boolean =>
  epoch.version < than.version || epoch.confVer < than.confVer;

/** Combines two epochs by taking the higher value of each counter. */
export const highestEpoch = (a: RegionEpoch, b: RegionEpoch): RegionEpoch => ({
  confVer: Math.max(a.confVer, b.confVer),
  version: Math.max(a.version, b.version),
});

/** Returns whether the encoded key lies in the range. */
export function regionHolds(region: Bounds, key: Bytes): boolean {
  return key >= region.startKey && (region.endKey === '' || key < region.endKey);
}

/** A range of keys. An empty `endKey` means that it has no end. */
export type Bounds = Pick<Region, 'startKey' | 'endKey'>;

/** Returns whether the two ranges have a key in common. */
export function regionsOverlap(a: Bounds, b: Bounds): boolean {
  return (b.endKey === '' || a.startKey < b.endKey) && (a.endKey === '' || b.startKey < a.endKey);
}

/** Returns the Region's peer on this store, or undefined if there is none. */
export function peerOn(region: Region, storeId: StoreId): Peer | undefined {
  return region.peers.find((peer) => peer.storeId === storeId);
}

export function peerById({ peers }: Region, id: PeerId): Peer | undefined {
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i]!;
    if (peer.id === id) return peer;
  }
  return undefined;
}

/** Returns whether the Region is in a joint configuration. */
export const isJoint = (region: Region): boolean =>
  region.peers.some(({ role }) => role === 'IncomingVoter' || role === 'DemotingVoter');

/** Returns a number that increases whenever the peer's term or epoch changes, so that one comparison detects both. */
export function changeCountOf({ term, region }: { term: number; region: Region }): number {
  return term + region.epoch.confVer + region.epoch.version;
}

/** Returns the parts of `region` that none of the other ranges cover, in key order. */
export function partsOutside<Range extends Bounds>(
  region: Range,
  others: readonly Bounds[],
): Range[] {
  return others.reduce(
    (parts, other) =>
      parts.flatMap((part) => {
        if (!regionsOverlap(part, other)) return [part];
        const hasTail = other.endKey !== '' && (part.endKey === '' || other.endKey < part.endKey);
        return [
          ...(part.startKey < other.startKey ? [{ ...part, endKey: other.startKey }] : []),
          ...(hasTail ? [{ ...part, startKey: other.endKey }] : []),
        ];
      }),
    [region],
  );
}
