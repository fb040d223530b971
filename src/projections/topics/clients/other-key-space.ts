// Finds values that a read cannot see because they are in the other key space (raw or transactional). Loom points these
// out, so that no data appears to be lost.

import { isInRange, type Bytes, type BytesRange } from '../../../base/bytes.ts';
import { spaceOfRequest, type ClientRequest } from '../../../tikv/client/request.ts';
import { boundOf, type KeySpace } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import type { UnseenPair } from '../../state/clients.ts';
import { dataAt } from '../../state/region-data.ts';
import { versionsNow } from '../transactions/key-lookup.ts';
import { newestValue, versionsOn, type KeyVersions } from '../../state/mvcc.ts';
import { mapRegions } from '../cluster/region-map.ts';
import type { World } from '../../state/world.ts';

/** The maximum number of pairs to list. */
const UNSEEN_KEPT = 8;

/** Returns the other key space's values for the keys that a request reads. */
export function unseenBy(world: World, request: ClientRequest): UnseenPair[] {
  const space = spaceOfRequest(request) === 'raw' ? 'txn' : 'raw';
  switch (request.type) {
    case 'get':
    case 'txn-get':
      return pairsAt(world, space, [request.key]);
    case 'batch-get':
    case 'read':
    case 'lock':
      return pairsAt(world, space, request.keys);
    case 'move':
      return pairsAt(world, space, [request.from, request.to]);
    case 'scan':
    case 'txn-scan':
      return pairsBetween(world, space, request).slice(0, UNSEEN_KEPT);
    default:
      return [];
  }
}

const pairsAt = (world: World, space: KeySpace, keys: readonly Bytes[]): UnseenPair[] =>
  keys.flatMap((key) => {
    const value = valueIn(world, space, key);
    return value === null ? [] : [[key, value] as const];
  });

/** Returns a key's newest committed value, or null if there is none. */
export function valueIn(world: World, space: KeySpace, key: Bytes): Bytes | null {
  if (space === 'raw') {
    const bound = boundOf('raw', key);
    const owner = Object.values(world.regions).find(({ region }) => regionHolds(region, bound));
    return owner === undefined ? null : dataAt(owner, key);
  }
  const rows = Object.keys(world.transactions.versions).flatMap(
    (store) => versionsOn(world.transactions, store, key) ?? [],
  );
  // Use the most up-to-date replica, since some may lag.
  const newestOf = ({ writes }: KeyVersions) => Number(writes[0]?.commitTs ?? 0);
  const [newest] = rows.toSorted((a, b) => newestOf(b) - newestOf(a));
  return newest === undefined ? null : newestValue(newest);
}

function pairsBetween(world: World, space: KeySpace, range: BytesRange): UnseenPair[] {
  if (space === 'raw')
    return mapRegions(world).flatMap(({ id }) =>
      (world.regions[id]?.data ?? []).filter(([key]) => isInRange(key, range)),
    );
  return versionsNow(world).flatMap((versions): UnseenPair[] => {
    const value = isInRange(versions.key, range) ? newestValue(versions) : null;
    return value === null ? [] : [[versions.key, value]];
  });
}
