// The one diagnosis of what limits the loads. It judges five seconds, because short queues come and go by chance, but none
// from before the last change. The fold calls it, so it has no sentences and uses no `untilChange`.

import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import { trafficOptions } from '../../../tikv/client/traffic.ts';
import { SECOND, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import {
  FULL,
  type Bottleneck,
  type Limit,
  type Reading,
  type StoreShare,
} from '../../state/bottleneck.ts';
import { linkKey, type StableWorld } from '../../state/world.ts';
import { isAlive, leaderOf, storesOf, termSpans } from '../cluster/questions.ts';
import { canTalk } from '../cluster/reach.ts';
import { mapRegions, reachesMajority } from '../cluster/region-map.ts';
import { canServe, storeStatus } from '../cluster/store-status.ts';
import { trafficLoad } from './loads.ts';
import { measureTraffic } from './measure.ts';

const JUDGED = { least: 2, most: 5 };
/** The first answers after a change are still to requests from before it. */
const SETTLING: Micros = SECOND / 2;
const DRAINS_WITHIN: Micros = 3 * SECOND;
/** PD looks less often while it has found nothing to do, so stores may be uneven for this long before it moves anything. */
const PD_ACTS_WITHIN: Micros = 6 * SECOND;
/** These are shares: of the wanted requests, of a processor, and of all answers. */
const ENOUGH = 0.95;
const NEARLY_FULL = 0.8;
const NEARLY_ALL = 0.9;

/** When the visitor last changed a load or the cluster. A single request changes neither. */
export const lastChange = ({ deeds, clients }: StableWorld): Micros =>
  Math.max(
    deeds.list.findLast(({ command }) => !['request', 'outside'].includes(command.type))?.at ?? 0,
    ...Object.values(clients).map(({ load }) => load?.since ?? 0),
  );

export function bottleneckOf(world: StableWorld): Bottleneck {
  const since = Math.max(drainedAt(world), world.verdict?.outageAt ?? 0);
  const whole = readingSince(world, since);
  const is = (limit: Limit, reading = whole): Bottleneck => ({ ...reading, limit });
  if (world.traffic.demand.rate === 0) return is({ type: 'stopped' });
  const regions = stalledRegions(world);
  const silent = silentStores(world);
  if (regions.length + silent.length > 0) return is({ type: 'outage', regions, silent });
  if (whole.seconds < JUDGED.least) return is({ type: 'measuring' });
  const moved = Math.max(
    0,
    ...[...world.pd.ended, ...Object.values(world.pd.operators)]
      .filter(({ plan }) => whole.regions.includes(plan.regionId) && !plan.kinds.includes('split'))
      .map(({ endedAt }) => endedAt ?? whole.at),
  );
  const isMoving = moved > whole.at - whole.seconds * SECOND;
  const elected = whole.regions.flatMap((id) => termSpans(world, id).at(-1)?.leaderFrom ?? []);
  if (keepsUp(whole)) return is({ type: 'keeps-up' });
  // The seconds before a move or an election say nothing about today's leaders.
  const reading = readingSince(world, Math.max(since, moved, ...elected));
  if (reading.seconds < JUDGED.least) return is({ type: isMoving ? 'moving' : 'measuring' });
  const limit = keepsUp(reading) ? { type: 'keeps-up' as const } : limitOf(world, reading);
  if (limit?.type === 'uneven' && (isMoving || whole.at - since < PD_ACTS_WITHIN))
    return is({ type: isMoving ? 'moving' : 'measuring' });
  return is(
    limit ?? { type: reading.seconds < JUDGED.most ? 'measuring' : 'unexplained' },
    reading,
  );
}

/** Long queues take longer than `SETTLING` to answer what was asked before the change. */
function drainedAt(world: StableWorld): Micros {
  const change = lastChange(world);
  const median = world.traffic.seconds.findLast(
    ({ second }) => (second + 1) * SECOND <= change,
  )?.median;
  return change + Math.max(0, Math.min(median ?? 0, DRAINS_WITHIN) - SETTLING);
}

/** At a low rate, one request that is still under way is more than the margin. */
const keepsUp = ({ wanted, done, seconds }: Reading): boolean =>
  done > 0 && (done >= wanted * ENOUGH || Math.round((wanted - done) * seconds) <= 1);

function readingSince(world: StableWorld, since: Micros): Reading {
  const at = world.traffic.current.second * SECOND;
  const passed = Math.floor((at - since - SETTLING) / SECOND);
  const measure = measureTraffic(world, Math.max(0, Math.min(JUDGED.most, passed)));
  const { seconds, wanted, done, failed, median } = measure;
  const measured = Object.values(measure.stores);
  const busy = mapRegions(world).filter(({ id }) =>
    measured.some(({ replicas }) => replicas[id]?.served),
  );
  const stores = storesOf(world).filter((store) => isWorking(world, store));
  return {
    at,
    seconds,
    wanted,
    done,
    failed,
    median,
    refused: measured.reduce((sum, { refused }) => sum + refused, 0),
    regions: busy.map(({ id }) => id),
    stores,
    full: stores.filter((store) => (measure.stores[store]?.busy ?? 0) >= FULL),
    idle: stores.filter((store) => busy.every((region) => !region.stores.includes(store))),
  };
}

/** A handover leaves a healthy Region without a leader for a moment, which is no outage. */
export function stalledRegions(world: StableWorld): RegionId[] {
  return mapRegions(world).flatMap(({ id, voters }) => {
    const leader =
      leaderOf(world, id)?.store ??
      termSpans(world, id).findLast((each) => each.leader !== null)?.leader;
    const isStalled = Object.values(world.clients).some(
      ({ node, open }) =>
        open.some(({ op, region }) => isLoadOp(op) && region === id) &&
        !(leader ? [leader] : voters).some(
          (store) =>
            canServe(world, store) &&
            canTalk(world, node, store) &&
            reachesMajority(world, id, store),
        ),
    );
    return isStalled ? id : [];
  });
}

/** A dead store refuses a request at once, but one that is paused or cut off leaves its client waiting. */
const silentStores = (world: StableWorld): NodeId[] =>
  storesOf(world).filter(
    (store) =>
      isAlive(world, store) &&
      Object.values(world.clients).some(
        ({ node, open }) =>
          (!isWorking(world, store) || !canTalk(world, node, store)) &&
          open.some(({ op, to, waiting }) => isLoadOp(op) && to === store && waiting === null),
      ),
  );

const isWorking = (world: StableWorld, store: NodeId): boolean =>
  ['running', 'retiring'].includes(storeStatus(world, store).kind);

export function shareOf(world: StableWorld, { regions }: Reading, store: NodeId): StoreShare {
  const held = mapRegions(world).filter(
    ({ id, stores }) => regions.includes(id) && stores.includes(store),
  );
  const led = held.filter(({ id }) => leaderOf(world, id)?.store === store);
  return { store, leads: led.length, holds: held.length };
}

function limitOf(world: StableWorld, reading: Reading): Limit | null {
  const { regions, stores, full } = reading;
  const measured = measureTraffic(world, reading.seconds).stores;
  const total = (of: (store: NodeId) => number | undefined): number =>
    stores.reduce((sum, store) => sum + (of(store) ?? 0), 0);
  const served = total((store) => measured[store]?.served);
  const traffic = trafficLoad(world);
  // The options explain the counts only if no other load runs.
  const options =
    traffic?.load.rate === world.traffic.demand.rate ? trafficOptions(traffic.load) : null;
  const keys = options?.keys ?? 'all';
  const region = regions.find(
    (id) => total((store) => measured[store]?.replicas[id]?.served) >= served * NEARLY_ALL,
  );
  const store = leaderOf(world, region ?? 0)?.store;
  if (region !== undefined && store !== undefined) {
    const isAlone = (measured[store]?.served ?? 0) >= served * NEARLY_ALL;
    if (full.includes(store))
      return isAlone ? { type: HOT[keys], store, region } : { type: 'replicas-full', region };
    const isLatched =
      traffic &&
      keys === 'one' &&
      options?.reads !== 100 &&
      waitsAtLatch(world, reading, traffic.client, store);
    return isLatched ? { type: 'latch', store, region } : null;
  }
  if (full.length === 0 || keys !== 'all') return null;
  const busy = (each: StoreShare): number => measured[each.store]?.busy ?? 0;
  const shares = stores
    .map((each) => shareOf(world, reading, each))
    .toSorted((a, b) => busy(b) - busy(a));
  const [most] = shares;
  const least = shares.at(-1);
  if (most && least && busy(least) < NEARLY_FULL) return { type: 'uneven', most, least };
  const isCopied =
    shares.every(({ holds }) => holds === regions.length) &&
    total((each) => measured[each]?.copied) >= served / 2;
  return { type: isCopied ? 'copying' : 'all-full' };
}

const HOT = { all: 'one-leader', growing: 'last-region', one: 'one-key' } as const;

/** A slow or lossy way to the leader would hold the load back without any latch. */
function waitsAtLatch(
  world: StableWorld,
  { seconds }: Reading,
  client: NodeId,
  store: NodeId,
): boolean {
  const slowest = measureTraffic(world, seconds).p99 ?? 0;
  return [linkKey(client, store), linkKey(store, client)].every((key) => {
    const link = world.links[key];
    return link?.lossPerMillion === 0 && slowest > 8 * (link.latency + link.jitter);
  });
}
