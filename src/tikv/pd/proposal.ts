// Builds proposals. A proposal is an operator that has no id yet. It comes from a checker, a scheduler or a user. (PD:
// pkg/schedule/operator/create_operator.go)

import type { StoreId } from '../ids.ts';
import type { Region } from '../raftstore/region.ts';
import { buildSteps, type TargetPeer, type TargetLayout } from './operator-builder.ts';
import type { OperatorKind, OperatorPlan, OperatorPriority } from './operator-types.ts';
import { rulesLetLead, takesLeaders } from './placement.ts';
import type { KnownRegion } from './regions.ts';
import { isMember } from './stores.ts';
import type { ClusterView } from './view.ts';

export type Proposal = Omit<OperatorPlan, 'id' | 'regionEpoch'>;

interface ProposalDetails {
  readonly desc: string;
  /** The limit that the operator counts against. Its other kinds are derived from what it moves. */
  readonly kind: OperatorKind;
  readonly priority?: OperatorPriority;
  readonly reason: OperatorPlan['reason'];
}

/** Builds a proposal that reaches the target layout, or returns the reason why that is not possible. */
export function propose(
  view: ClusterView,
  known: KnownRegion,
  layout: TargetLayout,
  details: ProposalDetails,
): Proposal | string {
  const { newPeerId } = view;
  const built = buildSteps(known, layout, {
    newPeerId,
    mayLead: (store) => takesLeaders(view, store) && rulesLetLead(view, known, store),
    stays: (id) => {
      const store = view.stores.get(id);
      return store !== undefined && isMember(store);
    },
    distrust: (store) => view.distrust(known, store),
    leaderScore: (store) => view.leaderScore(store),
  });
  if (!built.ok) return built.reason;
  const { desc, kind, reason, priority = 'medium' } = details;
  const kinds = [...new Set([kind, ...built.kinds])];
  return { regionId: known.region.id, desc, kinds, priority, reason, steps: built.steps };
}

/** Proposes a plain leader transfer to any of these stores, the first by default. Returns null if that is not possible. */
export function transferLeader(
  view: ClusterView,
  known: KnownRegion,
  to: readonly [StoreId, ...StoreId[]],
  details: ProposalDetails,
): Proposal | null {
  const leaders = to.length > 1 ? { leaders: to } : {};
  const layout = { peers: presentPeers(known.region), leader: to[0], ...leaders };
  const proposal = propose(view, known, layout, details);
  return isProposal(proposal) ? proposal : null;
}

/** Returns the Region's current replicas as target peers. */
export const presentPeers = (region: Region): TargetPeer[] =>
  region.peers.map(({ storeId, role }) => ({
    storeId,
    role: role === 'Learner' || role === 'DemotingVoter' ? 'Learner' : 'Voter',
  }));

/** Returns the Region's replicas with one of them moved to another store. */
export function movedPeers(region: Region, from: StoreId, to: StoreId): TargetPeer[] {
  const peers = presentPeers(region);
  const others = peers.filter(({ storeId }) => storeId !== from);
  const role = peers.find(({ storeId }) => storeId === from)?.role ?? 'Voter';
  return [...others, { storeId: to, role }];
}

export const isProposal = (result: Proposal | string | null): result is Proposal =>
  result !== null && typeof result !== 'string';
