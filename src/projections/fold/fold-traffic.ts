// Builds per-second traffic statistics from journal records: request counts, latencies, queue lengths and CPU use.

import { countWhile, quantile } from '../../base/sorted.ts';
import type { EventOfType } from '../../sim/record.ts';
import { isRequestsLoad } from '../../tikv/client/load.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { isPlain, type ClientRequest } from '../../tikv/client/request.ts';
import { SECOND, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { CpuEvent } from '../../tikv/cpu/event.ts';
import { countWrites } from '../../tikv/raftstore/entry-writes.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import {
  newCounts,
  newTraffic,
  RECENT_KEPT,
  SECONDS_KEPT,
  type SecondCounts,
  type ReplicaCounts,
  type StoreCounts,
  type TrafficSecond,
} from '../state/traffic.ts';
import type { World } from '../state/world.ts';
import { requestsOf } from '../topics/requests/requests.ts';
import { trafficLoad } from '../topics/traffic/loads.ts';
import { sampleWaits } from './fold-load-waits.ts';
import { measureMoves } from './fold-moves.ts';
import { foldVerdict } from './fold-verdict.ts';

const ownCounts = (world: World): Writable<SecondCounts> =>
  own(world, own(world, world, 'traffic'), 'current');

function ownStore(world: World, store: NodeId): Writable<StoreCounts> {
  const stores = own(world, ownCounts(world), 'stores');
  stores[store] ??= {
    serving: 0,
    copying: 0,
    queued: 0,
    left: 0,
    waited: 0,
    refused: 0,
    expired: 0,
    replicas: {},
  };
  return own(world, stores, store);
}

function ownReplicaCounts(world: World, store: NodeId, region: RegionId): Writable<ReplicaCounts> {
  const replicas = own(world, ownStore(world, store), 'replicas');
  replicas[region] ??= { served: 0, copied: 0 };
  return own(world, replicas, region);
}

/** Finalizes the statistics of every second that has ended by `at`. Call this before applying an event at `at`. */
export function finishSeconds(world: Writable<World>, at: Micros): void {
  // If the cluster was restored from saved disks, its history does not start at time 0.
  if (world.records === 0) world.traffic = newTraffic(Math.floor(at / SECOND));
  while (at >= (world.traffic.current.second + 1) * SECOND) {
    sampleWaits(world, (world.traffic.current.second + 1) * SECOND);
    finishSecond(world);
    // Days can pass without a record while all nodes are down. Skip ahead over the seconds that are too old to keep.
    const kept = world.traffic.demand.rate > 0 ? SECONDS_KEPT : RECENT_KEPT;
    const counts = ownCounts(world);
    counts.second = Math.max(counts.second, Math.floor(at / SECOND) - kept - 1);
  }
  sampleWaits(world, at);
}

function finishSecond(world: Writable<World>): void {
  const traffic = own(world, world, 'traffic');
  const next = traffic.current.second + 1;
  foldDemand(world, next * SECOND);
  for (const [store, { length }] of Object.entries(traffic.queues))
    foldQueue(world, next * SECOND, store, length);
  const counts = { ...traffic.current, wanted: Math.round(traffic.current.wanted) };
  traffic.recent = [...traffic.recent.slice(1 - RECENT_KEPT), counts];
  measureMoves(world, counts);
  traffic.current = newCounts(next);
  for (const [store, region] of traffic.arriving)
    ownReplicaCounts(world, store, region).served += 1;
  traffic.arriving = [];
  if (counts.wanted + counts.times.length + counts.failed > 0)
    traffic.seconds = [...traffic.seconds.slice(1 - SECONDS_KEPT), summaryOf(counts)];
  foldVerdict(world);
  world.changes += 1;
}

const summaryOf = ({ second, wanted, failed, slowest, times }: SecondCounts): TrafficSecond => ({
  second,
  wanted,
  done: times.length,
  failed,
  median: quantile(times, 50),
  p99: quantile(times, 99),
  slowest,
});

/**
 * Counts the requests that the workload generators were due to send up to `at`. The count is computed from their rates,
 * because a generator leaves no journal record for a request that it skips.
 */
export function foldDemand(world: World, at: Micros): void {
  const { rate: before, countedTo } = world.traffic.demand;
  ownCounts(world).wanted += (before * (at - countedTo)) / SECOND;
  const requests = requestsOf(world);
  let rate = requests?.rate ?? 0;
  for (const { load } of Object.values(world.clients))
    if (load !== null && !isRequestsLoad(load.load) && load.load.space !== 'txn')
      rate += load.load.rate;
  const traffic = own(world, world, 'traffic');
  traffic.demand = { rate, countedTo: at };
  traffic.lastLoad = trafficLoad(world) ?? traffic.lastLoad;
  traffic.lastRequests = requests?.choice ?? traffic.lastRequests;
}

/** Sets the length of a store's queue, after adding the time spent at the previous length to this second's total. */
export function foldQueue(world: World, at: Micros, store: NodeId, length: number): void {
  const queues = own(world, own(world, world, 'traffic'), 'queues');
  const before = queues[store];
  if (before !== undefined)
    ownStore(world, store).queued += before.length * (at - before.countedTo);
  if (length === 0) delete queues[store];
  else queues[store] = { length, countedTo: at };
}

export function foldProcessor(world: World, at: Micros, store: NodeId, event: CpuEvent): void {
  if (event.type === 'cpu/queued') return foldQueue(world, at, store, event.length);
  const counts = ownStore(world, store);
  if (event.type === 'cpu/copied') return void (counts.copying += event.cost);
  if (event.type === 'cpu/served') counts.serving += event.cost;
  else if (event.isExpired) counts.expired += 1;
  counts.left += 1;
  counts.waited += event.waited;
  foldQueue(world, at, store, (world.traffic.queues[store]?.length ?? 1) - 1);
}

export function countAnswer(
  world: World,
  { from, message, arrivesAt }: EventOfType<'network/sent'>,
): void {
  if (message.type !== 'kv-response' && message.type !== 'txn-response') return;
  const { result, regionId } = message;
  if (!result.ok) {
    if (result.error.type === 'ServerIsBusy') ownStore(world, from).refused += 1;
  } else if (world.replicas[from]?.[regionId] !== undefined) {
    if ((arrivesAt ?? 0) < (world.traffic.current.second + 1) * SECOND)
      ownReplicaCounts(world, from, regionId).served += 1;
    else own(world, own(world, world, 'traffic'), 'arriving').push([from, regionId]);
  }
}

export function countCopies(
  world: World,
  store: NodeId,
  { region, entries }: EventOfType<'raftstore/entries-taken'>,
): void {
  if (world.replicas[store]?.[region]?.role === 'leader') return;
  const count = countWrites(entries);
  if (count > 0) ownReplicaCounts(world, store, region).copied += count;
}

/** The statements of a `names` transaction and a load's GC are not requests that its rate counts. */
const isCounted = (op: number, request: ClientRequest): boolean =>
  isLoadOp(op) && (isPlain(request) || request.type === 'move');

export function countStart(world: World, { op, request }: EventOfType<'client/op-started'>): void {
  if (isCounted(op, request)) ownCounts(world).started += 1;
}

export function countRetry(world: World, { op, error }: EventOfType<'client/backed-off'>): void {
  if (isLoadOp(op) && error.type === 'timed-out') ownCounts(world).timedOut += 1;
}

/** Records the latency or failure of a workload's operation. Call after `foldClient` has moved it to `ended`. */
export function countOperation(
  world: World,
  at: Micros,
  client: NodeId,
  { op, request, outcome }: EventOfType<'client/op-ended'>,
): void {
  const ended = world.clients[client]?.ended.at(-1);
  if (!isCounted(op, request) || ended?.op !== op) return;
  const counts = ownCounts(world);
  if (outcome.status !== 'ok') {
    const { why } = outcome;
    if ((why.type === 'gave-up' ? why.last : why).type === 'timed-out') counts.timedOut += 1;
    return void (counts.failed += 1);
  }
  const times = own(world, counts, 'times');
  const time = at - ended.startedAt;
  const index = countWhile(times, (each) => each < time);
  if (index === times.length) counts.slowest = op;
  times.splice(index, 0, time);
}
