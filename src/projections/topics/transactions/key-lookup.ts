// Looks up a transactional key's Region and versions. Versions come from the Region's leader or, if it has none, from the
// store where they last changed.

import type { Bytes } from '../../../base/bytes.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { encodeKey } from '../../../tikv/mvcc/key.ts';
import { boundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { newestValue, versionsOn, type KeyVersions } from '../../state/mvcc.ts';
import { leaderOf } from '../cluster/selectors.ts';
import { mapRegions, regionAt } from '../cluster/region-map.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld, World } from '../../state/world.ts';

export const regionOfKey = (world: World, key: Bytes): RegionId | null =>
  regionAt(mapRegions(world), encodeKey(key));

/** Returns the store that leads the key's Region, or null if there is no leader. */
export function leaderOfKey(world: World, key: Bytes): NodeId | null {
  const region = regionOfKey(world, key);
  return region === null ? null : (leaderOf(world, region)?.store ?? null);
}

/** Checks whether PD knows which store leads the key's Region. */
export function pdKnowsLeader(world: World, key: Bytes): boolean {
  const known = world.pd.regions[regionOfKey(world, key) ?? 0]?.leader;
  return storeNode(known?.storeId ?? 0) === leaderOfKey(world, key);
}

/** Returns the store to read a key's versions from, or null if its Region has no leader and no store has the key. */
export function storeOfKey(world: World, key: Bytes): NodeId | null {
  const leader = leaderOfKey(world, key);
  if (leader !== null) return leader;
  const { versions } = world.transactions;
  return Object.keys(versions).find((store) => versionsOn(world.transactions, store, key)) ?? null;
}

/** Like `versionsNow`, but for a single key. */
export function versionsOfKey(world: World, key: Bytes): KeyVersions | null {
  const leader = leaderOfKey(world, key);
  const stores = leader === null ? Object.keys(world.transactions.versions) : [leader];
  const rows = stores.flatMap((store) => versionsOn(world.transactions, store, key) ?? []);
  return rows.toSorted((a, b) => b.changedAt - a.changedAt)[0] ?? null;
}

const allVersions = untilChange((world) => findVersions(world, null));

/** Returns each key's versions as its Region's leader has them, in key order. `only` limits this to one Region. */
export const versionsNow = (world: World, only: RegionId | null = null): readonly KeyVersions[] =>
  only === null ? allVersions(world) : findVersions(world, only);

function findVersions(world: StableWorld, only: RegionId | null): KeyVersions[] {
  const regions = mapRegions(world);
  const leaders = new Map<RegionId, NodeId | undefined>();
  const leaderIn = (region: RegionId): NodeId | undefined => {
    if (!leaders.has(region)) leaders.set(region, leaderOf(world, region)?.store);
    return leaders.get(region);
  };
  const found = new Map<Bytes, KeyVersions>();
  for (const [store, rows] of Object.entries(world.transactions.versions))
    for (const row of rows) {
      const region = regionAt(regions, encodeKey(row.key));
      if (region === null || (only !== null && region !== only)) continue;
      const leader = leaderIn(region);
      if (leader !== undefined && leader !== store) continue;
      // Without a leader, use the replica that has applied the most.
      if ((found.get(row.key)?.changedAt ?? -1) < row.changedAt) found.set(row.key, row);
    }
  return [...found.values()].toSorted((a, b) => (a.key < b.key ? -1 : 1));
}

/** Returns a Region's keys of both kinds, with their newest values. */
export const regionPairs = (world: World, region: RegionId): (readonly [Bytes, Bytes])[] => [
  ...(world.regions[region]?.data ?? []),
  ...versionsNow(world, region).flatMap((versions) => {
    const value = newestValue(versions);
    return value === null ? [] : [[versions.key, value] as const];
  }),
];

/** Returns every key that has data on some store, keyed by its encoded form. */
export function heldKeys(
  world: StableWorld,
): Map<Bytes, { readonly space: KeySpace; readonly key: Bytes }> {
  const found = new Map<Bytes, { space: KeySpace; key: Bytes }>();
  for (const { data } of Object.values(world.regions))
    for (const [key] of data) found.set(boundOf('raw', key), { space: 'raw', key });
  const txnKeys = new Set<Bytes>();
  for (const rows of Object.values(world.transactions.versions))
    for (const { key, writes } of rows) if (writes.length > 0) txnKeys.add(key);
  for (const key of txnKeys) found.set(encodeKey(key), { space: 'txn', key });
  return found;
}
