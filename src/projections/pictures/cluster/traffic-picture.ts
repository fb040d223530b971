// Every number that the cluster's picture shows under traffic, rounded as it is drawn. Queues are those of this moment, and
// the rest is about the last finished second.

import type { Load } from '../../../tikv/client/load.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { NodeStatus } from '../../state/cluster.ts';
import type { ReplicaCounts } from '../../state/traffic.ts';
import type { World } from '../../state/world.ts';
import { isAlive, storesOf } from '../../topics/cluster/questions.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { measureTraffic } from '../../topics/traffic/measure.ts';

/** The client whose load the clients' card shows. */
export interface Sender {
  readonly client: NodeId;
  readonly status: NodeStatus;
  /** Traffic that has stopped keeps its load, so that it can start again. */
  readonly load: Load | null;
  readonly isRunning: boolean;
}

export interface StoreTraffic extends ReplicaCounts {
  readonly waiting: number;
  /** These requests got `ServerIsBusy`. */
  readonly refused: number;
  /** These are whole percents of its processor, and `busy` is the sum of the other two. */
  readonly serving: number;
  readonly copying: number;
  readonly busy: number;
  readonly replicas: Readonly<Record<RegionId, ReplicaCounts>>;
}

export interface TrafficPicture {
  readonly sender: Sender | null;
  /** A request's cost in milliseconds. At 0, the stores have no bars and no queues. */
  readonly cost: number;
  /** A store that is down is absent. */
  readonly stores: Readonly<Record<NodeId, StoreTraffic>>;
}

export function trafficPicture(world: World): TrafficPicture {
  const stores = storesOf(world).filter((store) => isAlive(world, store));
  return {
    sender: senderOf(world),
    cost: world.settings['cpu.request-time'],
    stores: Object.fromEntries(stores.map((store) => [store, storeTraffic(world, store)])),
  };
}

function storeTraffic(world: World, store: NodeId): StoreTraffic {
  const measure = measureTraffic(world, 1).stores[store];
  const { served = 0, copied = 0, refused = 0, replicas = {} } = measure ?? {};
  const busy = Math.round(100 * (measure?.busy ?? 0));
  const serving = Math.round(100 * (measure?.serving ?? 0));
  const waiting = world.traffic.queues[store]?.length ?? 0;
  return { waiting, served, copied, refused, serving, copying: busy - serving, busy, replicas };
}

/** Among several loads, traffic comes first because it has controls, and then the fastest. */
function senderOf(world: World): Sender | null {
  const [fastest] = Object.values(world.clients)
    .flatMap(({ node, load }) => (load ? { client: node, load: load.load } : []))
    .toSorted((a, b) => b.load.rate - a.load.rate);
  const running = trafficLoad(world) ?? fastest;
  const shown = running ?? world.traffic.lastLoad;
  const client = shown?.client ?? Object.keys(world.clients)[0];
  if (client === undefined) return null;
  const status = world.nodes[client]?.status ?? 'down';
  return { client, status, load: shown?.load ?? null, isRunning: running !== undefined };
}
