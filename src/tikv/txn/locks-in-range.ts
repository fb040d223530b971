// Iterates over the locks of a range in key order. (TiKV: src/storage/mvcc/reader/reader.rs scan_locks)

import { decodeKey, encodeKey, TXN_RANGE } from '../mvcc/key.ts';
import { decodeLock } from '../mvcc/lock.ts';
import type { EncodedRange } from '../mvcc/scanner.ts';
import type { KeyLock } from '../mvcc/txn.ts';
import type { Work } from './work.ts';

/** Yields the locks in a range of engine keys. */
export function* locksInRange(work: Work, range: EncodedRange): Generator<KeyLock> {
  for (const [encoded, record] of work.reader.snapshot.range('lock', range.from, range.to))
    yield { key: decodeKey(encoded, 'lock'), lock: decodeLock(record, encoded) };
}

/** Clips the Region's transactional keys to the range from `startKey` to `endKey`. A null `endKey` means the Region's end. */
export function clip(
  range: EncodedRange,
  startKey: string,
  endKey: string | null,
): { readonly from: string; readonly to: string } {
  const start = encodeKey(startKey);
  const end = endKey === null ? TXN_RANGE.to : encodeKey(endKey);
  const lower = start > range.from ? start : range.from;
  const upper = range.to !== null && range.to < end ? range.to : end;
  return { from: lower > TXN_RANGE.from ? lower : TXN_RANGE.from, to: upper };
}
