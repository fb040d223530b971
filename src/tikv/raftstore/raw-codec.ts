// Encodes raw keys and values, following API V2. A key is prefixed with `r` and made memcomparable, and a value is
// followed by a flag byte. A delete writes a tombstone. Loom leaves out the keyspace id, the timestamp and TTL. (TiKV:
// components/api_version/src/api_v2.rs)

import { memoizeByText } from '../../base/memoize.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { KvOp } from '../kv/engine.ts';
import { decodeBytes, encodeBytes } from '../kv/memcomparable.ts';

const PREFIX = 'r';
const PLAIN = '\0';
const DELETED = '\x02';

/** Encodes a raw key as an engine key. Unlike TiKV, Loom does not add the `z` prefix for data keys. */
export const encodeRawKey = memoizeByText((key: Bytes): Bytes => encodeBytes(PREFIX + key));

/** Returns the user's key, or null if the engine key is not a raw one. */
export function decodeRawKey(encoded: Bytes): Bytes | null {
  const key = decodeBytes(encoded);
  return key !== null && key.startsWith(PREFIX) ? key.slice(PREFIX.length) : null;
}

/** Returns the user's value, or null for a tombstone. */
export function decodeRawValue(stored: Bytes | undefined): Bytes | null {
  if (stored === undefined || stored.endsWith(DELETED)) return null;
  return stored.slice(0, -1);
}

/** Builds the write for a raw key. A null value deletes the key. */
export function rawWrite(key: Bytes, value: Bytes | null): KvOp {
  const stored = value === null ? DELETED : value + PLAIN;
  return { type: 'put', cf: 'default', key: encodeRawKey(key), value: stored };
}
