// Tests the details of individual gRPC calls that TiKV's clients rely on.

import { afterEach, beforeEach, expect, test } from 'vitest';
import { crc64 } from '../../base/crc64.ts';
import type { StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import {
  replayProblem,
  testPlayground,
  type TestPlayground,
} from '../../testing/playground/test-playground.ts';
import { encodeBytes } from '../../tikv/kv/memcomparable.ts';
import { asOnlyField, type Decoded } from './wire/codec.ts';

let running: TestPlayground;

beforeEach(async () => {
  running = await testPlayground();
});

afterEach(async () => {
  await running.close();
  for (const { file, problem } of running.segments)
    expect([problem, await replayProblem(file)]).toEqual([null, null]);
});

test('a batch of answers carries the store’s health feedback', async () => {
  const { client } = running;
  const { address, context } = await client.route('raw', 'k');
  for (const command of [39, 255]) {
    const [answer] = await client.batch(address, [asOnlyField(command, Buffer.alloc(0))]);
    expect(answer?.healthFeedback).toMatchObject({ storeId: context.peer?.storeId, slowScore: 1 });
  }
});

test('a deadlock names the tag of each request that waits', async () => {
  const { client } = running;
  const first = await client.timestamp();
  const second = await client.timestamp();
  const route = await client.route('txn', 'a');
  const lock = (
    ts: number,
    key: string,
    tag: string,
  ): Promise<Decoded<'PessimisticLockResponse'>> =>
    client.store(route, 'PessimisticLock', {
      context: { ...route.context, resourceGroupTag: tag },
      mutations: [{ op: 'PessimisticLock', key }],
      primaryLock: ts === first ? 'a' : 'b',
      startVersion: ts,
      forUpdateTs: ts,
    });
  await lock(first, 'a', 'holds a');
  await lock(second, 'b', 'holds b');
  const answers = await Promise.all([lock(first, 'b', 'wants b'), lock(second, 'a', 'wants a')]);
  const chain = answers.flatMap(({ errors }) => errors[0]?.deadlock.waitChain ?? []);
  const tags = Object.fromEntries(chain.map((each) => [each.key, each.resourceGroupTag]));
  expect(tags).toEqual({ a: 'wants a', b: 'wants b' });
});

test('a batch get of no keys finds nothing', async () => {
  const { client } = running;
  const version = await client.timestamp();
  const answer = await client.store(await client.route('txn', 'a'), 'BatchGet', { version });
  expect([answer.error.abort, answer.pairs]).toEqual(['', []]);
});

const hoursAgo = (hours: number): bigint => BigInt(Date.now() - hours * 3_600_000) << 18n;

test('the GC safe point must not pass the transaction safe point', async () => {
  const { client } = running;
  for (const target of [hoursAgo(3), client.codec.outward(await client.timestamp())]) {
    const early = await client.pd('AdvanceGCSafePoint', { target });
    expect(early.header.error.message).toContain('AdvanceTxnSafePoint first');
    await client.pd('AdvanceTxnSafePoint', { target });
    expect((await client.pd('AdvanceGCSafePoint', { target })).newGcSafePoint).toBe(target);
  }
  expect(running.said).toEqual([expect.stringContaining('Refused AdvanceGCSafePoint')]);
});

test('safe points from before the playground started are returned unchanged', async () => {
  const { client } = running;
  const update = async (safePoint: bigint): Promise<bigint> =>
    (await client.pd('UpdateGCSafePoint', { safePoint })).newSafePoint;
  const hold = async (serviceId: string, safePoint: bigint): Promise<bigint> =>
    (await client.pd('UpdateServiceGCSafePoint', { serviceId, safePoint, ttl: 600 })).minSafePoint;
  const older = hoursAgo(4);
  const held = hoursAgo(3);
  expect([await update(101n), await update(older), await update(101n)]).toEqual([
    101n,
    older,
    older,
  ]);
  expect([await hold('late', older - 1n), await hold('backup', held)]).toEqual([older, older]);
  expect(await hold('gc_worker', hoursAgo(1))).toBe(held);
  const { gcState } = await client.pd('GetGCState', {});
  expect(gcState).toMatchObject({ txnSafePoint: held, gcSafePoint: older });
});

test('RawChecksum adds up its ranges', async () => {
  const { client } = running;
  const route = await client.route('raw', 'a');
  const pairs = ['a', 'b', 'c'].map((key) => ({ key, value: '\xff\0' }));
  await client.store(route, 'RawBatchPut', { pairs });
  const ranges = [{ endKey: 'b' }, { startKey: 'c' }];
  expect(await client.store(route, 'RawChecksum', { ranges })).toMatchObject({
    error: '',
    checksum: crc64('a\xff\0') ^ crc64('c\xff\0'),
    totalKvs: 2,
    totalBytes: 6,
  });
});

test('PD splits Regions at plain and encoded keys, and knows the new Regions when it responds', async () => {
  const { client } = running;
  const endsFrom = async (startKey: string): Promise<string[]> =>
    (await client.pd('ScanRegions', { startKey })).regionMetas.map(({ endKey }) => endKey);
  for (const splitKeys of [['m'], ['t', 'm', 'c', 'd'], [encodeBytes('f')]]) {
    const { finishedPercentage, regionsId } = await client.pd('SplitRegions', { splitKeys });
    expect([finishedPercentage, regionsId.length]).toEqual([100, splitKeys.length]);
  }
  await client.timestamp();
  expect(await endsFrom('a')).toEqual(['c', 'd', 'm', 't', '']);
  expect(await endsFrom(encodeBytes(''))).toEqual([encodeBytes('f'), '']);
});

test('a client that looks for PD’s microservices finds none, and is not refused', async () => {
  const { client, playground, said } = running;
  const get = ['/meta_storagepb.MetaStorage/Get', 'meta_storagepb.Get'] as const;
  const { kvs } = await client.call(playground.status().pd, get, { key: '/ms/', rangeEnd: '/ms0' });
  expect([kvs, said]).toEqual([[], []]);
});

/** Returns a route for a stale read from a follower of the key's Region. */
async function staleRoute(key: string): Promise<StoreRoute> {
  const { client } = running;
  const { region, leader } = await client.pd('GetRegion', { regionKey: encodeBytes(key) });
  const peer = region.peers.find(({ id }) => id !== leader.id)!;
  const { address } = (await client.pd('GetStore', { storeId: peer.storeId })).store;
  return {
    address,
    context: { regionId: region.id, regionEpoch: region.regionEpoch, peer, staleRead: true },
  };
}

/** Prewrites a key, and returns a timestamp from after the prewrite. */
async function prewriteKey(key: string, { tryOnePc }: { tryOnePc: boolean }): Promise<number> {
  const { client } = running;
  const startVersion = await client.timestamp();
  const prewrite = { mutations: [{ key, value: 'v' }], primaryLock: key, startVersion, tryOnePc };
  await client.store(await client.route('txn', key), 'Prewrite', prewrite);
  return client.timestamp();
}

test('a partitioned follower serves stale reads up to its safe-ts, and returns the safe-ts for later ones', async () => {
  const { client, playground } = running;
  const version = await prewriteKey('k', { tryOnePc: true });
  await playground.run('wait 3s');
  const route = await staleRoute('k');
  const { id: peerId, storeId } = route.context.peer!;
  const others = ['s1', 's2', 's3'].filter((store) => store !== `s${storeId}`);
  expect(await playground.run(`partition s${storeId}|${others.join()}`)).toMatchObject({
    ok: true,
  });
  await playground.run('wait 100ms');
  const found = { pairs: [{ key: 'k', value: 'v' }] };
  expect(await client.store(route, 'BatchGet', { keys: ['k'], version })).toMatchObject(found);
  expect(await client.store(route, 'Scan', { limit: 9, version })).toMatchObject(found);

  const { safeTs } = await client.store(route, 'StoreSafeTS', {}, 'GetStoreSafeTS');
  // Older clients set `replicaRead` as well as `staleRead`.
  const get = { key: 'k', context: { ...route.context, replicaRead: true } };
  expect((await client.store(route, 'Get', { ...get, version: safeTs })).value).toBe('v');
  const { regionError } = await client.store(route, 'Get', { ...get, version: safeTs + 1 });
  expect(regionError.dataIsNotReady).toEqual({ regionId: 1, peerId, safeTs });
});

test('a store’s safe-ts is the lowest in the given range', async () => {
  const { client, playground } = running;
  for (const line of ['split m --txn', 'wait 3s']) await playground.run(line);
  const afterLock = await prewriteKey('a', { tryOnePc: false });
  await playground.run('wait 3s');
  const route = await staleRoute('a');
  const safeTsFrom = async (startKey: string): Promise<number> =>
    (await client.store(route, 'StoreSafeTS', { keyRange: { startKey } }, 'GetStoreSafeTS')).safeTs;
  expect(await safeTsFrom('')).toBeLessThan(afterLock);
  expect(await safeTsFrom(encodeBytes('m'))).toBeGreaterThan(afterLock);
});

test('a stale read is refused without a timestamp, behind the safe point, and while it is switched off', async () => {
  const { client, playground } = running;
  const version = await client.timestamp();
  const route = await staleRoute('k');
  const refusalAt = async (ts: number): Promise<string> =>
    (await client.store(route, 'Get', { key: 'k', version: ts })).error.abort;
  expect((await client.store(route, 'RawGet', { key: 'k' })).error).toContain('stale_read');
  await client.pd('AdvanceTxnSafePoint', { target: client.codec.outward(version) });
  expect(await refusalAt(version - 1)).toContain('GC life time');
  await playground.run('config set resolved-ts.enable false');
  expect(await refusalAt(version)).toContain('config set resolved-ts.enable true');
});
