// Per-second traffic statistics (requests, latencies, queues and CPU use), which outlive their journal records.

import type { Load, RequestsLoad } from '../../tikv/client/load.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';

export interface Traffic {
  /** A summary of each completed second in which a workload ran, oldest first. */
  readonly seconds: readonly TrafficSecond[];
  /** Detailed counts for the last completed seconds, oldest first and without gaps. `measureTraffic` reads them. */
  readonly recent: readonly SecondCounts[];
  /** The counts so far for the current second. */
  readonly current: SecondCounts;
  /** Each store's request queue. A request counts as queued until it has been served. */
  readonly queues: Readonly<Record<NodeId, Queue>>;
  /** The workloads' total requested rate, in operations per second. `current.wanted` includes it up to `countedTo`. */
  readonly demand: { readonly rate: number; readonly countedTo: Micros };
  /**
   * The store and Region of each response that will reach its client after the current second ends. It is counted in the
   * next second, together with its operation.
   */
  readonly arriving: readonly (readonly [NodeId, RegionId])[];
  /** The workload of the running `load traffic` command, or of the most recent one if none is running. */
  readonly lastLoad: { readonly client: NodeId; readonly load: Load } | null;
  /** The choice of the Requests that are running or ran last. */
  readonly lastRequests: RequestsLoad['kind'] | null;
}

/** The timeline's curves reach back over an hour of load. */
export const SECONDS_KEPT = 3600;
/** The stores' own counts reach back a minute. */
export const RECENT_KEPT = 60;

/** One second's counts for the workloads' reads, writes and transfers. An operation is counted in the second in which it ends. */
interface Operations {
  /** When this second starts, in seconds since the history began. */
  readonly second: number;
  /** How many operations the workloads were meant to start. */
  readonly wanted: number;
  /** How many operations failed or ended with an unknown outcome. */
  readonly failed: number;
  /** The id of the slowest successful operation, or null if none succeeded. */
  readonly slowest: number | null;
}

export interface TrafficSecond extends Operations {
  readonly done: number;
  readonly median: Micros | null;
  readonly p99: Micros | null;
}

export interface SecondCounts extends Operations {
  /** The durations of the successful operations, in ascending order. */
  readonly times: readonly Micros[];
  /** How many operations started. The workloads skipped the rest of `wanted`. */
  readonly started: number;
  /** How many calls got no answer within `client.rpc-timeout`. */
  readonly timedOut: number;
  readonly stores: Readonly<Record<NodeId, StoreCounts>>;
  /** Samples of what the open operations were waiting for, by Region. Key 0 is for those with no Region yet. */
  readonly samples: Readonly<Record<RegionId, RegionSamples>>;
}

/** What a workload's operation can be waiting for. Each kind has the same meaning as in a trace. */
export type LoadCost =
  | 'network'
  | 'busy'
  | 'room'
  | 'cpu'
  | 'latch'
  | 'disk'
  | 'majority'
  | 'snapshot'
  | 'apply'
  | 'answer'
  | 'leader'
  | 'route'
  | 'paused'
  | 'full'
  | 'store'
  | 'pd';

/** One component of the operations' total time: what they waited for, and where. */
export interface LoadWait {
  readonly cost: LoadCost;
  /** One node, or the sender and the receiver of a message. */
  readonly nodes: readonly NodeId[];
  /** The relative amount of time. It is meaningful only in comparison with other weights in the same list. */
  readonly weight: number;
}

/** One second's samples of what a Region's open operations were waiting for. Each operation adds 1 per sample. */
export interface RegionSamples {
  readonly waits: Readonly<Record<string, LoadWait>>;
  /** The number of samples in which the Region was at its limit of open operations, so that new ones would be skipped. */
  readonly atLimit: number;
}

/** One second's counts for a store. They cover all client requests, including those that are not part of a workload. */
export interface StoreCounts {
  /** The CPU time spent serving requests and replicating. */
  readonly serving: Micros;
  readonly copying: Micros;
  /** The queue's length integrated over time, in request-microseconds. Divide by the time to get the average length. */
  readonly queued: number;
  /** How many requests left the queue, and how long they had waited in total. */
  readonly left: number;
  readonly waited: Micros;
  /** How many requests were rejected with `ServerIsBusy`. */
  readonly refused: number;
  /** How many of the `refused` requests were dropped from the queue because they could no longer be served in time. */
  readonly expired: number;
  readonly replicas: Readonly<Record<RegionId, ReplicaCounts>>;
}

export interface ReplicaCounts {
  /**
   * How many requests the replica answered without a Region error. An answer that is still on its way at the end of a
   * second is counted in the next one.
   */
  readonly served: number;
  /** How many data entries the replica appended as a follower or learner. */
  readonly copied: number;
}

export interface Queue {
  readonly length: number;
  readonly countedTo: Micros;
}

export const newCounts = (second: number): SecondCounts => ({
  second,
  wanted: 0,
  failed: 0,
  slowest: null,
  times: [],
  started: 0,
  timedOut: 0,
  stores: {},
  samples: {},
});

export const newTraffic = (second = 0): Traffic => ({
  seconds: [],
  recent: [],
  current: newCounts(second),
  queues: {},
  demand: { rate: 0, countedTo: 0 },
  arriving: [],
  lastLoad: null,
  lastRequests: null,
});
