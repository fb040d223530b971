// Each second's requests, times, queues and processor use. The counts outlast the records that they come from.

import type { Load } from '../../tikv/client/load.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';

export interface Traffic {
  /** The finished seconds in which a load ran, oldest first. */
  readonly seconds: readonly TrafficSecond[];
  /** The last finished seconds in detail, oldest first and without gaps. `measureTraffic` reads them. */
  readonly recent: readonly Counts[];
  /** The second that is under way. */
  readonly current: Counts;
  /** A request is in its store's queue until it has been served. */
  readonly queues: Readonly<Record<NodeId, Queue>>;
  /** How many operations a second the loads want now, and up to when `current` has counted them. */
  readonly demand: { readonly rate: number; readonly countedTo: Micros };
  /** These answers arrive after `current` ends. They count in the next second, as their operations do. */
  readonly arriving: readonly (readonly [NodeId, RegionId])[];
  /** The `load traffic` that runs, or else the one that ran last. */
  readonly lastLoad: { readonly client: NodeId; readonly load: Load } | null;
}

export const SECONDS_KEPT = 3600;
export const RECENT_KEPT = 60;

/** These count the operations of all loads of raw keys, in the second in which they end. */
interface Operations {
  /** It starts this many seconds into the history. */
  readonly second: number;
  readonly wanted: number;
  /** These failed, or their outcome is unknown. */
  readonly failed: number;
  /** The number of the operation that took longest to be done. */
  readonly slowest: number | null;
}

export interface TrafficSecond extends Operations {
  readonly done: number;
  readonly median: Micros | null;
  readonly p99: Micros | null;
}

export interface Counts extends Operations {
  /** How long each operation took that was done, in ascending order. */
  readonly times: readonly Micros[];
  readonly stores: Readonly<Record<NodeId, StoreCounts>>;
}

/** These count the requests of all clients, with or without a load. */
export interface StoreCounts {
  /** The processor's time. */
  readonly serving: Micros;
  readonly copying: Micros;
  /** The queue's length, summed over every microsecond. */
  readonly queued: number;
  /** How many requests left the queue, and how long they had waited in total. */
  readonly left: number;
  readonly waited: Micros;
  /** How many got `ServerIsBusy`. */
  readonly refused: number;
  readonly replicas: Readonly<Record<RegionId, ReplicaCounts>>;
}

export interface ReplicaCounts {
  /** Requests that it answered without a Region error. An answer that is still traveling when its second ends counts in the next. */
  readonly served: number;
  /** Entries with data that it appended as a follower or learner. */
  readonly copied: number;
}

export interface Queue {
  readonly length: number;
  readonly countedTo: Micros;
}

export const newCounts = (second: number): Counts => ({
  second,
  wanted: 0,
  failed: 0,
  slowest: null,
  times: [],
  stores: {},
});

export const newTraffic = (second = 0): Traffic => ({
  seconds: [],
  recent: [],
  current: newCounts(second),
  queues: {},
  demand: { rate: 0, countedTo: 0 },
  arriving: [],
  lastLoad: null,
});
