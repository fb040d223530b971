// Defines each operator step's behavior: the order to send to the Region's leader, how to tell that the step is finished,
// and why it might be unable to continue. (PD: pkg/schedule/operator/step.go, operator.go)

import type { Micros, RegionId, StoreId } from '../ids.ts';
import type { PeerChange } from '../raftstore/admin-command.ts';
import { covers } from '../raftstore/merge.ts';
import { isJoint, peerOn, regionHolds, type Peer, type Region } from '../raftstore/region.ts';
import type { RegionOrder } from './message.ts';
import type { Operator, OperatorStep, PeerAt } from './operator-types.ts';
import type { KnownRegion, RegionTree } from './regions.ts';

/** The timeouts for a step that copies data, and for any other step. (PD: 10 min, 60 s) */
const SLOW_STEP = 200_000_000;
const FAST_STEP = 20_000_000;

type Transfer = Extract<OperatorStep, { type: 'TransferLeader' }>;
/** The stores that may take over as leader. */
const targetsOf = ({ toStore, toStores }: Transfer): readonly StoreId[] => toStores ?? [toStore];

export type MergeStep = Extract<OperatorStep, { type: 'MergeRegion' }>;

/** Returns the operator's merge step, or null if it is not part of a merge. */
export function mergeStepOf({ steps }: Pick<Operator, 'steps'>): MergeStep | null {
  const last = steps.at(-1);
  return last?.type === 'MergeRegion' ? last : null;
}

type Joint = Extract<OperatorStep, { type: 'ChangePeerV2Enter' | 'ChangePeerV2Leave' }>;

/** An operator's timeout is the sum of its steps' timeouts. (PD: OpStep Timeout) */
export const timeoutOf = ({ steps }: Pick<Operator, 'steps'>): Micros =>
  steps.reduce((sum, step) => sum + stepTimeout(step), 0);

function stepTimeout(step: OperatorStep): Micros {
  if (step.type === 'AddLearner') return SLOW_STEP;
  // The passive half of a merge has no timeout of its own, because it ends with the source Region's operator.
  if (step.type === 'MergeRegion' && step.isPassive) return Infinity;
  return 'promote' in step ? FAST_STEP * (step.promote.length + step.demote.length + 1) : FAST_STEP;
}

const peerAt = (region: Region, { storeId, peerId }: PeerAt): Peer | undefined =>
  region.peers.find((peer) => peer.storeId === storeId && peer.id === peerId);

/** Finds the peer that a step adds, promotes or removes. */
function peerOfStep(
  region: Region,
  step: Extract<OperatorStep, { peerId: number }>,
): Peer | undefined {
  const storeId = step.type === 'RemovePeer' ? step.fromStore : step.toStore;
  return peerAt(region, { storeId, peerId: step.peerId });
}

/** Returns whether the leader's report on the Region shows that the step is finished. */
export function stepFinished(step: OperatorStep, operator: Operator, known: KnownRegion): boolean {
  const { region, leader, pending } = known;
  switch (step.type) {
    case 'TransferLeader':
      return leader !== null && targetsOf(step).includes(leader.storeId);
    case 'AddLearner':
      return (
        peerOfStep(region, step) !== undefined && !pending.some(({ id }) => id === step.peerId)
      );
    case 'PromoteLearner':
      return peerOfStep(region, step)?.role === 'Voter';
    case 'RemovePeer':
      return peerOfStep(region, step) === undefined;
    case 'ChangePeerV2Enter':
      return hasEntered(region, step);
    case 'ChangePeerV2Leave':
      return !isJoint(region) && demoted(region, step);
    case 'SplitRegion':
      return region.epoch.version > operator.regionEpoch.version;
    case 'MergeRegion':
      return step.isPassive && covers(region, step.from);
  }
}

const isVoting = (peer: Peer | undefined): boolean =>
  peer?.role === 'Voter' || peer?.role === 'IncomingVoter';

/** True once none of the peers to be demoted has the role `Voter` or `IncomingVoter`. */
const demoted = (region: Region, { demote }: Joint): boolean =>
  demote.every((at) => !isVoting(peerAt(region, at)));

const hasEntered = (region: Region, step: Joint): boolean =>
  step.promote.every((at) => isVoting(peerAt(region, at))) && demoted(region, step);

/** Returns how much the steps so far, including the current one, may have raised `confVer`. */
export function confVerChanged(operator: Operator, region: Region): number {
  const steps = operator.steps.slice(0, operator.step + 1);
  return steps.reduce((sum, step) => sum + changedBy(step, region), 0);
}

function changedBy(step: OperatorStep, region: Region): number {
  switch (step.type) {
    case 'TransferLeader':
    case 'SplitRegion':
      return 0;
    case 'MergeRegion':
      return Number(!step.isPassive && region.epoch.version > step.from.epoch.version);
    case 'AddLearner':
      return Number(peerOfStep(region, step) !== undefined);
    case 'PromoteLearner':
      return Number(isVoting(peerOfStep(region, step)));
    case 'RemovePeer':
      return Number(peerOfStep(region, step) === undefined);
    case 'ChangePeerV2Enter':
      return hasEntered(region, step) ? step.promote.length + step.demote.length : 0;
    case 'ChangePeerV2Leave':
      return isJoint(region) ? 0 : step.promote.length + step.demote.length;
  }
}

/** Why the step cannot proceed now, or null if it can. `isUp` says whether a store is serving. */
export function stepProblem(
  step: OperatorStep,
  { region, leader }: KnownRegion,
  isUp: (store: StoreId) => boolean,
): string | null {
  const name = (store: StoreId) => `S${store}`;
  switch (step.type) {
    case 'TransferLeader': {
      const voters = targetsOf(step).filter((store) => isVoting(peerOn(region, store)));
      if (voters.length === 0) return `${name(step.toStore)} has no voter that could lead`;
      return voters.some(isUp) ? null : `${name(step.toStore)} is not up`;
    }
    case 'AddLearner': {
      const peer = peerOn(region, step.toStore);
      if (peer !== undefined && peer.id !== step.peerId)
        return `${name(step.toStore)} has another peer already`;
      return isUp(step.toStore) ? null : `${name(step.toStore)} is not up`;
    }
    case 'PromoteLearner':
      return peerOfStep(region, step) === undefined
        ? `the learner on ${name(step.toStore)} is gone`
        : null;
    case 'RemovePeer':
      return leader?.id === step.peerId ? `${name(step.fromStore)} leads` : null;
    case 'ChangePeerV2Enter':
      return step.promote.every((at) => peerAt(region, at) !== undefined)
        ? null
        : 'a learner to promote is gone';
    case 'ChangePeerV2Leave':
      return leader?.role === 'DemotingVoter'
        ? `${name(leader.storeId)} is the leader and cannot be demoted`
        : null;
    case 'SplitRegion':
      return null;
    case 'MergeRegion':
      return mergeProblem(step, region);
  }
}

/** PrepareMerge and RollbackMerge each raise the source's version by one, so an increase of two means a rollback. */
function mergeProblem({ from, to, isPassive }: MergeStep, region: Region): string | null {
  const planned = isPassive ? to : from;
  const changes = region.epoch.version - planned.epoch.version;
  if (!covers(region, planned) || !covers(planned, region) || (isPassive && changes > 0))
    return `Region ${region.id} has changed in the meantime`;
  return changes > 1 ? 'the merge was rolled back' : null;
}

/**
 * Checks whether none of a split step's keys has become a Region boundary. A higher version alone does not prove that the
 * step succeeded, because another split may have come first.
 */
export const missesItsKeys = (step: OperatorStep, regions: RegionTree, region: Region): boolean =>
  step.type === 'SplitRegion' &&
  step.keys.length > 0 &&
  !step.keys.some((key) => key === region.endKey || regions.byKey(key)?.region.startKey === key);

/** Returns the reason why the leader will always reject the step's order, or null if it might accept it. */
export function deadEnd(
  step: OperatorStep,
  { region, leader }: KnownRegion,
  regions: RegionTree,
): string | null {
  if (step.type === 'SplitRegion') {
    const holders = step.keys.map((key) => regions.byKey(key)?.region.id);
    // If PD does not know the key's new Region yet, it cannot rule out that the Region starts at that key, as requested.
    if (holders.includes(undefined) || step.keys.some((key) => regionHolds(region, key)))
      return null;
    return holders.length === 0 ? null : `another split moved the key to Region ${holders[0]}`;
  }
  if (step.type !== 'ChangePeerV2Enter' || step.promote.length + step.demote.length > 1)
    return null;
  // A single change skips the joint configuration, so a demoted leader would have no chance to transfer its leadership.
  return leader !== null && step.demote[0]?.peerId === leader.id
    ? `S${leader.storeId} is the leader and cannot be demoted`
    : null;
}

/** Returns the order for the leader, or null if the new peer already exists and is still receiving its data. */
export function orderOf(step: OperatorStep, region: Region): RegionOrder | null {
  switch (step.type) {
    case 'TransferLeader': {
      const peer = peerOn(region, step.toStore) ?? newPeer(step.toStore, 0, 'Voter');
      if (step.toStores === undefined) return { type: 'TransferLeader', peer };
      const peers = step.toStores.flatMap((store) => peerOn(region, store) ?? []);
      return { type: 'TransferLeader', peer, peers };
    }
    case 'AddLearner':
      if (peerOn(region, step.toStore) !== undefined) return null;
      return change({
        type: 'AddLearnerNode',
        peer: newPeer(step.toStore, step.peerId, 'Learner'),
      });
    case 'PromoteLearner':
      return change({ type: 'AddNode', peer: newPeer(step.toStore, step.peerId, 'Voter') });
    case 'RemovePeer': {
      const role = peerOn(region, step.fromStore)?.role ?? 'Voter';
      return change({ type: 'RemoveNode', peer: newPeer(step.fromStore, step.peerId, role) });
    }
    case 'ChangePeerV2Enter':
      return change(
        ...step.promote.map(({ storeId, peerId }): PeerChange => ({
          type: 'AddNode',
          peer: newPeer(storeId, peerId, 'Voter'),
        })),
        ...step.demote.map(({ storeId, peerId }): PeerChange => ({
          type: 'AddLearnerNode',
          peer: newPeer(storeId, peerId, 'Learner'),
        })),
      );
    case 'ChangePeerV2Leave':
      return change();
    case 'SplitRegion':
      return { type: 'SplitRegion', policy: step.policy, keys: step.keys };
    case 'MergeRegion':
      return step.isPassive || region.epoch.version > step.from.epoch.version
        ? null
        : { type: 'Merge', target: step.to };
  }
}

const newPeer = (storeId: StoreId, id: number, role: Peer['role']): Peer => ({ id, storeId, role });
const change = (...changes: PeerChange[]): RegionOrder => ({ type: 'ChangePeerV2', changes });

/**
 * The changes that running operators have yet to make to each store's leader count and size. A new replica that PD
 * already knows of is left out even while it waits for data, because its store's size includes it. Counting it twice
 * would push other replicas off that store. (PD: operator/influence.go, which does count it twice, but requires twice the
 * imbalance for a move)
 */
export class Influence {
  readonly #leaders = new Map<StoreId, number>();
  readonly #bytes = new Map<StoreId, number>();

  constructor(
    operators: Iterable<Operator>,
    lookUpRegion: (region: RegionId) => { readonly region: Region; readonly size: number } | null,
  ) {
    for (const operator of operators) {
      const known = lookUpRegion(operator.regionId);
      if (known === null) continue;
      const { region, size } = known;
      for (const step of operator.steps.slice(operator.step)) {
        if (step.type === 'TransferLeader') {
          add(this.#leaders, step.fromStore, -1);
          add(this.#leaders, step.toStore, 1);
        }
        if (step.type === 'AddLearner' && peerOn(region, step.toStore) === undefined)
          add(this.#bytes, step.toStore, size);
        if (step.type === 'RemovePeer' && peerOn(region, step.fromStore) !== undefined)
          add(this.#bytes, step.fromStore, -size);
      }
    }
  }

  leaders(store: StoreId): number {
    return this.#leaders.get(store) ?? 0;
  }

  bytes(store: StoreId): number {
    return this.#bytes.get(store) ?? 0;
  }
}

function add(counts: Map<StoreId, number>, store: StoreId, by: number): void {
  counts.set(store, (counts.get(store) ?? 0) + by);
}
