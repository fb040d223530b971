// Plans the steps from a Region's current replicas to the desired ones, keeping the Region safe throughout. Several
// changes at once go through a joint configuration; a single change does not need one. (PD:
// pkg/schedule/operator/builder.go, create_operator.go)

import type { PeerId, StoreId } from '../ids.ts';
import { isJoint, type Peer } from '../raftstore/region.ts';
import type { OperatorKind, OperatorStep, PeerAt } from './operator-types.ts';
import type { KnownRegion } from './regions.ts';

/** A replica that the Region should have once the operator finishes. */
export interface TargetPeer {
  readonly storeId: StoreId;
  readonly role: 'Voter' | 'Learner';
}

export interface TargetLayout {
  readonly peers: readonly TargetPeer[];
  /**
   * The store that should lead, or null to pick the best. The current leader is then preferred if it stays a voter and
   * its store is not being emptied.
   */
  readonly leader: StoreId | null;
  /** Stores that are as acceptable as `leader`. The current leader picks the one with the most complete log. */
  readonly leaders?: readonly StoreId[];
}

export interface BuildContext {
  /** Returns null if PD has no durably reserved id at the moment. */
  readonly newPeerId: () => PeerId | null;
  readonly mayLead: (store: StoreId) => boolean;
  /** Returns true unless the store is being emptied. */
  readonly stays: (store: StoreId) => boolean;
  /** Returns a penalty if one of this Region's operators got stuck on the store, or else 0. Recent failures score higher. */
  readonly distrust: (store: StoreId) => number;
  readonly leaderScore: (store: StoreId) => number;
}

export type Built =
  | { readonly ok: true; readonly steps: readonly OperatorStep[]; readonly kinds: OperatorKind[] }
  | { readonly ok: false; readonly reason: string };

const failure = (reason: string): Built => ({ ok: false, reason });

interface Changes {
  readonly added: (TargetPeer & { readonly peerId: PeerId })[];
  readonly removed: Peer[];
  readonly promoted: PeerAt[];
  readonly demoted: PeerAt[];
}

/** Builds the steps that lead to the target layout, or returns the reason why that is not possible. */
export function buildSteps(known: KnownRegion, layout: TargetLayout, context: BuildContext): Built {
  const { region, leader } = known;
  if (isJoint(region)) return failure(`Region ${region.id} is in a joint configuration`);
  if (leader === null) return failure(`PD knows no leader of Region ${region.id}`);
  if (!layout.peers.some(({ role }) => role === 'Voter')) return failure('no voter would be left');
  const changes = changesOf(known, layout, context);
  if (changes === null) return failure('PD has no id for a new peer at this moment');
  const target = chooseLeader(known, layout, context);
  if (target === null) return failure('no other store could lead');
  const moves = changes.added.length + changes.removed.length + changes.promoted.length;
  const isSingle = moves <= 1 && changes.demoted.length === 0;
  const transfer = transferSteps(leader, target, layout);
  const steps = isSingle
    ? singleSteps(changes, transfer)
    : jointSteps(known, changes, { target, transfer });
  if (steps.length === 0) return failure(`Region ${region.id} already has these replicas`);
  const kinds: OperatorKind[] = [];
  if (steps.some((step) => step.type === 'TransferLeader')) kinds.push('leader');
  if (steps.some((step) => step.type !== 'TransferLeader')) kinds.push('region');
  return { ok: true, steps, kinds };
}

function changesOf(
  { region }: KnownRegion,
  layout: TargetLayout,
  context: BuildContext,
): Changes | null {
  const changes: Changes = { added: [], removed: [], promoted: [], demoted: [] };
  for (const wanted of layout.peers) {
    const peer = region.peers.find(({ storeId }) => storeId === wanted.storeId);
    if (peer === undefined) {
      const peerId = context.newPeerId();
      if (peerId === null) return null;
      changes.added.push({ ...wanted, peerId });
      continue;
    }
    const peerAt = { storeId: peer.storeId, peerId: peer.id };
    if (wanted.role === 'Voter' && peer.role === 'Learner') changes.promoted.push(peerAt);
    if (wanted.role === 'Learner' && peer.role === 'Voter') changes.demoted.push(peerAt);
  }
  const kept = new Set(layout.peers.map(({ storeId }) => storeId));
  changes.removed.push(...region.peers.filter(({ storeId }) => !kept.has(storeId)));
  return changes;
}

/**
 * Prefers the current leader if it stays, then existing voters, then new ones. Among those, the store with the fewest
 * leaders comes first. (setTargetLeaderIfNotExist)
 */
function chooseLeader(
  known: KnownRegion,
  layout: TargetLayout,
  context: BuildContext,
): StoreId | null {
  if (layout.leader !== null) return layout.leader;
  const voters = layout.peers.filter(({ role }) => role === 'Voter').map(({ storeId }) => storeId);
  const currentLeader = known.leader?.storeId ?? 0;
  const silent = new Set(
    [...known.down.map(({ peer }) => peer), ...known.pending].map((p) => p.storeId),
  );
  const isVoter = (store: StoreId) =>
    known.region.peers.some(({ storeId, role }) => storeId === store && role === 'Voter');
  const [best] = voters
    .filter((store) => store === currentLeader || context.mayLead(store))
    .toSorted(
      (a, b) =>
        Number(!context.stays(a)) - Number(!context.stays(b)) ||
        Number(a !== currentLeader) - Number(b !== currentLeader) ||
        context.distrust(a) - context.distrust(b) ||
        Number(silent.has(a)) - Number(silent.has(b)) ||
        Number(!isVoter(a)) - Number(!isVoter(b)) ||
        context.leaderScore(a) - context.leaderScore(b) ||
        a - b,
    );
  return best ?? null;
}

function transferSteps(leader: Peer, toStore: StoreId, { leaders }: TargetLayout): OperatorStep[] {
  if (leader.storeId === toStore) return [];
  const toStores = leaders === undefined ? {} : { toStores: leaders };
  return [{ type: 'TransferLeader', fromStore: leader.storeId, toStore, ...toStores }];
}

/** Builds the steps for at most one change, which needs no joint configuration. (buildStepsWithoutJointConsensus) */
function singleSteps(changes: Changes, transfer: readonly OperatorStep[]): OperatorStep[] {
  const steps: OperatorStep[] = [];
  for (const { storeId: toStore, peerId, role } of changes.added) {
    steps.push({ type: 'AddLearner', toStore, peerId });
    if (role === 'Voter') steps.push({ type: 'PromoteLearner', toStore, peerId });
  }
  for (const { storeId: toStore, peerId } of changes.promoted)
    steps.push({ type: 'PromoteLearner', toStore, peerId });
  steps.push(...transfer);
  for (const { storeId: fromStore, id: peerId } of changes.removed)
    steps.push({ type: 'RemovePeer', fromStore, peerId });
  return steps;
}

/** Adds the new peers as learners, changes all votes at once, and then removes the old peers. (buildStepsWithJointConsensus) */
function jointSteps(
  known: KnownRegion,
  changes: Changes,
  { target, transfer }: { readonly target: StoreId; readonly transfer: readonly OperatorStep[] },
): OperatorStep[] {
  const leader = known.leader as Peer;
  const add = changes.added.map(({ storeId: toStore, peerId }): OperatorStep => ({
    type: 'AddLearner',
    toStore,
    peerId,
  }));
  const newVoters = changes.added.filter(({ role }) => role === 'Voter');
  const promote = [
    ...newVoters.map(({ storeId, peerId }) => ({ storeId, peerId })),
    ...changes.promoted,
  ];
  const leaving = changes.removed.filter(({ role }) => role === 'Voter');
  const demote = [
    ...changes.demoted,
    ...leaving.map(({ storeId, id: peerId }) => ({ storeId, peerId })),
  ];
  const enter: OperatorStep = { type: 'ChangePeerV2Enter', promote, demote };
  const leave: OperatorStep[] =
    promote.length + demote.length > 1 ? [{ type: 'ChangePeerV2Leave', promote, demote }] : [];
  const stays = !demote.some(({ storeId }) => storeId === leader.storeId);
  const votesNow = known.region.peers.some(
    ({ storeId, role }) => storeId === target && role === 'Voter',
  );
  // Transfer the leadership first if its target can already vote. Otherwise wait until the target is promoted, but
  // leave the joint configuration only after a demoted leader has handed over.
  let change: OperatorStep[];
  if (promote.length + demote.length === 0) change = [...transfer];
  else if (votesNow) change = [...transfer, enter, ...leave];
  else if (stays) change = [enter, ...leave, ...transfer];
  else change = [enter, ...transfer, ...leave];
  const remove = changes.removed.map(({ storeId: fromStore, id: peerId }): OperatorStep => ({
    type: 'RemovePeer',
    fromStore,
    peerId,
  }));
  return [...add, ...change, ...remove];
}
