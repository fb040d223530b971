// The keys of a range, and what each replica itself holds of them.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { boundOf } from '../../tikv/raftstore/key-space.ts';
import type { Bounds } from '../../tikv/raftstore/region.ts';
import { mapRegions, regionAt } from '../cluster/region-map.ts';
import { newestValue, versionsOn } from '../state/mvcc.ts';
import type { Replica } from '../state/raft.ts';
import { dataAt } from '../state/region-data.ts';
import type { World } from '../state/world.ts';
import type { HeldKey, KeyName, ListedKey } from './parts.ts';

export function keysIn(world: World, { startKey, endKey }: Bounds): readonly ListedKey[] {
  const found = new Map<string, ListedKey>();
  const add = (name: KeyName, isLocked: boolean, changedAt: Micros): void => {
    const bound = boundOf(name.space, name.key);
    if (bound >= startKey && (endKey === '' || bound < endKey) && (isLocked || !found.has(bound)))
      found.set(bound, { ...name, bound, isLocked, isChanging: false, changedAt });
  };
  for (const { data } of Object.values(world.regions))
    for (const [key] of data) add({ space: 'raw', key }, false, 0);
  for (const { key, lock, changedAt } of Object.values(world.transactions.versions).flat())
    add({ space: 'txn', key }, lock !== null, changedAt);
  return [...found.values()].toSorted((a, b) => (a.bound < b.bound ? -1 : 1));
}

export const isListComplete = (_world: World, _range: Bounds): boolean => true;

export function heldKey(world: World, replica: Replica, name: KeyName, _now: Micros): HeldKey {
  const region = world.regions[replica.region];
  if (!replica.initialized || region === undefined) return { state: 'absent', value: null };
  const row = name.space === 'txn' ? versionsOn(world.transactions, replica.store, name.key) : null;
  const value = name.space === 'raw' ? dataAt(region, name.key) : row && newestValue(row);
  if (!row?.lock) return { state: value === null ? 'absent' : 'applied', value };
  const lock = { startTs: Number(row.lock.startTs), isPrimary: row.lock.primary === name.key };
  return { state: 'locked', value, next: row.lock.shortValue, lock };
}

export function lockedRegions(world: World): ReadonlyMap<NodeId, ReadonlySet<RegionId>> {
  const map = mapRegions(world);
  return new Map(
    Object.entries(world.transactions.versions).map(([store, rows]) => [
      store,
      new Set(rows.flatMap(({ key, lock }) => (lock && regionAt(map, boundOf('txn', key))) ?? [])),
    ]),
  );
}

export const keySpacesOf = (world: World): { raw: boolean; txn: boolean } => ({
  raw: Object.values(world.regions).some(({ data }) => data.length > 0),
  txn: Object.values(world.transactions.versions).some((rows) => rows.length > 0),
});
