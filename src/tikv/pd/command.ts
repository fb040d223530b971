// What a person asks of PD itself, as pd-ctl does. Plain data: it is recorded as it is.
// (PD: server/api, pkg/schedule/handler/handler.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId, RegionId, StoreId } from '../ids.ts';
import type { StoreLabel } from './message.ts';
import type { PlacementRule, RuleRole } from './placement-rules.ts';
import type { LimitType } from './store-limit.ts';

/** Placement rules under one name; those that had it are replaced. */
export interface SetRules {
  readonly type: 'set-rules';
  readonly group: string;
  readonly rules: readonly PlacementRule[];
  /** The user's keys; null: from the first one on, to the last. */
  readonly from: Bytes | null;
  readonly to: Bytes | null;
  readonly space: 'raw' | 'txn';
}

/** PD leaves the Regions of a range where they are. The range is as in `SetRules`. */
export interface PinRegions extends Pick<SetRules, 'from' | 'to' | 'space'> {
  readonly type: 'pin-regions';
  readonly id: string;
}

/** What PD keeps for the cluster as a whole. */
export type ConfigCommand =
  /** From the widest place to the narrowest; none: labels do not matter. */
  | { readonly type: 'location-labels'; readonly labels: readonly string[] }
  /** The location label in which the replicas of a Region must differ; empty: none. */
  | { readonly type: 'isolation-level'; readonly label: string }
  | SetRules
  | { readonly type: 'remove-rules'; readonly group: string }
  | PinRegions
  | { readonly type: 'unpin-regions'; readonly id: string }
  /** Replicas a minute. Null: every store; both limits; no limit. */
  | {
      readonly type: 'store-limit';
      readonly store: StoreId | null;
      readonly limit: LimitType | null;
      readonly rate: number | null;
    };

export type SchedulerCommand =
  /** `store` is for evict-leader-scheduler and grant-leader-scheduler. */
  | {
      readonly type: 'add-scheduler' | 'remove-scheduler';
      readonly name: string;
      readonly store: StoreId | null;
    }
  | { readonly type: 'pause-scheduler'; readonly name: string; readonly duration: Micros }
  | { readonly type: 'resume-scheduler'; readonly name: string };

/** Where a replica of a Region goes, and as what. */
export interface RegionTarget {
  readonly store: StoreId;
  readonly role: RuleRole;
}

export type RecoveryCommand =
  | {
      readonly type: 'remove-failed-stores';
      readonly stores: readonly StoreId[];
      readonly timeout: Micros;
    }
  | { readonly type: 'abort-recovery' };

export type PdCommand =
  | RecoveryCommand
  | ConfigCommand
  /** PD's leader hands over to this member. Null: to any other. */
  | { readonly type: 'transfer-pd-leader'; readonly member: NodeId | null }
  | {
      readonly type: 'transfer-leader' | 'add-peer' | 'add-learner' | 'remove-peer';
      readonly region: RegionId;
      readonly store: StoreId;
    }
  | {
      readonly type: 'transfer-peer';
      readonly region: RegionId;
      readonly from: StoreId;
      readonly to: StoreId;
    }
  /** All replicas at once. */
  | {
      readonly type: 'transfer-region';
      readonly region: RegionId;
      readonly peers: readonly RegionTarget[];
    }
  /** Null: the Region that holds the first of the keys. Keys are the user's; without any, the store chooses. */
  | {
      readonly type: 'split-region';
      readonly region: RegionId | null;
      readonly policy: 'approximate' | 'scan' | 'usekey';
      readonly keys: readonly Bytes[];
      /** Which of the two key spaces the keys are of. */
      readonly space: 'raw' | 'txn';
    }
  /** `region` goes away, and `target` takes over its keys. */
  | { readonly type: 'merge-region'; readonly region: RegionId; readonly target: RegionId }
  | { readonly type: 'scatter-region'; readonly region: RegionId }
  | { readonly type: 'remove-operator'; readonly region: RegionId }
  | SchedulerCommand
  | { readonly type: 'delete-store' | 'cancel-delete-store'; readonly store: StoreId }
  | {
      readonly type: 'label-store';
      readonly store: StoreId;
      readonly labels: readonly StoreLabel[];
    };
