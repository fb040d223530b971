// Balances leaders and replicas. It moves one at a time from the store with the most to the one with the fewest, and
// only if that brings the two closer together. (PD: pkg/schedule/schedulers/{balance_leader,balance_region,utils}.go)

import { below } from '../../base/rng.ts';
import type { StoreId } from '../ids.ts';
import { peerOn } from '../raftstore/region.ts';
import { givesLeaders, givesPeers, takesLeaders, takesPeers } from './placement.ts';
import { isProposal, movedPeers, propose, transferLeader, type Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import type { KnownStore } from './stores.ts';
import { EVICT_SLOW_STORE } from './slow-store.ts';
import type { ClusterView } from './view.ts';

export function balanceLeader(view: ClusterView): Proposal | null {
  if (view.count('leader') >= view.settings['schedule.leader-schedule-limit']) return null;
  const sources = view.stores
    .all()
    .filter((store) => givesLeaders(view, store))
    .toSorted((a, b) => view.leaderScore(b.id) - view.leaderScore(a.id));
  for (const source of sources) {
    const regions = view
      .ledBy(source.id)
      .filter((known) => view.isHealthy(known) && !view.isHot(known) && !view.isPinned(known));
    for (const known of shuffled(view, regions)) {
      const made = transferOut(view, known, source.id);
      if (made !== null) return made;
    }
  }
  return null;
}

function transferOut(view: ClusterView, known: KnownRegion, from: StoreId): Proposal | null {
  const tolerance = view.settings['schedule.leader-tolerance'];
  // In an even cluster, which is the usual one, nobody has to be looked at more closely.
  const most = view.leaderScore(from) - tolerance;
  if (known.region.peers.every(({ storeId }) => view.leaderScore(storeId) >= most)) return null;
  const [to] = leaderTargets(view, known, from);
  if (to === undefined) return null;
  const fromCount = view.leaderScore(from);
  const toCount = view.leaderScore(to);
  if (fromCount - toCount <= tolerance) return null;
  return transferLeader(view, known, [to], {
    desc: 'balance-leader-scheduler',
    kind: 'leader',
    reason: { type: 'leaders', from, to, fromCount, toCount },
  });
}

/** Stores that could take over the leadership, the one that leads least first. One that has just failed to is a last resort. */
export function leaderTargets(
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  score: (store: StoreId) => number = (store) => view.leaderScore(store),
): StoreId[] {
  const { region, pending, down } = known;
  const unwell = new Set([...pending, ...down.map(({ peer }) => peer)].map(({ id }) => id));
  const able = region.peers
    .filter(({ id, role, storeId }) => {
      const store = view.stores.get(storeId);
      return (
        role !== 'Learner' &&
        storeId !== from &&
        !unwell.has(id) &&
        store !== undefined &&
        takesLeaders(view, storeId) &&
        view.mayReplace(known, from, store)
      );
    })
    .map(({ storeId }) => storeId);
  const least = Math.min(...able.map((store) => view.distrust(known, store)));
  return able
    .filter((store) => view.distrust(known, store) === least)
    .toSorted((a, b) => score(a) - score(b) || a - b);
}

export function balanceRegion(view: ClusterView): Proposal | null {
  if (view.count('region') >= view.settings['schedule.region-schedule-limit']) return null;
  const sources = view.stores
    .all()
    .filter((store) => givesPeers(view, store))
    .toSorted((a, b) => view.regionScore(b.id) - view.regionScore(a.id));
  for (const source of sources)
    for (const known of movable(view, source.id)) {
      const made = moveOut(view, known, source);
      if (made !== null) return made;
    }
  return null;
}

/**
 * First those that lag behind there, because the disk may be what holds them up; then those that do not lead, because
 * moving one is cheaper; learners last.
 */
function movable(view: ClusterView, store: StoreId): KnownRegion[] {
  const rank = ({ region, leader, pending }: KnownRegion): number => {
    const on = region.peers.find(({ storeId }) => storeId === store);
    if (pending.some(({ id }) => id === on?.id)) return 0;
    if (pending.length > 0 || on === undefined) return Number.MAX_SAFE_INTEGER;
    return on.role === 'Learner' ? 3 : 1 + Number(leader?.id === on.id);
  };
  const fitting = view
    .regionsOn(store)
    .filter((known) => view.isFree(known) && known.down.length === 0 && !view.isHot(known))
    .filter((known) => !view.isPinned(known))
    .filter((known) => rank(known) <= 3 && view.isReplicated(known));
  return shuffled(view, fitting).toSorted((a, b) => rank(a) - rank(b));
}

function moveOut(view: ClusterView, known: KnownRegion, source: KnownStore): Proposal | null {
  const from = source.id;
  const to = targetOf(view, known, source)?.id;
  if (to === undefined) return null;
  const fromSize = view.regionScore(from);
  const toSize = view.regionScore(to);
  const tolerance = Math.max(view.sizeOf(known), view.averageSize);
  if (fromSize - toSize <= tolerance) return null;
  const made = propose(
    view,
    known,
    { peers: movedPeers(known.region, from, to), leader: null },
    {
      desc: 'balance-region-scheduler',
      kind: 'region',
      priority: 'low',
      reason: { type: 'size', from, to, fromSize, toSize },
    },
  );
  return isProposal(made) ? made : null;
}

/** The store with least on it where the rules are met as well as on the source. (PD: PlacementSafeguard) */
export function targetOf(
  view: ClusterView,
  known: KnownRegion,
  source: KnownStore,
  score: (store: StoreId) => number = (store) => view.regionScore(store),
): KnownStore | null {
  const [target] = view.stores
    .all()
    .filter((store) => peerOn(known.region, store.id) === undefined && takesPeers(view, store))
    .filter((store) => view.mayReplace(known, source.id, store))
    .toSorted(
      (a, b) =>
        view.distrust(known, a.id) - view.distrust(known, b.id) ||
        score(a.id) - score(b.id) ||
        a.id - b.id,
    );
  return target ?? null;
}

/** In random order. */
function shuffled<T>(view: ClusterView, list: readonly T[]): T[] {
  const order = [...list];
  for (let i = order.length - 1; i > 0; i--) {
    const j = below(view.rng, i + 1);
    [order[i], order[j]] = [order[j] as T, order[i] as T];
  }
  return order;
}

/**
 * Moves the leaders away from stores that must not lead any Region, one at a time: to any follower that is well, as the
 * leader likes. (PD: schedulers/evict_leader.go)
 */
export function evictLeader(
  view: ClusterView,
  stores: readonly StoreId[],
  desc: string,
): Proposal | null {
  for (const from of stores) {
    const led = view.ledBy(from).filter((known) => view.isFree(known));
    const isSick = (known: KnownRegion) => Number(!view.isHealthy(known));
    for (const known of led.toSorted((a, b) => isSick(a) - isSick(b))) {
      const [to, ...others] = leaderTargets(view, known, from);
      if (to === undefined) continue;
      const made = transferLeader(view, known, [to, ...others], {
        desc,
        kind: 'leader',
        priority: 'urgent',
        reason: { type: desc === EVICT_SLOW_STORE ? 'slow-store' : 'evict-leader', store: from },
      });
      if (made !== null) return made;
    }
  }
  return null;
}

/**
 * Makes stores lead each Region that they have a replica of, one at a time. Where two of them have one, the Region stays with
 * the first that leads it, and rules come before: PD moves such a Region back and forth. (PD: schedulers/grant_leader.go)
 */
export function grantLeader(view: ClusterView, stores: readonly StoreId[]): Proposal | null {
  for (const store of stores)
    for (const known of view.regionsOn(store)) {
      const { leader, region } = known;
      const isVoter = peerOn(region, store)?.role === 'Voter';
      const target = view.stores.get(store);
      if (!isVoter || leader === null || target === undefined) continue;
      if (stores.includes(leader.storeId) || !view.isHealthy(known) || view.isPinned(known))
        continue;
      if (!view.mayReplace(known, leader.storeId, target)) continue;
      const made = transferLeader(view, known, [store], {
        desc: 'grant-leader-scheduler',
        kind: 'leader',
        priority: 'high',
        reason: { type: 'grant-leader', store },
      });
      if (made !== null) return made;
    }
  return null;
}
