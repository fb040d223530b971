// Converts between user keys and Region bounds. Bounds are encoded keys from two spaces: raw keys under `r`, and
// transactional keys under `x`. Users see and type keys without the prefix. (TiKV: components/api_version/src/api_v2.rs;
// client-go: pd_codec.go)
//
// The store adds the prefix. In TiKV's API V2, the client does.

import type { Bytes, BytesRange } from '../../base/bytes.ts';
import { decodeBytes, encodeBytes } from '../kv/memcomparable.ts';
import type { Bounds } from './region.ts';

export type KeySpace = 'raw' | 'txn';

const PREFIXES = { raw: 'r', txn: 'x' } as const;

/** Encodes a user key as a Region boundary, which sorts before all versions of that key. */
export const boundOf = (space: KeySpace, key: Bytes): Bytes => encodeBytes(PREFIXES[space] + key);

/** Decodes a Region boundary into a user key. Returns null if it lies at the edge of the key space or between the two spaces. */
export function keyOfBound(bound: Bytes): { readonly space: KeySpace; readonly key: Bytes } | null {
  const decoded = decodeBytes(bound);
  if (decoded === null) return null;
  const space = (['raw', 'txn'] as const).find((each) => decoded.startsWith(PREFIXES[each]));
  return space === undefined ? null : { space, key: decoded.slice(1) };
}

/** The upper bound of a key space. */
const endOf = (space: KeySpace): Bytes =>
  encodeBytes(String.fromCharCode(PREFIXES[space].charCodeAt(0) + 1));

/** Encodes the upper bound of a key range. An empty key means the end of the key space. */
export const upperBoundOf = (space: KeySpace, key: Bytes): Bytes =>
  key === '' ? endOf(space) : boundOf(space, key);

export const boundsOf = (space: KeySpace, { from, to }: BytesRange): Bounds => ({
  startKey: boundOf(space, from),
  endKey: upperBoundOf(space, to),
});

/**
 * Returns bytes that sort just before an encoded bound, and not before any smaller bound. Looking them up finds the
 * Region that holds the last key before the bound. (PD: GetPrevRegion)
 */
export const justBefore = (bound: Bytes): Bytes =>
  bound.slice(0, -1) + String.fromCharCode(bound.charCodeAt(bound.length - 1) - 1);
