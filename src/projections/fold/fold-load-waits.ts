// Measures where a raw workload's operations spend their time, like a sampling profiler. It follows each call through
// its stages and, about 16 times a second, records what every open operation is waiting for. Operations that later fail
// or never end are therefore counted too.

import type { EventOfType } from '../../sim/record.ts';
import type { CpuEvent } from '../../tikv/cpu/event.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { isPlain } from '../../tikv/client/request.ts';
import { limitOf, trafficOptions } from '../../tikv/client/traffic.ts';
import { SECOND, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import type { CallProgress, ClientState } from '../state/clients.ts';
import { own, ownClient, ownEntry, type Writable } from '../state/copy-on-write.ts';
import type { RegionSamples } from '../state/traffic.ts';
import type { World } from '../state/world.ts';
import { currentWaits } from '../topics/traffic/current-waits.ts';

/** This is not a multiple of any workload's request interval, so that samples catch requests at different stages. */
const SAMPLE_INTERVAL: Micros = 61_803;

function advance(world: World, node: NodeId, call: number, progress: CallProgress): void {
  const open = world.clients[node]?.open ?? [];
  const index = open.findLastIndex(({ calls }) => calls.at(-1) === call);
  const found = open[index];
  if (found === undefined || !isLoadOp(found.op) || !isPlain(found.request)) return;
  const client = ownClient(world, node);
  const operation = client && ownEntry(world, own(world, client, 'open'), index);
  if (operation !== undefined) operation.progress = progress;
}

/** Updates a call's stage when its request or response is sent. Call after `foldCall`, which registers new calls. */
export function followMessage(world: World, event: EventOfType<'network/sent'>): void {
  const { from, to, message, arrivesAt } = event;
  if (message.type === 'kv-request')
    advance(world, from, message.id, { stage: 'request', startsAt: arrivesAt });
  if (message.type === 'kv-response')
    advance(world, to, message.id, { stage: 'answer', arrivesAt });
}

export function followQueue(world: World, at: Micros, event: CpuEvent): void {
  if (event.type === 'cpu/copied') return;
  const progress: CallProgress =
    event.type === 'cpu/queued' ? { stage: 'queued' } : { stage: 'request', startsAt: at };
  advance(world, event.client, event.request, progress);
}

export function followProposal(world: World, event: EventOfType<'raftstore/proposed'>): void {
  advance(world, event.client, event.request, { stage: 'proposed', index: event.index });
}

/** Takes the samples that are due after the world's last record and before `until`, which is in the current second. */
export function sampleWaits(world: World, until: Micros): void {
  const { demand, current } = world.traffic;
  if (demand.rate === 0) return;
  const from = Math.max(world.at, current.second * SECOND);
  const first = Math.ceil(from / SAMPLE_INTERVAL) * SAMPLE_INTERVAL;
  for (let at = first; at < until; at += SAMPLE_INTERVAL)
    for (const client of Object.values(world.clients)) sampleClient(world, client, at);
}

function sampleClient(world: World, { open, load }: ClientState, at: Micros): void {
  if (load?.load.space === 'txn') return;
  const inFlight = new Map<RegionId, number>();
  for (const operation of open) {
    if (!isLoadOp(operation.op) || !isPlain(operation.request)) continue;
    const region = operation.region ?? 0;
    inFlight.set(region, (inFlight.get(region) ?? 0) + 1);
    const waits = own(world, ownSamples(world, region), 'waits');
    for (const wait of currentWaits(world, operation, at)) {
      const key = `${wait.cost} ${wait.nodes.join(' ')}`;
      waits[key] = { ...wait, weight: wait.weight + (waits[key]?.weight ?? 0) };
    }
  }
  // Only `traffic` workloads limit in-flight requests per Region. The others share one limit across all Regions.
  if (load?.load.kind !== 'traffic') return;
  const { keys } = trafficOptions(load.load);
  for (const [region, count] of inFlight)
    if (count >= limitOf(world.regions[region]?.region ?? null, keys))
      ownSamples(world, region).atLimit += 1;
}

function ownSamples(world: World, region: RegionId): Writable<RegionSamples> {
  const counts = own(world, own(world, world, 'traffic'), 'current');
  const samples = own(world, counts, 'samples');
  samples[region] ??= { waits: {}, atLimit: 0 };
  return own(world, samples, region);
}
