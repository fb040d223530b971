// Defines operators. An operator is a list of steps that PD plans for one Region, and the leader's heartbeats show when
// each step is finished. Operators are plain data and exist only in memory, so PD plans them again after a restart. (PD:
// pkg/schedule/operator/{operator,step,status,kind}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import type { Region, RegionEpoch } from '../raftstore/region.ts';

export type OperatorStatus =
  | 'CREATED'
  | 'STARTED'
  | 'SUCCESS'
  | 'CANCELED'
  | 'REPLACED'
  /** The operator was not started in time. */
  | 'EXPIRED'
  | 'TIMEOUT';

export interface PeerAt {
  readonly storeId: StoreId;
  readonly peerId: PeerId;
}

export type OperatorStep =
  | {
      readonly type: 'TransferLeader';
      readonly fromStore: StoreId;
      readonly toStore: StoreId;
      /** All acceptable targets, if there are several. The leader picks the one with the most complete log. */
      readonly toStores?: readonly StoreId[];
    }
  | { readonly type: 'AddLearner'; readonly toStore: StoreId; readonly peerId: PeerId }
  | { readonly type: 'PromoteLearner'; readonly toStore: StoreId; readonly peerId: PeerId }
  | { readonly type: 'RemovePeer'; readonly fromStore: StoreId; readonly peerId: PeerId }
  | {
      readonly type: 'ChangePeerV2Enter' | 'ChangePeerV2Leave';
      readonly promote: readonly PeerAt[];
      readonly demote: readonly PeerAt[];
    }
  /** `from` and `to` are the Regions as they were when PD planned the merge. The target's step is passive, and only waits. */
  | {
      readonly type: 'MergeRegion';
      readonly from: Region;
      readonly to: Region;
      readonly isPassive: boolean;
    }
  | {
      readonly type: 'SplitRegion';
      readonly policy: 'approximate' | 'scan' | 'usekey';
      /** The encoded split keys. */
      readonly keys: readonly Bytes[];
    };

/** Identifies the limit that an operator counts against, and what it moves. */
export type OperatorKind =
  | 'admin'
  | 'leader'
  | 'region'
  | 'replica'
  | 'hot-region'
  | 'split'
  | 'merge';

export type OperatorPriority = 'low' | 'medium' | 'high' | 'urgent';

/** The reason for an operator, with the facts behind it. Sizes are in bytes, and rates are in bytes per second. */
export type OperatorReason =
  | { readonly type: 'asked' }
  /** The leader counts of the two stores are unbalanced. */
  | {
      readonly type: 'leaders';
      readonly from: StoreId;
      readonly to: StoreId;
      readonly fromCount: number;
      readonly toCount: number;
    }
  /** The total Region sizes of the two stores are unbalanced. */
  | {
      readonly type: 'size';
      readonly from: StoreId;
      readonly to: StoreId;
      readonly fromSize: number;
      readonly toSize: number;
    }
  /** The Region is hot. `rate` is its own load, and `fromRate` and `toRate` are the total loads of the two stores. */
  | {
      readonly type: 'flow';
      readonly flow: 'write' | 'read';
      readonly rate: number;
      readonly from: StoreId;
      readonly to: StoreId;
      readonly fromRate: number;
      readonly toRate: number;
      /** If set, the rates count requests instead of bytes. */
      readonly dimension?: 'queries';
    }
  | { readonly type: 'too-few'; readonly have: number; readonly want: number }
  | { readonly type: 'too-many'; readonly have: number; readonly want: number }
  | { readonly type: 'store-down'; readonly store: StoreId; readonly silentMs: number }
  | { readonly type: 'store-offline'; readonly store: StoreId }
  /** The move improves the isolation between replicas. */
  | {
      readonly type: 'location';
      readonly from: StoreId;
      readonly to: StoreId;
      readonly fromScore: number;
      readonly toScore: number;
    }
  | { readonly type: 'evict-leader' | 'grant-leader' | 'slow-store'; readonly store: StoreId }
  /** The Region is small enough to be merged. */
  | { readonly type: 'small'; readonly keys: number; readonly size: number }
  /** The Region is still in a joint configuration. */
  | { readonly type: 'joint' }
  /** A learner is still waiting to be promoted. */
  | { readonly type: 'learner'; readonly store: StoreId }
  /** A placement rule requires the replica on `store` to have this role. */
  | {
      readonly type: 'role';
      readonly store: StoreId;
      readonly role: 'leader' | 'follower' | 'learner';
    }
  /** These groups have placement rules that begin or end inside the Region. */
  | { readonly type: 'rule-bounds'; readonly groups: readonly string[] };

/** The immutable part of an operator. */
export interface OperatorPlan {
  readonly id: number;
  readonly regionId: RegionId;
  /** The Region's epoch when the operator was created. */
  readonly regionEpoch: RegionEpoch;
  /** PD's name for the operator, such as `balance-leader`, `replace-rule-down-peer` or `admin-transfer-peer`. */
  readonly desc: string;
  readonly kinds: readonly OperatorKind[];
  readonly priority: OperatorPriority;
  readonly reason: OperatorReason;
  readonly steps: readonly OperatorStep[];
}

export interface Operator extends OperatorPlan {
  readonly status: OperatorStatus;
  readonly createdAt: Micros;
  readonly startedAt: Micros;
  /** How many steps are finished. */
  readonly step: number;
}

/** A scheduler, which is either running or paused until `pausedUntil` on PD's clock. */
export interface SchedulerInfo {
  /** PD's name for the scheduler, such as `balance-leader-scheduler`. */
  readonly name: string;
  readonly pausedUntil: Micros | null;
  /** For evict-leader-scheduler and evict-slow-store-scheduler: the stores that must not lead any Region. */
  readonly stores: readonly StoreId[];
}
