// Rebuilds PD's view of the cluster from the `World`, so that a “Why?” explanation can run PD's real checkers and
// schedulers. The view has its own random numbers, IDs and store limit tokens, so using it has no side effects.

import { newRng } from '../../../../base/rng.ts';
import { microsOf, type Settings } from '../../../../tikv/config.ts';
import { lackedBy } from '../../../../tikv/node/all-rules.ts';
import {
  storeNode,
  type Micros,
  type NodeId,
  type RegionId,
  type StoreId,
} from '../../../../tikv/ids.ts';
import { flowFrom, newFlow } from '../../../../tikv/pd/flow.ts';
import type { StoreInfo } from '../../../../tikv/pd/message.ts';
import { RegionTree, type KnownRegion } from '../../../../tikv/pd/regions.ts';
import type { SchedulerName } from '../../../../tikv/pd/schedulers.ts';
import { StoreLimits } from '../../../../tikv/pd/store-limit.ts';
import { StoreList, type KnownStore, type LivenessTimeouts } from '../../../../tikv/pd/stores.ts';
import { ClusterView, type ViewParts } from '../../../../tikv/pd/view.ts';
import { peerOn } from '../../../../tikv/raftstore/region.ts';
import { isPdGroup, pdNode } from '../../../topics/cluster/pd-group.ts';
import { leaderOf } from '../../../topics/cluster/selectors.ts';
import { having, newest, type Query } from '../../../topics/journal/search.ts';
import { editionAt } from '../../../topics/rules/decision-overrides.ts';
import type { PdState } from '../../../state/pd.ts';
import { linkKey, type World } from '../../../state/world.ts';
import { lastElection } from '../causes/elections.ts';

/** PD's view of the cluster, together with the Region that the user asked about. */
export interface PdProbe {
  readonly query: Query;
  readonly region: RegionId;
  /** The state from which `view` was built. */
  readonly parts: ViewParts;
  readonly view: ClusterView;
  /** What PD knows about the Region. */
  readonly known: KnownRegion;
}

/** A cluster view in which only one Region can be scheduled, so that a scheduler cannot pick a different Region. */
export class OneRegionView extends ClusterView {
  readonly #region: RegionId;

  constructor({ parts, region }: PdProbe) {
    super(parts);
    this.#region = region;
  }

  override isFree(known: KnownRegion): boolean {
    return known.region.id === this.#region && super.isFree(known);
  }
}

/** Builds PD's view for a question about a Region. Returns null if PD does not know the Region's leader. */
export function probeOf(query: Query, region: RegionId): PdProbe | null {
  const parts = partsOf(query);
  const known = parts.regions.byId(region);
  return known?.leader ? { query, region, parts, view: new ClusterView(parts), known } : null;
}

/**
 * Rebuilds PD's state from the `World`. The `World` does not track store limit tokens or past stuck operators, so the
 * view assumes that all tokens are available and that no operator got stuck.
 */
function partsOf(query: Query): ViewParts {
  const { world } = query;
  const { pd, settings, at: now } = world;
  const runsFor = (name: SchedulerName) => (store: StoreId) =>
    pd.schedulers.some((each) => each.name === name && each.stores.includes(store));
  const isSlow = runsFor('evict-slow-store-scheduler');
  const operators = Object.values(pd.operators).map(
    ({ plan, status, createdAt, step }) =>
      [plan.regionId, { ...plan, status, createdAt, startedAt: createdAt, step }] as const,
  );
  const stores = Object.values(pd.stores).map((store) => knownStore(query, store));
  return {
    now,
    settings,
    stores: new StoreList(() => storeTimeoutsIn(settings), stores),
    regions: new RegionTree(Object.values(pd.regions).map((each) => knownRegion(query, each))),
    operators: new Map(operators),
    placement: { ...pd, maxReplicas: pd.maxReplicas ?? settings['replication.max-replicas'] },
    rng: newRng(0, 'why'),
    newPeerId: () => 0,
    isEvicted: (store) => runsFor('evict-leader-scheduler')(store) || isSlow(store),
    isSlow,
    isGranted: runsFor('grant-leader-scheduler'),
    limits: new StoreLimits(),
    setbacks: new Map(),
    splitAt: (region) => splitAt(query, region),
    expectedRegions: () => Object.keys(pd.regions).length,
    broken: [...world.broken, ...lackedBy(editionAt(query, world.records))],
  };
}

const storeTimeoutsIn = (settings: Settings): LivenessTimeouts => ({
  disconnect: microsOf(settings['pd.max-store-disconnect']),
  down: microsOf(settings['pd.max-store-down-time']),
});

const startOfPd = (world: World): Micros =>
  isPdGroup(world) ? world.pd.group.since : (world.nodes[pdNode(world)]?.bootedAt ?? 0);

/** Returns when PD last allocated ids for a split involving the Region, or when PD started if that is later. */
function splitAt(query: Query, region: RegionId): Micros {
  const allocated = newest(
    query,
    'pd/split-ids-given',
    ({ event }) => event.regionId === region || event.ids.some((ids) => ids.regionId === region),
  );
  return Math.max(allocated?.at ?? 0, startOfPd(query.world));
}

/** Returns the time at which a store stopped or was cut off from PD, or null if it is running and connected. */
export function silentSince(query: Query, from: NodeId): Micros | null {
  const { world } = query;
  const to = pdNode(world);
  const node = world.nodes[from];
  if (node !== undefined && node.status !== 'up') return node.since;
  if (world.links[linkKey(from, to)]?.cut !== true) return null;
  return newest(query, 'network/cut', having({ from, to }))?.at ?? 0;
}

/**
 * Rebuilds PD's entry for a store. PD does not report whether a deleted store is alive, so its liveness is inferred
 * from how long it has been silent.
 */
function knownStore(query: Query, { id, state, labels }: StoreInfo): KnownStore {
  const { pd, settings, at } = query.world;
  const { disconnect, down } = storeTimeoutsIn(settings);
  const stats = pd.stats[id] ?? null;
  const silence = at - Math.max(silentSince(query, storeNode(id)) ?? at, startOfPd(query.world));
  if (state === 'Offline' || state === 'Tombstone') {
    const membership = state === 'Offline' ? 'Removing' : 'Removed';
    const liveness =
      silence >= down ? 'Down' : silence >= disconnect ? 'Disconnected' : 'Connected';
    return { id, membership, liveness, heardAt: at - silence, stats, labels };
  }
  const heardAt = at - (state === 'Down' ? Math.max(silence, down) : Math.min(silence, down - 1));
  const liveness = state === 'Up' ? 'Connected' : state;
  return { id, membership: 'Serving', liveness, heardAt, stats, labels };
}

/**
 * Checks whether PD knows the Region's leader. A single-node PD does not persist leaders, so after a restart it knows
 * only those that have reported again.
 */
export const isReported = (world: World, region: RegionId): boolean =>
  (world.pd.regions[region]?.learnedAt ?? -1) >= (isPdGroup(world) ? 0 : startOfPd(world));

/**
 * Estimates when PD last got a heartbeat for the Region. Heartbeats come from the actual leader, even if PD has another
 * on record. If that leader cannot reach PD, this returns when it went silent or was elected, whichever is later.
 */
function reportedAt(query: Query, region: RegionId): Micros {
  const leader = leaderOf(query.world, region)?.store;
  const since = leader === undefined ? null : silentSince(query, leader);
  if (since === null) return query.world.at;
  return Math.max(since, lastElection(query, region, query.world.at)?.at ?? 0);
}

function knownRegion(
  query: Query,
  { region, leader, term }: PdState['regions'][RegionId],
): KnownRegion {
  const { world } = query;
  if (!isReported(world, region.id))
    return { region, leader: null, term, pending: [], down: [], flow: newFlow() };
  const reported = world.pd.flow[region.id];
  const peersOn = (stores: readonly StoreId[] = []) =>
    stores.flatMap((id) => peerOn(region, id) ?? []);
  const flow = {
    ...(reported === undefined ? newFlow() : flowFrom(reported)),
    since: reportedAt(query, region.id),
  };
  const down = peersOn(reported?.down).map((peer) => ({ peer, downSeconds: 0 }));
  return { region, leader, term, pending: peersOn(reported?.pending), down, flow };
}
