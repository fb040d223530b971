// Tests PD's responses over gRPC and HTTP, in a cluster whose raw keys are split at f and m.

import { beforeAll, expect, test } from 'vitest';
import type { GrpcTestClient } from '../../testing/playground/grpc-test-client.ts';
import { testPlayground } from '../../testing/playground/test-playground.ts';
import type { Decoded } from './wire/codec.ts';

let client: GrpcTestClient;
let api: string;

beforeAll(async () => {
  const running = await testPlayground();
  client = running.client;
  api = `http://${running.playground.status().pd}/pd/api/v1/`;
  await client.pd('SplitRegions', { splitKeys: ['f', 'm'] });
  return running.close;
});

const json = async (url: string): Promise<unknown> => (await fetch(url)).json();
const rangeOf = ({ region }: Decoded<'pdpb.Region'>): string =>
  `${region.startKey}-${region.endKey}`;
const idAt = async (regionKey: string): Promise<number> =>
  (await client.pd('GetRegion', { regionKey })).region.id;

test('a Region is found by its key, its id or its successor', async () => {
  const first = await idAt('e');
  const middle = await idAt('f');
  const last = await idAt('m');

  expect(rangeOf(await client.pd('GetRegion', { regionKey: 'x' }, 'GetPrevRegion'))).toBe('f-m');
  const found = await client.pd('QueryRegion', {
    keys: ['x'],
    prevKeys: ['g', 'a'],
    ids: [middle],
  });
  expect(found).toMatchObject({ keyIdMap: [last], prevKeyIdMap: [first, 0] });
  expect(found.regionsById.map(({ value }) => rangeOf(value))).toEqual(['m-', '-f', 'f-m']);
  expect(await json(`${api}region/id/${middle}`)).toMatchObject({ start_key: '66', end_key: '6D' });
});

test('scans of Regions stop at their end or their limit', async () => {
  const ranges = [{ startKey: 'a', endKey: 'b' }, { startKey: 'g' }];
  const answers = [
    await client.pd('ScanRegions', { startKey: 'a', endKey: 'm' }),
    await client.pd('ScanRegions', { startKey: 'g', limit: 1 }),
    await client.pd('BatchScanRegions', { ranges }),
    await client.pd('BatchScanRegions', { ranges, limit: 2 }),
  ];
  const found = answers.map(({ regions }) => regions.map(rangeOf).join(' '));
  expect(found).toEqual(['-f f-m', 'f-m', '-f f-m m-', '-f f-m']);
});

test('a store has the same addresses over gRPC and HTTP', async () => {
  expect((await client.pd('IsBootstrapped', {})).bootstrapped).toBe(true);
  const { stores } = await client.pd('GetAllStores', { excludeTombstoneStores: true });
  expect(stores).toMatchObject([1, 2, 3].map((id) => ({ id, state: 'Up', nodeState: 'Serving' })));

  const { address, statusAddress } = stores[1]!;
  expect(await json(`${api}store/2`)).toMatchObject({
    store: { address, status_address: statusAddress, node_state: 1 },
  });
  expect(await json(`http://${statusAddress}/config`)).toMatchObject({
    server: { addr: address, 'status-addr': statusAddress },
    raftstore: { 'raft-base-tick-interval': '100ms', 'pd-heartbeat-tick-interval': '2s' },
    coprocessor: { 'region-max-size': '768KiB', 'region-max-keys': 6144 },
  });
});

test.each<[string, object]>([
  ['stores', { count: 3 }],
  ['stores?state=1&state=2', { count: 0 }],
  ['regions', { count: 3 }],
  ['regions?space=txn', { count: 1 }],
  ['region/key/%66', { start_key: '66' }],
  ['region/key/6D?format=hex', { start_key: '6D' }],
  ['region/key/6D', { end_key: '66' }],
  ['members', { members: [{ member_id: 1 }] }],
  ['leader', { member_id: 1 }],
  ['health', [{ health: true }]],
  ['version', { version: 'v8.5.0' }],
  ['config', { replication: { 'max-replicas': 3 } }],
  ['min-resolved-ts', { stores_min_resolved_ts: null }],
  ['min-resolved-ts?scope=cluster', { stores_min_resolved_ts: { 3: expect.any(Number) } }],
  ['min-resolved-ts?scope=9', { min_resolved_ts: 2 ** 64 }],
])('GET %s has %j', async (path, fields) => {
  expect(await json(api + path)).toMatchObject(fields);
});

test.each([
  ['GET', 'operators?kind=merge', 200],
  ['GET', 'stores?state=3', 400],
  ['GET', 'store/9', 404],
  ['GET', 'region/id/0', 400],
  ['GET', 'region/id/999', 404],
  ['GET', 'nothing', 404],
  ['POST', 'stores', 405],
])('%s %s answers %i', async (method, path, status) => {
  expect((await fetch(api + path, { method })).status).toBe(status);
});

test('safe points only increase, and the GC safe point cannot pass the transaction safe point', async () => {
  expect((await client.pd('UpdateGCSafePoint', { safePoint: 100n })).newSafePoint).toBe(100n);
  expect((await client.pd('UpdateGCSafePoint', { safePoint: 50n })).newSafePoint).toBe(100n);

  const txn = await client.pd('AdvanceTxnSafePoint', { target: 300n });
  expect(txn).toMatchObject({ oldTxnSafePoint: 100n, newTxnSafePoint: 300n });
  expect((await client.pd('GetGCSafePoint', {})).safePoint).toBe(100n);
  const { gcState } = await client.pd('GetGCState', {});
  expect(gcState).toMatchObject({ txnSafePoint: 300n, gcSafePoint: 100n });

  const past = await client.pd('AdvanceGCSafePoint', { target: 301n });
  expect(past.header.error.message).toContain('ErrGCSafePointExceedsTxnSafePoint');
  const gc = await client.pd('AdvanceGCSafePoint', { target: 300n });
  expect(gc).toMatchObject({ oldGcSafePoint: 100n, newGcSafePoint: 300n });
});
