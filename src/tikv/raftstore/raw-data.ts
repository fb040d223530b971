// Reads a Region's data for raw commands, and builds their write batches. (TiKV: src/storage/raw/store.rs)

import { must } from '../../base/assert.ts';
import type { Bytes, BytesRange } from '../../base/bytes.ts';
import { crc64 } from '../../base/crc64.ts';
import { CFS, type KvSnapshot, type WriteBatch } from '../kv/engine.ts';
import { boundOf, upperBoundOf } from './key-space.ts';
import type { Span } from './latches.ts';
import type { RawPair, RawRead, RawRequest, RawResponse } from './message.ts';
import { decodeRawKey, decodeRawValue, encodeRawKey, rawWrite } from './raw-codec.ts';
import type { Region } from './region.ts';

/** The maximum number of pairs that one scan returns. */
export const SCAN_MAX = 10_240;

export const rawValue = (data: KvSnapshot, key: Bytes): Bytes | null =>
  decodeRawValue(data.get('default', encodeRawKey(key)));

/** Returns the keys that must lie within the Region for this read. A scan's far end is clipped to the Region instead. */
export function keysRead(
  request: RawRead | Extract<RawRequest, { type: 'raw-cas' }>,
): readonly Bytes[] {
  if (request.type === 'raw-batch-get') return request.keys;
  if (request.type === 'raw-checksum') return [request.startKey];
  if (request.type !== 'raw-scan') return [request.key];
  return request.reverse === true ? [] : [request.startKey];
}

export function answerRead(data: KvSnapshot, region: Region, request: RawRead): RawResponse {
  if (request.type === 'raw-get') return { type: 'raw-get', value: rawValue(data, request.key) };
  if (request.type === 'raw-scan') return { type: 'raw-scan', pairs: scan(data, region, request) };
  if (request.type === 'raw-checksum')
    return checksumOf(pairsIn(data, region, { from: request.startKey, to: request.endKey }));
  const pairs = request.keys.flatMap((key): RawPair[] => {
    const value = rawValue(data, key);
    return value === null ? [] : [[key, value]];
  });
  return { type: 'raw-batch-get', pairs };
}

function scan(
  data: KvSnapshot,
  region: Region,
  request: Extract<RawRead, { type: 'raw-scan' }>,
): RawPair[] {
  const { startKey, endKey, reverse = false, keyOnly = false } = request;
  const range = reverse ? { from: endKey, to: startKey } : { from: startKey, to: endKey };
  const limit = Math.min(request.limit, SCAN_MAX);
  const pairs: RawPair[] = [];
  if (limit <= 0) return pairs;
  for (const pair of pairsIn(data, region, range, reverse)) {
    pairs.push(keyOnly ? [pair[0], ''] : pair);
    if (pairs.length === limit) break;
  }
  return pairs;
}

/** Yields the pairs in the part of a range that lies within the Region. */
function* pairsIn(
  data: KvSnapshot,
  region: Region,
  range: BytesRange,
  reverse = false,
): Generator<RawPair> {
  const lower = encodeRawKey(range.from);
  const upper = upperBoundOf('raw', range.to);
  const from = lower < region.startKey ? region.startKey : lower;
  const to = region.endKey !== '' && region.endKey < upper ? region.endKey : upper;
  if (from >= to) return;
  for (const [key, stored] of data[reverse ? 'reverseRange' : 'range']('default', from, to)) {
    const value = decodeRawValue(stored);
    if (value !== null) yield [must(decodeRawKey(key), 'a raw key in the raw range'), value];
  }
}

/** XORs the checksums of the pairs. Order does not matter, so a client can combine many Regions. (TiKV: raw_checksum_ranges) */
function checksumOf(pairs: Iterable<RawPair>): RawResponse {
  let sum = 0n;
  let totalKvs = 0;
  let totalBytes = 0;
  for (const [key, value] of pairs) {
    sum ^= crc64(key + value);
    totalKvs += 1;
    totalBytes += key.length + value.length;
  }
  const checksum = sum.toString(16).padStart(16, '0');
  return { type: 'raw-checksum', checksum, totalKvs, totalBytes };
}

export function writesOf(request: Exclude<RawRequest, RawRead>): WriteBatch {
  switch (request.type) {
    case 'raw-put':
    case 'raw-cas':
      return [rawWrite(request.key, request.value)];
    case 'raw-delete':
      return [rawWrite(request.key, null)];
    case 'raw-batch-put':
      return request.pairs.map(([key, value]) => rawWrite(key, value));
    case 'raw-batch-delete':
      return request.keys.map((key) => rawWrite(key, null));
    case 'raw-delete-range': {
      const space = request.space ?? 'raw';
      const from = boundOf(space, request.startKey);
      const to = upperBoundOf(space, request.endKey);
      const cfs = space === 'raw' ? (['default'] as const) : CFS;
      return from < to ? cfs.map((cf) => ({ type: 'delete-range', cf, from, to })) : [];
    }
  }
}

/** Returns the range from the lowest to the highest key that a write may change. */
export function spanOf(ops: WriteBatch): Span {
  const keys = ops.flatMap((op) =>
    op.type === 'delete-range' ? [op.from, must(op.to, 'the end of a deleted range')] : [op.key],
  );
  const ordered = keys.toSorted();
  return { first: ordered[0] ?? '', last: ordered.at(-1) ?? '' };
}
