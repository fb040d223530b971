// Which replica a read asks first if it names no store. (client-go: internal/locate/replica_selector.go calculateScore)

import type { StoreInfo, StoreLabel } from '../pd/message.ts';
import type { Peer } from '../raftstore/region.ts';
import type { CachedRegion } from './region-cache.ts';

/**
 * A replica on a live store wins, and then the one that shares the most labels with the client. Among nearby replicas
 * the leader is the freshest. If none is nearby, a follower takes the load off the leader.
 */
export function nearestReplica(
  { region, leader }: CachedRegion,
  stores: readonly StoreInfo[],
  labels: readonly StoreLabel[],
): Peer | null {
  const ranked = region.peers.map((peer) => {
    const store = stores.find(({ id }) => id === peer.storeId);
    const shared = labels.filter(({ key, value }) =>
      store?.labels.some((label) => label.key === key && label.value === value),
    ).length;
    const live = Number(store?.state === 'Up' || store?.state === 'Offline');
    const leads = peer.id === leader?.id;
    return { peer, live, shared, role: Number(shared > 0 ? leads : !leads) };
  });
  const [best] = ranked.toSorted(
    (a, b) => b.live - a.live || b.shared - a.shared || b.role - a.role,
  );
  return best?.peer ?? null;
}
