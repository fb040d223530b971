// Tests that the playground's HTTP API agrees with what the same client sees over gRPC.

import { once } from 'node:events';
import { request, type IncomingMessage, type RequestOptions } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { hex } from '../../lab/pd-ctl/pd-json.ts';
import {
  replayProblem,
  testPlayground,
  type TestPlayground,
} from '../../testing/playground/test-playground.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { encodeBytes } from '../../tikv/kv/memcomparable.ts';

let running: TestPlayground;

const start = async (options?: Parameters<typeof testPlayground>[0]): Promise<TestPlayground> =>
  (running = await testPlayground(options));
const eventually = <T>(work: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(work, { timeout: 40_000, interval: 50 });

afterEach(async () => {
  await running.close();
  for (const { file, problem } of running.segments)
    expect([problem, await replayProblem(file)]).toEqual([null, null]);
});

async function run(line: string): Promise<void> {
  expect(await running.playground.run(line)).toMatchObject({ ok: true });
}

async function get(
  url: string,
  options: RequestOptions = {},
): Promise<{ status: number | undefined; body: string }> {
  const sent = request(url, { agent: false, ...options }).end();
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return { status: response.statusCode, body: await text(response) };
}

const api = (path: string): string => `http://${running.playground.status().pd}/pd/api/v1/${path}`;
const json = async (url: string): Promise<unknown> => JSON.parse((await get(url)).body);
const minResolvedTs = async (query = ''): Promise<bigint> =>
  BigInt(/"min_resolved_ts": (\d+)/.exec((await get(api(`min-resolved-ts${query}`))).body)![1]!);

test('each store has a status address, which closes and reopens with it', async () => {
  const { client } = await start();
  await run('join s4');
  await eventually(async () => expect(await json(api('stores'))).toMatchObject({ count: 4 }));
  const { address, statusAddress } = (await client.pd('GetStore', { storeId: 4 })).store;
  await eventually(async () =>
    expect(await json(api('store/4'))).toMatchObject({
      store: { id: 4, address, status_address: statusAddress, state_name: 'Up', node_state: 1 },
      status: { capacity: '64GiB' },
    }),
  );
  expect(await json(api('stores?state=1&state=2'))).toEqual({ count: 0, stores: [] });
  expect(await json(`http://${statusAddress}/config`)).toMatchObject({
    server: { addr: address },
    storage: { 'api-version': 1 },
    raftstore: { 'raft-base-tick-interval': '100ms', 'pd-heartbeat-tick-interval': '2s' },
    coprocessor: { 'region-max-size': '768KiB', 'region-max-keys': 6144 },
  });
  expect((await get(`http://${address}/config`)).body).toContain(statusAddress);
  await run('kill s4');
  await expect(get(`http://${statusAddress}/status`)).rejects.toThrow('ECONNREFUSED');
  await run('restart s4');
  expect(await get(`http://${statusAddress}/status`)).toEqual({ status: 200, body: '' });
});

test('Regions have the ids and bounds that each kind of program gets over gRPC', async () => {
  const { client } = await start();
  await client.timestamp();
  for (const [i, line] of ['split m', 'split f --txn'].entries()) {
    await run(line);
    await eventually(async () =>
      expect(await json(api('regions'))).toMatchObject({ count: i + 2 }),
    );
    await eventually(async () => expect(await json(api('operators'))).toEqual([]));
  }
  expect(await json(api('regions'))).toMatchObject({
    regions: [{ end_key: '6D' }, { end_key: hex(encodeBytes('f')) }, { end_key: '' }],
  });
  expect(await json(api('regions?space=raw'))).toMatchObject({
    regions: [{ end_key: '6D' }, { end_key: '' }],
  });
  const keys = { raw: ['a/b', 'z\xff'], txn: [encodeBytes('a'), encodeBytes('z')] };
  for (const space of ['raw', 'txn'] as const)
    for (const regionKey of keys[space]) {
      const { region } = await client.pd('GetRegion', { regionKey });
      const same = { id: region.id, start_key: hex(region.startKey), end_key: hex(region.endKey) };
      const escaped = hex(regionKey).replace(/../g, '%$&');
      expect(await json(api(`region/key/${escaped}`))).toMatchObject(same);
      expect(await json(api(`region/key/${hex(regionKey)}?format=hex`))).toMatchObject(same);
      expect(await json(api(`region/id/${region.id}?space=${space}`))).toMatchObject(same);
    }
});

test('every PD member answers on behalf of the leader, or reports that there is no leader', async () => {
  const { client } = await start({ settings: { 'pd.members': 3 } });
  const { header, members, leader } = await client.pd('GetMembers', {});
  const [first, second] = members.filter(({ name }) => name !== leader.name);
  const follower = `${first!.clientUrls[0]}/pd/api/v1`;
  expect(await json(`${follower}/members`)).toMatchObject({
    header: { cluster_id: header.clusterId },
    members: members.map((each) => ({ member_id: each.memberId, client_urls: each.clientUrls })),
  });
  expect(await json(`${follower}/leader`)).toMatchObject({ name: leader.name });
  expect(await json(`${follower}/version`)).toEqual({ version: 'v8.5.0' });
  expect(await json(`${follower}/config`)).toMatchObject({
    replication: { 'max-replicas': 3 },
    schedule: { 'enable-make-up-replica': 'true' },
  });
  await run(`kill ${second!.name}`);
  expect(await json(`${follower}/health`)).toMatchObject(
    members.map((each) => ({ health: each !== second })),
  );
  await run(`kill ${leader.name}`);
  expect((await get(`${follower}/stores`)).status).toBe(503);
});

test('no transaction commits at or before the resolved timestamp', async () => {
  const { client } = await start();
  const outward = (ts: number): bigint => client.codec.outward(ts);
  const route = await client.route('txn', 'k');
  const late = await client.timestamp();
  const startVersion = await client.timestamp();
  const prewrite = { mutations: [{ key: 'k', value: 'v' }], primaryLock: 'k', lockTtl: 60_000 };
  await client.store(route, 'Prewrite', { ...prewrite, startVersion });
  const commitVersion = await client.timestamp();
  await run('wait 3s');
  expect(await minResolvedTs()).toBeGreaterThanOrEqual(outward(startVersion));
  expect(await minResolvedTs()).toBeLessThan(outward(commitVersion));
  await client.store(route, 'Commit', { keys: ['k'], startVersion, commitVersion });
  await eventually(async () =>
    expect(await minResolvedTs()).toBeGreaterThan(outward(commitVersion)),
  );

  const leader = route.context.peer!.storeId!;
  const promised = await minResolvedTs(`?scope=${leader},99`);
  const { onePcCommitTs } = await client.store(route, 'Prewrite', {
    mutations: [{ key: 'l', value: 'v' }],
    primaryLock: 'l',
    startVersion: late,
    tryOnePc: true,
  });
  expect(outward(onePcCommitTs)).toBeGreaterThan(promised);
  expect(await minResolvedTs('?scope=99')).toBe(2n ** 64n - 1n);
  expect(await json(api('min-resolved-ts?scope=cluster'))).toHaveProperty(
    'stores_min_resolved_ts.3',
  );

  for (const store of ['s1', 's2', 's3']) await run(`isolate ${store}`);
  const cutAt = outward(await client.timestamp());
  const { live } = running.playground;
  const nextRound = live.now + 1_000_000;
  await eventually(() => expect(live.now).toBeGreaterThan(nextRound));
  expect(await minResolvedTs()).toBeLessThan(cutAt);
  expect(await minResolvedTs()).toBeGreaterThanOrEqual(promised);
});

test.each([1, 2, 3, NEWEST_EDITION])(
  'in edition %i, the resolved timestamp outlasts a rollover and a restart of PD',
  async (edition) => {
    const { client, segments } = await start({ edition, segmentSize: 2000 });
    const route = await client.route('raw', 'k');
    const rollOver = async (): Promise<void> => {
      await client.store(route, 'RawPut', { key: 'k', value: 'v'.repeat(3000) });
      await eventually(() => expect(segments).toHaveLength(1));
      await run('wait 1ms');
    };
    const restartPd = async (): Promise<void> => {
      for (const line of ['kill pd1', 'restart pd1', 'wait 100ms']) await run(line);
    };
    for (const interrupt of [rollOver, restartPd]) {
      const before = await minResolvedTs();
      expect(before).toBeGreaterThan(0n);
      await interrupt();
      for (const query of ['', '?scope=1,2,3'])
        expect(await minResolvedTs(query)).toBeGreaterThanOrEqual(before);
      const now = client.codec.outward(await client.timestamp());
      await run('wait 5s');
      expect(await minResolvedTs()).toBeGreaterThan(now);
    }
  },
);

test('a lock holds back the resolved timestamp only of the stores with its Region', async () => {
  const { client } = await start({
    settings: { 'replication.max-replicas': 1, 'schedule.region-schedule-limit': 0 },
  });
  for (const line of ['wait 10s', 'split m --txn', 'join s4', 'wait 3s']) await run(line);
  // Request a timestamp, so that PD treats this client as transactional.
  await client.timestamp();
  const { regionId, peer } = (await client.route('txn', 'z')).context;
  await run(`operator add transfer-peer ${regionId} ${peer!.storeId} 4`);
  await run('wait 10s');
  const route = await client.route('txn', 'k');
  const startVersion = await client.timestamp();
  await client.store(route, 'Prewrite', {
    mutations: [{ key: 'k' }],
    primaryLock: 'k',
    startVersion,
  });
  const later = client.codec.outward(await client.timestamp());
  await run('wait 3s');
  expect(await minResolvedTs('?scope=1,2,3,4')).toBeLessThan(later);
  expect(await minResolvedTs('?scope=4')).toBeGreaterThan(later);
  expect(await minResolvedTs('?scope=4')).toBeLessThan(
    client.codec.outward(await client.timestamp()),
  );
});

test('a wrong request gets a clear answer, and a refusal is printed once', async () => {
  const { said } = await start();
  expect(await get(api('store/9'))).toEqual({
    status: 404,
    body: '"[PD:core:ErrStoreNotFound]store 9 not found"\n',
  });
  expect((await get(api('region/id/9'))).status).toBe(404);
  expect((await get(api('schedulers'))).status).toBe(404);
  expect((await get(api('schedulers'))).body).toContain('region/key/KEY');
  expect(said).toEqual([expect.stringContaining('Refused GET /pd/api/v1/schedulers.')]);
  expect((await get(api('store/1'), { method: 'DELETE' })).status).toBe(405);
  expect((await get(api('stores'), { headers: { host: 'other.example' } })).status).toBe(403);
  for (const path of [
    'store/x',
    'region/id/0',
    'region/key/a%',
    'region/key/6?format=hex',
    'stores?state=up',
    'operators?object=1',
    'min-resolved-ts?scope=1,',
  ])
    expect([path, (await get(api(path))).status]).toEqual([path, 400]);
});

test('a request may arrive in pieces, and its connection does not count as a program', async () => {
  const { playground } = await start();
  const { hostname, port } = new URL(api(''));
  const socket = connect({ host: hostname, port: Number(port), noDelay: true });
  for (let turn = 0; turn < 2; turn++) {
    socket.write('G');
    await sleep(10);
    socket.write('ET /pd/api/v1/version HTTP/1.1\r\nHost: localhost\r\n\r\n');
    expect(String(await once(socket, 'data'))).toContain('200 OK');
  }
  expect(playground.status().programs).toBe(0);
  socket.destroy();
});
