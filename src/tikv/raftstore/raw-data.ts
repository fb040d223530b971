// What raw commands read from a Region's data, and what they write to it. (TiKV: src/storage/raw/store.rs)

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { CFS, type KvSnapshot, type WriteBatch } from '../kv/engine.ts';
import { boundOf, upperBoundOf } from './key-space.ts';
import type { Span } from './latches.ts';
import type { RawPair, RawRead, RawRequest, RawResponse } from './message.ts';
import { decodeRawKey, decodeRawValue, encodeRawKey, rawWrite } from './raw-codec.ts';
import type { Region } from './region.ts';

/** The most pairs that one scan returns. */
export const SCAN_MAX = 10_240;

export const rawValue = (data: KvSnapshot, key: Bytes): Bytes | null =>
  decodeRawValue(data.get('default', encodeRawKey(key)));

/** The keys of a read that must lie in the Region. The other end of a scan is clipped to it instead. */
export function keysRead(
  request: RawRead | Extract<RawRequest, { type: 'raw-cas' }>,
): readonly Bytes[] {
  if (request.type === 'raw-batch-get') return request.keys;
  if (request.type !== 'raw-scan') return [request.key];
  return request.reverse === true ? [] : [request.startKey];
}

export function answerRead(data: KvSnapshot, region: Region, request: RawRead): RawResponse {
  if (request.type === 'raw-get') return { type: 'raw-get', value: rawValue(data, request.key) };
  if (request.type === 'raw-scan') return { type: 'raw-scan', pairs: scan(data, region, request) };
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
  const lower = encodeRawKey(reverse ? endKey : startKey);
  const upper = upperBoundOf('raw', reverse ? startKey : endKey);
  const from = lower < region.startKey ? region.startKey : lower;
  const to = region.endKey !== '' && region.endKey < upper ? region.endKey : upper;
  const limit = Math.min(request.limit, SCAN_MAX);
  const pairs: RawPair[] = [];
  if (limit <= 0 || from >= to) return pairs;
  for (const [key, stored] of data[reverse ? 'reverseRange' : 'range']('default', from, to)) {
    const value = decodeRawValue(stored);
    if (value === null) continue;
    pairs.push([must(decodeRawKey(key), 'a raw key in the raw range'), keyOnly ? '' : value]);
    if (pairs.length === limit) break;
  }
  return pairs;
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

/** The keys that a write may change. */
export function spanOf(ops: WriteBatch): Span {
  const keys = ops.flatMap((op) =>
    op.type === 'delete-range' ? [op.from, must(op.to, 'the end of a deleted range')] : [op.key],
  );
  const ordered = keys.toSorted();
  return { first: ordered[0] ?? '', last: ordered.at(-1) ?? '' };
}
