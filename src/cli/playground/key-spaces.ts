// Translates keys and Region bounds between the engine and its clients. Raw and transactional programs share one port,
// but each kind sees only its own key space: a raw client gets bounds as plain keys, and a transactional one as
// memcomparable keys.

import type { Bytes } from '../../base/bytes.ts';
import { KEY_BYTES_MAX } from '../../lab/recording/limits.ts';
import { decodeBytes, encodeBytes } from '../../tikv/kv/memcomparable.ts';
import {
  boundOf,
  keyOfBound,
  upperBoundOf,
  type KeySpace,
} from '../../tikv/raftstore/key-space.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { Encodable } from './wire/codec.ts';

/** The key space that a connection to PD is known to use. Only transactional clients request timestamps. */
export interface Connection {
  space: KeySpace | null;
}

/** Decodes a key and truncates it if it is oversized. No Region bound is that long, so the key stays in the same Region. */
const userKey = (space: KeySpace, key: Bytes): Bytes =>
  (space === 'raw' ? key : (decodeBytes(key) ?? key)).slice(0, KEY_BYTES_MAX + 1);

/** Converts a key from a PD call to the engine's format. */
export const startInEngine = (space: KeySpace, key: Bytes): Bytes =>
  boundOf(space, userKey(space, key));

/** Like `startInEngine`, for the end of a range, where the empty key means unbounded. */
export const endInEngine = (space: KeySpace, key: Bytes): Bytes =>
  upperBoundOf(space, userKey(space, key));

const FIRST = { raw: boundOf('raw', ''), txn: boundOf('txn', '') };
const END = { raw: upperBoundOf('raw', ''), txn: upperBoundOf('txn', '') };

export const reachesInto = (space: KeySpace, { startKey, endKey }: Region): boolean =>
  startKey < END[space] && (endKey === '' || endKey > FIRST[space]);

/** Checks whether raw and transactional clients both see this Region, but with different bounds. */
export const hasTwoViews = (region: Region): boolean =>
  reachesInto('raw', region) &&
  reachesInto('txn', region) &&
  (region.startKey > FIRST.raw || region.endKey !== '');

/** A bound outside the key space appears to its clients as the empty key, which means unbounded. */
export function boundOnWire(space: KeySpace, bound: Bytes): Bytes {
  const found = keyOfBound(bound);
  if (found?.space !== space || found.key === '') return '';
  return space === 'raw' ? found.key : encodeBytes(found.key);
}

export const regionOnWire = (space: KeySpace, region: Region): Encodable<'metapb.Region'> => ({
  id: region.id,
  startKey: boundOnWire(space, region.startKey),
  endKey: boundOnWire(space, region.endKey),
  regionEpoch: region.epoch,
  peers: region.peers,
});
