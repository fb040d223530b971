// PD's calls that find Regions. Each answers in the key space of the client that asks. (PD: server/grpc_service.go)

import type { Bytes } from '../../base/bytes.ts';
import type { RegionAndLeader } from '../../tikv/pd/message.ts';
import { justBefore, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Call, Method } from './call.ts';
import {
  boundOnWire,
  endInEngine,
  reachesInto,
  regionOnWire,
  startInEngine,
} from './key-spaces.ts';
import { LOOKUPS_MAX } from './limits.ts';
import { askPd, ofLeader } from './pd-request.ts';
import { Refusal, type Decoded, type Encodable } from './wire/codec.ts';

type Found = Encodable<'pdpb.Region'>;
type Known = { readonly [Part in keyof RegionAndLeader]: RegionAndLeader[Part] | null };

/** Longer than any key that a store takes, even when it is encoded. */
const KEY_BYTES_MAX = 16_384;

function spaceOf(call: Call, key: Bytes): KeySpace {
  if (key.length > KEY_BYTES_MAX) throw new Refusal(`KeyTooLarge: a key has ${key.length} bytes.`);
  return call.spaces.of(call.connection, key);
}

const onWire = (space: KeySpace, { region, leader }: Known): Found =>
  region === null || !reachesInto(space, region)
    ? {}
    : { region: regionOnWire(space, region), leader };

async function byKey(call: Call, key: Bytes): Promise<Found> {
  const space = spaceOf(call, key);
  return onWire(space, await askPd(call, { type: 'get-region', key: startInEngine(space, key) }));
}

/** The Region before the one that holds the key. */
async function beforeKey(call: Call, key: Bytes): Promise<Found> {
  const space = spaceOf(call, key);
  const { region } = await askPd(call, { type: 'get-region', key: startInEngine(space, key) });
  if (region === null || boundOnWire(space, region.startKey) === '') return {};
  return onWire(space, await askPd(call, { type: 'get-region', key: justBefore(region.startKey) }));
}

async function byId(call: Call, regionId: number): Promise<Found> {
  const known = await askPd(call, { type: 'get-region-by-id', regionId });
  return onWire(call.spaces.of(call.connection, null), known);
}

/** A limit below 1 means none. `isWhole` is false if PD knows no Region for some part of what was scanned. */
async function scan(call: Call, range: Decoded<'KeyRange'>, limit: number) {
  const space = spaceOf(call, range.startKey);
  const endKey = endInEngine(space, range.endKey.slice(0, KEY_BYTES_MAX));
  const most = limit < 1 ? LOOKUPS_MAX : Math.min(limit, LOOKUPS_MAX);
  const found: Found[] = [];
  let isWhole = true;
  let startKey = startInEngine(space, range.startKey);
  while (found.length < most && startKey !== '' && startKey < endKey) {
    const page = { type: 'scan-regions', startKey, endKey, limit: most - found.length } as const;
    const { regions } = await askPd(call, page);
    if (regions.length === 0) return { found, isWhole: false };
    for (const each of regions) {
      isWhole &&= each.region.startKey <= startKey;
      startKey = each.region.endKey;
      found.push(onWire(space, each));
    }
  }
  return { found, isWhole };
}

export function checkCount(count: number): void {
  if (count > LOOKUPS_MAX)
    throw new Refusal(`One call can look up at most ${LOOKUPS_MAX} Regions.`);
}

async function query(
  { ids, keys, prevKeys }: Decoded<'QueryRegionRequest'>,
  call: Call,
): Promise<Encodable<'QueryRegionResponse'>> {
  checkCount(ids.length + keys.length + prevKeys.length);
  const regions = new Map<number, Found>();
  const idsOf = async <T>(items: readonly T[], find: (call: Call, item: T) => Promise<Found>) => {
    const found = await Promise.all(items.map((item) => find(call, item)));
    for (const each of found) if (each.region) regions.set(each.region.id ?? 0, each);
    return found.map(({ region }) => region?.id ?? 0);
  };
  // Keys come first, because they can tell which space the ids are meant in.
  const keyIdMap = await idsOf(keys, byKey);
  const prevKeyIdMap = await idsOf(prevKeys, beforeKey);
  await idsOf(ids, byId);
  const regionsById = [...regions].map(([key, value]) => ({ key, value }));
  return { keyIdMap, prevKeyIdMap, regionsById };
}

export const REGION_CALLS: Readonly<Record<string, Method>> = {
  GetRegion: ofLeader(['GetRegionRequest', 'GetRegionResponse'], (asked, call) =>
    byKey(call, asked.regionKey),
  ),
  GetPrevRegion: ofLeader(['GetRegionRequest', 'GetRegionResponse'], (asked, call) =>
    beforeKey(call, asked.regionKey),
  ),
  GetRegionByID: ofLeader(['GetRegionByIDRequest', 'GetRegionResponse'], (asked, call) =>
    byId(call, asked.regionId),
  ),
  QueryRegion: {
    ...ofLeader(['QueryRegionRequest', 'QueryRegionResponse'], query),
    isStream: true,
  },
  ScanRegions: ofLeader(['ScanRegionsRequest', 'ScanRegionsResponse'], async (asked, call) => {
    const { found } = await scan(call, asked, asked.limit);
    const regionMetas = found.map(({ region }) => region ?? {});
    return { regions: found, regionMetas, leaders: found.map(({ leader }) => leader ?? {}) };
  }),
  BatchScanRegions: ofLeader(
    ['BatchScanRegionsRequest', 'BatchScanRegionsResponse'],
    async ({ ranges, limit, containAllKeyRange }, call) => {
      checkCount(ranges.length);
      const regions = new Map<unknown, Found>();
      for (const range of ranges) {
        if (limit > 0 && regions.size >= limit) break;
        const { found, isWhole } = await scan(call, range, limit);
        if (containAllKeyRange && !isWhole)
          throw new Refusal('PD knows no Region for a part of these ranges yet.');
        for (const each of found) regions.set(each.region?.id, each);
      }
      return { regions: [...regions.values()].slice(0, limit > 0 ? limit : undefined) };
    },
  ),
};
