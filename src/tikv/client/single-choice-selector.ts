// Chooses replicas for stale and follower reads when the rule `client/try-every-replica` is off. A read tries one
// replica, on a store that PD believes is alive. Every later attempt requires a leader.

import type { Ts } from '../mvcc/timestamp.ts';
import type { RegionAndLeader } from '../pd/message.ts';
import { peerOn, type Peer } from '../raftstore/region.ts';
import { LeaderSelector } from './leader-selector.ts';
import {
  loadLabels,
  sharedLabels,
  type ReplicaPath,
  type ReplicaRead,
} from './replica-selector.ts';
import type { Selector } from './selector.ts';
import { failed, recall, type Part, type ReadContext } from './wait.ts';

/** Chooses the one replica to try first. Returns null if the read should go straight to the leader. */
export function* singleChoice(
  path: ReplicaPath,
  { region, leader }: RegionAndLeader,
): Part<Peer | null> {
  if (path.store !== null) return peerOn(region, path.store) ?? null;
  yield* loadLabels(path);
  const { heard, labels } = yield* recall();
  const ranked = region.peers.map((peer) => {
    const store = heard.stores.find(({ id }) => id === peer.storeId);
    const shared = sharedLabels(labels, store);
    const live = Number(store?.state === 'Up' || store?.state === 'Offline');
    const leads = peer.id === leader?.id;
    return { peer, live, shared, role: Number(shared > 0 ? leads : !leads) };
  });
  const [best] = ranked.toSorted(
    (a, b) => b.live - a.live || b.shared - a.shared || b.role - a.role,
  );
  return best?.peer ?? null;
}

export function* singleChoiceSelector(
  { path, backoffer, atLeader }: ReplicaRead,
  located: RegionAndLeader,
  at: Ts,
  timestamp: () => Part<Ts>,
): Part<Selector> {
  const regionId = located.region.id;
  const isStale = path.type === 'stale';
  const isFirstTry = !atLeader.has(regionId);
  atLeader.add(regionId);
  const first = isFirstTry ? yield* singleChoice(path, located) : null;
  const selector = new LeaderSelector(backoffer, located, { first });

  function* contextFor(peer: Peer): Part<ReadContext> {
    const { wasFirst, leader } = selector;
    if (path.type === 'replica')
      return { read: wasFirst || peer.storeId === path.store ? 'replica' : 'read-index' };
    const isUnchecked = at > (yield* recall()).heard.timestamp;
    const isLeader = peer.id === leader?.id;
    if (wasFirst && isUnchecked && (!isLeader || path.isBound))
      return { read: 'stale', isUnchecked };
    const now = isUnchecked ? yield* timestamp() : at;
    if (at > now) throw failed({ type: 'future-timestamp', at, now });
    if (wasFirst) return { read: 'stale' };
    return isLeader ? {} : { read: 'replica' };
  }

  return {
    *next() {
      const peer = selector.pick();
      if (peer !== null) return { peer, how: yield* contextFor(peer) };
      // `onExhausted` drops the cached Region, which stale reads at older timestamps could still use while PD is down.
      // Asking for a timestamp first ensures that the Region is dropped only if PD is reachable.
      if (isStale) yield* timestamp();
      return yield* selector.onExhausted();
    },
    *onResponse() {
      if (isStale) return;
      if (selector.wasFirst) atLeader.delete(regionId);
      else yield* selector.onResponse();
    },
    onSendFailure: (error) => selector.onSendFailure(error),
    *onRegionError(error) {
      if (yield* selector.onRegionError(error)) return true;
      // The replica refused only because the cached Region was outdated, so the retry need not start at the leader.
      if (isStale && selector.wasFirst && error.type === 'EpochNotMatch') atLeader.delete(regionId);
      return false;
    },
  };
}
