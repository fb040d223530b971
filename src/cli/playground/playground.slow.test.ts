// Tests the playground as a client sees it over gRPC. The official clients are tested by `.ci/run`.

// @ci
import { once } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import type { GrpcTestClient, StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import {
  replayProblem,
  testPlayground,
  type TestPlayground,
} from '../../testing/playground/test-playground.ts';
import { encodeBytes } from '../../tikv/kv/memcomparable.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import { asOnlyField, onlyField } from './wire/codec.ts';

let running: TestPlayground;

const start = async (options?: Parameters<typeof testPlayground>[0]) =>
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

async function prewrite(client: GrpcTestClient, key: string, value: string) {
  const startVersion = await client.timestamp();
  const route = await client.route('txn', key);
  const request = { mutations: [{ key, value }], primaryLock: key, startVersion, lockTtl: 60_000 };
  expect((await client.store(route, 'Prewrite', request)).errors).toEqual([]);
  return { route, startVersion };
}

async function commit(client: GrpcTestClient, key: string, value: string): Promise<number> {
  const { route, startVersion } = await prewrite(client, key, value);
  const commitVersion = await client.timestamp();
  const answer = await client.store(route, 'Commit', { keys: [key], startVersion, commitVersion });
  expect(answer.commitVersion).toBe(commitVersion);
  return commitVersion;
}

test('a compare-and-swap says whether the key had a value', async () => {
  const { client } = await start();
  const route = await client.route('raw', 'k');
  const create = (value: string) =>
    client.store(route, 'RawCAS', { key: 'k', value, previousNotExist: true }, 'RawCompareAndSwap');
  expect(await create('1')).toMatchObject({ succeed: true, previousNotExist: true });
  expect(await create('2')).toMatchObject({
    succeed: false,
    previousNotExist: false,
    previousValue: '1',
  });
});

test('raw and transactional clients share a port, and each sees only its own keys and Regions', async () => {
  const { client, playground } = await start();
  await client.store(await client.route('raw', 'k'), 'RawPut', { key: 'k', value: 'raw\xff' });
  const version = await commit(client, 'k', 'txn');
  const { timestamp } = await client.pd('Tso', { count: 1 });
  expect(timestamp.physical).toBeLessThanOrEqual(Date.now());
  expect(timestamp.physical).toBeGreaterThan(Date.now() - 60_000);

  const stale = await client.route('txn', 'k');
  for (const [space, key] of [
    ['raw', 'm'],
    ['txn', 'f'],
  ] as const) {
    const split = {
      type: 'split-region',
      region: null,
      policy: 'usekey',
      keys: [key],
      space,
    } as const;
    const regions = () => Object.keys(playground.lab.world.pd.regions).length;
    const before = regions();
    await playground.give({ type: 'pd', request: split });
    await eventually(() => expect(regions()).toBe(before + 1));
  }
  const bounds = async (startKey: string) =>
    (await client.pd('ScanRegions', { startKey })).regionMetas.map(({ endKey }) => endKey);
  expect(await bounds('a')).toEqual(['m', '']);
  expect(await bounds(encodeBytes(''))).toEqual([encodeBytes('f'), '']);
  const { regionError } = await client.store(stale, 'Get', { key: 'k', version });
  expect(regionError.epochNotMatch.currentRegions, regionError.message).toHaveLength(2);

  const z = encodeBytes('z');
  const a = encodeBytes('a');
  const previous = await client.pd('GetRegion', { regionKey: z }, 'GetPrevRegion');
  expect(previous.region).toMatchObject({ startKey: '', endKey: encodeBytes('f') });
  const query = await client.pd('QueryRegion', { keys: [a], prevKeys: [z, a] });
  expect([query.keyIdMap, query.prevKeyIdMap]).toEqual([
    [previous.region.id],
    [previous.region.id, 0],
  ]);
  const ranges = [{ startKey: a, endKey: encodeBytes('b') }, { startKey: encodeBytes('c') }];
  expect(
    (await client.pd('BatchScanRegions', { ranges, containAllKeyRange: true })).regions,
  ).toHaveLength(2);

  // After reconnecting, a transactional client looks up a Region before it requests a timestamp.
  client.close();
  const route = await client.route('txn', 'k');
  expect((await client.store(route, 'Get', { key: 'k', version })).value).toBe('txn');
  expect((await client.store(route, 'Get', { key: 'k', version: version - 1 })).notFound).toBe(
    true,
  );
  expect((await client.store(await client.route('raw', 'k'), 'RawGet', { key: 'k' })).value).toBe(
    'raw\xff',
  );

  // A raw key that looks encoded is misrouted once, and then routed correctly.
  client.close();
  const put = async () =>
    (await client.store(await client.route('raw', a), 'RawPut', { key: a, value: '1' })).regionError
      .message;
  expect([await put(), await put()]).toEqual(['KeyNotInRegion', '']);
});

test('unsupported or malformed requests are rejected with a specific reason, and the next call works', async () => {
  const { client, playground, said } = await start();
  const route = await client.route('raw', 'k');
  const version = await client.timestamp();
  const commands = playground.lab.conductor.commands.length;
  const put = async (more: object, tail: number[] = []) => {
    const encoded = client.codec.encode('RawPutRequest', {
      ...route,
      key: 'k',
      value: 'v',
      ...more,
    });
    const bytes = Buffer.concat([encoded, Buffer.from(tail)]);
    return client.codec.decode(
      'RawPutResponse',
      await client.bytes(route.address, '/tikvpb.Tikv/RawPut', bytes),
    ).error;
  };
  expect(await put({}, [5 << 3, 9])).toContain('the option ttl');
  expect(await put({}, [15 << 3, 1])).toContain('field 15 of RawPutRequest');
  expect(await put({ cf: 'write' })).toContain('the column family write');
  expect(await put({ context: { apiVersion: 'V2' } })).toContain('API V2');
  expect(await put({ key: 'k'.repeat(9000) })).toContain('KeyTooLarge');
  await expect(put({}, [0xff])).rejects.toThrow('not a valid RawPutRequest');
  expect(
    String(await client.bytes(route.address, '/tikvpb.Tikv/Coprocessor', Buffer.alloc(0))),
  ).toContain('the call Coprocessor');
  const future = await client.store(route, 'Get', {
    key: 'k',
    version: version + composeTs(3_600_000, 0),
  });
  expect(future.error.abort).toContain('ahead of PD');
  const ahead = { version: version + composeTs(3_600_000, 0) };
  for (const { pairs } of [
    await client.store(route, 'BatchGet', { keys: ['k'], ...ahead }),
    await client.store(route, 'Scan', { limit: 1, ...ahead }),
  ])
    expect(pairs[0]?.error.abort, 'Rust and Python look only at the pairs').toContain(
      'ahead of PD',
    );
  expect(said).toContain('Refused RawPut. Loom does not support the option ttl of RawPutRequest.');

  await client.pd('GetMembers', {});
  await client.pd('GetGCState', {});
  await client.store(route, 'StoreSafeTS', {}, 'GetStoreSafeTS');
  expect(
    playground.lab.conductor.commands,
    'refusals and background calls are not recorded',
  ).toHaveLength(commands);

  const stream = client.batches(route.address).on('error', () => undefined);
  const requests = ['lock', ''].map((cf) =>
    asOnlyField(15, client.codec.encode('RawPutRequest', { ...route, key: 'k', value: 'v', cf })),
  );
  const errors = new Map<bigint, string>();
  stream.on('data', (bytes: Buffer) => {
    const { responses, requestIds } = client.codec.decode('tikvpb.BatchCommandsResponse', bytes);
    for (const [i, each] of responses.entries())
      errors.set(
        requestIds[i]!,
        client.codec.decode('RawPutResponse', onlyField(each)!.bytes).error,
      );
  });
  stream.end(
    client.codec.encode('tikvpb.BatchCommandsRequest', {
      requests,
      requestIds: [2n ** 64n - 1n, 7n],
    }),
  );
  await once(stream, 'end');
  expect([errors.get(2n ** 64n - 1n), errors.get(7n)]).toEqual([
    expect.stringContaining('lock'),
    '',
  ]);
});

test('a dead store closes its port, an isolated store does not respond, and a new store gets a port', async () => {
  const { client, playground } = await start({ settings: { 'pd.members': 3 } });
  const { members, leader } = await client.pd('GetMembers', {});
  const pd = leader.clientUrls[0]!.replace('http://', '');
  const follower = members
    .find(({ name }) => name !== leader.name)!
    .clientUrls[0]!.replace('http://', '');
  await expect(client.call(follower, ['/pdpb.PD/Tso', 'Tso'], { count: 1 })).rejects.toThrow(
    'not leader',
  );
  const addressOf = async (storeId: number) =>
    (await client.call(pd, ['/pdpb.PD/GetStore', 'GetStore'], { storeId })).store.address;
  const health = (address: string, ms?: number) =>
    client.bytes(address, '/grpc.health.v1.Health/Check', Buffer.alloc(0), ms);
  const address = await addressOf(2);
  await run('kill s2');
  await expect(health(address)).rejects.toThrow('ECONNREFUSED');
  await run('restart s2');
  client.close();
  await health(address);
  await run('isolate s2');
  await expect(health(address, 200)).rejects.toThrow('DEADLINE_EXCEEDED');
  const waiting = health(address);
  await run('heal');
  await waiting;
  await run('join s4');
  await eventually(async () => health(await addressOf(4)));
  expect(playground.status().programs).toBe(1);
});

test('a rollover is invisible to a program, and locks and faults carry over', async () => {
  const { client, playground, segments } = await start({ segmentSize: 4000 });
  const { route, startVersion } = await prewrite(client, 'held', 'later');
  const follower = `s${((route.context.peer?.storeId ?? 0) % 3) + 1}`;
  await run(`kill ${follower}`);
  const keys = Array.from({ length: 12 }, (_, i) => `k${i}`);
  for (const value of ['1', '2', '3', '4', '5']) {
    const answers = await Promise.all(
      keys.map((key) => client.store(route, 'RawPut', { key, value })),
    );
    expect(answers.map(({ regionError }) => regionError.message).join('')).toBe('');
  }
  expect(segments.length).toBeGreaterThanOrEqual(2);
  expect(playground.lab.conductor.nodes.get(follower)).toBe('down');
  const { pairs } = await client.store(route, 'RawBatchGet', { keys });
  expect(pairs.map(({ value }) => value).join('')).toBe('5'.repeat(12));
  const commitVersion = await client.timestamp();
  await client.store(route, 'Commit', { keys: ['held'], startVersion, commitVersion });
  expect((await client.store(route, 'Get', { key: 'held', version: 'max' })).value).toBe('later');
});

test('old versions are collected, and a program that dies in mid-commit is reported', async () => {
  const { client, said } = await start({ gcLifeTime: 5_000_000 });
  const version = await commit(client, 'k', 'old');
  await commit(client, 'k', 'new');
  const { route } = await prewrite(client, 'left', 'behind');
  client.close();
  await eventually(() => expect(said.join()).toContain('held 1 lock'));
  await run('wait 12s');
  const info = async (key: string) => (await client.store(route, 'MvccGetByKey', { key })).info;
  await eventually(async () =>
    expect((await info('k')).writes.map(({ shortValue }) => shortValue)).toEqual(['new']),
  );
  expect((await info('left')).lock.startTs).toBe(0);
  const { commands } = running.playground.lab.conductor.recording();
  expect(commands.find(({ command }) => command.type === 'request')).toMatchObject({
    command: { request: { type: 'gc' } },
    mark: { role: 'setup' },
  });
  expect((await client.store(route, 'Get', { key: 'k', version })).error.abort).toContain(
    'GC life time',
  );
  const key = '/tidb/store/gcworker/saved_safe_point';
  const { kvs } = await client.call(
    running.playground.status().pd,
    ['/etcdserverpb.KV/Range', 'Range'],
    { key },
  );
  expect(BigInt(kvs[0]!.value)).toBeGreaterThan(client.codec.outward(version));
});

test('a fair lock request that fails reports the failure in its result', async () => {
  const { client } = await start();
  const { route } = await prewrite(client, 'k', 'held');
  const startVersion = await client.timestamp();
  const { results, errors } = await client.store(route, 'PessimisticLock', {
    mutations: [{ op: 'PessimisticLock', key: 'k' }],
    primaryLock: 'k',
    startVersion,
    forUpdateTs: startVersion,
    waitTimeout: -1,
    wakeUpMode: 'WakeUpModeForceLock',
  });
  expect([results[0]?.type, errors[0]?.locked.key]).toEqual(['LockResultFailed', 'k']);
});

test('a program splits a Region at its keys, and has PD scatter the parts', async () => {
  const { client } = await start();
  const split = (route: StoreRoute, splitKeys: string[]) =>
    client.store(route, 'SplitRegion', { splitKeys }, 'SplitRegion');
  await client.timestamp();
  const route = await client.route('txn', 'a');
  expect((await split(route, [''])).regionError.message).toContain('no valid key');
  const { regions } = await split(route, ['t', 'f', 't']);
  expect(regions.map(({ endKey }) => endKey)).toEqual([encodeBytes('f'), encodeBytes('t'), '']);
  expect((await split(route, ['u'])).regionError.message).toBe('EpochNotMatch');

  const regionsId = regions.map(({ id }) => id);
  expect((await client.pd('ScatterRegion', { regionsId })).finishedPercentage).toBe(100);
  const operators = regionsId.map((regionId) => client.pd('GetOperator', { regionId }));
  expect((await Promise.all(operators)).map(({ desc }) => desc)).toContain('scatter-region');
});

test('a service safe point keeps old versions until it is removed', async () => {
  const { client, playground } = await start({ gcLifeTime: 30_000_000 });
  const hold = (serviceId: string, safePoint: number, ttl: number) =>
    client.pd('UpdateServiceGCSafePoint', {
      serviceId,
      safePoint: client.codec.outward(safePoint),
      ttl,
    });
  const version = await commit(client, 'k', 'old');
  await hold('backup', version, 600);
  const newer = await commit(client, 'k', 'new');
  expect(await hold('gc_worker', newer, 600)).toMatchObject({
    serviceId: 'backup',
    minSafePoint: client.codec.outward(version),
  });
  expect((await hold('late', version - 1, 600)).minSafePoint).toBe(client.codec.outward(version));
  await run('wait 40s');
  const collection = { type: 'request', client: 'c1', request: { type: 'gc', safePoint: version } };
  await eventually(() =>
    expect(playground.lab.conductor.commands.map(({ command }) => command)).toContainEqual(
      collection,
    ),
  );
  await hold('backup', 0, 0);
  expect((await hold('gc_worker', newer, 600)).minSafePoint).toBe(client.codec.outward(newer));
});

test('a range that only one store has destroyed breaks no invariant, even after a rollover', async () => {
  const { client, segments } = await start({ segmentSize: 4000 });
  await commit(client, 'k', 'gone');
  const route = await client.route('txn', 'k');
  await client.store(route, 'RawPut', { key: 'k', value: 'stays' });
  const destroy = ['/tikvpb.Tikv/UnsafeDestroyRange', 'UnsafeDestroyRange'] as const;
  expect((await client.call(route.address, destroy, {})).error).toBe('');
  while (segments.length < 2) await commit(client, 'other', 'v');
  expect((await client.store(route, 'Get', { key: 'k', version: 'max' })).notFound).toBe(true);
  expect((await client.store(route, 'RawGet', { key: 'k' })).value).toBe('stays');
});
