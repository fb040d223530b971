// Computes a Region's read and write rates. The leader's heartbeats count writes and leader reads, and each store's
// heartbeats count follower reads and stale reads. Rates are measured over at least a second, so that a burst of
// heartbeats does not cause a spike. (PD: pkg/core/region.go, pkg/statistics/hot_peer.go)
//
// The real PD's hot cache takes all reads from the stores' heartbeats.

import type { Settings } from '../config.ts';
import { SECOND, type Micros, type StoreId } from '../ids.ts';
import { peerOn, type Region } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import type { RegionFlow, ReplicaReadRates } from './event.ts';
import {
  COLD,
  FLOW_KINDS,
  hotThresholds,
  isHot,
  nextHeat,
  nextHeatByAverage,
  TOP_N,
  type FlowKind,
  type Heat,
  type FlowLoad,
} from './hot-cache.ts';
import type { PeerStat, RegionHeartbeat } from './message.ts';
import { hotPeerCache } from './rules.ts';

/** Rates are averaged over this many intervals. The real PD takes the median instead. (rollingWindowsSize) */
export const ROLLING_INTERVALS = 5;

type Counts = Required<
  Pick<RegionHeartbeat, 'writtenBytes' | 'writtenKeys' | 'readBytes' | 'readKeys' | 'readQueries'>
>;

const ZERO_COUNTS: Counts = {
  writtenBytes: 0,
  writtenKeys: 0,
  readBytes: 0,
  readKeys: 0,
  readQueries: 0,
};

const plus = (a: Counts, b: Partial<Counts>): Counts => ({
  writtenBytes: a.writtenBytes + (b.writtenBytes ?? 0),
  writtenKeys: a.writtenKeys + (b.writtenKeys ?? 0),
  readBytes: a.readBytes + (b.readBytes ?? 0),
  readKeys: a.readKeys + (b.readKeys ?? 0),
  readQueries: a.readQueries + (b.readQueries ?? 0),
});

/** What was reported in one interval. `counts` includes the reads in `replicas`. */
interface Reported {
  readonly counts: Counts;
  readonly replicas: readonly { readonly store: StoreId; readonly stat: PeerStat }[];
}

interface Interval extends Reported {
  readonly length: Micros;
}

const NO_REPORTS: Reported = { counts: ZERO_COUNTS, replicas: [] };

export interface Flow {
  readonly size: number;
  readonly keys: number;
  /** When the current interval began, or 0 before the first heartbeat. */
  readonly since: Micros;
  readonly current: Reported;
  /** The most recent intervals since the Region's range last changed, oldest first. */
  readonly recent: readonly Interval[];
  /** The leader's term and the Region's version in the last heartbeat. */
  readonly term: number;
  readonly version: number;
  /** The rates per second, summed over all replicas. */
  readonly rates: Counts;
  /** The rates of follower reads and stale reads per store. This load stays on its store when the leader changes. */
  readonly replicaReads: readonly ReplicaReadRates[];
  readonly heat: Readonly<Record<FlowKind, Heat>>;
}

export const newFlow = (): Flow => ({
  size: 0,
  keys: 0,
  since: 0,
  current: NO_REPORTS,
  recent: [],
  term: 0,
  version: 0,
  rates: ZERO_COUNTS,
  replicaReads: [],
  heat: { write: COLD, read: COLD },
});

export const loadOf = (rates: Counts, kind: FlowKind): FlowLoad =>
  kind === 'write'
    ? { bytes: rates.writtenBytes, keys: rates.writtenKeys, queries: 0 }
    : { bytes: rates.readBytes, keys: rates.readKeys, queries: rates.readQueries };

/** The part of PD's Region map that the rate calculation needs. */
interface Regions {
  readonly size: number;
  /** The total bytes per second of all Regions. */
  readonly totalBytes: Readonly<Record<FlowKind, number>>;
  on(store: StoreId): readonly { readonly flow: Flow }[];
}

interface FlowContext {
  readonly now: Micros;
  readonly regions: Regions;
  readonly settings: Settings;
  readonly broken: Broken;
}

/** A size of 0 means that the leader does not know it yet. An empty Region reports 1. (PD: RegionInfo Inherit) */
function nextSize(
  { size, keys }: Flow,
  { approximateSize, approximateKeys }: RegionHeartbeat,
): Pick<Flow, 'size' | 'keys'> {
  if (approximateSize === 0 && size > 0) return { size, keys };
  return { size: Math.max(1, approximateSize), keys: approximateKeys };
}

/** Adds the follower reads and stale reads that a store's heartbeat reports. */
export const withReplicaReads = (flow: Flow, store: StoreId, stat: PeerStat): Flow => {
  const { counts, replicas } = flow.current;
  const other = replicas.find((each) => each.store === store);
  const sum = {
    regionId: stat.regionId,
    ...readsOf(plus(plus(ZERO_COUNTS, stat), other?.stat ?? {})),
  };
  const current = {
    counts: plus(counts, stat),
    replicas: [...replicas.filter((each) => each !== other), { store, stat: sum }],
  };
  return { ...flow, current };
};

const readsOf = ({ readBytes, readKeys, readQueries }: Counts): Omit<PeerStat, 'regionId'> => ({
  readBytes,
  readKeys,
  readQueries,
});

/** Updates a Region's flow from its leader's heartbeat. Rates and hotness change only at the end of a measuring interval. */
export function nextFlow(flow: Flow, beat: RegionHeartbeat, context: FlowContext): Flow {
  const { term } = beat;
  const { version } = beat.region.epoch;
  const next = { ...flow, ...nextSize(flow, beat), term, version };
  const restarted = { ...next, since: context.now, current: NO_REPORTS };
  if (flow.since === 0) return restarted;
  const hasCache = isOn(hotPeerCache, context.broken);
  // Restart the interval after a split or merge, because earlier counts cover other keys. Also restart it after a leader
  // change, because the old leader's last counts are lost.
  if (hasCache && version !== flow.version) return { ...restarted, recent: [] };
  if (hasCache && term !== flow.term) return restarted;
  const current = { ...flow.current, counts: plus(flow.current.counts, beat) };
  const interval = { ...current, length: context.now - flow.since };
  if (interval.length < SECOND) return { ...next, current };
  const rated = hasCache
    ? rollingRates(flow, interval, beat, context)
    : averagedRates(flow, interval, context);
  return { ...restarted, ...rated };
}

function rollingRates(
  flow: Flow,
  interval: Interval,
  { region, leader }: RegionHeartbeat,
  { regions, settings }: FlowContext,
): Pick<Flow, 'recent' | 'rates' | 'replicaReads' | 'heat'> {
  const recent = [...flow.recent.slice(1 - ROLLING_INTERVALS), interval];
  const length = recent.reduce((sum, each) => sum + each.length, 0);
  const total = recent.reduce((sum, { counts }) => plus(sum, counts), ZERO_COUNTS);
  const heatOf = (kind: FlowKind): Heat => {
    const load = loadOf(ratesOf(interval.counts, interval.length), kind);
    const mayBeFull = load.bytes > 0 && regions.size >= TOP_N;
    const cached = (mayBeFull ? regions.on(leader.storeId) : []).flatMap((other) =>
      other.flow.heat[kind].antiCount > 0 ? loadOf(other.flow.rates, kind) : [],
    );
    return nextHeat(flow.heat[kind], load, hotThresholds(kind, cached, settings));
  };
  const replicaReads = replicaReadsOf(recent, length, region);
  // Round each replica's query rate before summing. Otherwise rounding would credit the leader with queries that it never
  // served.
  const replicaStats = recent.flatMap(({ replicas }) => replicas);
  const leaderQueries = replicaStats.reduce(
    (left, { stat }) => left - stat.readQueries,
    total.readQueries,
  );
  const rates = ratesOf({ ...total, readQueries: leaderQueries }, length);
  const readQueries = replicaReads.reduce((sum, { queries }) => sum + queries, rates.readQueries);
  return {
    recent,
    rates: { ...rates, readQueries },
    replicaReads,
    heat: { write: heatOf('write'), read: heatOf('read') },
  };
}

/**
 * Converts counts to per-second rates. Bytes and keys round up, so that any activity is visible. Queries do not, because
 * many idle Regions would then add up to a false load.
 */
function ratesOf(counts: Counts, length: Micros): Counts {
  const rate = (count: number): number => Math.ceil((count * SECOND) / length);
  return {
    writtenBytes: rate(counts.writtenBytes),
    writtenKeys: rate(counts.writtenKeys),
    readBytes: rate(counts.readBytes),
    readKeys: rate(counts.readKeys),
    readQueries: Math.round((counts.readQueries * SECOND) / length),
  };
}

/**
 * Computes each store's rate of follower and stale reads. The reads of a removed replica are credited to the newest
 * replica, so that its store does not look idle after a move.
 */
function replicaReadsOf(
  recent: readonly Interval[],
  length: Micros,
  region: Region,
): ReplicaReadRates[] {
  const byStore = new Map<StoreId, Counts>();
  for (const { store, stat } of recent.flatMap(({ replicas }) => replicas)) {
    const { storeId } =
      peerOn(region, store) ?? region.peers.reduce((a, b) => (b.id > a.id ? b : a));
    byStore.set(storeId, plus(byStore.get(storeId) ?? ZERO_COUNTS, stat));
  }
  return [...byStore]
    .toSorted(([a], [b]) => a - b)
    .map(([store, counts]) => ({ store, ...loadOf(ratesOf(counts, length), 'read') }));
}

/** Without the rule `pd/hot-peer-cache`, each interval's rate is averaged with the previous rate. */
function averagedRates(
  flow: Flow,
  { counts, length }: Interval,
  { regions }: FlowContext,
): Pick<Flow, 'rates' | 'replicaReads' | 'heat'> {
  const rate = (name: keyof Counts): number =>
    Math.floor((flow.rates[name] + Math.floor((counts[name] * SECOND) / length)) / 2);
  const rates = {
    writtenBytes: rate('writtenBytes'),
    writtenKeys: rate('writtenKeys'),
    readBytes: rate('readBytes'),
    readKeys: rate('readKeys'),
    readQueries: rate('readQueries'),
  };
  const heatOf = (kind: FlowKind): Heat =>
    nextHeatByAverage(flow.heat[kind], kind, {
      bytes: loadOf(rates, kind).bytes,
      total: regions.totalBytes[kind],
      regions: regions.size,
    });
  return { rates, replicaReads: [], heat: { write: heatOf('write'), read: heatOf('read') } };
}

/** Builds the Region statistics that PD records in the journal. */
export function flowOf(
  { size, keys, rates, replicaReads, heat }: Flow,
  known: {
    readonly pending: RegionHeartbeat['pendingPeers'];
    readonly down: RegionHeartbeat['downPeers'];
  },
  { settings, broken }: Pick<FlowContext, 'settings' | 'broken'>,
): RegionFlow {
  const hotFor = FLOW_KINDS.filter((kind) => isHot(heat[kind], settings));
  return {
    approximateSize: size,
    approximateKeys: keys,
    writtenBytesRate: rates.writtenBytes,
    writtenKeysRate: rates.writtenKeys,
    readBytesRate: rates.readBytes,
    readKeysRate: rates.readKeys,
    pending: known.pending.map(({ storeId }) => storeId),
    down: known.down.map(({ peer }) => peer.storeId),
    hot: hotFor.length > 0,
    ...(rates.readQueries > 0 && { readQueryRate: rates.readQueries }),
    ...(replicaReads.length > 0 && { replicaReads }),
    ...(hotFor.length > 0 && isOn(hotPeerCache, broken) && { hotFor }),
  };
}

/** Rebuilds the parts of a `Flow` that checkers and schedulers need from the statistics in the journal. */
export function flowFrom(recorded: RegionFlow): Flow {
  const heatOf = (kind: FlowKind): Heat =>
    isHotFor(recorded, kind) ? { degree: Infinity, antiCount: 1 } : COLD;
  return {
    ...newFlow(),
    size: recorded.approximateSize,
    keys: recorded.approximateKeys,
    rates: {
      writtenBytes: recorded.writtenBytesRate,
      writtenKeys: recorded.writtenKeysRate,
      readBytes: recorded.readBytesRate,
      readKeys: recorded.readKeysRate,
      readQueries: recorded.readQueryRate ?? 0,
    },
    replicaReads: recorded.replicaReads ?? [],
    heat: { write: heatOf('write'), read: heatOf('read') },
  };
}

/**
 * Checks whether a Region is hot for reads or for writes. Journals before engine version 6 do not record which, so there
 * a hot Region counts as hot for any kind with a nonzero rate.
 */
export const isHotFor = (flow: RegionFlow, kind: FlowKind): boolean =>
  flow.hotFor?.includes(kind) ??
  (flow.hot && (kind === 'write' ? flow.writtenBytesRate : flow.readBytesRate) > 0);

/** The reads that only a leader serves, which therefore move with the leadership. */
export function leaderReads(all: FlowLoad, replicaReads: readonly ReplicaReadRates[]): FlowLoad {
  const rest = (dimension: keyof FlowLoad): number =>
    Math.max(
      0,
      replicaReads.reduce((left, each) => left - each[dimension], all[dimension]),
    );
  return { bytes: rest('bytes'), keys: rest('keys'), queries: rest('queries') };
}
