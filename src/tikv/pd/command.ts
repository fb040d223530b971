// The commands that a user can send to PD, as with pd-ctl. They are plain data, so they can be recorded unchanged. (PD:
// server/api, pkg/schedule/handler/handler.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Micros, NodeId, RegionId, StoreId } from '../ids.ts';
import type { StoreLabel } from './message.ts';
import type { PlacementRule, RuleRole } from './placement-rules.ts';
import type { LimitType } from './store-limit.ts';

/** Sets a named group of placement rules, replacing any existing group with that name. */
export interface SetRules {
  readonly type: 'set-rules';
  readonly group: string;
  readonly rules: readonly PlacementRule[];
  /** The range in user keys. A null bound leaves that end open. */
  readonly from: Bytes | null;
  readonly to: Bytes | null;
  readonly space: 'raw' | 'txn';
}

/** PD leaves the Regions of a range where they are. The range is as in `SetRules`. */
export interface PinRegions extends Pick<SetRules, 'from' | 'to' | 'space'> {
  readonly type: 'pin-regions';
  readonly id: string;
}

/** Commands that change PD's cluster-wide configuration. */
export type ConfigCommand =
  /** The labels go from the widest level to the narrowest. With an empty list, location is ignored. */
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

/** The store and role for one of a Region's replicas. */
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
      /** The key space that the keys belong to. */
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
