// Operations on raw keys, which bypass transactions. A write whose response is lost is never sent again: it may have
// been applied, and a second copy could overwrite a later write. (client-go: rawkv/rawkv.go)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { justBefore, upperBoundOf } from '../raftstore/key-space.ts';
import type { RawPair } from '../raftstore/message.ts';
import { decodeRawKey, encodeRawKey } from '../raftstore/raw-codec.ts';
import type { Region } from '../raftstore/region.ts';
import { batchGet, batchWrite, deleteRange } from './raw-batches.ts';
import type { Calls } from './region-request.ts';
import type { ClientResult, PlainRequest } from './request.ts';
import type { Part } from './wait.ts';

/** Runs a raw operation. Region boundaries are encoded keys, so a key is encoded before its Region is looked up. */
export function* runRaw(calls: Calls, request: PlainRequest): Part<ClientResult> {
  switch (request.type) {
    case 'get': {
      const { key } = request;
      const { response } = yield* calls.send(encodeRawKey(key), { type: 'raw-get', key });
      assert(response.type === 'raw-get', 'a get is answered as a get');
      return { type: 'get', value: response.value };
    }
    case 'put': {
      const { key, value } = request;
      yield* calls.send(encodeRawKey(key), { type: 'raw-put', key, value });
      return { type: 'put' };
    }
    case 'delete': {
      const { key } = request;
      yield* calls.send(encodeRawKey(key), { type: 'raw-delete', key });
      return { type: 'delete' };
    }
    case 'cas': {
      const { key, previous, value } = request;
      const call = { type: 'raw-cas' as const, key, previous, value };
      const { response } = yield* calls.send(encodeRawKey(key), call);
      assert(response.type === 'raw-cas', 'a compare-and-swap is answered as one');
      return { type: 'cas', succeeded: response.succeeded, previous: response.previous };
    }
    case 'scan': {
      const pairs = yield* (request.reverse === true ? scanBack : scan)(calls, request);
      return request.keyOnly === true
        ? { type: 'keys', keys: pairs.map(([key]) => key) }
        : { type: 'scan', pairs };
    }
    case 'batch-get':
      return { type: 'read', pairs: yield* batchGet(calls, request.keys) };
    case 'batch-put':
    case 'batch-delete':
      yield* batchWrite(calls, request);
      return { type: request.type === 'batch-put' ? 'put' : 'delete' };
    case 'delete-range':
      yield* deleteRange(calls, request);
      return { type: 'delete' };
  }
}

type Scan = Extract<PlainRequest, { type: 'scan' }>;

/** Scans the part of the range in the Region that contains `routeKey`, appends to `pairs`, and returns that Region. */
function* scanPart(
  calls: Calls,
  { limit, reverse, keyOnly }: Scan,
  part: { readonly routeKey: Bytes; readonly startKey: Bytes; readonly endKey: Bytes },
  pairs: RawPair[],
): Part<Region> {
  const { response, region } = yield* calls.send(part.routeKey, {
    type: 'raw-scan',
    startKey: part.startKey,
    endKey: part.endKey,
    limit: limit - pairs.length,
    ...(reverse && { reverse }),
    ...(keyOnly && { keyOnly }),
  });
  assert(response.type === 'raw-scan', 'a scan is answered as a scan');
  for (const [key, value] of response.pairs) pairs.push([key, value]);
  return region;
}

/** Scans a range in key order, one Region at a time. */
function* scan(calls: Calls, request: Scan): Part<RawPair[]> {
  const pairs: RawPair[] = [];
  for (let startKey = request.from; ;) {
    const part = { routeKey: encodeRawKey(startKey), startKey, endKey: request.to };
    const region = yield* scanPart(calls, request, part, pairs);
    const next = decodeRawKey(region.endKey);
    if (next === null || pairs.length >= request.limit) return pairs;
    if (request.to !== '' && next >= request.to) return pairs;
    startKey = next;
  }
}

/** Scans a range backward, starting with its last Region. */
function* scanBack(calls: Calls, request: Scan): Part<RawPair[]> {
  const pairs: RawPair[] = [];
  for (let startKey = request.to; ;) {
    const routeKey = justBefore(upperBoundOf('raw', startKey));
    const part = { routeKey, startKey, endKey: request.from };
    const region = yield* scanPart(calls, request, part, pairs);
    const next = decodeRawKey(region.startKey);
    if (next === null || next <= request.from || pairs.length >= request.limit) return pairs;
    startKey = next;
  }
}
