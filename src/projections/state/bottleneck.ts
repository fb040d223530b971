// Types for the diagnosis of what limits the loads' throughput, and for the state that is kept between diagnoses.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';

/** The CPU utilization at which a store counts as saturated. */
export const FULL = 0.9;

export type Limit = Readonly<
  /** No load runs, too little time has passed since the last change, or nothing limits the loads. */
  | { type: 'stopped' | 'measuring' | 'keeps-up' }
  /**
   * Requests are stuck. The `regions` have no working leader that the client can reach, and the `silent` stores do not
   * answer.
   */
  | { type: 'outage'; regions: readonly RegionId[]; silent: readonly NodeId[] }
  /** PD is moving replicas or leaders of busy Regions, or has only just finished. */
  | { type: 'moving' }
  /**
   * Nearly all requests go to one Region, whose leader is at its limit. With `latch`, the cause is instead that writes
   * to the same key must run one at a time.
   */
  | { type: 'one-leader' | 'last-region' | 'one-key' | 'latch'; store: NodeId; region: RegionId }
  /** Nearly all requests go to one Region, whose followers answer reads too. */
  | { type: 'replicas-full'; region: RegionId }
  /** All working stores are at or near their limit. With `copying`, every write is also replicated to all of them. */
  | { type: 'copying' | 'all-full' }
  /** The load is unbalanced: the busiest store is saturated, while the least busy one has spare capacity. */
  | { type: 'uneven'; most: StoreShare; least: StoreShare }
  /** The counters show no cause. For example, slow links or disks can limit a load while no processor is busy. */
  | { type: 'unexplained' }
>;

/** A store's share of the busy Regions: how many it leads, and how many have a replica on it. */
export interface StoreShare {
  readonly store: NodeId;
  readonly leads: number;
  readonly holds: number;
}

/**
 * A measurement of the traffic. Rates are per second, averaged over a window that is `seconds` long and ends at `at`.
 */
export interface Reading {
  readonly at: Micros;
  readonly seconds: number;
  readonly wanted: number;
  readonly done: number;
  readonly failed: number;
  /** Requests that got `ServerIsBusy`. */
  readonly refused: number;
  readonly median: Micros | null;
  /** The Regions that answered requests. */
  readonly regions: readonly RegionId[];
  /**
   * `stores` lists the working stores. Of these, the `full` ones are at their limit, and the `idle` ones have no
   * replica of a busy Region.
   */
  readonly stores: readonly NodeId[];
  readonly full: readonly NodeId[];
  readonly idle: readonly NodeId[];
}

export interface Bottleneck extends Reading {
  readonly limit: Limit;
}

/** The state that carries over from one second's diagnosis to the next. It is replaced, never mutated. */
export interface LoadVerdict {
  /** The diagnosis that is displayed. It is kept as long as newer diagnoses roughly agree with it. */
  readonly held: Bottleneck;
  /** For how many seconds in a row the new diagnosis has disagreed with `held`. */
  readonly doubts: number;
  /** The last time at which an outage was diagnosed. */
  readonly outageAt: Micros;
  /**
   * `last` is the latest conclusive diagnosis that was displayed. `before` is the value that `last` had when the
   * visitor last changed the cluster, and serves as a baseline. It is null if the requested rate was different then.
   */
  readonly last: Bottleneck | null;
  readonly before: Bottleneck | null;
}
