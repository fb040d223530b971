// Computes the CRC-64 that TiKV uses for checksums (the xz variant, which Go calls ECMA). It works on two 32-bit halves,
// because bigint arithmetic on every byte would be slow.

import type { Bytes } from './bytes.ts';

/** ECMA-182, with its bits reversed. */
const POLYNOMIAL = 0xc96c_5795_d787_0f42n;

function remainderOf(byte: number): bigint {
  let crc = BigInt(byte);
  for (let bit = 0; bit < 8; bit++) crc = (crc >> 1n) ^ ((crc & 1n) * POLYNOMIAL);
  return crc;
}

const REMAINDERS = Array.from({ length: 256 }, (_, byte) => remainderOf(byte));
const HIGH = Int32Array.from(REMAINDERS, (each) => Number(each >> 32n));
const LOW = Int32Array.from(REMAINDERS, (each) => Number(each & 0xffff_ffffn));

export function crc64(bytes: Bytes): bigint {
  let high = -1;
  let low = -1;
  for (let i = 0; i < bytes.length; i++) {
    const row = (low ^ bytes.charCodeAt(i)) & 0xff;
    low = ((low >>> 8) | (high << 24)) ^ LOW[row]!;
    high = (high >>> 8) ^ HIGH[row]!;
  }
  return (BigInt(~high >>> 0) << 32n) | BigInt(~low >>> 0);
}
