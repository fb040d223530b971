// Checks whether a Region needs a repair. PD first ends a joint configuration, then splits the Region if a placement
// rule begins or ends inside it, and then checks its replicas. A Region that needs no repair may be merged.
// (PD: pkg/schedule/checker/{checker_controller,joint_state_checker,split_checker}.go)

import type { StoreId } from '../ids.ts';
import { isJoint } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import { checkMerge } from './merge-checker.ts';
import type { OperatorStep, PeerAt } from './operator-types.ts';
import { boundsInside, type KeyRange } from './placement-rules.ts';
import type { Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { checkRules, otherRepair } from './rule-checker.ts';
import { livenessByHeartbeat } from './rules.ts';
import { isUp } from './stores.ts';
import type { ClusterView } from './view.ts';

/** Returns the operator that the Region needs most, or null if it needs none or none is possible now. */
export function checkRegion(view: ClusterView, known: KnownRegion): Proposal | null {
  if (known.leader === null || view.operators.has(known.region.id)) return null;
  if (view.isOutOfReach(known)) return null;
  if (isJoint(known.region)) return leaveJoint(view, known);
  const repair = repairOf(view, known) ?? checkMerge(view, known);
  if (repair?.desc !== view.pausedOn(known)) return repair;
  return view.hasSlot('replica') ? otherRepair(view, known) : null;
}

function repairOf(view: ClusterView, known: KnownRegion): Proposal | null {
  const { pinned = [], rules } = view.placement;
  const split =
    splitAt(view, known, 'labeler-split-region', pinned) ??
    splitAt(view, known, 'rule-split-region', rules);
  if (split !== null) return split;
  return view.hasSlot('replica') ? checkRules(view, known) : null;
}

function splitAt(
  view: ClusterView,
  known: KnownRegion,
  desc: string,
  ranges: readonly (KeyRange & { readonly id: string })[],
): Proposal | null {
  if (ranges.length === 0) return null;
  const { region } = known;
  const keys = boundsInside(ranges, region);
  if (keys.length === 0 || !view.maySplit(known, keys.length)) return null;
  const groups = ranges
    .filter(({ startKey, endKey }) => keys.includes(startKey) || keys.includes(endKey))
    .map(({ id }) => id);
  return {
    regionId: region.id,
    desc,
    kinds: ['split'],
    priority: 'medium',
    reason: { type: 'rule-bounds', groups },
    steps: [{ type: 'SplitRegion', policy: 'usekey', keys }],
  };
}

/**
 * Plans the exit from a joint configuration, which a Region never leaves by itself. A leader that is about to lose its
 * vote must first transfer its leadership, so this returns null if no voter can take over.
 */
function leaveJoint(view: ClusterView, known: KnownRegion): Proposal | null {
  const { region, leader } = known;
  const peersWithRole = (role: string): PeerAt[] =>
    region.peers
      .filter((peer) => peer.role === role)
      .map(({ storeId, id: peerId }) => ({ storeId, peerId }));
  const promote = peersWithRole('IncomingVoter');
  const demote = peersWithRole('DemotingVoter');
  const leave: OperatorStep = { type: 'ChangePeerV2Leave', promote, demote };
  const steps: OperatorStep[] = [leave];
  if (leader?.role === 'DemotingVoter') {
    const toStore = successorOf(view, known);
    if (toStore === null) return null;
    const fromStore = leader.storeId;
    steps.unshift({ type: 'TransferLeader', fromStore, toStore });
  }
  return {
    regionId: region.id,
    desc: 'leave-joint-state',
    kinds: ['region'],
    priority: 'high',
    reason: { type: 'joint' },
    steps,
  };
}

/**
 * Chooses the voter that takes over from a demoted leader. Even a store that is being removed will do, because no other
 * repair is possible until the Region leaves the joint configuration.
 */
function successorOf(view: ClusterView, known: KnownRegion): StoreId | null {
  const { region, pending, down } = known;
  const unhealthy = new Set([...pending, ...down.map(({ peer }) => peer)].map(({ id }) => id));
  const isLeaving = (store: StoreId) => !isUp(view.stores.get(store));
  const [best] = region.peers
    .filter(({ id, role }) => (role === 'Voter' || role === 'IncomingVoter') && !unhealthy.has(id))
    .map(({ storeId }) => storeId)
    .filter((store) => !view.isSilent(store))
    .filter((store) => !isLeaving(store) || isOn(livenessByHeartbeat, view.broken))
    .toSorted(
      (a, b) =>
        view.distrust(known, a) - view.distrust(known, b) ||
        Number(isLeaving(a)) - Number(isLeaving(b)) ||
        Number(view.isEvicted(a)) - Number(view.isEvicted(b)),
    );
  return best ?? null;
}
