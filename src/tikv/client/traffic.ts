// Generates the requests of `load traffic`. The load represents many independent clients, so it limits unanswered
// requests per Region. With one shared limit, a leaderless Region would use it up and stall the healthy Regions too.

import type { Bytes } from '../../base/bytes.ts';
import { PEOPLE } from '../../base/people.ts';
import { below, pick, type Rng } from '../../base/rng.ts';
import { SECOND, type Micros } from '../ids.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import { regionHolds, type Region } from '../raftstore/region.ts';
import { RATE_MAX, UNANSWERED_MAX, type Load, type TrafficOptions } from './load.ts';
import type { PlainRequest } from './request.ts';

export const ONE_KEY = 'ann';
/** The prefix of the load's sequential keys, chosen so that they sort after the keys that are people's names. */
export const GROWING_PREFIX = 'zz';
/** How many of the newest keys a read picks from, when the load writes sequential keys. */
const RECENT_KEYS = 20;
/** The minimum per-Region limit on requests in flight, no matter how few of the load's keys the Region holds. */
const UNANSWERED_MIN = 8;

const NAMES = PEOPLE.map((name) => encodeRawKey(name));

export const trafficOptions = (load: Load): Required<TrafficOptions> => ({
  reads: load.reads ?? 0,
  keys: load.keys ?? 'all',
  path: load.path ?? 'leader',
});

/** Counters that carry over from one load to the next on the same client. */
export interface TrafficCounters {
  /** The number of the next sequential key. */
  key: number;
  /** The next value to write. Values are unique, so a read shows which write it saw. */
  value: number;
  /** The round-robin counter that spreads reads across replicas. */
  turn: number;
}

/** Starts the counters above any value that a load could have reached by now, so keys still grow after a client restart. */
export function firstCounters(now: Micros): TrafficCounters {
  const first = Math.floor((now * RATE_MAX) / SECOND) + RECENT_KEYS;
  return { key: first, value: first, turn: 0 };
}

export interface TrafficClient {
  /** Returns the cached Region that contains an encoded key. */
  readonly regionOf: (key: Bytes) => Region | null;
  /** The encoded keys of the unanswered requests. */
  readonly unanswered: readonly Bytes[];
}

const growingKey = (number: number): Bytes => GROWING_PREFIX + String(number).padStart(8, '0');

/** Generates the next request, or returns null if its Region has too many in flight. Both cases draw the same random numbers. */
export function nextTraffic(
  load: Load,
  counters: TrafficCounters,
  client: TrafficClient,
  rng: Rng,
): PlainRequest | null {
  const { reads, keys, path } = trafficOptions(load);
  const isRead = below(rng, 100) < reads;
  const name = pick(rng, PEOPLE);
  const age = 1 + below(rng, RECENT_KEYS);
  const growing = growingKey(isRead ? counters.key - age : counters.key);
  const key = { all: name, growing, one: ONE_KEY }[keys];
  const region = client.regionOf(encodeRawKey(key));
  if (inFlightCount(region, client) >= limitOf(region, keys)) return null;
  if (!isRead) {
    if (keys === 'growing') counters.key += 1;
    return { type: 'put', key, value: String(counters.value++) };
  }
  if (path === 'leader' || region === null) return { type: 'get', key };
  const store = region.peers[counters.turn++ % region.peers.length]!.storeId;
  return { type: 'get', key, read: { type: 'replica', store } };
}

/** Counts a Region's requests in flight. All keys without a cached Region are treated as one Region. */
const inFlightCount = (region: Region | null, { regionOf, unanswered }: TrafficClient): number =>
  unanswered.filter((key) => (region === null ? regionOf(key) === null : regionHolds(region, key)))
    .length;

/**
 * Returns how many requests a Region may have in flight. The limit grows with the Region's share of the keys, so that a
 * split does not multiply the total. Each Region has its own limit, so that one without a leader holds up no other.
 */
export function limitOf(region: Region | null, keys: TrafficOptions['keys']): number {
  if (region === null || keys !== 'all') return UNANSWERED_MAX;
  const keyCount = NAMES.filter((name) => regionHolds(region, name)).length;
  return UNANSWERED_MIN + Math.floor(((UNANSWERED_MAX - UNANSWERED_MIN) * keyCount) / NAMES.length);
}
