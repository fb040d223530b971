// Filters and ranks stores for a new replica or leader. The best store is serving, has room, is far from the other
// replicas, and has little load. (PD: pkg/schedule/filter/filters.go, checker/replica_strategy.go)

import type { StoreId } from '../ids.ts';
import { peerOn } from '../raftstore/region.ts';
import type { Bar } from './bar.ts';
import { distinctScore, sharesLocation } from './location.ts';
import { meetsLabels, type PlacementRule } from './placement-rules.ts';
import type { KnownRegion } from './regions.ts';
import { hasSpace, isMember, isUp, type KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

/** Returns why the store cannot receive another replica now, or null if it can. */
export function barToPeers(view: ClusterView, store: KnownStore): Bar | null {
  if (!isUp(store)) return 'absent';
  if (store.stats === null) return 'unmeasured';
  if (!hasSpace(store)) return 'full';
  if (!view.limits.has(store.id, 'add-peer', false, view.now)) return 'limit';
  if (hasTooManySnapshots(view, store)) return 'copying';
  const maxPending = view.settings['schedule.max-pending-peer-count'];
  return view.pendingOn(store.id) > maxPending ? 'backlog' : null;
}

export const takesPeers = (view: ClusterView, store: KnownStore): boolean =>
  barToPeers(view, store) === null;

function hasTooManySnapshots({ settings }: ClusterView, { stats }: KnownStore): boolean {
  const { sendingSnapCount = 0, receivingSnapCount = 0 } = stats ?? {};
  return Math.max(sendingSnapCount, receivingSnapCount) > settings['schedule.max-snapshot-count'];
}

/**
 * Returns why a balancer cannot move a replica off the store now, or null if it can. It does not matter whether the store
 * is up or being emptied.
 */
export function barToGivingPeers(view: ClusterView, store: KnownStore): Bar | null {
  if (!view.limits.has(store.id, 'remove-peer', false, view.now)) return 'limit';
  return hasTooManySnapshots(view, store) ? 'copying' : null;
}

/**
 * Returns why a balancer cannot move a leader off the store, or null if it can. A store that is being emptied still
 * qualifies.
 */
export function barToGivingLeaders(view: ClusterView, store: KnownStore): Bar | null {
  if (store.membership === 'Removed' || view.isSilent(store.id)) return 'absent';
  return view.isGranted(store.id) ? 'granted' : null;
}

/** Returns why the store cannot lead another Region, or null if it can. */
export function barToLeaders(view: ClusterView, id: StoreId): Bar | null {
  if (!isUp(view.stores.get(id))) return 'absent';
  return view.isEvicted(id) ? 'evicted' : null;
}

export const takesLeaders = (view: ClusterView, id: StoreId): boolean =>
  barToLeaders(view, id) === null;

/** Whether the Region's placement rules let this store lead it. (allowLeader) */
export function rulesLetLead(view: ClusterView, known: KnownRegion, id: StoreId): boolean {
  const labels = view.stores.get(id)?.labels ?? [];
  const rules = view.rulesOf(known).filter(({ role }) => role === 'leader' || role === 'voter');
  return rules.some(({ constraints }) => meetsLabels(labels, constraints));
}

interface Requirements {
  readonly rule: PlacementRule;
  /** The minimum distance from the other replicas. */
  readonly atLeast?: number;
}

/**
 * Lists every store, along with any reason why it cannot host a new replica alongside `others`. If the best-isolated
 * stores are only briefly busy or silent, PD waits for them, because a worse location would require a second move.
 */
export function barsToAdding(
  view: ClusterView,
  { region }: KnownRegion,
  others: readonly KnownStore[],
  { rule, atLeast = 0 }: Requirements,
): { readonly store: KnownStore; readonly bar: Bar | null }[] {
  const { locationLabels, isolationLevel } = view.placement;
  const lastingBar = (store: KnownStore): Bar | null => {
    if (peerOn(region, store.id) !== undefined) return 'holds';
    if (!meetsLabels(store.labels, rule.constraints)) return 'labels';
    if (sharesLocation(locationLabels, isolationLevel, others, store)) return 'isolation';
    if (!isMember(store) || store.liveness === 'Down') return 'absent';
    return hasSpace(store) ? null : 'full';
  };
  const distanceOf = (store: KnownStore) => distinctScore(locationLabels, others, store);
  const all = view.stores.all();
  const farthest = Math.max(
    atLeast,
    ...all.filter((each) => lastingBar(each) === null).map(distanceOf),
  );
  return all.map((store) => ({
    store,
    bar:
      lastingBar(store) ?? (distanceOf(store) < farthest ? 'second-best' : barToPeers(view, store)),
  }));
}

/** The best store for one more replica next to `others`, or null. (SelectStoreToAdd) */
export function storeToAdd(
  view: ClusterView,
  known: KnownRegion,
  others: readonly KnownStore[],
  wanted: Requirements,
): KnownStore | null {
  const [best] = barsToAdding(view, known, others, wanted)
    .filter(({ bar }) => bar === null)
    .map(({ store }) => store)
    .toSorted(
      (a, b) =>
        view.distrust(known, a.id) - view.distrust(known, b.id) ||
        view.regionScore(a.id) - view.regionScore(b.id) ||
        a.id - b.id,
    );
  return best ?? null;
}

/** Chooses the most expendable replica, which is close to the others and on a heavily loaded store. */
export function storeToRemove(view: ClusterView, all: readonly KnownStore[]): KnownStore | null {
  const distanceOf = (store: KnownStore) =>
    distinctScore(view.placement.locationLabels, all, store);
  const [worst] = all
    .filter(isMember)
    .toSorted(
      (a, b) =>
        distanceOf(a) - distanceOf(b) ||
        view.regionScore(b.id) - view.regionScore(a.id) ||
        b.id - a.id,
    );
  return worst ?? null;
}
