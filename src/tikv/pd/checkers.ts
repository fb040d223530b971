// Is a Region as it should be? Looked at one after the other: a joint configuration that nobody leaves, placement rules that
// begin or end inside it, and its replicas. (PD: pkg/schedule/checker/{checker_controller,joint_state_checker,split_checker}.go)

import { isJoint } from './operator.ts';
import type { OperatorStep, PeerAt } from './operator-types.ts';
import { boundsInside, type KeyRange } from './placement-rules.ts';
import type { Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { checkRules } from './rule-checker.ts';
import type { ClusterView } from './view.ts';

/** What the Region needs most; null: nothing, or nothing that can be done now. */
export function checkRegion(view: ClusterView, known: KnownRegion): Proposal | null {
  if (known.leader === null || view.operators.has(known.region.id)) return null;
  if (isJoint(known.region)) return leaveJoint(view, known);
  const { pinned = [], rules } = view.placement;
  const split =
    splitAt(known, 'labeler-split-region', pinned) ?? splitAt(known, 'rule-split-region', rules);
  if (split !== null) return split;
  if (view.count('replica') >= view.settings['schedule.replica-schedule-limit']) return null;
  return checkRules(view, known);
}

function splitAt(
  { region }: KnownRegion,
  desc: string,
  ranges: readonly (KeyRange & { readonly id: string })[],
): Proposal | null {
  if (ranges.length === 0) return null;
  const keys = boundsInside(ranges, region);
  if (keys.length === 0) return null;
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
 * PD must ask for the leaving of what it, or a person, has entered. A leader that loses its vote hands over first, to
 * a voter that answers; null: there is none now.
 */
function leaveJoint(view: ClusterView, known: KnownRegion): Proposal | null {
  const { region, leader, pending, down } = known;
  const at = (role: string): PeerAt[] =>
    region.peers
      .filter((peer) => peer.role === role)
      .map(({ storeId, id: peerId }) => ({ storeId, peerId }));
  const [promote, demote] = [at('IncomingVoter'), at('DemotingVoter')];
  const leave: OperatorStep = { type: 'ChangePeerV2Leave', promote, demote };
  const steps: OperatorStep[] = [leave];
  if (leader?.role === 'DemotingVoter') {
    const silent = new Set([...pending, ...down.map(({ peer }) => peer)].map(({ id }) => id));
    const [target] = region.peers
      .filter(({ role }) => role === 'Voter' || role === 'IncomingVoter')
      .filter(({ id, storeId }) => view.stores.get(storeId)?.state === 'Up' && !silent.has(id))
      .toSorted((a, b) => Number(view.isEvicted(a.storeId)) - Number(view.isEvicted(b.storeId)));
    if (target === undefined) return null;
    const [fromStore, toStore] = [leader.storeId, target.storeId];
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
