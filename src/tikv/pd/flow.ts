// A Region's read and write rates, computed from its leader's counters. A rate covers at least a second, so that a
// burst of heartbeats does not make it jump, and is averaged with the previous rate.
// (PD: pkg/core/region.go, pkg/statistics/hot_peer_cache.go; PD keeps a median of moving averages)

import { SECOND, type Micros } from '../ids.ts';
import type { RegionFlow } from './event.ts';
import type { RegionHeartbeat } from './message.ts';

/** Bytes in a second below which no Region is hot. (PD: 1 KiB written, 8 KiB read) */
const HOT_BYTES_MIN = { written: 48, read: 128 };
/** A hot Region takes this many times what Regions take on average. */
const HOT_TIMES_AVERAGE = 2;

type Counts = Pick<RegionHeartbeat, 'writtenBytes' | 'writtenKeys' | 'readBytes' | 'readKeys'>;

const countsOf = (a: Counts, b: Counts, join: (a: number, b: number) => number): Counts => ({
  writtenBytes: join(a.writtenBytes, b.writtenBytes),
  writtenKeys: join(a.writtenKeys, b.writtenKeys),
  readBytes: join(a.readBytes, b.readBytes),
  readKeys: join(a.readKeys, b.readKeys),
});

export interface Flow {
  readonly size: number;
  readonly keys: number;
  /** Counted since `since`; 0: nothing was counted yet. */
  readonly counted: Counts;
  readonly since: Micros;
  /** In a second. */
  readonly rates: Counts;
  /** Rates that were hot, one after the other, up to now. */
  readonly hotWrites: number;
  readonly hotReads: number;
}

const NOTHING: Counts = { writtenBytes: 0, writtenKeys: 0, readBytes: 0, readKeys: 0 };

export const newFlow = (): Flow => ({
  size: 0,
  keys: 0,
  counted: NOTHING,
  since: 0,
  rates: NOTHING,
  hotWrites: 0,
  hotReads: 0,
});

/** What Regions take on average, in bytes a second. */
export interface Average {
  readonly written: number;
  readonly read: number;
}

/** The average per Region of this total flow. */
export function averageOf({ written, read }: Average, regions: number): Average {
  const among = Math.max(1, regions);
  return { written: Math.floor(written / among), read: Math.floor(read / among) };
}

/** A size of 0 is one that the leader does not know yet; an empty Region has 1. (PD: RegionInfo Inherit) */
function measured(
  { size, keys }: Flow,
  { approximateSize, approximateKeys }: RegionHeartbeat,
): Pick<Flow, 'size' | 'keys'> {
  if (approximateSize === 0 && size > 0) return { size, keys };
  return { size: Math.max(1, approximateSize), keys: approximateKeys };
}

/** A heartbeat more. */
export function nextFlow(
  flow: Flow,
  beat: RegionHeartbeat,
  at: { readonly now: Micros; readonly average: Average; readonly regions: number },
): Flow {
  const { size, keys } = measured(flow, beat);
  const elapsed = at.now - flow.since;
  const counted = flow.since === 0 ? flow.counted : countsOf(flow.counted, beat, (a, b) => a + b);
  if (flow.since === 0 || elapsed < SECOND) {
    const { rates, hotWrites, hotReads } = flow;
    return { size, keys, counted, since: flow.since || at.now, rates, hotWrites, hotReads };
  }
  const rates = countsOf(flow.rates, counted, (before, count) =>
    Math.floor((before + Math.floor((count * SECOND) / elapsed)) / 2),
  );
  const hot = (rate: number, least: number, average: number) =>
    rate >= least && (at.regions === 1 || rate >= HOT_TIMES_AVERAGE * average);
  const { written, read } = at.average;
  const hotWrites = hot(rates.writtenBytes, HOT_BYTES_MIN.written, written)
    ? flow.hotWrites + 1
    : 0;
  const hotReads = hot(rates.readBytes, HOT_BYTES_MIN.read, read) ? flow.hotReads + 1 : 0;
  return { size, keys, counted: NOTHING, since: at.now, rates, hotWrites, hotReads };
}

/** As the picture shows it. */
export function flowOf(
  flow: Flow,
  known: {
    readonly pending: RegionHeartbeat['pendingPeers'];
    readonly down: RegionHeartbeat['downPeers'];
  },
  hits: number,
): RegionFlow {
  const { size, keys, rates } = flow;
  return {
    approximateSize: size,
    approximateKeys: keys,
    writtenBytesRate: rates.writtenBytes,
    writtenKeysRate: rates.writtenKeys,
    readBytesRate: rates.readBytes,
    readKeysRate: rates.readKeys,
    pending: known.pending.map(({ storeId }) => storeId),
    down: known.down.map(({ peer }) => peer.storeId),
    hot: flow.hotWrites >= hits || flow.hotReads >= hits,
  };
}
