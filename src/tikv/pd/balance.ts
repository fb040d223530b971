// Balances leaders and replicas. It moves one at a time from the store with the most to the one with the fewest, and
// only if that brings the two closer together. (PD: pkg/schedule/schedulers/{balance_leader,balance_region,utils}.go)

import { below } from '../../base/rng.ts';
import type { StoreId } from '../ids.ts';
import { peerOn, type Peer } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { Bar } from './bar.ts';
import { hotLoadsOf } from './hot-loads.ts';
import { barToGivingLeaders, barToGivingPeers, barToLeaders, barToPeers } from './placement.ts';
import { isProposal, movedPeers, propose, transferLeader, type Proposal } from './proposal.ts';
import { isUnwell, type KnownRegion } from './regions.ts';
import { balanceWhenAllHot } from './rules.ts';
import type { KnownStore } from './stores.ts';
import { EVICT_SLOW_STORE } from './slow-store.ts';
import type { ClusterView } from './view.ts';

export function balanceLeader(view: ClusterView): Proposal | null {
  if (!view.hasSlot('leader')) return null;
  const sources = view.stores
    .all()
    .filter((store) => barToGivingLeaders(view, store) === null)
    .toSorted((a, b) => view.leaderScore(b.id) - view.leaderScore(a.id));
  for (const source of sources) {
    const regions = view.ledBy(source.id).filter((known) => barToBalancing(view, known) === null);
    for (const known of shuffled(view, regions)) {
      const proposal = transferOut(view, known, source.id);
      if (proposal !== null) return proposal;
    }
  }
  return null;
}

/** Returns why balance-leader-scheduler must skip a Region, or null if it may move the leader. */
export function barToBalancing(view: ClusterView, known: KnownRegion): Bar | null {
  if (!view.isHealthy(known)) return 'unwell';
  if (view.isPinned(known)) return 'pinned';
  return isLeftToHotScheduler(view, known, known.leader?.storeId ?? 0, 'leader') ? 'hot' : null;
}

/**
 * Checks whether a balancer must leave a Region to the hot-Region scheduler. It may move a hot Region only if most
 * Regions are hot and the move would also even out the load.
 */
function isLeftToHotScheduler(
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  moves: 'leader' | 'replica',
): boolean {
  if (!view.isHot(known)) return false;
  const source = view.stores.get(from);
  if (source === undefined || !isOn(balanceWhenAllHot, view.broken) || !view.isMostlyHot)
    return true;
  const movesLeader = moves === 'leader';
  const to = movesLeader ? leaderTargets(view, known, from)[0] : targetOf(view, known, source)?.id;
  const move = { known, from, movesLeader, movesReplica: !movesLeader };
  return to === undefined || !hotLoadsOf(view).evensOut(move, to);
}

/** Whether the gap between two stores' leader counts is large enough to make a transfer worthwhile. */
export const leadsTooMany = (view: ClusterView, from: StoreId, to: StoreId): boolean =>
  view.leaderScore(from) - view.leaderScore(to) > view.settings['schedule.leader-tolerance'];

function transferOut(view: ClusterView, known: KnownRegion, from: StoreId): Proposal | null {
  // Return early in the common case of a balanced cluster, before evaluating each target.
  if (!known.region.peers.some(({ storeId }) => leadsTooMany(view, from, storeId))) return null;
  const [to] = leaderTargets(view, known, from);
  if (to === undefined || !leadsTooMany(view, from, to)) return null;
  const fromCount = view.leaderScore(from);
  const toCount = view.leaderScore(to);
  return transferLeader(view, known, [to], {
    desc: 'balance-leader-scheduler',
    kind: 'leader',
    reason: { type: 'leaders', from, to, fromCount, toCount },
  });
}

/** Returns why this replica cannot take over the leadership from the store `from`, or null if it can. */
export function barToLeading(
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  peer: Peer,
): Bar | null {
  const { role, storeId } = peer;
  const store = view.stores.get(storeId);
  if (store === undefined) return 'absent';
  if (role === 'Learner') return 'learner';
  return (
    barToLeaders(view, storeId) ??
    (isUnwell(known, peer) ? 'unwell' : view.barToReplacing(known, from, store))
  );
}

/**
 * Returns the stores that could take over as leader, fewest leaders first. A store that recently failed to take over is a
 * last resort.
 */
export function leaderTargets(
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  score: (store: StoreId) => number = (store) => view.leaderScore(store),
): StoreId[] {
  const eligible = known.region.peers
    .filter((peer) => peer.storeId !== from && barToLeading(view, known, from, peer) === null)
    .map(({ storeId }) => storeId);
  const least = Math.min(...eligible.map((store) => view.distrust(known, store)));
  return eligible
    .filter((store) => view.distrust(known, store) === least)
    .toSorted((a, b) => score(a) - score(b) || a - b);
}

export function balanceRegion(view: ClusterView): Proposal | null {
  if (!view.hasSlot('region')) return null;
  const sources = view.stores
    .all()
    .filter((store) => barToGivingPeers(view, store) === null)
    .toSorted((a, b) => view.regionScore(b.id) - view.regionScore(a.id));
  for (const source of sources)
    for (const known of movable(view, source.id)) {
      const proposal = moveOut(view, known, source);
      if (proposal !== null) return proposal;
    }
  return null;
}

/**
 * Returns why balance-region-scheduler must not move the Region's replica off this store, or null if it may. While a
 * replica is lagging, only that replica may move.
 */
export function barToMoving(view: ClusterView, known: KnownRegion, store: StoreId): Bar | null {
  const isWaiting = known.pending.length > 0 && !lagsOn(known, store);
  if (!view.isFree(known) || known.down.length > 0 || isWaiting) return 'unwell';
  if (view.isPinned(known)) return 'pinned';
  if (isLeftToHotScheduler(view, known, store, 'replica')) return 'hot';
  return view.isReplicated(known) ? null : 'misplaced';
}

const lagsOn = ({ region, pending }: KnownRegion, store: StoreId): boolean =>
  pending.some(({ id }) => id === peerOn(region, store)?.id);

/**
 * Orders the store's Regions for moving. Lagging replicas come first, because the disk may be the cause. Followers come
 * next, because they are cheaper to move than leaders. Learners come last.
 */
function movable(view: ClusterView, store: StoreId): KnownRegion[] {
  const rank = (known: KnownRegion): number => {
    if (lagsOn(known, store)) return 0;
    const peer = peerOn(known.region, store);
    if (peer?.role === 'Learner') return 3;
    return known.leader?.id === peer?.id ? 2 : 1;
  };
  const fitting = view.regionsOn(store).filter((known) => barToMoving(view, known, store) === null);
  return shuffled(view, fitting).toSorted((a, b) => rank(a) - rank(b));
}

/** Whether one store holds so much more than another that moving this Region brings the two closer together. */
export const holdsTooMuch = (
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  to: StoreId,
): boolean =>
  view.regionScore(from) - view.regionScore(to) > Math.max(view.sizeOf(known), view.averageSize);

function moveOut(view: ClusterView, known: KnownRegion, source: KnownStore): Proposal | null {
  const from = source.id;
  const to = targetOf(view, known, source)?.id;
  if (to === undefined || !holdsTooMuch(view, known, from, to)) return null;
  const fromSize = view.regionScore(from);
  const toSize = view.regionScore(to);
  const proposal = propose(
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
  return isProposal(proposal) ? proposal : null;
}

/** Returns why a store cannot receive the replica that is now on the store `from`, or null if it can. */
export const barToTaking = (
  view: ClusterView,
  known: KnownRegion,
  from: StoreId,
  store: KnownStore,
): Bar | null =>
  peerOn(known.region, store.id) === undefined
    ? (barToPeers(view, store) ?? view.barToReplacing(known, from, store))
    : 'holds';

/** Returns the least loaded store that satisfies the placement rules as well as the source does. (PD: PlacementSafeguard) */
export function targetOf(
  view: ClusterView,
  known: KnownRegion,
  source: KnownStore,
  score: (store: StoreId) => number = (store) => view.regionScore(store),
): KnownStore | null {
  const [target] = view.stores
    .all()
    .filter((store) => barToTaking(view, known, source.id, store) === null)
    .toSorted(
      (a, b) =>
        view.distrust(known, a.id) - view.distrust(known, b.id) ||
        score(a.id) - score(b.id) ||
        a.id - b.id,
    );
  return target ?? null;
}

function shuffled<T>(view: ClusterView, list: readonly T[]): T[] {
  const order = [...list];
  for (let i = order.length - 1; i > 0; i--) {
    const j = below(view.rng, i + 1);
    [order[i], order[j]] = [order[j] as T, order[i] as T];
  }
  return order;
}

/**
 * Moves leaders, one at a time, off stores that must not lead any Region. Each leader may hand over to any healthy
 * follower. (PD: schedulers/evict_leader.go)
 */
export function evictLeader(
  view: ClusterView,
  stores: readonly StoreId[],
  desc: string,
): Proposal | null {
  for (const from of stores) {
    const led = view.ledBy(from).filter((known) => view.isFree(known));
    const healthRank = (known: KnownRegion) => Number(!view.isHealthy(known));
    for (const known of led.toSorted((a, b) => healthRank(a) - healthRank(b))) {
      const [to, ...others] = leaderTargets(view, known, from);
      if (to === undefined) continue;
      const proposal = transferLeader(view, known, [to, ...others], {
        desc,
        kind: 'leader',
        priority: 'urgent',
        reason: { type: desc === EVICT_SLOW_STORE ? 'slow-store' : 'evict-leader', store: from },
      });
      if (proposal !== null) return proposal;
    }
  }
  return null;
}

/** Returns why grant-leader-scheduler cannot make this store's replica the leader, or null if it can. */
export function barToGranting(view: ClusterView, known: KnownRegion, id: StoreId): Bar | null {
  const { leader, region } = known;
  const store = view.stores.get(id);
  if (store === undefined) return 'absent';
  if (leader === null || !view.isHealthy(known)) return 'unwell';
  if (peerOn(region, id)?.role !== 'Voter') return 'learner';
  if (view.isGranted(leader.storeId)) return 'granted';
  return view.isPinned(known) ? 'pinned' : view.barToReplacing(known, leader.storeId, store);
}

/**
 * Moves each Region's leadership to one of the given stores, one Region at a time. If two of them have a replica, the
 * first to lead keeps the leadership, and placement rules take precedence. The real PD moves such a leader back and
 * forth. (PD: schedulers/grant_leader.go)
 */
export function grantLeader(view: ClusterView, stores: readonly StoreId[]): Proposal | null {
  for (const store of stores)
    for (const known of view.regionsOn(store)) {
      if (barToGranting(view, known, store) !== null) continue;
      const proposal = transferLeader(view, known, [store], {
        desc: 'grant-leader-scheduler',
        kind: 'leader',
        priority: 'high',
        reason: { type: 'grant-leader', store },
      });
      if (proposal !== null) return proposal;
    }
  return null;
}
