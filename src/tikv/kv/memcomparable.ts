// An order-preserving encoding of byte strings, in which no encoded string is a prefix of another. The bytes are split
// into groups of eight, the last one padded with zeros, and each group is followed by 255 minus its padding length.
// (TiKV: components/codec/src/byte.rs)

import type { Bytes } from '../../base/bytes.ts';

const GROUP = 8;
const MARKER = 0xff;
/** The zero bytes and the marker for each padding length. */
const PADS = Array.from({ length: GROUP + 1 }, (_, n) => '\0'.repeat(n));
const MARKERS = Array.from({ length: GROUP + 1 }, (_, pads) => String.fromCharCode(MARKER - pads));

export function encodeBytes(bytes: Bytes): Bytes {
  let out = '';
  for (let at = 0; ; at += GROUP) {
    const group = bytes.slice(at, at + GROUP);
    const pads = GROUP - group.length;
    out += group + PADS[pads] + MARKERS[pads];
    if (pads > 0) return out;
  }
}

/** Reverses `encodeBytes`. Returns null if `encoded` is not exactly a valid encoding. */
export function decodeBytes(encoded: Bytes): Bytes | null {
  let out = '';
  for (let at = 0; at + GROUP < encoded.length; at += GROUP + 1) {
    const pads = MARKER - encoded.charCodeAt(at + GROUP);
    if (pads > GROUP) return null;
    out += encoded.slice(at, at + GROUP - pads);
    if (pads === 0) continue;
    const padding = encoded.slice(at + GROUP - pads, at + GROUP);
    return padding === PADS[pads] && encoded.length === at + GROUP + 1 ? out : null;
  }
  return null;
}
