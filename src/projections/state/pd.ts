// What the placement driver believes, wants and has given out, as it is at the cursor.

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

/** Operators that have ended and are still shown. */
export const ENDED_OPERATORS_KEPT = 100;

/** What PD believes; it may lag behind what is true. */
export interface PdState {
  readonly group: PdGroupState;
  readonly bootstrapped: boolean;
  readonly stores: Readonly<Record<StoreId, StoreInfo>>;
  /** As each store said in its newest heartbeat that brought something new. */
  readonly stats: Readonly<Record<StoreId, StoreStats>>;
  readonly regions: Readonly<
    Record<RegionId, { region: Region; leader: Peer; term: number; learnedAt: Micros }>
  >;
  /** Sizes and flow, by the heartbeats of leaders. */
  readonly flow: Readonly<Record<RegionId, RegionFlow>>;
  /** Operators under way, by their numbers. */
  readonly operators: Readonly<Record<number, OperatorState>>;
  /** The newest that have ended, oldest first. */
  readonly ended: readonly OperatorState[];
  readonly schedulers: readonly SchedulerInfo[];
  /** Null: PD has not said yet. */
  readonly maxReplicas: number | null;
  /** From the widest place to the narrowest. */
  readonly locationLabels: readonly string[];
  /** The label in which replicas must differ; empty: none. */
  readonly isolationLevel: string;
  readonly rules: readonly RuleGroup[];
  /** Regions that PD only repairs. */
  readonly pinned: readonly PinnedRange[];
  readonly limits: readonly StoreLimit[];
  /** Changes that are not on PD's disk yet, oldest first. A power loss takes them back. */
  readonly unsynced: readonly UnsyncedChange[];
  /** What was asked last and could not be done. */
  readonly refused: { at: Micros; reason: string } | null;
  /** Timestamps below this many milliseconds may be given out. */
  readonly boundMs: number;
  /** The newest timestamp given out, and how many there were. */
  readonly timestamp: number;
  readonly given: number;
  /** Reads before this timestamp are refused, because garbage collection may delete what they would see; 0: none are. */
  readonly safePoint: number;
  /** The highest `min-resolved-ts` so far. */
  readonly minResolvedTs: number;
}

/** Who leads a PD of several members. It is replaced, never changed in place. */
export interface PdGroupState {
  /** The member that was elected last, unless it has stepped down or died. It may be paused or cut off. */
  readonly leader: NodeId | null;
  /** The member that was elected last, whatever has become of it. */
  readonly last: NodeId | null;
  /** Since when `leader` is what it is. */
  readonly since: Micros;
  /** Why the last leader stepped down; null if it has not, or if it died. */
  readonly why: StepDownReason | null;
  /** The Raft role and term of each member that is alive. */
  readonly roles: Readonly<Record<NodeId, { readonly role: StateRole; readonly term: number }>>;
  /** The member that has won the Raft election, and waits for the old leader's lease to end. */
  readonly heir: NodeId | null;
}

interface UnsyncedChange {
  /** The number of the write that stores it; null until that write has started. */
  readonly write: number | null;
  /** When that write ends, if the disk is not stuck. */
  readonly durableAt: Micros | null;
  /** The settings, or the store, as they were before it. */
  readonly before: Partial<PdState> | StoreInfo;
}

export interface OperatorState {
  readonly plan: OperatorPlan;
  readonly status: OperatorStatus;
  readonly createdAt: Micros;
  readonly startedAt: Micros | null;
  readonly endedAt: Micros | null;
  /** How many steps are finished; the next one is under way. */
  readonly step: number;
  /** When each of the finished steps was. */
  readonly stepsAt: readonly Micros[];
  /** The leader rejected the order of the step under way, or of the last one. */
  readonly rejected: { readonly store: NodeId; readonly reason: string } | null;
  /** Why it did not succeed. */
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

/** The operator on a Region; null: PD wants nothing of it. */
export const operatorOn = (pd: PdState, region: RegionId): OperatorState | null =>
  Object.values(pd.operators).find(({ plan }) => plan.regionId === region) ?? null;

/** The stores on which these steps add and remove replicas. */
export const movesOf = ({
  steps,
}: Pick<OperatorPlan, 'steps'>): { added: NodeId[]; removed: NodeId[] } => ({
  added: steps.flatMap((step) => (step.type === 'AddLearner' ? storeNode(step.toStore) : [])),
  removed: steps.flatMap((step) => (step.type === 'RemovePeer' ? storeNode(step.fromStore) : [])),
});

/** Whether the operator's current step is a transfer of the leadership that this store may win. */
export function transfersTo({ plan, step }: OperatorState, store: NodeId): boolean {
  const next = plan.steps[step];
  return (
    next?.type === 'TransferLeader' &&
    (next.toStores ?? [next.toStore]).map(storeNode).includes(store)
  );
}

/**
 * The replicas that PD knows on a store, and how many of them lead: by the heartbeats of Regions, as pd-ctl counts them. A
 * store that died keeps none in the count once its Regions are elsewhere. (PD: GetStoreRegionCount, GetStoreLeaderCount)
 */
export function storeCounts(pd: PdState, id: StoreId): { regions: number; leaders: number } {
  const known = Object.values(pd.regions);
  return {
    regions: known.filter(({ region }) => region.peers.some((peer) => peer.storeId === id)).length,
    leaders: known.filter(({ leader }) => leader.storeId === id).length,
  };
}

/**
 * Stores that PD would move every replica off and cannot, by what it believes: each store that is up has a replica of those
 * Regions already. They wait until another store joins.
 */
export function withoutRoom(pd: PdState): { store: StoreInfo; regions: number }[] {
  const up = Object.values(pd.stores).filter(({ state }) => state === 'Up');
  const found: { store: StoreInfo; regions: number }[] = [];
  for (const store of Object.values(pd.stores)) {
    if (store.state !== 'Offline' && store.state !== 'Down') continue;
    const stuck = Object.values(pd.regions).filter(({ region: { id, peers } }) => {
      const isOn = (wanted: StoreId) => peers.some(({ storeId }) => storeId === wanted);
      const isExtra = peers.length > (pd.maxReplicas ?? peers.length);
      return (
        isOn(store.id) &&
        !isExtra &&
        up.every((each) => isOn(each.id)) &&
        operatorOn(pd, id) === null
      );
    });
    if (stuck.length > 0) found.push({ store, regions: stuck.length });
  }
  return found;
}
