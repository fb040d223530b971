// The nemesis (fault injector) draws a storm's faults and requests from its seed. A profile focuses it on one area of the
// engine, never on one particular schedule.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { below, between, chance, newRng, pick, type Rng } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import type { ReadPath, ClientRequest } from '../../tikv/client/request.ts';
import { PD_NODE, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { leaderOf, openOperations, storesOf } from '../../projections/topics/cluster/selectors.ts';
import { linkKey, type World } from '../../projections/state/world.ts';
import type { AdminRequest, RequestedChange } from '../../tikv/raftstore/admin-command.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import { profileConfigOf, isBank, type StormFaultKind, type StormProfile } from './profiles.ts';
import type { StormViolation, Storm } from '../run/storm-run.ts';
import { straggle } from './straggler.ts';

export interface Nemesis {
  readonly rng: Rng;
  readonly profile: StormProfile;
  /** The keys that the clients contend for. */
  readonly keys: readonly string[];
  /** A counter that gives each write a unique value. */
  writes: number;
  /** The number of stores destroyed so far. */
  destroyed: number;
}

/** Whether the profile splits Regions, so that there are several. */
const isSplitting = (profile: StormProfile): boolean =>
  ['regions', 'routes'].includes(profile) || isBank(profile);

export const newNemesis = (seed: number, profile: StormProfile): Nemesis => ({
  rng: newRng(seed, `storm ${profile}`),
  profile,
  keys: (profileConfigOf(profile).keys ?? 'abcde').split(''),
  writes: 0,
  destroyed: 0,
});

/** Microseconds until the next action. */
export const pauseBetween = ({ rng, profile }: Nemesis): number =>
  between(rng, 1, profile === 'leases' ? 60_000 : 250_000);

/** The maximum number of concurrent operations. Any more would give the linearizability check too many orderings to try. */
export const OPEN_MAX = 12;

/** Draws the next fault or request, or null for none. The command may be invalid, in which case the cluster rejects it. */
export function nextAction(nemesis: Nemesis, world: World): Command | null {
  const { rng, profile } = nemesis;
  if (below(rng, 100) < profileConfigOf(profile).faults) return fault(nemesis, world);
  return openOperations(world).length < OPEN_MAX ? request(nemesis, world) : null;
}

/** Draws a random RawKV request from one of the given clients. */
export function request(
  nemesis: Nemesis,
  world: World,
  clients: readonly NodeId[] = Object.keys(world.clients),
): Command {
  const { rng, keys } = nemesis;
  const client = pick(rng, clients);
  const key = pick(rng, keys);
  const send = (body: ClientRequest): Command => ({ type: 'request', client, request: body });
  // Send mostly reads. They renew the lease without growing the log, so another store can still win an election.
  if (nemesis.profile === 'leases' && chance(rng, 950_000)) return send({ type: 'get', key });
  nemesis.writes += 1;
  const value = `v${nemesis.writes}`;
  switch (below(rng, 8)) {
    case 0:
    case 1:
    case 2:
      return send({ type: 'put', key, value });
    case 3:
      return send({ type: 'delete', key });
    case 4: {
      const previous = chance(rng, 300_000)
        ? null
        : `v${between(rng, Math.max(1, nemesis.writes - 20), nemesis.writes)}`;
      return send({ type: 'cas', key, previous, value });
    }
    case 5:
      return send({ type: 'scan', from: 'a', to: '', limit: 10 });
    default:
      return send({ type: 'get', key, ...readPath(nemesis, world) });
  }
}

/** Reads each key after the faults end, and reports failures. The reads are also checked for linearizability. */
export async function unreadable(storm: Storm, keys: readonly string[]): Promise<StormViolation[]> {
  const violations: StormViolation[] = [];
  for (const key of keys) {
    const outcome = await storm.ask('c1', [{ type: 'get', key }]);
    if (outcome?.status !== 'ok')
      violations.push(`a read in calm weather ends with ${JSON.stringify(outcome)}`);
  }
  return violations;
}

const storeStates = ({ nodes }: World) =>
  Object.values(nodes).filter(({ kind }) => kind === 'store');

/** In the `elections` profile, half of the reads go to a replica. */
function readPath({ rng, profile }: Nemesis, world: World): { readonly read?: ReadPath } {
  if (profile !== 'elections' || chance(rng, 500_000)) return {};
  return { read: { type: 'replica', store: pick(rng, storeStates(world)).number } };
}

export function fault(nemesis: Nemesis, world: World): Command {
  const { rng, profile } = nemesis;
  const weights = Object.entries(profileConfigOf(profile).kinds) as [StormFaultKind, number][];
  const total = weights.reduce((sum, [, weight]) => sum + weight, 0);
  let left = below(rng, total);
  const kind = weights.find(([, weight]) => (left -= weight) < 0)?.[0] ?? 'power';
  return faultOfKind(kind, nemesis, world);
}

export function faultOfKind(kind: StormFaultKind, nemesis: Nemesis, world: World): Command {
  const { rng, profile } = nemesis;
  const stores = storeStates(world);
  const store = pick(rng, stores).id;
  switch (kind) {
    case 'power':
      return power(nemesis, world);
    case 'pause': {
      const node = pick(rng, profile === 'splits' ? stores : Object.values(world.nodes));
      return { type: node.status === 'paused' ? 'resume' : 'pause', node: node.id };
    }
    case 'cut':
      return cut(nemesis, world);
    case 'link':
      return link(nemesis, world);
    case 'heal':
      return { type: 'heal', node: chance(rng, 700_000) ? null : store };
    case 'disk':
      return disk(nemesis, store);
    case 'behind':
      return fallBehind(nemesis, world);
    case 'straggle':
      return straggle(rng, world);
    case 'message':
      return message(nemesis, world);
    case 'campaign':
      return { type: 'campaign', node: store, region: pickRegion(nemesis, world) };
    case 'clock': {
      const offset = between(rng, 0, 20) * 10_000;
      return { type: 'skew', node: store, offset, ppm: between(rng, -50, 50) };
    }
    case 'drift':
      return { type: 'skew', node: store, offset: 0, ppm: between(rng, -50, 50) };
    case 'admin':
      return admin(nemesis, world);
    case 'timer': {
      const timeout = between(rng, 10, profile === 'leases' ? 10 : 20) * 100_000;
      return { type: 'set-timer', region: pickRegion(nemesis, world), timers: [[store, timeout]] };
    }
    case 'destroy':
      return destroy(nemesis, stores.length, store);
  }
}

/** Kills or restarts a node. Restarts are more likely, because a cluster that is always down tests nothing. */
function power({ rng, profile }: Nemesis, world: World): Command {
  const all = Object.values(world.nodes);
  // The splits profile spares clients, because they must remember which writes were acknowledged.
  const nodes = profile === 'splits' ? all.filter(({ kind }) => kind !== 'client') : all;
  if (profile === 'leases') return restartFollower(world);
  const down = nodes.filter((node) => node.status === 'down');
  if (down.length > 0 && (down.length * 2 >= nodes.length || chance(rng, 600_000)))
    return { type: 'restart', node: pick(rng, down).id };
  return { type: 'kill', node: pick(rng, chance(rng, 800_000) ? storeStates(world) : nodes).id };
}

/** Destroys the store, or only kills it if half of the stores would then be gone. */
function destroy(nemesis: Nemesis, stores: number, store: NodeId): Command {
  if ((nemesis.destroyed + 1) * 2 >= stores) return { type: 'kill', node: store };
  nemesis.destroyed += 1;
  return { type: 'destroy', node: store };
}

/** Lists the followers, starting with those that the leader can still reach. */
function followersOf(world: World, leader: NodeId | undefined): NodeId[] {
  const isCut = (id: NodeId) => world.links[linkKey(leader ?? '', id)]?.cut === true;
  return storesOf(world)
    .filter((id) => id !== leader)
    .toSorted((a, b) => Number(isCut(a)) - Number(isCut(b)));
}

/** Alternately kills and restarts a follower that the leader can reach, so that it is back before the lease expires. */
function restartFollower(world: World): Command {
  const down = storesOf(world).find((id) => world.nodes[id]?.status === 'down');
  if (down !== undefined) return { type: 'restart', node: down };
  const [node = ''] = followersOf(world, leaderOf(world, 1)?.store);
  return { type: 'kill', node };
}

function cut(nemesis: Nemesis, world: World): Command {
  const { rng, profile } = nemesis;
  const nodes = Object.keys(world.nodes);
  if (profile === 'routes') return cutFromStores(nemesis, world);
  const leader = leaderOf(world, 1)?.store;
  if (profile === 'leases' && leader !== undefined) {
    // Always cut off the same follower, so that the others keep the lease alive.
    const lost = followersOf(world, leader).at(-1) ?? '';
    return { type: 'partition', groups: [[leader], [lost]], oneWay: false };
  }
  // Cut one store off from the leader, so that it requests votes from stores that can still reach the leader.
  if (profile === 'elections' && chance(rng, 600_000)) {
    const stores = storesOf(world);
    const groups = [[leader ?? pick(rng, stores)], [pick(rng, stores)]];
    return { type: 'partition', groups, oneWay: false };
  }
  if (chance(rng, 300_000)) return { type: 'isolate', node: pick(rng, nodes) };
  if (chance(rng, 200_000)) return { type: 'cut', from: pick(rng, nodes), to: pick(rng, nodes) };
  const groups: NodeId[][] = [[], []];
  for (const node of nodes) groups[below(rng, 2)]?.push(node);
  return { type: 'partition', groups, oneWay: chance(rng, 200_000) };
}

/** Cuts a leader off from the other stores, but not from PD or the clients. */
function cutFromStores(nemesis: Nemesis, world: World): Command {
  const { rng } = nemesis;
  const stores = storesOf(world);
  const leader = leaderOf(world, pickRegion(nemesis, world))?.store ?? pick(rng, stores);
  const others = stores.filter((id) => id !== leader);
  return { type: 'partition', groups: [[leader], others], oneWay: false };
}

/** Delays a store's messages to PD by up to three seconds. */
function slowToPd(rng: Rng, from: NodeId): Command {
  const latency = between(rng, 30, 3000) * 1000;
  const reliable = { lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  return { type: 'link', from, to: PD_NODE, latency, jitter: 10_000, ...reliable };
}

/** Makes a link between stores duplicate messages, and sometimes delay them by a whole term. */
function duplicatingLink(rng: Rng, stores: readonly NodeId[]): Command {
  const latency = between(rng, 2, chance(rng, 300_000) ? 2000 : 80) * 1000;
  const duplicatePerMillion = between(rng, 0, 1_000_000);
  const qualities = { latency, jitter: 1000, duplicatePerMillion, lossPerMillion: 0 };
  const from = pick(rng, stores);
  const to = pick(rng, stores);
  return { type: 'link', from, to, ...qualities, reorderPerMillion: 100_000 };
}

function link({ rng, profile }: Nemesis, world: World): Command {
  if (profile === 'routes') return slowToPd(rng, pick(rng, storesOf(world)));
  if (profile === 'elections') return duplicatingLink(rng, storesOf(world));
  const nodes = Object.keys(world.nodes);
  const from = pick(rng, nodes);
  const to = pick(rng, nodes);
  const latency = between(rng, 2, 80) * 1000;
  const jitter = between(rng, 0, Math.floor(latency / 1000) - 1) * 1000;
  const share = () => (chance(rng, 500_000) ? 0 : between(rng, 0, 300_000));
  return {
    type: 'link',
    from,
    to,
    latency,
    jitter,
    lossPerMillion: share(),
    duplicatePerMillion: share(),
    reorderPerMillion: share(),
  };
}

/** Draws a disk fault. Only the `liars` profile has disks that fake fsync, because that is enough to violate invariants. */
function disk({ rng, profile }: Nemesis, node: NodeId): Command {
  if (profile === 'liars') return { type: 'disk', node, fault: { type: 'lying' } };
  const slow = { type: 'slow', by: between(rng, 1, 400) * 1000 } as const;
  const stuck = { type: 'stuck' } as const;
  return { type: 'disk', node, fault: pick(rng, [{ type: 'none' } as const, slow, slow, stuck]) };
}

/** Slows one store's disk by up to four seconds, and occasionally makes that store campaign or partitions it away. */
function fallBehind({ rng }: Nemesis, world: World): Command {
  const stores = storesOf(world);
  const slow = stores.find((id) => world.nodes[id]?.diskFault.type === 'slow');
  if (slow === undefined) {
    const leader = leaderOf(world, 1)?.store;
    const followers = stores.filter((id) => id !== leader);
    const by = between(rng, 1, 40) * 100_000;
    return { type: 'disk', node: pick(rng, followers), fault: { type: 'slow', by } };
  }
  if (chance(rng, 200_000)) return { type: 'disk', node: slow, fault: { type: 'none' } };
  if (chance(rng, 100_000)) return { type: 'campaign', node: slow, region: 1 };
  if (Object.values(world.links).some((link) => link.from === slow && link.cut))
    return { type: 'heal', node: null };
  const others = stores.filter((id) => id !== slow);
  const near = others.filter(() => chance(rng, 250_000));
  const far = others.filter((id) => !near.includes(id));
  if (far.length === 0) return { type: 'isolate', node: slow };
  return { type: 'partition', groups: [[slow, ...near], far], oneWay: false };
}

function message({ rng }: Nemesis, world: World): Command {
  const { flights } = world;
  if (flights.length === 0) return { type: 'release', message: null };
  const { sent } = pick(rng, flights);
  switch (below(rng, 8)) {
    case 0:
    case 1:
      return { type: 'drop', message: sent };
    case 2:
      return { type: 'duplicate', message: sent };
    case 3:
      return { type: 'delay', message: sent, by: between(rng, 1, 600) * 1000 };
    case 4:
      return { type: 'deliver', message: sent };
    case 5:
      return { type: 'hold', message: sent };
    default:
      return { type: 'release', message: null };
  }
}

/** Picks a random Region in profiles that split, and Region 1 otherwise. */
function pickRegion({ rng, profile }: Nemesis, world: World): RegionId {
  const known = Object.values(world.regions);
  return isSplitting(profile) && known.length > 0 ? pick(rng, known).region.id : 1;
}

/** Draws an admin request for a Region's leader. It need not be valid, since the leader must refuse invalid ones. */
export function admin(
  nemesis: Nemesis,
  world: World,
  region = pickRegion(nemesis, world),
): Command {
  const { rng, profile, keys } = nemesis;
  const stores = storeStates(world);
  const pickStore = () => pick(rng, stores).number;
  const node = leaderOf(world, region)?.store ?? pick(rng, stores).id;
  const askLeader = (request: AdminRequest): Command => ({ type: 'admin', node, region, request });
  const members = world.regions[region]?.region.peers ?? [];
  const joint = members.some(({ role }) => role === 'IncomingVoter' || role === 'DemotingVoter');
  if (joint && chance(rng, 600_000)) return askLeader({ type: 'change-peer', changes: [] });
  const voters = members.filter(({ role }) => role === 'Voter').length;
  const store = pickStore();
  if (isSplitting(profile) && chance(rng, 200_000)) {
    const bounds = [boundOf(isBank(profile) ? 'txn' : 'raw', pick(rng, keys))];
    return askLeader(
      chance(rng, 300_000)
        ? { type: 'split', policy: 'scan', keys: [] }
        : { type: 'split', policy: 'usekey', keys: bounds },
    );
  }
  switch (below(rng, 8)) {
    case 0:
      return askLeader({ type: 'compact-log', index: null });
    case 1:
    case 2:
      return askLeader({ type: 'transfer-leader', to: store });
    case 3: {
      const snapshot = { type: 'request-snapshot' } as const;
      return { type: 'admin', node: pick(rng, stores).id, region, request: snapshot };
    }
    case 4: {
      const other = pickStore();
      return askLeader({
        type: 'change-peer',
        changes: [
          { do: 'join', store },
          { do: voters > 2 && chance(rng, 700_000) ? 'demote' : 'join', store: other },
        ],
      });
    }
    default: {
      const role = members.find(({ storeId }) => storeId === store)?.role;
      const change = { do: pick(rng, changesFor(role, voters)), store };
      return askLeader({ type: 'change-peer', changes: [change] });
    }
  }
}

/** The membership changes to draw from for a store. `role` is undefined if the store has no replica. */
function changesFor(role: string | undefined, voters: number): RequestedChange['do'][] {
  if (role === undefined) return ['add-learner', 'add-learner', 'add-peer'];
  if (role === 'Learner') return ['promote', 'remove-peer'];
  return voters > 2 ? ['remove-peer', 'demote'] : ['add-peer'];
}
