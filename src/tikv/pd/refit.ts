// The rule checker's last resort, which plans all of a Region's replicas at once. Repairing one rule at a time needs a
// free store. A small cluster may have none, even though it could meet all rules if some replicas changed roles. (The
// real PD has no equivalent, and just waits.)

import type { StoreId } from '../ids.ts';
import { peerOn } from '../raftstore/region.ts';
import { sharesLocation } from './location.ts';
import type { TargetPeer } from './operator-builder.ts';
import { takesPeers } from './placement.ts';
import { meetsLabels, type PlacementRule } from './placement-rules.ts';
import type { KnownRegion } from './regions.ts';
import { isMember, isUp, type KnownStore } from './stores.ts';
import type { ClusterView } from './view.ts';

export const roleFor = ({ role }: PlacementRule): TargetPeer['role'] =>
  role === 'learner' ? 'Learner' : 'Voter';

/** Whether a store without a replica could serve this rule, now or once it is less busy. */
export const hasFreeStore = (
  view: ClusterView,
  { region }: KnownRegion,
  rule: PlacementRule,
): boolean =>
  view.stores
    .all()
    .some(
      (store) =>
        peerOn(region, store.id) === undefined &&
        isMember(store) &&
        store.liveness !== 'Down' &&
        meetsLabels(store.labels, rule.constraints),
    );

/**
 * Plans replicas on healthy stores that meet every rule, keeping existing ones where possible. Returns null if there is
 * no such plan.
 */
export function refit(view: ClusterView, known: KnownRegion): TargetPeer[] | null {
  const { region, down } = known;
  const { locationLabels, isolationLevel } = view.placement;
  const usable = view.stores
    .all()
    .filter((store) =>
      peerOn(region, store.id) === undefined
        ? takesPeers(view, store)
        : isUp(store) && !down.some(({ peer }) => peer.storeId === store.id),
    );
  // Keeping a replica as it is costs 0, changing its role costs 1, and adding a new one costs 2.
  const cost = (rule: PlacementRule, store: StoreId): number => {
    const role = peerOn(region, store)?.role;
    return role === undefined ? 2 : Number(role !== roleFor(rule));
  };

  /** Assigns `rule` the stores that it still needs from `choices`, and then continues with the later rules. */
  function place(
    rules: readonly PlacementRule[],
    free: readonly KnownStore[],
    chosen: readonly KnownStore[] = [],
    choices?: readonly KnownStore[],
  ): TargetPeer[] | null {
    const [rule, ...later] = rules;
    if (rule === undefined) return [];
    if (chosen.length === rule.count) {
      const others = place(
        later,
        free.filter((store) => !chosen.includes(store)),
      );
      return (
        others && [...chosen.map(({ id }) => ({ storeId: id, role: roleFor(rule) })), ...others]
      );
    }
    const candidates =
      choices ??
      free
        .filter(({ labels }) => meetsLabels(labels, rule.constraints))
        .toSorted((a, b) => cost(rule, a.id) - cost(rule, b.id) || a.id - b.id);
    for (const [i, store] of candidates.entries()) {
      if (sharesLocation(locationLabels, isolationLevel, chosen, store)) continue;
      const plan = place(rules, free, [...chosen, store], candidates.slice(i + 1));
      if (plan !== null) return plan;
    }
    return null;
  }

  const rules = view.rulesOf(known);
  return rules.reduce((sum, { count }) => sum + count, 0) > usable.length
    ? null
    : place(rules, usable);
}
