// Measures throughput, latency, queue lengths and CPU use over the last few seconds, for all features that need them.

import { quantile } from '../../../base/sorted.ts';
import { SECOND, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { SecondCounts, ReplicaCounts, StoreCounts } from '../../state/traffic.ts';
import type { StableWorld } from '../../state/world.ts';

/** Traffic statistics over the last few seconds. All counts are per second. */
export interface TrafficMeasure {
  /** The number of seconds measured, which for a new cluster may be fewer than requested. */
  readonly seconds: number;
  readonly wanted: number;
  readonly done: number;
  readonly failed: number;
  /** Operations that the loads never started, because too many were already in progress. */
  readonly skipped: number;
  /** Calls whose clients stopped waiting for an answer. A read then tries again, and a write fails. */
  readonly timedOut: number;
  /** The latencies of the completed operations, or null if there were none. */
  readonly median: Micros | null;
  readonly p99: Micros | null;
  /** Statistics per store. Idle stores are omitted. */
  readonly stores: Readonly<Record<NodeId, StoreMeasure>>;
}

export interface StoreMeasure extends ReplicaCounts {
  /** Fractions of CPU time, from 0 to 1. `busy` is the sum of `serving` and `copying` (replication). */
  readonly serving: number;
  readonly copying: number;
  readonly busy: number;
  /** The queue's mean length. */
  readonly queue: number;
  /** The mean queuing time of the requests that left the queue. */
  readonly waited: Micros | null;
  /** The requests that got `ServerIsBusy`. `expired` counts those that had waited past their deadline. */
  readonly refused: number;
  readonly expired: number;
  readonly replicas: Readonly<Record<RegionId, ReplicaCounts>>;
}

const cache = new WeakMap<readonly SecondCounts[], TrafficMeasure[]>();

/** Measures the last `seconds` complete seconds, up to `RECENT_KEPT`. The result is cached until another second ends. */
export function measureTraffic(
  { traffic: { recent } }: StableWorld,
  seconds: number,
): TrafficMeasure {
  const byWindow = cache.get(recent) ?? [];
  cache.set(recent, byWindow);
  return (byWindow[seconds] ??= measure(recent.slice(Math.max(0, recent.length - seconds))));
}

const sum = <T>(list: readonly T[], amountOf: (each: T) => number): number =>
  list.reduce((total, each) => total + amountOf(each), 0);

/** Merges the tables by key, calling `reduce` on all the values of each key. */
function merged<T, R>(
  tables: readonly Readonly<Record<string, T>>[],
  reduce: (values: readonly T[]) => R,
): Record<string, R> {
  const keys = new Set(tables.flatMap((table) => Object.keys(table)));
  return Object.fromEntries(
    [...keys].map((key) => [key, reduce(tables.flatMap((table) => table[key] ?? []))]),
  );
}

function measure(counts: readonly SecondCounts[]): TrafficMeasure {
  const seconds = Math.max(1, counts.length);
  const skipped = sum(counts, (each) => each.wanted - each.started);
  const times = counts.flatMap((each) => each.times).toSorted((a, b) => a - b);
  return {
    seconds: counts.length,
    wanted: sum(counts, (each) => each.wanted) / seconds,
    done: times.length / seconds,
    failed: sum(counts, (each) => each.failed) / seconds,
    skipped: Math.max(0, skipped) / seconds,
    timedOut: sum(counts, (each) => each.timedOut) / seconds,
    median: quantile(times, 50),
    p99: quantile(times, 99),
    stores: merged(
      counts.map((each) => each.stores),
      (ofStore) => measureStore(ofStore, seconds),
    ),
  };
}

function measureStore(counts: readonly StoreCounts[], seconds: number): StoreMeasure {
  const total = (name: Exclude<keyof StoreCounts, 'replicas'>): number =>
    sum(counts, (each) => each[name]);
  const rates = (replicas: readonly ReplicaCounts[]): ReplicaCounts => ({
    served: sum(replicas, (each) => each.served) / seconds,
    copied: sum(replicas, (each) => each.copied) / seconds,
  });
  const replicas = counts.map((each) => each.replicas);
  const work = total('serving') + total('copying');
  // Cap CPU use at 100%. Work counts toward the second in which it is recorded, so a full second can go slightly over.
  const time = Math.max(seconds * SECOND, work);
  return {
    serving: total('serving') / time,
    copying: total('copying') / time,
    busy: work / time,
    queue: total('queued') / (seconds * SECOND),
    waited: total('left') === 0 ? null : Math.round(total('waited') / total('left')),
    refused: total('refused') / seconds,
    expired: total('expired') / seconds,
    ...rates(replicas.flatMap((each) => Object.values(each))),
    replicas: merged(replicas, rates),
  };
}
