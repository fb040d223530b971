// Defines PD's state at the current position in the journal: its view of the cluster, its operators and its timestamps.

import type { Settings } from '../../tikv/config.ts';
import {
  storeNode,
  type Micros,
  type NodeId,
  type RegionId,
  type StoreId,
} from '../../tikv/ids.ts';
import type { RegionFlow, StepDownReason } from '../../tikv/pd/event.ts';
import type { StoreInfo, StoreStats } from '../../tikv/pd/message.ts';
import type { OperatorPlan, OperatorStatus, SchedulerInfo } from '../../tikv/pd/operator-types.ts';
import type { PinnedRange, RuleGroup } from '../../tikv/pd/placement-rules.ts';
import type { StoreLimit } from '../../tikv/pd/store-limit.ts';
import type { StateRole } from '../../tikv/raft/message.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';

export const ENDED_OPERATORS_KEPT = 100;

/** PD's view of the cluster, which may lag behind the real state. */
export interface PdState {
  readonly group: PdGroupState;
  readonly bootstrapped: boolean;
  readonly stores: Readonly<Record<StoreId, StoreInfo>>;
  /** Each store's statistics, from its latest heartbeat that reported a change. */
  readonly stats: Readonly<Record<StoreId, StoreStats>>;
  readonly regions: Readonly<
    Record<RegionId, { region: Region; leader: Peer; term: number; learnedAt: Micros }>
  >;
  /** Region sizes and flow, as reported in leaders' heartbeats. */
  readonly flow: Readonly<Record<RegionId, RegionFlow>>;
  /** The running operators, by number. */
  readonly operators: Readonly<Record<number, OperatorState>>;
  /** The most recently ended operators, oldest first. */
  readonly ended: readonly OperatorState[];
  readonly schedulers: readonly SchedulerInfo[];
  /** The configured number of replicas, or null until PD has reported it. */
  readonly maxReplicas: number | null;
  /** The label names that describe a store's location, from the broadest to the narrowest. */
  readonly locationLabels: readonly string[];
  /** The label whose value must differ between a Region's replicas, or empty if there is none. */
  readonly isolationLevel: string;
  readonly rules: readonly RuleGroup[];
  /** Key ranges whose Regions PD repairs but otherwise leaves alone. */
  readonly pinned: readonly PinnedRange[];
  readonly limits: readonly StoreLimit[];
  /** Changes that are not on PD's disk yet, oldest first. A power loss reverts them. */
  readonly unsynced: readonly UnsyncedChange[];
  /** The last request that PD could not carry out. */
  readonly refused: { at: Micros; reason: string } | null;
  /** When a leader last learned that PD refused it the ids for a split, because of the limit of Regions. */
  readonly splitRefusedAt?: Micros;
  /** PD may issue timestamps below this bound, in milliseconds. */
  readonly boundMs: number;
  /** The latest timestamp issued, and the number issued so far. */
  readonly timestamp: number;
  readonly given: number;
  /** The garbage collection safe point, or 0. Older reads are refused, because their data may have been deleted. */
  readonly safePoint: number;
  /** The highest `min-resolved-ts` so far. */
  readonly minResolvedTs: number;
}

/** The leadership state of a multi-member PD. It is replaced, never mutated. */
export interface PdGroupState {
  /** The most recently elected member, unless it has stepped down or died. It may be paused or cut off. */
  readonly leader: NodeId | null;
  /** The most recently elected member, even if it is no longer the leader. */
  readonly last: NodeId | null;
  /** When `leader` last changed. */
  readonly since: Micros;
  /** Why the last leader stepped down; null if it has not, or if it died. */
  readonly why: StepDownReason | null;
  /** The Raft role and term of each member that is alive. */
  readonly roles: Readonly<Record<NodeId, { readonly role: StateRole; readonly term: number }>>;
  /** The member that has won the Raft election and is waiting for the old leader's lease to expire. */
  readonly heir: NodeId | null;
}

interface UnsyncedChange {
  /** The number of the disk write that persists this change, or null until that write has started. */
  readonly write: number | null;
  /** When that write ends, if the disk is not stuck. */
  readonly durableAt: Micros | null;
  /** The settings or the store before the change. */
  readonly before: Partial<PdState> | StoreInfo;
}

export interface OperatorState {
  readonly plan: OperatorPlan;
  readonly status: OperatorStatus;
  readonly createdAt: Micros;
  readonly startedAt: Micros | null;
  readonly endedAt: Micros | null;
  /** The number of finished steps. The next one is in progress. */
  readonly step: number;
  /** The time at which each step finished. */
  readonly stepsAt: readonly Micros[];
  /** Set if the leader rejected the command for the current or last step. */
  readonly rejected: { readonly store: NodeId; readonly reason: string } | null;
  /** How far the current or last leader transfer got. PD itself cannot tell it from an election that its target wins. */
  readonly transfer?: { readonly step: number; readonly hasMadeLeader: boolean };
  /** Why the operator did not succeed. */
  readonly why: string | null;
}

export const newPdState = (): PdState => ({
  group: { leader: null, last: null, since: 0, why: null, roles: {}, heir: null },
  bootstrapped: false,
  stores: {},
  stats: {},
  regions: {},
  flow: {},
  operators: {},
  ended: [],
  schedulers: [],
  maxReplicas: null,
  locationLabels: [],
  isolationLevel: '',
  rules: [],
  pinned: [],
  limits: [],
  unsynced: [],
  refused: null,
  boundMs: 0,
  timestamp: 0,
  given: 0,
  safePoint: 0,
  minResolvedTs: 0,
});

export const isPaused = ({ pausedUntil }: SchedulerInfo, now: Micros): boolean =>
  pausedUntil !== null && pausedUntil > now;

/** Returns the operator running on a Region, or null if there is none. */
export const operatorOn = (pd: PdState, region: RegionId): OperatorState | null =>
  Object.values(pd.operators).find(({ plan }) => plan.regionId === region) ?? null;

/** The stores on which these steps add and remove replicas. */
export const movesOf = ({
  steps,
}: Pick<OperatorPlan, 'steps'>): { added: NodeId[]; removed: NodeId[] } => ({
  added: steps.flatMap((step) => (step.type === 'AddLearner' ? storeNode(step.toStore) : [])),
  removed: steps.flatMap((step) => (step.type === 'RemovePeer' ? storeNode(step.fromStore) : [])),
});

/** Checks whether the operator's current step is a transfer that the leader accepted, and that may go to this store. */
export function transfersTo({ plan, step, transfer }: OperatorState, store: NodeId): boolean {
  const next = plan.steps[step];
  if (next?.type !== 'TransferLeader' || transfer?.step !== step) return false;
  return (next.toStores ?? [next.toStore]).map(storeNode).includes(store);
}

/**
 * Counts a store's replicas and leaders from Region heartbeats, as pd-ctl does. A dead store's count drops to zero once
 * its Regions have moved elsewhere. (PD: GetStoreRegionCount, GetStoreLeaderCount)
 */
export function storeCounts(pd: PdState, id: StoreId): { regions: number; leaders: number } {
  const known = Object.values(pd.regions);
  return {
    regions: known.filter(({ region }) => region.peers.some((peer) => peer.storeId === id)).length,
    leaders: known.filter(({ leader }) => leader.storeId === id).length,
  };
}

/**
 * Finds the stores that PD wants to drain but cannot, because every store that it considers up already has a replica of
 * their Regions. They must wait for another store to join.
 */
export function storesAwaitingSpace(pd: PdState): { store: StoreInfo; regions: number }[] {
  const up = Object.values(pd.stores).filter(({ state }) => state === 'Up');
  return Object.values(pd.stores).flatMap((store) => {
    if (store.state !== 'Offline' && store.state !== 'Down') return [];
    const stuck = Object.values(pd.regions).filter(({ region: { id, peers } }) => {
      const isOn = (wanted: StoreId) => peers.some(({ storeId }) => storeId === wanted);
      const isExtra = peers.length > (pd.maxReplicas ?? peers.length);
      const isOnAll = up.every((each) => isOn(each.id));
      return isOn(store.id) && !isExtra && isOnAll && operatorOn(pd, id) === null;
    });
    return stuck.length > 0 ? { store, regions: stuck.length } : [];
  });
}

/** Whether the operator makes up for a replica that is missing or down. Emptying a deleted store is a planned move. */
export const isRepair = ({ reason }: OperatorPlan): boolean =>
  reason.type === 'too-few' || reason.type === 'store-down';

/** The settings as the cluster applies them. PD owns the replica count, and caps it at the initial number of stores. */
export const settingsInUse = ({
  settings,
  pd,
}: {
  settings: Settings;
  pd: Pick<PdState, 'maxReplicas'>;
}): Settings =>
  pd.maxReplicas === null ? settings : { ...settings, 'replication.max-replicas': pd.maxReplicas };
