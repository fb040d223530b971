// Looks up a key's current value and lock on an up-to-date replica. A replica that is down or behind may still have a
// value or a lock that is long gone.

import type { Bytes } from '../../../base/bytes.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { leaderOf, replicasOf } from '../../topics/cluster/selectors.ts';
import { mapRegions, regionAt } from '../../topics/cluster/region-map.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { isKeyKnown, keySpacesOf } from './replica-keys.ts';
import { entryAt } from '../../state/log-window.ts';
import { newestValue, versionsOn, type KeyVersions } from '../../state/mvcc.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { rowOn, valueIn } from './store-keys.ts';

export interface StoredKey extends Pick<KeyVersions, 'lock' | 'writes'> {
  readonly store: NodeId;
  readonly value: Bytes | null;
}

/** Reads the key from a caught-up replica, preferring the leader. Null if there is none, or its row was dropped. */
export function storedKey(world: World, space: KeySpace, key: Bytes): StoredKey | null {
  const region = regionAt(mapRegions(world), boundOf(space, key));
  if (region === null) return null;
  const applied = world.regions[region]?.applied ?? Infinity;
  const store = [leaderOf(world, region), ...replicasOf(world, region)].find(
    (replica) =>
      replica !== null &&
      replica.applied >= applied &&
      !isEntryLost(world, { region, index: replica.applied, term: termAt(replica) }) &&
      isKeyKnown(world, replica, { space, key }),
  )?.store;
  if (store === undefined) return null;
  if (space === 'raw') {
    const row = rowOn(world, store, { space, key });
    return { store, value: row ? valueIn(row) : null, lock: null, writes: [] };
  }
  const versions = versionsOn(world.transactions, store, key);
  const { lock = null, writes = [] } = versions ?? {};
  return { store, value: versions && newestValue(versions), lock, writes };
}

/**
 * Checks whether a key's name alone means the key in the other key space. If a raw key and a transactional key share a
 * name, it means the one that is locked, or else the one that was written last.
 */
export function isNamesake(world: World, { space, key }: MapKey): boolean {
  const spaces = keySpacesOf(world);
  if (!spaces.raw || !spaces.txn || world.samples.converted.includes(key)) return false;
  const [raw = null, txn = null] = (['raw', 'txn'] as const).map((each) => {
    const stored = storedKey(world, each, key);
    if (stored?.lock) return Infinity;
    if (stored === null || stored.value === null) return null;
    return rowOn(world, stored.store, { space: each, key })?.changedAt ?? null;
  });
  return raw !== null && txn !== null && space !== (raw > txn ? 'raw' : 'txn');
}

const termAt = ({ log, applied, term }: Replica): number => entryAt(log, applied)?.term ?? term;

/** Whether an applied entry is lost, because every disk that had it is destroyed or a later leader lacks it. */
export function isEntryLost(
  world: World,
  { region, index, term }: { region: RegionId; index: number; term: number },
): boolean {
  const peers = world.regions[region]?.region.peers;
  if (peers?.every(({ storeId }) => world.nodes[storeNode(storeId)]?.status === 'destroyed'))
    return true;
  const leader = leaderOf(world, region);
  if (leader === null || leader.term <= term) return false;
  return index > leader.log.lastIndex || (entryAt(leader.log, index)?.term ?? term) !== term;
}
