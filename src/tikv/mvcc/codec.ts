// Encodes numbers and byte strings as TiKV's records do: var u64 (7 bits per byte, low bits first), u64 (big-endian) and
// compact bytes (a zigzag var length, then the bytes). Invariant: decoding returns what was encoded, and any other input
// is rejected with its column family, key and offset. (TiKV: components/tikv_util/src/codec/{number,bytes}.rs)
//
// An unknown field in a record counts as damage, as does a number from 2^53 to 2^64 − 2. TiKV stops reading at an
// unknown field. `last_change` and `generation` are only preserved, whereas TiKV uses them.

import { hexOf, u64Bytes, type Bytes } from '../../base/bytes.ts';
import type { Cf } from '../kv/engine.ts';
import { TS_MAX } from './timestamp.ts';

/**
 * Thrown on reading a record that Loom could not have written, which means that the disk is damaged. It is caught only in
 * `executeCommand`, which turns it into a `BadFormat` error.
 */
export class DamagedRecord extends Error {
  override readonly name = 'DamagedRecord';
  readonly family: Cf;
  readonly key: Bytes;
  readonly offset: number;
  readonly what: string;

  constructor(at: { family: Cf; key: Bytes }, offset: number, what: string) {
    super(`damaged record in ${at.family} at ${hexOf(at.key)}, offset ${offset}: ${what}`);
    this.family = at.family;
    this.key = at.key;
    this.offset = offset;
    this.what = what;
  }
}

const U64_MAX = '\xff'.repeat(8);
const VAR_U64_MAX = `${'\xff'.repeat(9)}\x01`;
const char = (code: number) => String.fromCharCode(code);

/** Encodes a number as eight big-endian bytes. `TS_MAX` is written as 2^64 − 1. */
export function encodeU64(value: number): Bytes {
  return value === TS_MAX ? U64_MAX : u64Bytes(value);
}

/** Encodes a varint with seven bits per byte, low bits first. `TS_MAX` is written as 2^64 − 1. */
export function encodeVarU64(value: number): Bytes {
  if (value === TS_MAX) return VAR_U64_MAX;
  let out = '';
  let rest = value;
  while (rest >= 0x80) {
    out += char((rest % 0x80) + 0x80);
    rest = Math.floor(rest / 0x80);
  }
  return out + char(rest);
}

/** Prefixes the bytes with their length. TiKV writes the length as a zigzag varint, which doubles a positive number. */
export function encodeCompactBytes(bytes: Bytes): Bytes {
  return encodeVarU64(bytes.length * 2) + bytes;
}

/** Reads one record sequentially. Every method throws if the data is malformed. */
export class RecordReader {
  readonly #record: Bytes;
  readonly #at: { family: Cf; key: Bytes };
  #offset = 0;

  constructor(record: Bytes, at: { family: Cf; key: Bytes }) {
    this.#record = record;
    this.#at = at;
  }

  get ended(): boolean {
    return this.#offset >= this.#record.length;
  }

  /** Builds an error that points at the last byte read. */
  refuse(what: string): DamagedRecord {
    return new DamagedRecord(this.#at, Math.max(0, this.#offset - 1), what);
  }

  byte(what: string): string {
    if (this.ended) throw new DamagedRecord(this.#at, this.#offset, `ends before ${what}`);
    return this.#record[this.#offset++] as string;
  }

  bytes(length: number, what: string): Bytes {
    const end = this.#offset + length;
    if (end > this.#record.length) {
      throw new DamagedRecord(this.#at, this.#offset, `ends inside ${what}`);
    }
    const read = this.#record.slice(this.#offset, end);
    this.#offset = end;
    return read;
  }

  u64(what: string): number {
    const start = this.#offset;
    const bytes = this.bytes(8, what);
    const value = u64Of(bytes);
    if (value === null) throw new DamagedRecord(this.#at, start, `${what} is above 2^53`);
    return value;
  }

  varU64(what: string): number {
    const start = this.#offset;
    if (this.#record.startsWith(VAR_U64_MAX, start)) {
      this.#offset += VAR_U64_MAX.length;
      return TS_MAX;
    }
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const code = this.byte(what).charCodeAt(0);
      value += (code & 0x7f) * scale;
      if (!Number.isSafeInteger(value)) {
        throw new DamagedRecord(this.#at, start, `${what} is above 2^53`);
      }
      if (code < 0x80) return value;
    }
  }

  compactBytes(what: string): Bytes {
    const start = this.#offset;
    const length = this.varU64(what);
    if (length % 2 !== 0) throw new DamagedRecord(this.#at, start, `${what} has a negative length`);
    return this.bytes(length / 2, what);
  }
}

/** Decodes eight big-endian bytes. Returns a number below 2^53, `TS_MAX` for 2^64 − 1, or null for anything in between. */
export function u64Of(bytes: Bytes): number | null {
  if (bytes === U64_MAX) return TS_MAX;
  let value = 0;
  for (let i = 0; i < 8; i++) value = value * 256 + bytes.charCodeAt(i);
  return Number.isSafeInteger(value) ? value : null;
}
