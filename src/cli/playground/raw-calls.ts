// Implements a store's gRPC calls on raw keys. (TiKV: src/server/service/kv.rs)

import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import {
  isBlindWrite,
  isRawRead,
  type RawPair,
  type RawRequest,
  type RawResponse,
} from '../../tikv/raftstore/message.ts';
import { SCAN_MAX } from '../../tikv/raftstore/raw-data.ts';
import { batchable, method, send, type ServerCall, type RpcMethod } from './call.ts';
import { RANGES_MAX } from './limits.ts';
import { regionRefusal } from './store-errors.ts';
import {
  checkedBound,
  capped,
  checkSpace,
  contextOf,
  checkedRange,
  checkedKey,
  keysLookedUp,
  checkedKeys,
  reserveSpace,
} from './store-request.ts';
import { unsupported, RequestRefusal, type Decoded } from './wire/codec.ts';

interface RawCall {
  readonly context: Decoded<'Context'>;
  readonly cf?: string;
}

function checkRanges({ rpc }: ServerCall, ranges: readonly unknown[]): void {
  if (ranges.length > RANGES_MAX)
    throw new RequestRefusal(`${rpc} takes at most ${RANGES_MAX} ranges.`);
}

async function askStore<Request extends RawRequest>(
  call: ServerCall,
  { context: wire, cf = '' }: RawCall,
  request: Request,
): Promise<Extract<RawResponse, { type: Request['type'] }>> {
  if (cf !== '' && cf !== 'default')
    throw unsupported(`the column family ${cf.slice(0, 40)} for raw keys`);
  const context = contextOf(call, wire, isRawRead(request) ? 'raw-read' : 'other');
  const message = { type: 'kv-request', context, request } as const;
  const space = 'space' in request ? 'txn' : 'raw';
  checkSpace(call, wire, space, () => keysLookedUp(message));
  const answer = await send(call, message);
  assert(answer.type === 'kv-response', 'a raw request is answered as one');
  const { result } = answer;
  if (result.ok) return result.response as Extract<RawResponse, { type: Request['type'] }>;
  let { error } = result;
  // Decode the key in the error. A write fails when it is applied, by which time its keys are encoded.
  if (error.type === 'KeyNotInRegion' && isBlindWrite(request))
    error = { ...error, key: keyOfBound(error.key)?.key ?? error.key };
  throw regionRefusal(error, space, wire);
}

const pairsOnWire = (pairs: readonly RawPair[]) => pairs.map(([key, value]) => ({ key, value }));

async function scan(
  call: ServerCall,
  req: RawCall & { readonly keyOnly: boolean; readonly reverse: boolean },
  range: { readonly startKey: Bytes; readonly endKey: Bytes; readonly limit: number },
) {
  const { pairs } = await askStore(call, req, {
    type: 'raw-scan',
    startKey: checkedBound(range.startKey),
    endKey: checkedBound(range.endKey),
    limit: capped(range.limit),
    ...(req.reverse && { reverse: true }),
    ...(req.keyOnly && { keyOnly: true }),
  });
  // Reject a truncated scan, because the client would mistake the short response for the end of the Region and skip keys.
  if (pairs.length === SCAN_MAX && range.limit > SCAN_MAX)
    throw new RequestRefusal(`A raw scan returns at most ${SCAN_MAX} pairs. Use a smaller limit.`);
  return pairsOnWire(pairs);
}

export const RAW_CALLS: Readonly<Record<string, RpcMethod>> = {
  RawGet: batchable('RawGet', 13, async (req, call) => {
    const { value } = await askStore(call, req, { type: 'raw-get', key: checkedKey(req.key) });
    return { value, notFound: value === null };
  }),
  RawBatchGet: batchable('RawBatchGet', 14, async (req, call) => {
    const keys = checkedKeys(req.keys);
    const { pairs } = await askStore(call, req, { type: 'raw-batch-get', keys });
    return { pairs: pairsOnWire(pairs) };
  }),
  RawPut: batchable('RawPut', 15, async (req, call) => {
    await reserveSpace(call, [req]);
    await askStore(call, req, { type: 'raw-put', key: checkedKey(req.key), value: req.value });
    return {};
  }),
  RawBatchPut: batchable('RawBatchPut', 16, async (req, call) => {
    if (req.ttls.some((ttl) => ttl !== 0))
      throw unsupported('the option ttls of RawBatchPutRequest');
    await reserveSpace(call, req.pairs);
    const pairs = [...new Map(req.pairs.map(({ key, value }) => [checkedKey(key), value]))];
    await askStore(call, req, { type: 'raw-batch-put', pairs });
    return {};
  }),
  RawDelete: batchable('RawDelete', 17, async (req, call) => {
    await askStore(call, req, { type: 'raw-delete', key: checkedKey(req.key) });
    return {};
  }),
  RawBatchDelete: batchable('RawBatchDelete', 18, async (req, call) => {
    await askStore(call, req, { type: 'raw-batch-delete', keys: checkedKeys(req.keys) });
    return {};
  }),
  RawScan: batchable('RawScan', 19, async (req, call) => ({
    kvs: await scan(call, req, req),
  })),
  RawDeleteRange: batchable('RawDeleteRange', 20, async (req, call) => {
    await askStore(call, req, { type: 'raw-delete-range', ...checkedRange(req) });
    return {};
  }),
  RawBatchScan: batchable('RawBatchScan', 21, async (req, call) => {
    const { ranges, eachLimit: limit } = req;
    checkRanges(call, ranges);
    const found = [];
    // As in TiKV, a range without an end stops where the next one starts.
    for (const [i, { startKey, endKey }] of ranges.entries()) {
      const range = { startKey, endKey: endKey || (ranges[i + 1]?.startKey ?? ''), limit };
      found.push(await scan(call, req, range));
    }
    return { kvs: found.flat() };
  }),
  RawChecksum: method('RawChecksum', async (req, call) => {
    checkRanges(call, req.ranges);
    const sum = { checksum: 0n, totalKvs: 0, totalBytes: 0 };
    for (const range of req.ranges) {
      const part = await askStore(call, req, { type: 'raw-checksum', ...checkedRange(range) });
      sum.checksum ^= BigInt(`0x${part.checksum}`);
      sum.totalKvs += part.totalKvs;
      sum.totalBytes += part.totalBytes;
    }
    return sum;
  }),
  RawCompareAndSwap: method('RawCAS', async (req, call) => {
    await reserveSpace(call, [req]);
    const { succeeded, previous } = await askStore(call, req, {
      type: 'raw-cas',
      key: checkedKey(req.key),
      previous: req.previousNotExist ? null : req.previousValue,
      value: req.value,
    });
    return { succeed: succeeded, previousNotExist: previous === null, previousValue: previous };
  }),
  // This deletes transactional keys, but like a raw write it bypasses locks and versions.
  KvDeleteRange: batchable('DeleteRange', 12, async (req, call) => {
    await askStore(call, req, { type: 'raw-delete-range', ...checkedRange(req), space: 'txn' });
    return {};
  }),
};
