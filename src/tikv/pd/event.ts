// The events that the placement driver writes to the journal.

import type { FixedText, Micros, NodeId, RegionId, StoreId } from '../ids.ts';
import type { StateRole } from '../raft/message.ts';
import type { Peer, Region } from '../raftstore/region.ts';
import type { SplitIds } from '../raftstore/split.ts';
import type { Verdict } from '../rules/rule.ts';
import type { PdCommand } from './command.ts';
import type { RegionAndLeader, StoreInfo, StoreStats } from './message.ts';
import type { OperatorPlan, OperatorStatus, SchedulerInfo } from './operator-types.ts';
import type { Placement } from './placement-rules.ts';
import type { RecoveryStage, StorePlan } from './recovery-plan.ts';
import type { FlowKind, FlowLoad } from './hot-cache.ts';
import type { StoreLimit } from './store-limit.ts';

/** PD's estimates of a Region's size and load, based on its heartbeats. Sizes are in bytes and rates per second. */
export interface RegionFlow {
  readonly approximateSize: number;
  readonly approximateKeys: number;
  readonly writtenBytesRate: number;
  readonly writtenKeysRate: number;
  readonly readBytesRate: number;
  readonly readKeysRate: number;
  /** `pending` lists the stores whose peers are lagging, and `down` those whose peers do not respond. */
  readonly pending: readonly StoreId[];
  readonly down: readonly StoreId[];
  /** True if the Region's load has been high for several heartbeats. */
  readonly hot: boolean;
  /** Whether the Region is hot for writes, reads or both. Absent before engine version 6. */
  readonly hotFor?: readonly FlowKind[];
  readonly readQueryRate?: number;
  /** The part of the read rates that each store serves as follower reads or stale reads. The leader serves the rest. */
  readonly replicaReads?: readonly ReplicaReadRates[];
}

export interface ReplicaReadRates extends FlowLoad {
  readonly store: StoreId;
}

/** Why a member stopped leading PD. */
export type StepDownReason =
  | 'lease-expired'
  | 'lost-raft'
  | 'resigned'
  | 'slow-disk'
  | 'key-deleted';

export type PdEvent =
  /** A store reported its lowest resolved timestamp. `min` is the minimum across all stores that have leaders. */
  | {
      readonly type: 'pd/resolved-ts-reported';
      readonly store: StoreId;
      readonly ts: number;
      readonly min: number;
    }
  /** A member of a PD group changed its Raft role or term. */
  | { readonly type: 'pd/member-changed'; readonly role: StateRole; readonly term: number }
  /** A member won the Raft election. It waits for the duration `wait`, to be sure that the old leader’s lease has expired. */
  | { readonly type: 'pd/lease-awaited'; readonly holder: NodeId; readonly wait: Micros }
  /** A member wrote the leader key and is now PD’s leader. */
  | { readonly type: 'pd/became-leader'; readonly term: number; readonly revision: number }
  /** A new PD leader loaded the stores, Regions and configuration that the group had committed. */
  | {
      readonly type: 'pd/state-loaded';
      readonly stores: readonly StoreInfo[];
      readonly regions: readonly (RegionAndLeader & { readonly term: number })[];
      readonly config: Placement & { readonly limits: readonly StoreLimit[] };
    }
  /** A member stopped leading PD. */
  | { readonly type: 'pd/stepped-down'; readonly why: StepDownReason }
  /** A member that kept losing PD’s leadership asked another one to take it. */
  | { readonly type: 'pd/campaign-yielded'; readonly to: NodeId }
  /** A store bootstrapped the cluster with its first Region. */
  | { readonly type: 'pd/bootstrapped'; readonly region: Region; readonly by: StoreId }
  /** PD’s record of a store changed, such as its state or labels. */
  | { readonly type: 'pd/store-changed'; readonly store: StoreInfo }
  /** A heartbeat changed what PD knows about a Region. */
  | {
      readonly type: 'pd/region-learned';
      readonly region: Region;
      readonly leader: Peer;
      readonly term: number;
    }
  /** PD rejected a heartbeat because it already has newer information. */
  | {
      readonly type: 'pd/heartbeat-refused';
      readonly regionId: RegionId;
      readonly leader: Peer;
      readonly term: number;
      readonly verdict: Verdict;
    }
  /** A heartbeat changed PD’s statistics for a Region’s size and load. */
  | { readonly type: 'pd/region-measured'; readonly regionId: RegionId; readonly flow: RegionFlow }
  /** PD dropped these Regions, because a newer one covers their keys. */
  | {
      readonly type: 'pd/regions-replaced';
      readonly regions: readonly RegionId[];
      readonly by: RegionId;
    }
  /** A heartbeat changed PD’s statistics for a store. */
  | { readonly type: 'pd/store-measured'; readonly store: StoreId; readonly stats: StoreStats }
  /** PD allocated Region and peer ids for a split. */
  | {
      readonly type: 'pd/split-ids-given';
      readonly regionId: RegionId;
      readonly ids: readonly SplitIds[];
    }
  /** A leader reported the Regions that resulted from a split. */
  | { readonly type: 'pd/split-reported'; readonly regions: readonly RegionId[] }
  /** PD created an operator. It starts at once or waits for its turn. */
  | { readonly type: 'pd/operator-created'; readonly operator: OperatorPlan }
  /** An operator started. */
  | {
      readonly type: 'pd/operator-started';
      readonly operator: number;
      readonly regionId: RegionId;
    }
  /** A heartbeat showed that a step of an operator is finished. Steps count from 0. */
  | {
      readonly type: 'pd/operator-step-finished';
      readonly operator: number;
      readonly regionId: RegionId;
      readonly step: number;
    }
  /** An operator ended. `why` gives the reason if it did not succeed. */
  | {
      readonly type: 'pd/operator-ended';
      readonly operator: number;
      readonly regionId: RegionId;
      readonly desc: string;
      readonly status: Exclude<OperatorStatus, 'CREATED' | 'STARTED'>;
      readonly why: FixedText | null;
    }
  /** A store’s slow score reached 100, so evict-slow-store-scheduler moves its leaders away. */
  | { readonly type: 'pd/slow-store-evicted'; readonly store: StoreId }
  /** PD stopped evicting a slow store, because it has recovered or is a tombstone. */
  | { readonly type: 'pd/slow-store-released'; readonly store: StoreId }
  /** PD’s schedulers changed. */
  | { readonly type: 'pd/schedulers-changed'; readonly schedulers: readonly SchedulerInfo[] }
  /** PD’s store limits, placement rules or Region labels changed. */
  | ({
      readonly type: 'pd/config-changed';
      readonly limits: readonly StoreLimit[];
    } & Placement)
  /** An unsafe recovery entered a stage. `plans` says what each surviving store has to do in it. */
  | {
      readonly type: 'pd/recovery-stage';
      readonly stage: RecoveryStage;
      readonly failed: readonly StoreId[];
      readonly plans: readonly StorePlan[];
      readonly error: FixedText | null;
    }
  /**
   * During an unsafe recovery, PD forgot these Regions, because only failed stores had reached the state that PD had on
   * record.
   */
  | { readonly type: 'pd/regions-forgotten'; readonly regions: readonly RegionId[] }
  /** PD refused a command. */
  | {
      readonly type: 'pd/command-refused';
      readonly command: PdCommand;
      readonly reason: FixedText;
    }
  /** PD answered a Region lookup. */
  | {
      readonly type: 'pd/region-answered';
      readonly to: NodeId;
      readonly region: Region | null;
      readonly leader: Peer | null;
    }
  /** The safe points moved. No client reads below `txnSafePoint`, and versions below `gcSafePoint` may be collected. */
  | {
      readonly type: 'pd/safe-point-moved';
      readonly txnSafePoint: number;
      readonly gcSafePoint: number;
    }
  /** PD saved a new upper bound for timestamps. Once the bound is durable, PD may issue timestamps below it. */
  | { readonly type: 'pd/tso-bound-saved'; readonly boundMs: number }
  /** PD issued timestamps. */
  | {
      readonly type: 'pd/tso-given';
      /** Set if the timestamp was requested for resolved-ts rather than for an operation. */
      readonly isRoutine?: true;
      readonly to: NodeId;
      readonly timestamp: number;
      readonly count: number;
    };
