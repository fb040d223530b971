// Converts between user keys and Region bounds. Bounds are encoded keys from two spaces: raw keys under `r`, and
// transactional keys under `x`. Users see and type keys without the prefix. (TiKV: components/api_version/src/api_v2.rs;
// client-go: pd_codec.go)

import type { Bytes, BytesRange } from '../../base/bytes.ts';
import { decodeBytes, encodeBytes } from '../kv/memcomparable.ts';
import type { Bounds } from './region.ts';

export type KeySpace = 'raw' | 'txn';

const PREFIXES = { raw: 'r', txn: 'x' } as const;

/** The bound before all versions of a key. */
export const boundOf = (space: KeySpace, key: Bytes): Bytes => encodeBytes(PREFIXES[space] + key);

/** The key of a bound. Null if the bound is the edge of the key space, or lies between the two spaces. */
export function keyOfBound(bound: Bytes): { readonly space: KeySpace; readonly key: Bytes } | null {
  const decoded = decodeBytes(bound);
  if (decoded === null) return null;
  const space = (['raw', 'txn'] as const).find((each) => decoded.startsWith(PREFIXES[each]));
  return space === undefined ? null : { space, key: decoded.slice(1) };
}

/** The upper bound of a key space. */
const endOf = (space: KeySpace): Bytes =>
  encodeBytes(String.fromCharCode(PREFIXES[space].charCodeAt(0) + 1));

/** The bound at the end of a range of keys. The empty key means the end of the key space. */
export const upperBoundOf = (space: KeySpace, key: Bytes): Bytes =>
  key === '' ? endOf(space) : boundOf(space, key);

export const boundsOf = (space: KeySpace, { from, to }: BytesRange): Bounds => ({
  startKey: boundOf(space, from),
  endKey: upperBoundOf(space, to),
});

/**
 * Bytes that sort before an encoded bound, but not before any smaller one. The Region that holds them is the one that
 * holds the last key before the bound. (PD: GetPrevRegion)
 */
export const justBefore = (bound: Bytes): Bytes =>
  bound.slice(0, -1) + String.fromCharCode(bound.charCodeAt(bound.length - 1) - 1);
