// Filters and ranks stores for a new replica or leader. The best store is serving, has room, is far from the other
// replicas, and has little load. (PD: pkg/schedule/filter/filters.go, checker/replica_strategy.go)

import type { StoreId } from '../ids.ts';
import { distinctScore, sharesPlace } from './location.ts';
import { meetsLabels, type PlacementRule } from './placement-rules.ts';
import type { KnownRegion } from './regions.ts';
import { hasSpace, isMember, isUp, type KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

/** May it be given one more replica now? */
export function takesPeers(view: ClusterView, store: KnownStore): boolean {
  return (
    isUp(store) &&
    store.stats !== null &&
    hasSpace(store) &&
    view.limits.has(store.id, 'add-peer', false, view.now) &&
    !copiesMuch(view, store) &&
    view.pendingOn(store.id) <= view.settings['schedule.max-pending-peer-count']
  );
}

function copiesMuch({ settings }: ClusterView, { stats }: KnownStore): boolean {
  const { sendingSnapCount = 0, receivingSnapCount = 0 } = stats ?? {};
  return Math.max(sendingSnapCount, receivingSnapCount) > settings['schedule.max-snapshot-count'];
}

/** May a balancer take a replica from it now? It does not matter whether the store is up, or is being emptied. */
export const givesPeers = (view: ClusterView, store: KnownStore): boolean =>
  view.limits.has(store.id, 'remove-peer', false, view.now) && !copiesMuch(view, store);

/** May a balancer take the leadership of a Region from it? A store that is being emptied still gives. */
export const givesLeaders = (view: ClusterView, store: KnownStore): boolean =>
  store.membership !== 'Removed' && !view.isSilent(store.id) && !view.isGranted(store.id);

/** May it lead one more Region? */
export const takesLeaders = (view: ClusterView, id: StoreId): boolean =>
  isUp(view.stores.get(id)) && !view.isEvicted(id);

/** Whether the rules of the Region let this store lead it. (allowLeader) */
export function rulesLetLead(view: ClusterView, known: KnownRegion, id: StoreId): boolean {
  const labels = view.stores.get(id)?.labels ?? [];
  const rules = view.rulesOf(known).filter(({ role }) => role === 'leader' || role === 'voter');
  return rules.some(({ constraints }) => meetsLabels(labels, constraints));
}

interface Wanted {
  readonly rule: PlacementRule;
  /** How far it has to be from the others at least. */
  readonly atLeast?: number;
}

/**
 * The best store for one more replica next to `others`, or null. If the most distant stores are only briefly busy or
 * silent, PD waits for them, because a worse place would mean a second move. (SelectStoreToAdd)
 */
export function storeToAdd(
  view: ClusterView,
  known: KnownRegion,
  others: readonly KnownStore[],
  { rule, atLeast = 0 }: Wanted,
): KnownStore | null {
  const { locationLabels, isolationLevel } = view.placement;
  const held = new Set(known.region.peers.map(({ storeId }) => storeId));
  const fitting = view.stores
    .all()
    .filter(
      (store) =>
        !held.has(store.id) &&
        isMember(store) &&
        store.liveness !== 'Down' &&
        hasSpace(store) &&
        meetsLabels(store.labels, rule.constraints) &&
        !sharesPlace(locationLabels, isolationLevel, others, store),
    )
    .map((store) => ({ store, far: distinctScore(locationLabels, others, store) }));
  const farthest = Math.max(atLeast, ...fitting.map(({ far }) => far));
  const [best] = fitting
    .filter(({ store, far }) => far === farthest && takesPeers(view, store))
    .map(({ store }) => store)
    .toSorted(
      (a, b) =>
        view.distrust(known, a.id) - view.distrust(known, b.id) ||
        view.regionScore(a.id) - view.regionScore(b.id) ||
        a.id - b.id,
    );
  return best ?? null;
}

/** The replica that is missed least: near the others, on a store that holds much. */
export function storeToRemove(view: ClusterView, all: readonly KnownStore[]): KnownStore | null {
  const far = (store: KnownStore) => distinctScore(view.placement.locationLabels, all, store);
  const [worst] = all
    .filter(isMember)
    .toSorted(
      (a, b) => far(a) - far(b) || view.regionScore(b.id) - view.regionScore(a.id) || b.id - a.id,
    );
  return worst ?? null;
}
