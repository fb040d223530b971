// Looks up and names a Region's peers and key range from its metadata.

import { t } from '../../../language/translate.ts';
import { storeNode, type NodeId, type PeerId, type RegionId } from '../../../tikv/ids.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';
import { mapped } from './region-map.ts';
import { nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';

/** Returns a peer's store, or null if the Region has no such peer (for example, peer id 0). */
export function storeOfPeer(region: Region | undefined, peer: PeerId): NodeId | null {
  const found = region?.peers.find(({ id }) => id === peer);
  return found === undefined ? null : storeNode(found.storeId);
}

/** Returns `S2`, or `peer 7` if the peer is no longer a member and no store still has its replica. */
export function peerName(world: World, region: RegionId, peer: PeerId): string {
  const store =
    storeOfPeer(world.regions[region]?.region, peer) ??
    Object.keys(world.replicas).find((each) => world.replicas[each]?.[region]?.peer === peer);
  return store === undefined ? t('peer {peer}', { peer }) : nodeName(store);
}

/** Describes the range, as in `d to h`, with `−∞` and `+∞` at the ends of the key space. */
export function regionRangeWords(region: Region): string {
  const { from, to } = mapped(region);
  return t('{from} to {to}', { from: from ?? '−∞', to: to ?? '+∞' });
}
