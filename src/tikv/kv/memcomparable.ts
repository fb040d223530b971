// An order-preserving encoding of byte strings, in which no encoded string is a prefix of another. The bytes are split
// into groups of eight, the last one padded with zeros, and each group is followed by 255 minus its padding length.
// (TiKV: components/codec/src/byte.rs)

import type { Bytes } from '../../base/bytes.ts';

const GROUP = 8;
const FULL = 255;

export function encodeBytes(bytes: Bytes): Bytes {
  let out = '';
  for (let at = 0; at <= bytes.length; at += GROUP) {
    const group = bytes.slice(at, at + GROUP);
    const padding = GROUP - group.length;
    out += group + '\0'.repeat(padding) + String.fromCharCode(FULL - padding);
  }
  return out;
}

/** Decodes the bytes, or returns null if the input is not a valid encoding. */
export function decodeBytes(encoded: Bytes): Bytes | null {
  let out = '';
  for (let at = 0; at + GROUP < encoded.length; at += GROUP + 1) {
    const padding = FULL - encoded.charCodeAt(at + GROUP);
    if (padding > GROUP) return null;
    const group = encoded.slice(at, at + GROUP - padding);
    out += group;
    if (padding === 0) continue;
    const last = at + GROUP + 1 === encoded.length;
    const zeros = encoded.slice(at + GROUP - padding, at + GROUP);
    return last && zeros === '\0'.repeat(padding) ? out : null;
  }
  return null;
}
