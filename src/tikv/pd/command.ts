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

/** Stops PD from moving the Regions in a key range. The range is given as in `SetRules`. */
export interface PinRegions extends Pick<SetRules, 'from' | 'to' | 'space'> {
  readonly type: 'pin-regions';
  readonly id: string;
}

/** Commands that change PD's cluster-wide configuration. */
export type ConfigCommand =
  /** The labels go from the widest level to the narrowest. With an empty list, location is ignored. */
  | { readonly type: 'location-labels'; readonly labels: readonly string[] }
  /** Sets the location label in which a Region's replicas must differ. An empty label removes the requirement. */
  | { readonly type: 'isolation-level'; readonly label: string }
  | SetRules
  | { readonly type: 'remove-rules'; readonly group: string }
  | PinRegions
  | { readonly type: 'unpin-regions'; readonly id: string }
  /** `rate` is in replicas per minute. Null means all stores for `store`, both types for `limit`, and unlimited for `rate`. */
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
  /** Transfers PD's leadership to this member, or to any other member if null. */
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
  /** Sets the stores and roles of all of a Region's replicas at once. */
  | {
      readonly type: 'transfer-region';
      readonly region: RegionId;
      readonly peers: readonly RegionTarget[];
    }
  /**
   * Splits a Region at these user keys. If there are none, the store picks the key. A null `region` means the Region that
   * holds the first key.
   */
  | {
      readonly type: 'split-region';
      readonly region: RegionId | null;
      readonly policy: 'approximate' | 'scan' | 'usekey';
      readonly keys: readonly Bytes[];
      /** The key space that the keys belong to. */
      readonly space: 'raw' | 'txn';
    }
  /** Merges `region` into `target`. */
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
