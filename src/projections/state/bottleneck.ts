// Types for diagnosing what limits a workload's throughput, and for the state that is kept between diagnoses.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import type { LoadWait } from './traffic.ts';

/** The CPU utilization at which a store counts as saturated. */
export const FULL = 0.9;

export type RateLimit = Readonly<
  /** No workload is running, too little time has passed since the last change, or nothing limits throughput. */
  | { type: 'stopped' | 'measuring' | 'keeps-up' }
  /** Requests are stuck: the client can reach no working leader for `regions`, and the `silent` stores do not answer. */
  | { type: 'outage'; regions: readonly RegionId[]; silent: readonly NodeId[] }
  /** PD is moving replicas or leaders of busy Regions, or has only just finished. */
  | { type: 'moving' }
  /**
   * Requests queue at a store whose CPU is saturated by one Region that it leads. With `one-leader`, no other Region gets
   * any requests. With `leader-writes`, its followers share the reads and have spare capacity. With `latch`, requests
   * wait for their key instead, because writes to one key run one at a time.
   */
  | {
      type: 'one-leader' | 'hot-region' | 'leader-writes' | 'last-region' | 'one-key' | 'latch';
      store: NodeId;
      region: RegionId;
    }
  /** Requests queue at all of one Region's replicas, which all serve its reads. */
  | { type: 'replicas-full'; region: RegionId }
  /** Requests are queuing, and no store has spare capacity. With `copying`, every store replicates every write. */
  | { type: 'copying' | 'all-full' }
  /** Requests queue at the busiest store (`most`), while another (`least`) has spare capacity. */
  | { type: 'uneven'; most: StoreShare; least: StoreShare }
  /** Clients back off after `ServerIsBusy`, although the store's CPU has spare capacity. */
  | { type: 'short-queue'; store: NodeId }
  /** Requests are waiting on disks or links that a fault has made slow or lossy. */
  | ({ type: 'slowed' } & SlowParts)
  /** Nothing is faulty or saturated, but clients have reached their limit of in-flight requests and skip the rest. */
  | { type: 'round-trips' }
  /** The waits point to no single cause. */
  | { type: 'unexplained' }
>;

export interface SlowParts {
  readonly disks: readonly NodeId[];
  readonly links: readonly (readonly [NodeId, NodeId])[];
}

/** A store's share of the busy Regions: how many it leads, and how many have a replica on it. */
export interface StoreShare {
  readonly store: NodeId;
  readonly leads: number;
  readonly holds: number;
}

/** The share of all measured time that one Region's operations spent on one kind of wait. */
export interface WaitShare extends Omit<LoadWait, 'weight'> {
  readonly region: RegionId;
  readonly share: number;
}

/** A measurement of the traffic. Rates are per second, averaged over a window that is `seconds` long and ends at `at`. */
export interface TrafficReading {
  readonly at: Micros;
  readonly seconds: number;
  /** The rate that the workloads request. */
  readonly wanted: number;
  readonly done: number;
  readonly failed: number;
  /** The requests that got `ServerIsBusy`. `expired` counts those that had waited past their deadline. */
  readonly refused: number;
  readonly expired: number;
  /** Requests that clients never started, and calls that they stopped waiting for. */
  readonly skipped: number;
  readonly timedOut: number;
  readonly median: Micros | null;
  /** Where the time went, largest share first. */
  readonly waits: readonly WaitShare[];
  /** The Regions that answered requests. */
  readonly regions: readonly RegionId[];
  /** The working stores. The `full` ones are at their limit, and the `idle` ones have no replica of a busy Region. */
  readonly stores: readonly NodeId[];
  readonly full: readonly NodeId[];
  readonly idle: readonly NodeId[];
}

/** Returns the rate of late calls. The counts are not summed, because a client and a store may count the same call. */
export const lateRate = ({ timedOut, expired }: TrafficReading): number =>
  Math.max(timedOut, expired);

export interface Bottleneck extends TrafficReading {
  readonly limit: RateLimit;
}

/** The state that carries over from one second's diagnosis to the next. It is replaced, never mutated. */
export interface LoadVerdict {
  /** The diagnosis that is displayed. It is kept as long as newer diagnoses roughly agree with it. */
  readonly held: Bottleneck;
  /** The number of consecutive seconds in which the new diagnosis has disagreed with `held`. */
  readonly doubts: number;
  /** When an outage was last diagnosed. */
  readonly outageAt: Micros;
  /**
   * `last` is the latest conclusive diagnosis that was displayed. `before` is the value that `last` had when the user
   * last changed the cluster, and serves as a baseline. It is null if the requested rate was different then.
   */
  readonly last: Bottleneck | null;
  readonly before: Bottleneck | null;
}
