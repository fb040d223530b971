// Tests each field of the transactional calls. The tests share a playground, so each uses its own keys.

import { beforeAll, expect, test } from 'vitest';
import type { GrpcTestClient, StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import { testPlayground } from '../../testing/playground/test-playground.ts';
import type { Encodable } from './wire/codec.ts';

const TTL = 600_000;

let client: GrpcTestClient;
let route: StoreRoute;

beforeAll(async () => {
  const running = await testPlayground();
  client = running.client;
  route = await client.route('txn', 'a');
  return running.close;
});

/** Prewrites these keys, with the first as the primary. Each value is its key in uppercase. */
async function prewrite(keys: string[], fields: Encodable<'PrewriteRequest'> = {}) {
  const startVersion = await client.timestamp();
  const mutations = keys.map((key) => ({ key, value: key.toUpperCase() }));
  const request = { mutations, primaryLock: keys[0]!, startVersion, lockTtl: TTL, ...fields };
  return { startVersion, ...(await client.store(route, 'Prewrite', request)) };
}

async function commit(keys: string[]) {
  const { startVersion } = await prewrite(keys);
  const commitVersion = await client.timestamp();
  const answer = await client.store(route, 'Commit', { keys, startVersion, commitVersion });
  expect(answer.commitVersion).toBe(commitVersion);
  return { startVersion, commitVersion };
}

async function scan(prefix: string, fields: Encodable<'ScanRequest'> = {}): Promise<string> {
  const request = { startKey: prefix, endKey: `${prefix}~`, version: await client.timestamp() };
  const { pairs } = await client.store(route, 'Scan', { ...request, limit: 9, ...fields });
  return pairs.map(({ key, value }) => `${key}=${value}`).join(' ');
}

async function locked(prefix: string, fields: Encodable<'ScanLockRequest'> = {}): Promise<string> {
  const request = { startKey: prefix, endKey: `${prefix}~`, maxVersion: await client.timestamp() };
  const { locks } = await client.store(route, 'ScanLock', { ...request, ...fields });
  return locks.map(({ key }) => key).join(' ');
}

test('reads follow their version, bounds, limit and direction', async () => {
  const { commitVersion: version } = await commit(['a1', 'a2', 'a3']);
  const get = (ts: number) => client.store(route, 'Get', { key: 'a2', version: ts });

  expect(await get(version)).toMatchObject({ value: 'A2', notFound: false });
  expect(await get(version - 1)).toMatchObject({ value: '', notFound: true });
  const { pairs } = await client.store(route, 'BatchGet', { keys: ['a3', 'a4'], version });
  expect(pairs).toMatchObject([{ key: 'a3', value: 'A3' }]);
  expect(await scan('a', { startKey: 'a2', endKey: 'a3' })).toBe('a2=A2');
  expect(await scan('a', { limit: 2, keyOnly: true })).toBe('a1= a2=');
  expect(await scan('a', { startKey: 'a3', endKey: 'a1', reverse: true })).toBe('a2=A2 a1=A1');
});

test('a read distinguishes an empty value from a missing key', async () => {
  const key = 'z-empty';
  const { startVersion } = await prewrite([key], { mutations: [{ key, value: '' }] });
  const version = await client.timestamp();
  await client.store(route, 'Commit', { keys: [key], startVersion, commitVersion: version });

  expect((await client.store(route, 'Get', { key, version })).notFound).toBe(false);
});

test('a read reports a lock, unless its context says how to pass it', async () => {
  const { startVersion } = await prewrite(['b1', 'b2'], { txnSize: 7 });
  const version = await client.timestamp();
  const get = (more: Encodable<'Context'>) =>
    client.store(route, 'Get', { key: 'b2', version, context: { ...route.context, ...more } });

  expect((await get({})).error.locked).toMatchObject({
    key: 'b2',
    primaryLock: 'b1',
    lockVersion: startVersion,
    lockTtl: TTL,
    txnSize: 7,
  });
  expect((await get({ isolationLevel: 'RC' })).notFound).toBe(true);
  expect((await get({ resolvedLocks: [startVersion] })).notFound).toBe(true);
  expect((await get({ committedLocks: [startVersion] })).value).toBe('B2');
  expect((await get({ isolationLevel: 'RCCheckTS' })).error.abort).toContain('RCCheckTS');
});

test('a failed prewrite reports the conflicting commit', async () => {
  const early = await client.timestamp();
  const { startVersion, commitVersion } = await commit(['c']);
  const errorOf = async (fields: Encodable<'PrewriteRequest'>) =>
    (await prewrite(['c'], fields)).errors[0];

  expect((await errorOf({ startVersion: early }))?.conflict).toMatchObject({
    startTs: early,
    conflictTs: startVersion,
    conflictCommitTs: commitVersion,
  });
  expect((await errorOf({ mutations: [{ op: 'Insert', key: 'c' }] }))?.alreadyExist.key).toBe('c');
  const mutations = [{ key: 'c', assertion: 'NotExist' }] as const;
  const failed = await errorOf({ mutations, assertionLevel: 'Strict' });
  expect(failed?.assertionFailed.existingCommitTs).toBe(commitVersion);
});

test('a one-phase commit leaves no lock, and an async commit lists its secondaries', async () => {
  const mutations = [{ op: 'Insert', key: 'd1', value: 'new' }] as const;
  const { onePcCommitTs } = await prewrite(['d1'], { mutations, tryOnePc: true });
  expect(await scan('d', { version: onePcCommitTs })).toBe('d1=new');

  const keys = ['d2', 'd3'];
  const { startVersion } = await prewrite(keys, { useAsyncCommit: true, secondaries: ['d3'] });
  const { locks } = await client.store(route, 'CheckSecondaryLocks', { keys, startVersion });
  expect(locks).toMatchObject([{ useAsyncCommit: true, secondaries: ['d3'] }, { key: 'd3' }]);
});

test('a status check sees a longer TTL, and rolls back a missing lock only if asked', async () => {
  const { startVersion } = await prewrite(['e1', 'e2']);
  const currentTs = await client.timestamp();
  const check = (primaryKey: string, more: Encodable<'CheckTxnStatusRequest'> = {}) =>
    client.store(route, 'CheckTxnStatus', { primaryKey, lockTs: startVersion, currentTs, ...more });

  const beat = { primaryLock: 'e1', startVersion, adviseLockTtl: TTL + 5 };
  expect((await client.store(route, 'TxnHeartBeat', beat)).lockTtl).toBe(TTL + 5);
  expect(await check('e1')).toMatchObject({ lockTtl: TTL + 5, lockInfo: { key: 'e1' } });
  const { error } = await check('e2', { verifyIsPrimary: true });
  expect(error.primaryMismatch.lockInfo.primaryLock).toBe('e1');
  expect((await check('e1', { currentTs: 'max' })).action).toBe('TTLExpireRollback');

  expect((await check('e3')).error.txnNotFound).toEqual({
    startTs: startVersion,
    primaryKey: 'e3',
  });
  expect((await check('e3', { rollbackIfNotExist: true })).action).toBe('LockNotExistRollback');
});

test('every call that looks up a committed transaction gives its commit timestamp', async () => {
  const { startVersion, commitVersion } = await commit(['f']);
  const write = { type: 'Put', startTs: startVersion, commitTs: commitVersion, shortValue: 'F' };

  expect([
    await client.store(route, 'CheckTxnStatus', { primaryKey: 'f', lockTs: startVersion }),
    await client.store(route, 'Cleanup', { key: 'f', startVersion }),
    await client.store(route, 'CheckSecondaryLocks', { keys: ['f'], startVersion }),
    await client.store(route, 'MvccGetByStartTs', { startTs: startVersion }),
  ]).toMatchObject([
    { commitVersion },
    { commitVersion },
    { commitTs: commitVersion },
    { key: 'f', info: { writes: [write] } },
  ]);
});

test('locks are listed and resolved by key or by transaction', async () => {
  const { startVersion } = await prewrite(['g1', 'g2']);
  const { startVersion: other } = await prewrite(['g3', 'g4']);
  const commitVersion = await client.timestamp();
  expect(await locked('g', { maxVersion: startVersion })).toBe('g1 g2');
  expect(await locked('g', { limit: 3 })).toBe('g1 g2 g3');

  await client.store(route, 'ResolveLock', { startVersion, commitVersion, keys: ['g1'] });
  await client.store(route, 'BatchRollback', { startVersion: other, keys: ['g3'] });
  expect(await locked('g')).toBe('g2 g4');

  const txnInfos = [{ txn: startVersion, status: commitVersion }, { txn: other }];
  await client.store(route, 'ResolveLock', { txnInfos });
  expect(await scan('g')).toBe('g1=G1 g2=G2');
});

test('pessimistic locks return the requested information, and are released by key or all at once', async () => {
  await commit(['h1', 'h3', 'h5']);
  const startVersion = await client.timestamp();
  const txn = { startVersion, forUpdateTs: startVersion };
  const lock = async (keys: string[], more: Encodable<'PessimisticLockRequest'>) => {
    const mutations = keys.map((key) => ({ op: 'PessimisticLock' as const, key }));
    const request = { ...txn, mutations, primaryLock: 'h1', lockTtl: TTL, ...more };
    return client.store(route, 'PessimisticLock', request);
  };

  const notFounds = [false, true];
  expect(await lock(['h1', 'h2'], { returnValues: true, lockOnlyIfExists: true })).toMatchObject({
    values: ['H1', ''],
    notFounds,
  });
  expect(await lock(['h3', 'h4'], { checkExistence: true })).toMatchObject({
    values: [],
    notFounds,
  });
  const forced = await lock(['h5'], { returnValues: true, wakeUpMode: 'WakeUpModeForceLock' });
  expect(forced.results).toMatchObject([{ value: 'H5', existence: true }]);

  await client.store(
    route,
    'PessimisticRollback',
    { ...txn, keys: ['h3'] },
    'KVPessimisticRollback',
  );
  expect(await locked('h')).toBe('h1 h4 h5');

  await client.store(route, 'PessimisticRollback', txn, 'KVPessimisticRollback');
  expect(await locked('h')).toBe('');
});

test('KvDeleteRange removes the transactional keys before its end', async () => {
  await commit(['i1', 'i2', 'i3']);
  await client.store(route, 'DeleteRange', { startKey: 'i2', endKey: 'i3' });
  expect(await scan('i')).toBe('i1=I1 i3=I3');
});
