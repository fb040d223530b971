// Reads a range of keys in order at one timestamp. Each key gets the same result as it would in a point read. If a key
// is locked, the scan reports the lock and continues.
// (TiKV: src/storage/mvcc/reader/scanner/{forward,backward}.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { Cf, KvSnapshot } from '../kv/engine.ts';
import { afterVersions, decodeKey, truncateTs } from './key.ts';
import { decodeLock } from './lock.ts';
import { readKey, type ReadOptions, type ReadResult } from './point-getter.ts';
import type { MvccReader } from './reader.ts';

/** After stepping over this many versions of one key, a scan seeks past the rest, because that is cheaper. */
const SEEK_BOUND = 8;

/** A range of encoded keys without timestamps. `to` is exclusive, or null if there is no upper bound. */
export interface EncodedRange {
  readonly from: Bytes;
  readonly to: Bytes | null;
}

export interface Scanned {
  readonly key: Bytes;
  readonly result: ReadResult;
}

/** Iterates over a column family in one direction. */
class Cursor {
  readonly #snapshot: KvSnapshot;
  readonly #cf: Cf;
  readonly #range: EncodedRange;
  readonly #reverse: boolean;
  #entries: Iterator<[Bytes, Bytes]>;
  #current: [Bytes, Bytes] | undefined;

  constructor(snapshot: KvSnapshot, cf: Cf, at: { range: EncodedRange; reverse: boolean }) {
    this.#snapshot = snapshot;
    this.#cf = cf;
    this.#range = at.range;
    this.#reverse = at.reverse;
    this.#entries = this.#open(at.range.from, at.range.to);
    this.step();
  }

  get key(): Bytes | undefined {
    return this.#current?.[0];
  }

  get value(): Bytes {
    return (this.#current as [Bytes, Bytes])[1];
  }

  step(): void {
    const next = this.#entries.next();
    this.#current = next.done === true ? undefined : next.value;
  }

  /** Moves past all entries of this encoded user key. */
  leave(encoded: Bytes): void {
    for (let steps = 0; this.key?.startsWith(encoded) === true; steps++) {
      if (steps === SEEK_BOUND) {
        this.#entries = this.#reverse
          ? this.#open(this.#range.from, encoded)
          : this.#open(afterVersions(encoded), this.#range.to);
      }
      this.step();
    }
  }

  #open(from: Bytes, to: Bytes | null): Iterator<[Bytes, Bytes]> {
    return this.#reverse
      ? this.#snapshot.reverseRange(this.#cf, from, to)
      : this.#snapshot.range(this.#cf, from, to);
  }
}

/** Yields each key in the range that has a value or a blocking lock at `options.ts`. */
export function* scanRange(
  reader: MvccReader,
  at: { readonly range: EncodedRange; readonly reverse: boolean },
  options: ReadOptions,
): Generator<Scanned> {
  const locks = new Cursor(reader.snapshot, 'lock', at);
  const writes = new Cursor(reader.snapshot, 'write', at);
  for (;;) {
    const locked = locks.key;
    const written = writes.key === undefined ? undefined : truncateTs(writes.key);
    const encoded = firstInScanOrder(locked, written, at.reverse);
    if (encoded === undefined) return;
    const key = decodeKey(encoded, encoded === locked ? 'lock' : 'write');
    const lock = encoded === locked ? decodeLock(locks.value, encoded) : null;
    const result = readKey(reader, { key, lock }, options);
    if (result.type !== 'none') yield { key, result };
    if (encoded === locked) locks.step();
    if (encoded === written) writes.leave(encoded);
  }
}

function firstInScanOrder(
  a: Bytes | undefined,
  b: Bytes | undefined,
  reverse: boolean,
): Bytes | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  if (reverse) return a < b ? b : a;
  return a < b ? a : b;
}

/** Yields each user key that has a write record in the range, in ascending order. */
export function* scanKeys(snapshot: KvSnapshot, range: EncodedRange): Generator<Bytes> {
  const writes = new Cursor(snapshot, 'write', { range, reverse: false });
  while (writes.key !== undefined) {
    const encoded = truncateTs(writes.key);
    yield decodeKey(encoded, 'write');
    writes.leave(encoded);
  }
}
