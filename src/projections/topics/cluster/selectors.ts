// Common queries on a world, used by views, sentences and conditions. Everything is computed on demand and never stored.

import { nodeRank, storeNode, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { microsOf } from '../../../tikv/config.ts';
import { instantOf } from '../../../sim/clock.ts';
import type { Operation } from '../../state/clients.ts';
import {
  isQuorum,
  membersOf,
  noMembers,
  votersIn,
  type RegionMembers,
} from '../../state/membership.ts';
import type { Replica } from '../../state/raft.ts';
import type { TermSpan } from '../../state/timeline.ts';
import { linkKey, type StableWorld, type World } from '../../state/world.ts';

/** Returns a Region's replicas in store order. */
export function replicasOf(world: StableWorld, region: RegionId): Replica[] {
  const found: Replica[] = [];
  for (const node in world.nodes) {
    const replica = world.replicas[node]?.[region];
    if (replica !== undefined) found.push(replica);
  }
  return found;
}

export const storesOf = (world: StableWorld): NodeId[] =>
  Object.values(world.nodes)
    .filter((node) => node.kind === 'store')
    .map((node) => node.id);

export const regionCount = ({ regions }: StableWorld): number => Object.keys(regions).length;

/** Checks whether the cluster has several Regions, in which case text has to say which one it means. */
export const hasManyRegions = (world: World): boolean => regionCount(world) > 1;

/** The most Regions for which a picture can show each one's cards and messages. */
export const DETAILED_REGIONS_MAX: number = 16;

/** The most Regions that each get more than a few pixels in a picture. */
export const DISTINCT_REGIONS_MAX: number = 64;

export const isLarge = (world: StableWorld): boolean => regionCount(world) > DETAILED_REGIONS_MAX;

export const isVeryLarge = (world: StableWorld): boolean =>
  regionCount(world) > DISTINCT_REGIONS_MAX;

/** Checks whether a node has power. A paused node counts as alive. */
export function isAlive(world: StableWorld, node: NodeId): boolean {
  const status = world.nodes[node]?.status;
  return status === 'up' || status === 'paused';
}

export const hasLoad = ({ clients }: World): boolean =>
  Object.values(clients).some(({ load }) => load !== null);

export const isPaused = (world: StableWorld, node: NodeId): boolean =>
  world.nodes[node]?.status === 'paused';

const leads = (world: StableWorld, { role, store }: Replica): boolean =>
  role === 'leader' && isAlive(world, store);

/** Returns every replica that considers itself leader, newest term first. An isolated leader may not know it was replaced. */
export function leadersOf(world: StableWorld, region: RegionId): Replica[] {
  return replicasOf(world, region)
    .filter((replica) => leads(world, replica))
    .toSorted((a, b) => b.term - a.term);
}

/** Returns the leader with the newest term, or null if there is no leader. */
export function leaderOf(world: StableWorld, region: RegionId): Replica | null {
  let newest: Replica | null = null;
  for (const store in world.replicas) {
    const replica = world.replicas[store]?.[region];
    if (replica === undefined || !leads(world, replica)) continue;
    // Two leaders can share a term only if a Raft rule is switched off. In that case, pick the lowest-numbered store.
    if (
      newest === null ||
      (replica.term - newest.term || nodeRank(newest.store) - nodeRank(store)) > 0
    )
      newest = replica;
  }
  return newest;
}

export const newestTerm = (world: World, region: RegionId): number =>
  Math.max(0, ...replicasOf(world, region).map((replica) => replica.term));

/** Returns the replicas that are requesting votes, newest term first. */
export function candidatesOf(world: StableWorld, region: RegionId): Replica[] {
  return replicasOf(world, region)
    .filter((replica) => replica.campaign !== null && isAlive(world, replica.store))
    .toSorted((a, b) => (b.campaign?.term ?? 0) - (a.campaign?.term ?? 0));
}

/** Returns a Region's membership as its leader has applied it, or from its newest metadata if that leader is out of date. */
export function membersIn(world: StableWorld, region: RegionId): RegionMembers {
  const leader = leaderOf(world, region);
  const known = world.regions[region]?.region;
  const isBehind = (leader?.described?.epoch.confVer ?? Infinity) < (known?.epoch.confVer ?? 0);
  if (leader !== null && !isBehind && votersIn(leader.members).length > 0) return leader.members;
  return known === undefined ? noMembers() : membersOf(known);
}

/** Whether the voters on stores that satisfy `has` form a majority. A joint configuration needs one in both voter sets. */
export function canDecide(
  world: StableWorld,
  region: RegionId,
  has: (store: NodeId) => boolean,
): boolean {
  const peers = world.regions[region]?.region.peers ?? [];
  const matching = peers.filter(({ storeId }) => has(storeNode(storeId))).map(({ id }) => id);
  return isQuorum(membersIn(world, region), (peer) => matching.includes(peer));
}

export function votingReplicas(world: World, region: RegionId): Replica[] {
  const voters = votersIn(membersIn(world, region));
  return replicasOf(world, region).filter(({ peer }) => voters.includes(peer));
}

export const commitOf = (world: World, region: RegionId): number =>
  Math.max(0, ...replicasOf(world, region).map((replica) => replica.commit));

/** The time of the split that made the Region, or 0 if none is known. */
export const createdAt = ({ timeline }: StableWorld, region: RegionId): Micros =>
  timeline.splits.find(({ made }) => made === region)?.at ?? 0;

export const termSpans = (world: StableWorld, region: RegionId): readonly TermSpan[] =>
  world.timeline.terms[region] ?? [];

export const openOperations = (world: World): Operation[] =>
  Object.values(world.clients).flatMap((client) => client.open);

/** Returns the default name for the next transaction: `C` after `B`, and `A2` after `Z`. */
export function nextTransaction(world: World, skipped = 0): string {
  const begun = world.transactions.list.map(({ name }) => name);
  const requested = openOperations(world).map(({ request }) =>
    'name' in request ? (request.name ?? '') : '',
  );
  const next = Math.max(-1, ...[...begun, ...requested].map(letterNumber)) + 1 + skipped;
  const round = Math.floor(next / 26) + 1;
  return `${String.fromCharCode(65 + (next % 26))}${round === 1 ? '' : round}`;
}

/** Maps `A` to 0, `Z` to 25 and `A2` to 26. Returns −1 for a custom name. */
function letterNumber(name: string): number {
  const [, letter = '', round = '1'] = /^([A-Z])([2-9]|[1-9]\d{1,5})?$/.exec(name) ?? [];
  return letter === '' ? -1 : letter.charCodeAt(0) - 65 + 26 * (Number(round) - 1);
}

/** Finds an open or ended operation by number. Returns null if it is unknown or too old to be kept. */
export function operation(world: World, op: number): Operation | null {
  for (const client of Object.values(world.clients)) {
    const found =
      client.open.find((each) => each.op === op) ?? client.ended.findLast((each) => each.op === op);
    if (found !== undefined) return found;
  }
  return null;
}

/** Finds the client operation that made this call. Returns null if it is unknown or too old to be kept. */
export function operationOfCall(world: World, node: NodeId, call: number): Operation | null {
  const client = world.clients[node];
  const hasCall = ({ calls }: Operation) => calls.includes(call);
  return client?.open.find(hasCall) ?? client?.ended.findLast(hasCall) ?? null;
}

/**
 * Returns the time by which a follower should have heard from its leader. Returns null if no heartbeat is expected, as
 * when either is hibernating. The wait restarts when they wake.
 */
export function heartbeatDue(world: World, replica: Replica): Micros | null {
  if (replica.role !== 'follower' || replica.leader === null || replica.heardAt === null)
    return null;
  if (world.nodes[replica.store]?.status !== 'up') return null;
  const { settings } = world;
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  const link = world.links[linkKey(replica.leader, replica.store)];
  const slack = 2 * (link?.jitter ?? 0);
  const leader = world.replicas[replica.leader]?.[replica.region];
  if (replica.sleep.asleep || leader?.sleep.asleep === true) return null;
  const woken = (leader?.sleep.since ?? 0) + (link?.latency ?? 0);
  const since = Math.max(replica.heardAt, replica.sleep.since, woken);
  return since + tick * settings['raftstore.raft-heartbeat-ticks'] + slack;
}

/** Returns the virtual time at which a node's clock reads `time`. */
export function instantOn(world: World, node: NodeId, time: Micros): Micros {
  const { offset, ppm, since } = world.nodes[node]?.clock ?? { offset: 0, ppm: 0, since: 0 };
  return instantOf({ since, base: since + offset, ppm, shown: 0 }, time, 0);
}

export interface LeaderLease {
  readonly state: 'valid' | 'suspect' | 'expired';
  readonly from: Micros;
  readonly until: Micros;
}

/** Returns a leader's lease at `now`, converted from the store's own clock to virtual time. Returns null if it has none. */
export function leaseOf(
  world: World,
  { store, role, lease }: Replica,
  now: Micros,
): LeaderLease | null {
  if (role !== 'leader' || lease === null) return null;
  const length = microsOf(world.settings['raftstore.raft-store-max-leader-lease']);
  const from = instantOn(world, store, lease.until - length);
  const until = instantOn(world, store, lease.until);
  return { state: lease.state === 'valid' && until <= now ? 'expired' : lease.state, from, until };
}

/** The stores whose replicas this leader is catching up with a snapshot. */
export const snapshotReceivers = ({ progress }: Replica): NodeId[] =>
  progress.filter(({ state }) => state === 'snapshot').map(({ store }) => store);
