// Implements PD's Region lookups. Each answers in the key space of the calling client. (PD: server/grpc_service.go)

import type { Bytes } from '../../base/bytes.ts';
import type { RegionAndLeader } from '../../tikv/pd/message.ts';
import { justBefore } from '../../tikv/raftstore/key-space.ts';
import type { ServerCall, RpcMethod } from './call.ts';
import {
  boundOnWire,
  endInEngine,
  reachesInto,
  regionOnWire,
  startInEngine,
} from './key-spaces.ts';
import { LOOKUPS_MAX } from './limits.ts';
import { askPd, leaderMethod, withHeader } from './pd-request.ts';
import { isUnencoded, marked, markFor, type KeySpaceGuess } from './space-guesses.ts';
import { RequestRefusal, type Decoded, type Encodable } from './wire/codec.ts';

type WireRegion = Encodable<'pdpb.Region'>;
type RegionLookup = { readonly [Part in keyof RegionAndLeader]: RegionAndLeader[Part] | null };

function onWire(guess: KeySpaceGuess, { region, leader }: RegionLookup): WireRegion {
  if (region === null || !reachesInto(guess.space, region)) return {};
  const mark = markFor(guess, region);
  const peers = region.peers.map((peer) => marked(peer, mark));
  return {
    region: regionOnWire(guess.space, { ...region, peers }),
    leader: leader && marked(leader, mark),
  };
}

const regionContaining = (call: ServerCall, key: Bytes): Promise<RegionLookup> =>
  askPd(call, { type: 'get-region', key });

async function byKey(call: ServerCall, key: Bytes): Promise<WireRegion> {
  const guess = call.spaces.forKey(call.connection, key);
  return onWire(guess, await regionContaining(call, startInEngine(guess.space, key)));
}

/** Finds the Region before the one that contains the key. */
async function beforeKey(call: ServerCall, key: Bytes): Promise<WireRegion> {
  const guess = call.spaces.forKey(call.connection, key);
  const { region } = await regionContaining(call, startInEngine(guess.space, key));
  if (region === null || boundOnWire(guess.space, region.startKey) === '') return {};
  return onWire(guess, await regionContaining(call, justBefore(region.startKey)));
}

async function byId(call: ServerCall, regionId: number): Promise<WireRegion> {
  const known = await askPd(call, { type: 'get-region-by-id', regionId });
  if (known.region === null) return {};
  return onWire(call.spaces.forRegion(call.connection, known.region), known);
}

/** Scans a range's Regions, with no limit if `limit` is below 1. `isComplete` is false if PD's Regions leave a gap. */
async function scan(call: ServerCall, range: Decoded<'KeyRange'>, limit: number) {
  const sampleKey = isUnencoded(range.endKey) ? range.endKey : range.startKey;
  const guess = call.spaces.forKey(call.connection, sampleKey);
  const endKey = endInEngine(guess.space, range.endKey);
  const max = limit < 1 ? LOOKUPS_MAX : Math.min(limit, LOOKUPS_MAX);
  const found: WireRegion[] = [];
  let isComplete = true;
  let startKey = startInEngine(guess.space, range.startKey);
  while (found.length < max && startKey !== '' && startKey < endKey) {
    const page = { type: 'scan-regions', startKey, endKey, limit: max - found.length } as const;
    const { regions } = await askPd(call, page);
    if (regions.length === 0) return { found, isComplete: false };
    for (const each of regions) {
      isComplete &&= each.region.startKey <= startKey;
      startKey = each.region.endKey;
      found.push(onWire(guess, each));
    }
  }
  return { found, isComplete };
}

export function checkCount(count: number): void {
  if (count > LOOKUPS_MAX)
    throw new RequestRefusal(`One call can look up at most ${LOOKUPS_MAX} Regions.`);
}

async function query(
  { ids, keys, prevKeys }: Decoded<'QueryRegionRequest'>,
  call: ServerCall,
): Promise<Encodable<'QueryRegionResponse'>> {
  checkCount(ids.length + keys.length + prevKeys.length);
  const regions = new Map<number, WireRegion>();
  const idsOf = async <T>(
    items: readonly T[],
    find: (call: ServerCall, item: T) => Promise<WireRegion>,
  ) => {
    const found = await Promise.all(items.map((item) => find(call, item)));
    for (const each of found) if (each.region) regions.set(each.region.id ?? 0, each);
    return found.map(({ region }) => region?.id ?? 0);
  };
  // Look up the keys before the ids, because the keys can reveal the client's key space, which the id lookups need.
  const keyIdMap = await idsOf(keys, byKey);
  const prevKeyIdMap = await idsOf(prevKeys, beforeKey);
  await idsOf(ids, byId);
  const regionsById = [...regions].map(([key, value]) => ({ key, value }));
  return { keyIdMap, prevKeyIdMap, regionsById };
}

export const REGION_CALLS: Readonly<Record<string, RpcMethod>> = {
  GetRegion: leaderMethod('GetRegion', (req, call) => byKey(call, req.regionKey)),
  GetPrevRegion: leaderMethod('GetRegion', (req, call) => beforeKey(call, req.regionKey)),
  GetRegionByID: {
    request: 'GetRegionByIDRequest',
    response: 'GetRegionResponse',
    handle: withHeader((req: Decoded<'GetRegionByIDRequest'>, call) => byId(call, req.regionId)),
  },
  QueryRegion: { ...leaderMethod('QueryRegion', query), isStream: true },
  ScanRegions: leaderMethod('ScanRegions', async (req, call) => {
    const { found } = await scan(call, req, req.limit);
    const regionMetas = found.map(({ region }) => region ?? {});
    return { regions: found, regionMetas, leaders: found.map(({ leader }) => leader ?? {}) };
  }),
  BatchScanRegions: leaderMethod('BatchScanRegions', async (req, call) => {
    const { ranges, limit, containAllKeyRange } = req;
    checkCount(ranges.length);
    const regions = new Map<unknown, WireRegion>();
    for (const range of ranges) {
      if (limit > 0 && regions.size >= limit) break;
      const { found, isComplete } = await scan(call, range, limit);
      if (containAllKeyRange && !isComplete)
        throw new RequestRefusal('PD knows no Region for a part of these ranges yet.');
      for (const each of found) regions.set(each.region?.id, each);
    }
    return { regions: [...regions.values()].slice(0, limit > 0 ? limit : undefined) };
  }),
};
