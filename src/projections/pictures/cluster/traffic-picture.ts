// Computes the numbers that the cluster diagram shows while a workload runs, rounded for display. Queue lengths are
// current, and the other numbers describe the last full second.

import type { Bytes } from '../../../base/bytes.ts';
import type { Load } from '../../../tikv/client/load.ts';
import { SECOND, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { NodeStatus } from '../../state/cluster.ts';
import type { ReplicaCounts } from '../../state/traffic.ts';
import type { World } from '../../state/world.ts';
import { isAlive, storesOf } from '../../topics/cluster/selectors.ts';
import { currentWaits } from '../../topics/traffic/current-waits.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { measureTraffic } from '../../topics/traffic/measure.ts';

/** The client whose workload is shown on the shared “Clients” card. */
export interface TrafficSender {
  readonly client: NodeId;
  readonly status: NodeStatus;
  /** The workload. It is kept after it stops, so that the user can restart it. */
  readonly load: Load | null;
  readonly isRunning: boolean;
  /** The number of requests that the workloads skipped because too many earlier ones were unanswered. */
  readonly skipped: number;
}

/** The writes waiting at a store behind an earlier write to the same key. They have already left the store's queue. */
export interface KeyWaits {
  readonly count: number;
  /** The key that all the writes are waiting for, or null if there are several keys. */
  readonly key: Bytes | null;
}

export interface StoreTraffic extends ReplicaCounts {
  readonly waiting: number;
  readonly keyWaits: KeyWaits;
  /** The number of requests that got `ServerIsBusy`. */
  readonly refused: number;
  /** CPU utilization in whole percent. `busy` is the sum of `serving` and `copying`. */
  readonly serving: number;
  readonly copying: number;
  readonly busy: number;
  readonly replicas: Readonly<Record<RegionId, ReplicaCounts>>;
}

export interface TrafficPicture {
  readonly sender: TrafficSender | null;
  /** The CPU time per request, in milliseconds. If it is 0, no utilization bars or queues are drawn. */
  readonly cost: number;
  /** The traffic on each store. Stores that are down are omitted. */
  readonly stores: Readonly<Record<NodeId, StoreTraffic>>;
}

export function trafficPicture(world: World): TrafficPicture {
  const stores = storesOf(world).filter((store) => isAlive(world, store));
  const awaited = awaitedKeys(world);
  return {
    sender: senderOf(world),
    cost: world.settings['cpu.request-time'],
    stores: Object.fromEntries(
      stores.map((store) => [store, storeTraffic(world, store, awaited[store])]),
    ),
  };
}

/** The key of each write that is waiting for a latch, grouped by store. */
function awaitedKeys(world: World): Record<NodeId, Bytes[]> {
  const keys: Record<NodeId, Bytes[]> = {};
  for (const { open } of Object.values(world.clients))
    for (const operation of open) {
      const { request, progress, to } = operation;
      // This runs on every frame, so it skips the stages whose waits are expensive to compute.
      if (request.type !== 'put' || progress?.stage !== 'request' || to === null) continue;
      if (currentWaits(world, operation, world.at)[0]?.cost === 'latch')
        (keys[to] ??= []).push(request.key);
    }
  return keys;
}

function storeTraffic(world: World, store: NodeId, keys: readonly Bytes[] = []): StoreTraffic {
  const measure = measureTraffic(world, 1).stores[store];
  const { served = 0, copied = 0, refused = 0, replicas = {} } = measure ?? {};
  const busy = Math.round(100 * (measure?.busy ?? 0));
  const serving = Math.round(100 * (measure?.serving ?? 0));
  const copying = busy - serving;
  const waiting = world.traffic.queues[store]?.length ?? 0;
  const [first = null] = keys;
  const keyWaits = { count: keys.length, key: keys.every((key) => key === first) ? first : null };
  return { waiting, keyWaits, served, copied, refused, serving, copying, busy, replicas };
}

/** Picks the workload to show: a `traffic` workload, because it has on-screen controls, or else the fastest one. */
function senderOf(world: World): TrafficSender | null {
  const [fastest] = Object.values(world.clients)
    .flatMap(({ node, load }) => (load ? { client: node, load: load.load } : []))
    .toSorted((a, b) => b.load.rate - a.load.rate);
  const running = trafficLoad(world) ?? fastest;
  const shown = running ?? world.traffic.lastLoad;
  const client = shown?.client ?? Object.keys(world.clients)[0];
  if (client === undefined) return null;
  const status = world.nodes[client]?.status ?? 'down';
  const isRunning = running !== undefined;
  const skipped = isRunning && status === 'up' ? skippedRate(world) : 0;
  return { client, status, load: shown?.load ?? null, isRunning, skipped };
}

export function skippedRate(world: World): number {
  const loads = Object.values(world.clients).flatMap(({ load }) => load ?? []);
  if (loads.length === 0) return 0;
  // Report 0 right after a workload starts, so that the previous one's skipped requests do not appear with the new rate.
  if (loads.some(({ since }) => since > (world.traffic.current.second - 1) * SECOND)) return 0;
  const { skipped } = measureTraffic(world, 1);
  // Allow one missing request per workload, because a request can start just after the second in which it was due.
  return skipped > loads.length ? skipped : 0;
}
