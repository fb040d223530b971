// Tests each field of the raw calls over gRPC.

import { beforeAll, beforeEach, expect, test } from 'vitest';
import { crc64 } from '../../base/crc64.ts';
import type { GrpcTestClient, StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import { testPlayground } from '../../testing/playground/test-playground.ts';
import type { Decoded, Encodable } from './wire/codec.ts';

let client: GrpcTestClient;
let route: StoreRoute;

beforeAll(async () => {
  const running = await testPlayground();
  client = running.client;
  route = await client.route('raw', 'a');
  return running.close;
});

beforeEach(async () => {
  const pairs = ['a', 'b', 'c', 'd', 'e'].map((key, i) => ({ key, value: `${i + 1}` }));
  await client.store(route, 'RawBatchPut', { pairs });
});

const listed = (pairs: readonly Decoded<'KvPair'>[]): string =>
  pairs.map(({ key, value }) => key + value).join(' ');

const scan = async (fields: Encodable<'RawScanRequest'> = {}): Promise<string> =>
  listed((await client.store(route, 'RawScan', { limit: 9, ...fields })).kvs);

test('a scan follows its bounds, limit and direction, and can leave out the values', async () => {
  expect(await scan({ startKey: 'b', endKey: 'd' })).toBe('b2 c3');
  expect(await scan({ startKey: 'b', limit: 3, keyOnly: true })).toBe('b c d');
  expect(await scan({ startKey: 'd', endKey: 'b', reverse: true })).toBe('c3 b2');
});

test('a batch scan limits each range, and ends an open one where the next starts', async () => {
  const ranges = [{ startKey: 'a' }, { startKey: 'b', endKey: 'c' }, { startKey: 'c' }];
  const { kvs } = await client.store(route, 'RawBatchScan', { ranges, eachLimit: 2 });
  expect(listed(kvs)).toBe('a1 b2 c3 d4');
});

test('reads distinguish an empty value from a missing key', async () => {
  await client.store(route, 'RawPut', { key: 'b', value: '', cf: 'default' });

  expect((await client.store(route, 'RawGet', { key: 'b' })).notFound).toBe(false);
  expect((await client.store(route, 'RawGet', { key: 'x' })).notFound).toBe(true);
  const { pairs } = await client.store(route, 'RawBatchGet', { keys: ['b', 'd', 'x'] });
  expect(listed(pairs)).toBe('b d4');
  const swap = { key: 'b', value: '2', previousValue: '' };
  expect(await client.store(route, 'RawCAS', swap, 'RawCompareAndSwap')).toMatchObject({
    succeed: true,
    previousNotExist: false,
  });
});

test('each delete removes only the raw keys that it names', async () => {
  await client.store(route, 'RawDeleteRange', { startKey: 'b', endKey: 'c' });
  expect(await scan()).toBe('a1 c3 d4 e5');

  await client.store(route, 'RawDelete', { key: 'd' });
  expect(await scan()).toBe('a1 c3 e5');

  await client.store(route, 'RawBatchDelete', { keys: ['a', 'e'] });
  expect(await scan()).toBe('c3');
});

test('a checksum combines its ranges', async () => {
  const ranges = [{ endKey: 'b' }, { startKey: 'd' }];
  expect(await client.store(route, 'RawChecksum', { ranges })).toMatchObject({
    checksum: crc64('a1') ^ crc64('d4') ^ crc64('e5'),
    totalKvs: 3,
    totalBytes: 6,
  });
});

test.each<[string, Encodable<'RawBatchPutRequest'>]>([
  ['ttls', { ttls: [5] }],
  ['column family lock', { cf: 'lock' }],
  ['stale_read', { context: { staleRead: true } }],
  ['keyspaces', { context: { keyspaceName: 'mine' } }],
])('a write with %s is rejected with an error that names it', async (name, fields) => {
  const pairs = [{ key: 'a', value: '9' }];
  expect((await client.store(route, 'RawBatchPut', { pairs, ...fields })).error).toContain(name);
});

test('a key may have 8,192 bytes', async () => {
  const get = (length: number) => client.store(route, 'RawGet', { key: 'k'.repeat(length) });
  expect((await get(8192)).error).toBe('');
  expect((await get(8193)).error).toContain('KeyTooLarge');
});
