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
import { batchable, method, send, type Call, type Method } from './call.ts';
import { RANGES_MAX } from './limits.ts';
import { regionRefusal } from './store-errors.ts';
import {
  boundOf,
  capped,
  checkSpace,
  contextOf,
  edgesOf,
  keyOf,
  keysLookedUp,
  keysOf,
  takeRoom,
} from './store-request.ts';
import { lacks, Refusal, type Decoded } from './wire/codec.ts';

interface RawCall {
  readonly context: Decoded<'Context'>;
  readonly cf?: string;
}

function checkRanges({ rpc }: Call, ranges: readonly unknown[]): void {
  if (ranges.length > RANGES_MAX) throw new Refusal(`${rpc} takes at most ${RANGES_MAX} ranges.`);
}

async function ask<Request extends RawRequest>(
  call: Call,
  { context: wire, cf = '' }: RawCall,
  request: Request,
): Promise<Extract<RawResponse, { type: Request['type'] }>> {
  if (cf !== '' && cf !== 'default')
    throw lacks(`the column family ${cf.slice(0, 40)} for raw keys`);
  const context = contextOf(call, wire, isRawRead(request) ? 'raw-read' : 'other');
  const message = { type: 'kv-request', context, request } as const;
  const space = 'space' in request ? 'txn' : 'raw';
  checkSpace(call, wire, space, () => keysLookedUp(message));
  const answer = await send(call, message);
  assert(answer.type === 'kv-response', 'a raw request is answered as one');
  const { result } = answer;
  if (result.ok) return result.response as Extract<RawResponse, { type: Request['type'] }>;
  let { error } = result;
  // A write is refused as it is applied, by which time its keys are encoded.
  if (error.type === 'KeyNotInRegion' && isBlindWrite(request))
    error = { ...error, key: keyOfBound(error.key)?.key ?? error.key };
  throw regionRefusal(error, space, wire);
}

const pairsOnWire = (pairs: readonly RawPair[]) => pairs.map(([key, value]) => ({ key, value }));

async function scan(
  call: Call,
  asked: RawCall & { readonly keyOnly: boolean; readonly reverse: boolean },
  range: { readonly startKey: Bytes; readonly endKey: Bytes; readonly limit: number },
) {
  const { pairs } = await ask(call, asked, {
    type: 'raw-scan',
    startKey: boundOf(range.startKey),
    endKey: boundOf(range.endKey),
    limit: capped(range.limit),
    ...(asked.reverse && { reverse: true }),
    ...(asked.keyOnly && { keyOnly: true }),
  });
  // A client treats a short response as the end of the Region, and would skip the rest.
  if (pairs.length === SCAN_MAX && range.limit > SCAN_MAX)
    throw new Refusal(`A raw scan returns at most ${SCAN_MAX} pairs. Use a smaller limit.`);
  return pairsOnWire(pairs);
}

export const RAW_CALLS: Readonly<Record<string, Method>> = {
  RawGet: batchable('RawGet', 13, async (asked, call) => {
    const { value } = await ask(call, asked, { type: 'raw-get', key: keyOf(asked.key) });
    return { value, notFound: value === null };
  }),
  RawBatchGet: batchable('RawBatchGet', 14, async (asked, call) => {
    const { pairs } = await ask(call, asked, { type: 'raw-batch-get', keys: keysOf(asked.keys) });
    return { pairs: pairsOnWire(pairs) };
  }),
  RawPut: batchable('RawPut', 15, async (asked, call) => {
    await takeRoom(call, [asked]);
    await ask(call, asked, { type: 'raw-put', key: keyOf(asked.key), value: asked.value });
    return {};
  }),
  RawBatchPut: batchable('RawBatchPut', 16, async (asked, call) => {
    if (asked.ttls.some((ttl) => ttl !== 0)) throw lacks('the option ttls of RawBatchPutRequest');
    await takeRoom(call, asked.pairs);
    const pairs = [...new Map(asked.pairs.map(({ key, value }) => [keyOf(key), value]))];
    await ask(call, asked, { type: 'raw-batch-put', pairs });
    return {};
  }),
  RawDelete: batchable('RawDelete', 17, async (asked, call) => {
    await ask(call, asked, { type: 'raw-delete', key: keyOf(asked.key) });
    return {};
  }),
  RawBatchDelete: batchable('RawBatchDelete', 18, async (asked, call) => {
    await ask(call, asked, { type: 'raw-batch-delete', keys: keysOf(asked.keys) });
    return {};
  }),
  RawScan: batchable('RawScan', 19, async (asked, call) => ({
    kvs: await scan(call, asked, asked),
  })),
  RawDeleteRange: batchable('RawDeleteRange', 20, async (asked, call) => {
    await ask(call, asked, { type: 'raw-delete-range', ...edgesOf(asked) });
    return {};
  }),
  RawBatchScan: batchable('RawBatchScan', 21, async (asked, call) => {
    const { ranges, eachLimit: limit } = asked;
    checkRanges(call, ranges);
    const found = [];
    // As in TiKV, a range without an end stops where the next one starts.
    for (const [i, { startKey, endKey }] of ranges.entries()) {
      const range = { startKey, endKey: endKey || (ranges[i + 1]?.startKey ?? ''), limit };
      found.push(await scan(call, asked, range));
    }
    return { kvs: found.flat() };
  }),
  RawChecksum: method('RawChecksum', async (asked, call) => {
    checkRanges(call, asked.ranges);
    const sum = { checksum: 0n, totalKvs: 0, totalBytes: 0 };
    for (const range of asked.ranges) {
      const part = await ask(call, asked, { type: 'raw-checksum', ...edgesOf(range) });
      sum.checksum ^= BigInt(`0x${part.checksum}`);
      sum.totalKvs += part.totalKvs;
      sum.totalBytes += part.totalBytes;
    }
    return sum;
  }),
  RawCompareAndSwap: method('RawCAS', async (asked, call) => {
    await takeRoom(call, [asked]);
    const { succeeded, previous } = await ask(call, asked, {
      type: 'raw-cas',
      key: keyOf(asked.key),
      previous: asked.previousNotExist ? null : asked.previousValue,
      value: asked.value,
    });
    return { succeed: succeeded, previousNotExist: previous === null, previousValue: previous };
  }),
  // This deletes transactional keys, but like a raw write it bypasses locks and versions.
  KvDeleteRange: batchable('DeleteRange', 12, async (asked, call) => {
    await ask(call, asked, { type: 'raw-delete-range', ...edgesOf(asked), space: 'txn' });
    return {};
  }),
};
