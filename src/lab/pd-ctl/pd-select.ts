// Selects Regions as pd-ctl does: the top ones by flow, size or version, those that fail a check, and neighbors. (PD:
// server/api/region.go; pkg/statistics/region_collection.go)

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId, StoreId } from '../../tikv/ids.ts';
import type { RegionFlow } from '../../tikv/pd/event.ts';
import { isHotFor, leaderReads } from '../../tikv/pd/flow.ts';
import type { FlowKind, FlowLoad } from '../../tikv/pd/hot-cache.ts';
import { peerOn, type Region } from '../../tikv/raftstore/region.ts';
import type { OperatorState, PdState } from '../../projections/state/pd.ts';
import type { World } from '../../projections/state/world.ts';

type PdRegion = PdState['regions'][RegionId];
export type RegionSelector = (world: World) => RegionId[];

const regionsInKeyOrder = ({ pd }: World): PdRegion[] =>
  Object.values(pd.regions).toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1));

const idsOf = (regions: readonly PdRegion[]): RegionId[] => regions.map(({ region }) => region.id);

/** Returns the IDs of the Regions that pass a test, in key order. */
const idsWhere = (world: World, test: (region: PdRegion) => boolean): RegionId[] =>
  idsOf(regionsInKeyOrder(world).filter(test));

const SCORES = {
  topwrite: (_: PdRegion, flow?: RegionFlow) => flow?.writtenBytesRate ?? 0,
  topread: (_: PdRegion, flow?: RegionFlow) => flow?.readBytesRate ?? 0,
  topsize: (_: PdRegion, flow?: RegionFlow) => flow?.approximateSize ?? 0,
  topkeys: (_: PdRegion, flow?: RegionFlow) => flow?.approximateKeys ?? 0,
  topconfver: ({ region }: PdRegion) => region.epoch.confVer,
  topversion: ({ region }: PdRegion) => region.epoch.version,
} as const;
type Top = keyof typeof SCORES;
export const TOPS = Object.keys(SCORES) as Top[];

export const topRegions =
  (top: Top, limit: number): RegionSelector =>
  (world) => {
    const score = (each: PdRegion) => SCORES[top](each, world.pd.flow[each.region.id]);
    return idsOf(regionsInKeyOrder(world).toSorted((a, b) => score(b) - score(a))).slice(0, limit);
  };

const CHECKS = {
  'miss-peer': ({ peers }, { pd }) => peers.length < (pd.maxReplicas ?? 0),
  'extra-peer': ({ peers }, { pd }) => peers.length > (pd.maxReplicas ?? peers.length),
  'down-peer': ({ id }, { pd }) => (pd.flow[id]?.down.length ?? 0) > 0,
  'pending-peer': ({ id }, { pd }) => (pd.flow[id]?.pending.length ?? 0) > 0,
  'learner-peer': ({ peers }) => peers.some(({ role }) => role === 'Learner'),
  'offline-peer': ({ peers }, { pd }) =>
    peers.some(({ storeId }) => pd.stores[storeId]?.state === 'Offline'),
  'oversized-region': ({ id }, { pd, settings }) => {
    const { approximateSize = 0, approximateKeys = 0 } = pd.flow[id] ?? {};
    return (
      approximateSize >= settings['coprocessor.region-max-size'] ||
      approximateKeys >= settings['coprocessor.region-max-keys']
    );
  },
  'empty-region': ({ id }, { pd }) => (pd.flow[id]?.approximateSize ?? 0) <= 1,
} satisfies Record<string, (region: Region, world: World) => boolean>;
type Check = keyof typeof CHECKS;
export const CHECK_WORDS = Object.keys(CHECKS) as Check[];

export const checkedRegions =
  (check: Check): RegionSelector =>
  (world) =>
    idsWhere(world, ({ region }) => CHECKS[check](region, world));

/** Selects the Regions just before and after this one. */
export const siblings =
  (id: RegionId): RegionSelector =>
  (world) => {
    const all = idsOf(regionsInKeyOrder(world));
    const at = all.indexOf(id);
    return all.filter((_, i) => i === at - 1 || i === at + 1);
  };

/** Selects the Regions that overlap the range from `from` to `to`. */
export const regionsBetween =
  (from: Bytes, to: Bytes, limit: number): RegionSelector =>
  (world) =>
    idsWhere(
      world,
      ({ region }) =>
        (region.endKey === '' || region.endKey > from) && (to === '' || region.startKey < to),
    ).slice(0, limit);

export const regionsOnStore =
  (store: StoreId): RegionSelector =>
  (world) =>
    idsWhere(world, ({ region }) => region.peers.some(({ storeId }) => storeId === store));

/** Returns the stores in the given state (in lowercase), or all except tombstones if it is null. */
export const storesIn = ({ pd }: World, wanted: string | null): StoreId[] =>
  Object.values(pd.stores)
    .filter(({ state }) =>
      wanted === null ? state !== 'Tombstone' : state.toLowerCase() === wanted,
    )
    .map(({ id }) => id);

/** The filters that `operator show` accepts. */
export const OPERATOR_WORDS = ['admin', 'leader', 'region', 'merge', 'waiting'] as const;
export type OperatorWord = (typeof OPERATOR_WORDS)[number];

/** Returns the running operators that match a filter. `waiting` matches none, because Loom starts operators immediately. */
export const operatorsOf = ({ pd }: World, word: OperatorWord | null): OperatorState[] =>
  Object.values(pd.operators).filter(
    ({ plan }) => word === null || plan.kinds.some((kind) => kind === word),
  );

/** The per-second write or read rate of the Region's replica on this store. */
export function replicaLoad(
  { pd }: World,
  region: RegionId,
  store: StoreId,
  kind: FlowKind,
): Rates {
  const flow = pd.flow[region];
  const known = pd.regions[region];
  if (flow === undefined || known === undefined || peerOn(known.region, store) === undefined)
    return IDLE;
  const all = regionLoad(flow, kind);
  if (kind === 'write') return all;
  const { replicaReads = [] } = flow;
  const onLeader =
    known.leader.storeId === store ? leaderReads({ ...all, queries: 0 }, replicaReads) : IDLE;
  return plus(onLeader, replicaReads.find((each) => each.store === store) ?? IDLE);
}

type Rates = Pick<FlowLoad, 'bytes' | 'keys'>;

const IDLE: Rates = { bytes: 0, keys: 0 };

const plus = (a: Rates, b: Rates): Rates => ({ bytes: a.bytes + b.bytes, keys: a.keys + b.keys });

const regionLoad = (flow: RegionFlow, kind: FlowKind): Rates =>
  kind === 'write'
    ? { bytes: flow.writtenBytesRate, keys: flow.writtenKeysRate }
    : { bytes: flow.readBytesRate, keys: flow.readKeysRate };

/** The total per-second write and read rates of a store's replicas. */
export function storeFlow(world: World, store: StoreId) {
  const total = (kind: FlowKind): Rates =>
    Object.values(world.pd.regions)
      .map(({ region }) => replicaLoad(world, region.id, store, kind))
      .reduce(plus, IDLE);
  const written = total('write');
  const read = total('read');
  return {
    writtenBytesRate: written.bytes,
    readBytesRate: read.bytes,
    writtenKeysRate: written.keys,
    readKeysRate: read.keys,
  };
}

/** Returns the hot Regions with their flow per second, hottest first. */
export const hotRegions = ({ pd }: World, kind: FlowKind) =>
  Object.entries(pd.flow)
    .filter(([, flow]) => isHotFor(flow, kind))
    .map(([id, flow]) => ({ region: Number(id), ...regionLoad(flow, kind) }))
    .toSorted((a, b) => b.bytes - a.bytes);
