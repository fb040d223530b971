// Decides which small Region merges into which neighbor, and builds the pair of operators for it. The source's operator
// first moves its replicas to the target's stores. The target's operator only waits, which blocks other operators. (PD:
// pkg/schedule/checker/merge_checker.go, operator/create_operator.go CreateMergeRegionOperator)
//
// Both of a merge's operators end as successes. In the real PD, the source's operator ends when its Region is gone.

import { microsOf } from '../config.ts';
import type { RegionId } from '../ids.ts';
import { areAdjacent, areOnSameStores, spanning } from '../raftstore/merge.ts';
import { isJoint } from '../raftstore/region.ts';
import type { OperatorStep } from './operator-types.ts';
import { boundsInside } from './placement-rules.ts';
import { isProposal, presentPeers, propose, type Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { isMember } from './stores.ts';
import type { ClusterView } from './view.ts';

/** A merge target may be at most this many times the size at which a Region is split. (maxTargetRegionFactor) */
const TARGET_FACTOR = 4;

/** Proposes a merge for a small Region, or returns null if none is due. */
export function checkMerge(view: ClusterView, known: KnownRegion): Proposal | null {
  const { settings } = view;
  const maxKeys = settings['schedule.max-merge-region-keys'];
  if (maxKeys === 0 || !view.hasSlot('merge')) return null;
  const { size, keys } = known.flow;
  // A size of 0 means that the leader has not reported one yet.
  if (size === 0 || size > settings['schedule.max-merge-region-size'] || keys > maxKeys)
    return null;
  if (!mayMerge(view, known)) return null;
  const [target] = neighborsOf(view, known)
    .filter((other) => mayMerge(view, other) && mayJoin(view, known, other))
    .toSorted((a, b) => a.flow.size - b.flow.size);
  if (target === undefined || isTooLarge(view, known, target)) return null;
  const reason = { type: 'small', keys, size } as const;
  const proposal = mergeProposal(view, known, target, { desc: 'merge-region', reason });
  return isProposal(proposal) ? proposal : null;
}

/** Returns the adjacent Regions. The right neighbor comes first, so it wins a tie. */
export function neighborsOf({ regions }: ClusterView, { region }: KnownRegion): KnownRegion[] {
  const next = region.endKey === '' ? null : regions.byKey(region.endKey);
  return [next, regions.before(region.startKey)].filter(
    (other): other is KnownRegion => other !== null && areAdjacent(region, other.region),
  );
}

function mayMerge(view: ClusterView, known: KnownRegion): boolean {
  const interval = microsOf(view.settings['schedule.split-merge-interval']);
  if (view.now - view.splitAt(known.region.id) < interval || known.flow.size === 0) return false;
  const isEligible = view.isHealthy(known) && !view.isHot(known) && !view.isPinned(known);
  return isEligible && view.isReplicated(known);
}

/**
 * Checks that no placement rule or pinned range ends between the two Regions, and that the merge would not move replicas
 * to a store that is being emptied.
 */
function mayJoin(view: ClusterView, { region }: KnownRegion, { region: other }: KnownRegion) {
  const { rules, pinned = [] } = view.placement;
  if (boundsInside([...rules, ...pinned], spanning(region, other)).length > 0) return false;
  return other.peers.every(({ storeId }) => {
    const store = view.stores.get(storeId);
    const isShared = region.peers.some((peer) => peer.storeId === storeId);
    return store !== undefined && (isMember(store) || isShared);
  });
}

/** A merge also counts as too large if the result would split at once, leaving a part small enough to merge again. */
function isTooLarge({ settings }: ClusterView, { flow }: KnownRegion, target: KnownRegion) {
  const leavesSmallPart = (sum: number, dimension: 'size' | 'keys') => {
    const rest = sum % settings[`coprocessor.region-split-${dimension}`];
    const isSmall = rest !== 0 && rest <= settings[`schedule.max-merge-region-${dimension}`];
    return isSmall && sum >= settings[`coprocessor.region-max-${dimension}`];
  };
  return (['size', 'keys'] as const).some(
    (dimension) =>
      target.flow[dimension] > TARGET_FACTOR * settings[`coprocessor.region-max-${dimension}`] ||
      leavesSmallPart(flow[dimension] + target.flow[dimension], dimension),
  );
}

/** Builds the merge that a user requested, or returns the reason why that is not possible. (PD: AddMergeRegionOperator) */
export function mergeFor(view: ClusterView, source: KnownRegion, id: RegionId): Proposal | string {
  const target = view.regions.byId(id);
  if (target === null) return `PD knows no Region ${id}.`;
  if (!areAdjacent(source.region, target.region)) {
    const neighbors = neighborsOf(view, source).map(({ region }) => `Region ${region.id}`);
    const remedy =
      neighbors.length === 0
        ? 'It has no neighbor.'
        : `Choose ${neighbors.toReversed().join(' or ')}.`;
    return `Region ${source.region.id} can merge only into a Region next to it. ${remedy}`;
  }
  for (const known of [source, target]) {
    const { region, pending, down } = known;
    if (isJoint(region)) return `Region ${region.id} is in a joint configuration`;
    if (pending.length + down.length > 0)
      return `A replica of Region ${region.id} lags behind or does not answer. Wait until it has caught up.`;
    if (!view.isReplicated(known))
      return `Region ${region.id} has too few or too many replicas, or misplaced ones. Wait until PD has repaired it.`;
  }
  const reason = { type: 'asked' } as const;
  return mergeProposal(view, source, target, { desc: 'admin-merge-region', reason });
}

function mergeProposal(
  view: ClusterView,
  source: KnownRegion,
  target: KnownRegion,
  { desc, reason }: Pick<Proposal, 'desc' | 'reason'>,
): Proposal | string {
  const from = source.region;
  const to = target.region;
  const isAdmin = reason.type === 'asked';
  const priority = isAdmin ? 'urgent' : 'medium';
  const kinds = isAdmin ? (['admin', 'merge'] as const) : (['merge'] as const);
  const merge: OperatorStep = { type: 'MergeRegion', from, to, isPassive: false };
  if (source.leader === null) return `PD knows no leader of Region ${from.id}.`;
  if (areOnSameStores(from, to))
    return { regionId: from.id, desc, kinds, priority, reason, steps: [merge] };
  const request = { peers: presentPeers(to), leader: null };
  const moves = propose(view, source, request, { desc, kind: kinds[0], priority, reason });
  if (!isProposal(moves)) return moves;
  const all = [...new Set([...kinds, ...moves.kinds])];
  return { ...moves, kinds: all, steps: [...moves.steps, merge] };
}
