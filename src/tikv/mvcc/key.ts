// Encodes engine keys as memcomparable(prefix + user key), followed for versions by eight bytes of inverted timestamp.
// Invariant: engine keys sort by user key, then from newest to oldest version, and different user keys never share an
// engine key. (TiKV: components/codec/src/byte.rs, components/txn_types/src/types.rs)

import { detached, u32Bytes, type Bytes } from '../../base/bytes.ts';
import type { Cf } from '../kv/engine.ts';
import { decodeBytes, encodeBytes } from '../kv/memcomparable.ts';
import { DamagedRecord, u64Of } from './codec.ts';
import { TS_MAX, type Ts } from './timestamp.ts';

export { decodeBytes, encodeBytes };

/** Transactional keys have the prefix `x` and raw keys have `r` (API V2). Users see keys without the prefix. */
export const TXN_PREFIX = 'x';
export const RAW_PREFIX = 'r';

const TS_LENGTH = 8;
/** The suffixes of the highest and the lowest timestamp. */
const NEWEST = '\0'.repeat(TS_LENGTH);
const OLDEST = '\xff'.repeat(TS_LENGTH);

/** Encodes a transactional user key. The result is the whole key in `lock`, and a key prefix in `write` and `default`. */
export function encodeKey(key: Bytes): Bytes {
  return encodeBytes(TXN_PREFIX + key);
}

/** The half-open range of engine keys that contains all transactional keys. */
export const TXN_RANGE: { readonly from: Bytes; readonly to: Bytes } = {
  from: encodeBytes(TXN_PREFIX),
  to: encodeBytes('y'),
};

/** Decodes the user key from an engine key that has no timestamp. */
export function decodeKey(encoded: Bytes, family: Cf): Bytes {
  const key = decodeBytes(encoded);
  if (key === null || !key.startsWith(TXN_PREFIX)) {
    throw new DamagedRecord({ family, key: encoded }, 0, 'not a transactional key');
  }
  return detached(key.slice(TXN_PREFIX.length));
}

/** Encodes the timestamp's bitwise inverse as eight big-endian bytes, so that later timestamps sort first. */
export function tsSuffix(ts: Ts): Bytes {
  if (ts === TS_MAX) return NEWEST;
  return u32Bytes(~Math.floor(ts / 4_294_967_296)) + u32Bytes(~(ts >>> 0));
}

export function appendTs(encoded: Bytes, ts: Ts): Bytes {
  return encoded + tsSuffix(ts);
}

/** The engine key without its timestamp. */
export function truncateTs(engineKey: Bytes): Bytes {
  return engineKey.slice(0, -TS_LENGTH);
}

/** True if `engineKey` is a version of exactly this encoded key. */
export function isVersionOf(engineKey: Bytes, encoded: Bytes): boolean {
  return engineKey.length === encoded.length + TS_LENGTH && engineKey.startsWith(encoded);
}

/** The timestamp at the end of an engine key. */
export function tsOfKey(engineKey: Bytes, family: Cf): Ts {
  let inverse = '';
  for (let i = engineKey.length - TS_LENGTH; i < engineKey.length; i++) {
    inverse += String.fromCharCode(~engineKey.charCodeAt(i) & 0xff);
  }
  const ts = inverse.length === TS_LENGTH ? u64Of(inverse) : null;
  if (ts === null) {
    throw new DamagedRecord(
      { family, key: engineKey },
      engineKey.length - TS_LENGTH,
      'no timestamp',
    );
  }
  return ts;
}

/** Returns an engine key that sorts just after all versions of this encoded key. */
export function afterVersions(encoded: Bytes): Bytes {
  return `${encoded}${OLDEST}\0`;
}
