// Presents the cluster's data as one ordered map: every key that the stores have applied, grouped by Region. Raw keys
// come before transactional ones, as their prefixes do on disk.

import type { Bytes } from '../../../base/bytes.ts';
import { perLanguage, t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf, keyOfBound, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { valueIn } from '../clients/other-key-space.ts';
import type { Operation } from '../../state/clients.ts';
import { shown } from '../../state/format.ts';
import { KEYS_KEPT, newestValue } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { versionsNow } from '../transactions/key-lookup.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { mapRegions, regionAt, withKeySpace } from '../cluster/region-map.ts';

export interface MapKey {
  readonly space: KeySpace;
  readonly key: Bytes;
}

export interface MapEntry extends MapKey {
  /** For a transactional key, the newest committed value. */
  readonly value: Bytes;
  readonly locked: boolean;
}

export interface MapRegion {
  readonly id: RegionId;
  /** The encoded start key, by which Regions are sorted. */
  readonly start: Bytes;
  /** The bounds as user keys, or null at the ends of the map. */
  readonly from: string | null;
  readonly to: string | null;
  readonly stores: readonly NodeId[];
  readonly leader: NodeId | null;
  readonly entries: readonly MapEntry[];
}

export interface OrderedMap {
  readonly regions: readonly MapRegion[];
  /** The total number of keys in all Regions. */
  readonly keys: number;
  /** The key spaces that the map's keys and bounds belong to. */
  readonly spaces: readonly KeySpace[];
  /** Why some of the cluster's keys may be missing from the map, or null if it is complete. */
  readonly gap: string | null;
}

/** Caches the map, because several views ask for it after each event, and most events change no data. */
const cache = perLanguage(
  () => new WeakMap<World, { readonly changes: number; readonly map: OrderedMap }>(),
);

export function orderedMap(world: World): OrderedMap {
  const cached = cache().get(world);
  if (cached?.changes === world.changes) return cached.map;
  const map = readMap(world);
  cache().set(world, { changes: world.changes, map });
  return map;
}

function readMap(world: World): OrderedMap {
  const regions = mapRegions(world);
  const entries = new Map(regions.map(({ id }) => [id, rawEntries(world, id)]));
  for (const entry of txnEntries(world)) {
    const owner = regionAt(regions, boundOf('txn', entry.key));
    if (owner !== null) entries.get(owner)?.push(entry);
  }
  const usedSpaces = new Set([
    ...regions.map(({ region }) => keyOfBound(region.startKey)?.space),
    ...[...entries.values()].flatMap((each) => [each[0]?.space, each.at(-1)?.space]),
  ]);
  const spaces = (['raw', 'txn'] as const).filter((space) => usedSpaces.has(space));
  const boundWords = (bound: Bytes, text: string | null): string | null => {
    const userKey = keyOfBound(bound);
    if (userKey === null) return text;
    return spaces.length > 1 ? withKeySpace(bound, shown(userKey.key)) : shown(userKey.key);
  };
  return {
    regions: regions.map(({ id, region, from, to, stores }) => ({
      id,
      start: region.startKey,
      from: boundWords(region.startKey, from),
      to: boundWords(region.endKey, to),
      stores: stores.toSorted(),
      leader: leaderOf(world, id)?.store ?? null,
      entries: entries.get(id) ?? [],
    })),
    keys: [...entries.values()].reduce((sum, { length }) => sum + length, 0),
    spaces,
    // A Region is not `whole` if the run began from disks that already held data.
    gap: Object.values(world.regions).every(({ whole }) => whole)
      ? versionsGap(world)
      : t('Keys written before this history began are not shown.'),
  };
}

const rawEntries = ({ regions, samples }: World, id: RegionId): MapEntry[] =>
  (regions[id]?.data ?? [])
    .filter(([key]) => !samples.converted.includes(key))
    .map(([key, value]) => ({ space: 'raw', key, value, locked: false }));

/** Lists the transactional keys. A sample key being converted from raw to transactional keeps its raw value until committed. */
function txnEntries(world: World): MapEntry[] {
  const entries = new Map<Bytes, MapEntry>();
  const add = (key: Bytes, value: Bytes | null, locked: boolean): void => {
    if (value !== null) entries.set(key, { space: 'txn', key, value, locked });
  };
  for (const key of world.samples.converted) add(key, valueIn(world, 'raw', key), false);
  for (const row of versionsNow(world)) add(row.key, newestValue(row), row.lock !== null);
  return [...entries.values()].toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

/** Returns a warning once a store has more transactional keys than the page tracks. */
export const versionsGap = (world: World): string | null =>
  Object.values(world.transactions.versions).some((keys) => keys.length >= KEYS_KEPT)
    ? t('Of each store’s transactional keys, only the {count} that changed last are shown.', {
        count: KEYS_KEPT,
      })
    : null;

/** Formats a range as in `[eve, joe)`. */
export const intervalNotation = ({ from, to }: Pick<MapRegion, 'from' | 'to'>): string =>
  `[${from ?? '−∞'}, ${to ?? '+∞'})`;

/** Returns the finished operations of all clients, in the order they started. */
export const endedOperations = (world: World): Operation[] =>
  Object.values(world.clients)
    .flatMap(({ ended }) => ended)
    .toSorted((a, b) => a.op - b.op);
