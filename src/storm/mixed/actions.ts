// Builds the commands for each fault and administrator action in a mixed storm (a randomized fault test). The actions
// share their targets, so that several can hit the same node, Region or client at once.

import { switchStaleReads } from '../../projections/explanations/actions/offer.ts';
import { below, between, chance, pick, type Rng } from '../../base/rng.ts';
import { pdNode } from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../projections/topics/cluster/region-map.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { nextStore } from '../../sim/commands/nodes.ts';
import { messageKindOf } from '../../sim/network.ts';
import { storeNode, type NodeId, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { PdCommand, RegionTarget } from '../../tikv/pd/command.ts';
import type { StoreLabel } from '../../tikv/pd/message.ts';
import type { PlacementRule, RuleRole } from '../../tikv/pd/placement-rules.ts';
import { SCHEDULER_NAMES, STORE_SCHEDULERS } from '../../tikv/pd/schedulers.ts';
import { EVICT_SLOW_STORE } from '../../tikv/pd/slow-store.ts';
import { HELD_CALLS } from '../profiles/bank-storm.ts';
import type { StormFaultKind, StormProfile } from '../profiles/profiles.ts';
import { usualLink } from '../run/storm-run.ts';
import { admin, faultOfKind, type Nemesis } from '../profiles/nemesis.ts';
import type { MixAction, MixFeatureName } from './mix.ts';
import { handOver, skewPd, somePd, splitPd, stopPdLeader } from './pd-faults.ts';
import {
  crash,
  crashInCommit,
  cut,
  disk,
  hold,
  pause,
  type FaultSteps,
} from '../run/fault-steps.ts';

/** Drops a response to the client and splits its Region, so that the retry has to regroup its keys. */
export const forceRetry = ({ client, region }: FaultContext): readonly Command[] => [
  { type: 'drop-kind', kind: null, from: null, to: client },
  ...pd({ type: 'split-region', region, policy: 'scan', keys: [], space: 'txn' })[0],
];

/** The state that an action can read, and its targets. */
export interface FaultContext {
  readonly world: World;
  readonly rng: Rng;
  readonly has: (name: MixFeatureName) => boolean;
  /** The keys that the workload uses. The same keys are used in each of `spaces`. */
  readonly keys: readonly string[];
  readonly spaces: readonly ('raw' | 'txn')[];
  /** Stores that stay down until the faults end. An action may add to this list. */
  readonly lost: NodeId[];
  readonly store: NodeId;
  readonly client: NodeId;
  readonly region: RegionId;
}

const NOTHING: FaultSteps = [[]];

/** Limits the number of Regions, since each slows the test and a few are enough to put keys on both sides of a boundary. */
const REGIONS_MAX = 6;
const STORES_MAX = 7;

/** Each action returns `[begin, end?, lasts?]`: the commands that start the fault, those that end it, and its duration. */
export const FAULT_ACTIONS: Readonly<Record<MixAction, (context: FaultContext) => FaultSteps>> = {
  'store-crashes': (context) => (canStopStore(context) ? crash(context.store) : NOTHING),
  'pd-crashes': (context) => crash(somePd(context)),
  'pd-handovers': handOver,
  'pd-partitions': splitPd,
  'pd-leader-faults': stopPdLeader,
  'pd-clocks': skewPd,
  'client-crashes': ({ rng, client }) =>
    chance(rng, 400_000) ? crash(client) : crashInCommit(rng, client),
  pauses(context) {
    const nodes = [context.client, somePd(context)];
    if (canStopStore(context)) nodes.push(context.store);
    return pause(pick(context.rng, nodes));
  },
  partitions: (context) => [
    [profileFault(context, 'network', 'cut')],
    [{ type: 'heal', node: null }],
  ],
  'cut-links'(context) {
    const a = leaderIn(context);
    const b = storeNode(memberOf(context));
    const forward = [a, b] as const;
    const backward = [b, a] as const;
    const both = [forward, backward];
    return cut(pick(context.rng, [[forward], [backward], both, both]));
  },
  // Half of the time, only the leader's inbound links are cut.
  'cut-off-leaders'(context) {
    const leader = leaderIn(context);
    const stores = storesOf(context.world);
    const inward = stores.map((store) => [store, leader] as const);
    const outward = stores.map((store) => [leader, store] as const);
    return cut(chance(context.rng, 500_000) ? inward : [...inward, ...outward]);
  },
  'cut-off-pd': ({ world, rng, store }) =>
    cut(
      pick(rng, [
        [[store, pdNode(world)]] as const,
        storesOf(world).map((to) => [pdNode(world), to] as const),
      ]),
    ),
  'cut-off-clients': ({ client: node }) => [[{ type: 'isolate', node }], [{ type: 'heal', node }]],
  'lost-answers': ({ world, rng, client }) =>
    chance(rng, 700_000)
      ? cut(storesOf(world).map((store) => [store, client]))
      : [[{ type: 'drop-kind', kind: null, from: null, to: client }]],
  'bad-links'(context) {
    const profile = pick<StormProfile>(context.rng, ['network', 'routes', 'elections']);
    const link = profileFault(context, profile, 'link');
    return link.type === 'link' ? [[link], [usualLink(link.from, link.to)]] : NOTHING;
  },
  'stray-messages': (context) => [
    [1, 2, 3].map(() => profileFault(context, 'messages', 'message')),
  ],
  'late-calls': ({ rng, client }) => hold(pick(rng, [...HELD_CALLS, ...MORE_CALLS]), client),
  'late-raft'({ world, rng, store }) {
    const inFlight = world.flights.map(({ message }) => messageKindOf(message));
    const rare = RAFT_KINDS.filter(
      (kind) => inFlight.includes(kind) && !/Append|Heartbeat/.test(kind),
    );
    return hold(pick(rng, rare.length > 0 ? rare : RAFT_KINDS), pick(rng, [store, null]));
  },
  'late-pd': ({ rng }) => hold(pick(rng, PD_KINDS), null),
  'late-rounds': ({ rng, store }) =>
    hold(pick(rng, ['check-leader', 'check-leader-response']), pick(rng, [store, null])),
  'switched-rounds': ({ rng }) =>
    chance(rng, 400_000) ? [[switchStaleReads(false)], [switchStaleReads(true)]] : NOTHING,
  'slow-disks': ({ world, rng, store }) =>
    disk(
      chance(rng, 800_000) ? store : somePd({ world, rng }),
      chance(rng, 300_000) ? { type: 'stuck' } : { type: 'slow', by: between(rng, 1, 40) * 50_000 },
    ),
  'slow-stores': evictedStore,
  'full-disks': ({ rng, store }) => disk(store, { type: pick(rng, ['almost-full', 'full']) }),
  'clock-drift': ({ world, rng, store: node }) => {
    const offset = world.nodes[node]?.clock.offset ?? 0;
    return [[{ type: 'skew', node, offset, ppm: between(rng, -50, 50) }]];
  },
  'clock-jumps': clockJump,
  // Never force an election when leases are in use, because leases rely on followers waiting out the election timeout.
  campaigns: (context) =>
    usesLeases(context.has)
      ? NOTHING
      : [[{ type: 'campaign', node: storeNode(memberOf(context)), region: context.region }]],
  transfers(context) {
    const others = membersOf(context).filter((store) => storeNode(store) !== leaderIn(context));
    if (others.length === 0) return NOTHING;
    const request = { type: 'transfer-leader', to: pick(context.rng, others) } as const;
    return [[{ type: 'admin', node: leaderIn(context), region: context.region, request }]];
  },
  // Holds MsgTimeoutNow to stall a leader transfer, which the leader aborts after one election timeout.
  'stalled-transfers'(context) {
    const [begin, end = []] = hold('MsgTimeoutNow', leaderIn(context));
    const [transfer] = FAULT_ACTIONS.transfers(context);
    return [[...begin, ...transfer], end, between(context.rng, 8, 30) * 100_000];
  },
  splits({ world, rng, keys, spaces }) {
    if (Object.keys(world.regions).length >= REGIONS_MAX) return NOTHING;
    const key = pick(rng, keys);
    const space = pick(rng, spaces);
    return pd({ type: 'split-region', region: null, policy: 'usekey', keys: [key], space });
  },
  merges(context) {
    const { world, rng } = context;
    const map = mapRegions(world);
    const found = map.findIndex(({ id }) => id === context.region);
    const index = Math.max(0, found);
    const neighbors = [map[index - 1], map[index + 1]].flatMap((each) => each?.id ?? []);
    if (neighbors.length === 0) return FAULT_ACTIONS.splits(context);
    return pd({ type: 'merge-region', region: map[index]?.id ?? 1, target: pick(rng, neighbors) });
  },
  members: (context) => [[admin(nemesisOf(context, 'raft'), context.world, context.region)]],
  operators: (context) => pd(operator(context)),
  schedulers: scheduler,
  'placement-rules': placementRules,
  'replica-counts': ({ rng }) => [
    [{ type: 'config-set', name: 'replication.max-replicas', value: between(rng, 2, 5) }],
  ],
  joins: ({ world, rng }) =>
    storesOf(world).length < STORES_MAX && chance(rng, 300_000) ? [[joining(world)]] : NOTHING,
  // Deletes a store. Half of the time, a learner is added first, as if an administrator were replacing a replica by hand.
  'deleted-stores'(context) {
    const { world, rng, lost, region } = context;
    const store = world.nodes[pick(rng, [...lost, ...lost, context.store])]?.number ?? 0;
    if (chance(rng, 150_000)) return pd({ type: 'cancel-delete-store', store });
    const [learner] = chance(rng, 500_000)
      ? pd({ type: 'add-learner', region, store: freeStore(context) })
      : NOTHING;
    return [[...learner, ...pd({ type: 'delete-store', store })[0]]];
  },
  'lost-stores'({ lost, store: node }) {
    if (lost.length > 0) return NOTHING;
    lost.push(node);
    return [[{ type: 'kill', node }]];
  },
};

const MORE_CALLS = [
  'kv-resolve-lock',
  'kv-resolve-lock-lite',
  'kv-check-secondary-locks',
  'kv-scan-lock',
];
const RAFT_KINDS = [
  'MsgTimeoutNow',
  'MsgTimeoutNow',
  'MsgTransferLeader',
  'MsgRequestVote',
  'MsgRequestVoteResponse',
  'MsgAppend',
  'MsgAppendResponse',
  'MsgHeartbeatResponse',
  'MsgReadIndexResp',
  'snapshot-chunk',
];
const PD_KINDS = ['pd-order', 'pd-order', 'region-heartbeat', 'store-heartbeat', 'pd-response'];

/** Builds a fault generator for a single profile. It shares the mixed test's random stream. */
const nemesisOf = ({ rng, keys }: FaultContext, profile: StormProfile): Nemesis => ({
  rng,
  profile,
  keys,
  writes: 0,
  destroyed: 0,
});

const profileFault = (
  context: FaultContext,
  profile: StormProfile,
  kind: StormFaultKind,
): Command => faultOfKind(kind, nemesisOf(context, profile), context.world);

const leaderIn = ({ world, region, store }: FaultContext): NodeId =>
  leaderOf(world, region)?.store ?? store;

const membersOf = ({ world, region }: FaultContext): StoreId[] =>
  world.regions[region]?.region.peers.map(({ storeId }) => storeId) ?? [1];

const memberOf = (context: FaultContext): StoreId => pick(context.rng, membersOf(context));

/** Whether a store may be stopped. Usually only one is down at a time, because little code runs without a majority. */
const canStopStore = ({ world, rng }: FaultContext): boolean =>
  storesOf(world).every((id) => world.nodes[id]?.status === 'up') || chance(rng, 300_000);

/** Stale reads also use leases, because a leader serves a read above its safe-ts as a lease read. */
const usesLeases = (has: FaultContext['has']): boolean => has('lease-reads') || has('stale-reads');

const pd = (request: PdCommand): FaultSteps => [[{ type: 'pd', request }]];

/** Slows or stalls a disk for long enough that PD evicts the store's leaders. */
function evictedStore({ rng, store }: FaultContext): FaultSteps {
  const [addScheduler] = pd({ type: 'add-scheduler', name: EVICT_SLOW_STORE, store: null });
  const [begin, end = []] = disk(
    store,
    chance(rng, 500_000) ? { type: 'stuck' } : { type: 'slow', by: 300_000 },
  );
  return [[...addScheduler, ...begin], end, 12_000_000];
}

/**
 * Makes a node's clock jump. Backward jumps are small, because the clock then stands still until it catches up. Stores
 * are exempt when leases are in use.
 */
function clockJump({ world, rng, has, store, client }: FaultContext): FaultSteps {
  const member = somePd({ world, rng });
  const node = pick(rng, [member, member, client, ...(usesLeases(has) ? [] : [store])]);
  const by = chance(rng, 200_000) ? between(rng, 15, 25) : between(rng, -2, 6);
  const offset = (world.nodes[node]?.clock.offset ?? 0) + by * 1_000_000;
  return [[{ type: 'skew', node, offset, ppm: 0 }]];
}

export const zoneOf = (store: StoreId): StoreLabel[] => [
  { key: 'zone', value: `z${1 + (store % 3)}` },
];

/** Spreads the clients across the stores' zones. The first two zones are close together, and the third is far from both. */
export const spreadOut = ({ clients }: World): Command[] => [
  ...Object.keys(clients).map((node, i): Command => ({ type: 'label', node, labels: zoneOf(i) })),
  ...['z1', 'z2', 'z3'].flatMap((a, i, zones) =>
    zones.slice(i).map((b): Command => {
      // Keep round trips shorter than the compaction tick, or a leader would compact forever under `short-logs`.
      const latency = a === b ? 2000 : b === 'z3' ? 32_000 : 10_000;
      return { type: 'distance', a, b, timing: { latency, jitter: latency / 4 } };
    }),
  ),
];

/** Returns the command that adds a new store. It gets a zone label if the other stores have labels. */
export function joining(world: World): Command {
  const stores = storesOf(world);
  const isLabeled = Object.values(world.pd.stores).some(({ labels }) => labels.length > 0);
  const labels = isLabeled ? zoneOf(stores.length + 1) : [];
  return { type: 'join', node: nextStore(stores), labels };
}

/** A store without a replica of the Region, if there is one. */
function freeStore(context: FaultContext): StoreId {
  const members = membersOf(context);
  const all = Object.values(context.world.pd.stores).map(({ id }) => id);
  const free = all.filter((id) => !members.includes(id));
  return pick(context.rng, free.length > 0 ? free : members);
}

function operator(context: FaultContext): PdCommand {
  const { world, rng, region } = context;
  const members = membersOf(context);
  const member = memberOf(context);
  const other = freeStore(context);
  switch (below(rng, 10)) {
    case 0:
      return { type: 'transfer-leader', region, store: member };
    case 1:
    case 2:
      return { type: pick(rng, ['add-peer', 'add-learner']), region, store: other };
    case 3:
      return { type: 'remove-peer', region, store: member };
    case 4:
    case 5:
      return { type: 'transfer-peer', region, from: member, to: other };
    case 6:
      return { type: pick(rng, ['scatter-region', 'remove-operator']), region };
    default: {
      const stores = [...new Set(chance(rng, 300_000) ? [...members, other] : members)];
      const demoted = chance(rng, 500_000) ? world.nodes[leaderIn(context)]?.number : member;
      const target = (store: StoreId): RegionTarget => ({
        store,
        role: store === demoted ? 'learner' : 'voter',
      });
      return { type: 'transfer-region', region, peers: stores.map(target) };
    }
  }
}

/** The schedulers that may be paused. Extending this list would change the runs for the seeds that tests rely on. */
const PAUSABLE_SCHEDULERS = SCHEDULER_NAMES.slice(0, 5);

function scheduler({ world, rng, store: node }: FaultContext): FaultSteps {
  const store = world.nodes[node]?.number ?? 0;
  if (chance(rng, 200_000)) {
    const duration = between(rng, 1, 5) * 1_000_000;
    return pd({ type: 'pause-scheduler', name: pick(rng, PAUSABLE_SCHEDULERS), duration });
  }
  if (chance(rng, 200_000))
    return pd({ type: 'store-limit', store, limit: null, rate: pick(rng, [null, 1, 15]) });
  const type = chance(rng, 600_000) ? 'add-scheduler' : 'remove-scheduler';
  return pd({ type, name: pick(rng, STORE_SCHEDULERS), store });
}

/** Sets or removes random placement rules, which may overlap or be impossible to satisfy. */
function placementRules({ rng, keys, spaces }: FaultContext): FaultSteps {
  const group = `g${between(rng, 1, 2)}`;
  if (chance(rng, 250_000)) return pd({ type: 'remove-rules', group });
  const zone = (op: 'in' | 'notIn') => zoneOf(below(rng, 3)).map((label) => ({ ...label, op }));
  const rule = (role: RuleRole, count: number, constraints: PlacementRule['constraints'] = []) => ({
    role,
    count,
    constraints,
  });
  const rules = pick(rng, [
    [rule('voter', between(rng, 2, 4))],
    [rule('voter', 2, zone(pick(rng, ['in', 'notIn'])))],
    [rule('learner', 1, chance(rng, 500_000) ? zone('in') : [])],
    [rule('voter', 1, zone('in')), rule('voter', 2)],
    [rule('voter', 2), rule('learner', 1, zone('in'))],
    [rule('leader', 1, zone('in')), rule('follower', 2)],
  ]);
  // Use only two boundary keys, because each one creates another Region.
  const low = keys[1] ?? '';
  const high = keys[3] ?? '';
  const [from, to] = pick(rng, [
    [null, null],
    [low, null],
    [null, high],
    [low, high],
  ] as const);
  return pd({ type: 'set-rules', group, rules, from, to, space: spaces[0] ?? 'raw' });
}
