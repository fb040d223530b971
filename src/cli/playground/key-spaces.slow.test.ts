// Tests how PD guesses whether a Region lookup comes from a raw or a transactional client. A wrong guess must never
// produce a wrong result.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import {
  replayProblem,
  testPlayground,
  type TestPlayground,
} from '../../testing/playground/test-playground.ts';
import { decodeBytes, encodeBytes } from '../../tikv/kv/memcomparable.ts';
import { keyOfBound } from '../../tikv/raftstore/key-space.ts';
import type { Decoded } from './wire/codec.ts';

let running: TestPlayground;

beforeEach(async () => {
  running = await testPlayground();
});

afterEach(async () => {
  await running.close();
  for (const { file, problem } of running.segments)
    expect([problem, await replayProblem(file)]).toEqual([null, null]);
});

type Send = (route: StoreRoute) => Promise<{ readonly regionError: Decoded<'errorpb.Error'> }>;

/** Splits both key spaces, so that the middle Region has the raw keys from m on and the transactional keys before f. */
async function splitBothSpaces(): Promise<void> {
  const { playground } = running;
  for (const [i, line] of ['split m', 'split f --txn'].entries()) {
    await playground.run(line);
    await vi.waitUntil(() => Object.keys(playground.lab.world.pd.regions).length === i + 2, 40_000);
  }
}

/** Looks up a Region and sends the request, twice, and returns both Region errors. */
async function twoAttempts(lookedUp: string, send: Send): Promise<string[]> {
  const attempt = async (): Promise<string> =>
    (await send(await running.client.route('raw', lookedUp))).regionError.message;
  return [await attempt(), await attempt()];
}

/** The Region errors of two attempts, when the first is misrouted and the second succeeds. */
const CORRECTED = ['KeyNotInRegion', ''];

test.each([
  ['a Region without raw keys', 'n', false],
  ['the shared Region', 'b', false],
  ['a Region without raw keys, after a timestamp', 'n', true],
  ['the shared Region, after a timestamp', 'b', true],
])(
  'a raw request that is misrouted to %s fails once, and then succeeds',
  async (_, prefix, takesTimestamp) => {
    const { client, said } = running;
    await client.timestamp();
    await splitBothSpaces();
    const senders: ((key: string) => Send)[] = [
      (startKey) => (to) => client.store(to, 'RawScan', { startKey, limit: 9, reverse: true }),
      (startKey) => (to) => client.store(to, 'RawScan', { startKey, limit: 9 }),
      (endKey) => (to) => client.store(to, 'RawScan', { endKey, limit: 9, reverse: true }),
      (startKey) => (to) =>
        client.store(to, 'RawBatchScan', { ranges: [{ startKey }], reverse: true }),
      (key) => (to) => client.store(to, 'RawDeleteRange', { startKey: key, endKey: `${key}z` }),
      (key) => (to) => client.store(to, 'RawBatchPut', { pairs: [{ key, value: 'v' }] }),
      (startKey) => (to) => client.store(to, 'RawChecksum', { ranges: [{ startKey }] }),
      (key) => (to) => client.store(to, 'RawGet', { key }),
      (key) => (to) =>
        client.store(to, 'SplitRegion', { splitKey: key, isRawKv: true }, 'SplitRegion'),
    ];
    for (const [i, sender] of senders.entries()) {
      client.close();
      if (takesTimestamp) await client.timestamp();
      const key = encodeBytes(`${prefix}${i}`);
      expect(await twoAttempts(key, sender(key)), String(sender)).toEqual(CORRECTED);
    }
    expect(said[0]).toMatch(/^Refused RawScan.*for a transactional one/);
  },
);

test.each([
  ['a Region without transactional keys', 'b'],
  ['the shared Region', 'n'],
])(
  'a transactional request that is misrouted to %s fails once, and then succeeds',
  async (_, prefix) => {
    const { client } = running;
    const version = await client.timestamp();
    await splitBothSpaces();
    const senders: ((key: string) => Send)[] = [
      (startKey) => (to) => client.store(to, 'Scan', { startKey, version, limit: 9 }),
      (startKey) => (to) =>
        client.store(to, 'Scan', { startKey, version, limit: 9, reverse: true }),
      (startKey) => (to) => client.store(to, 'ScanLock', { startKey, maxVersion: version }),
      (key) => (to) => client.store(to, 'DeleteRange', { startKey: key, endKey: `${key}z` }),
      (key) => (to) => client.store(to, 'Get', { key, version }),
    ];
    for (const [i, sender] of senders.entries()) {
      client.close();
      await client.route('raw', 'plain');
      const key = `${prefix}${i}`;
      expect(await twoAttempts(encodeBytes(key), sender(key)), String(sender)).toEqual(CORRECTED);
    }
    const wrong = await client.route('raw', encodeBytes(prefix));
    for (const withoutKeys of [
      await client.store(wrong, 'ResolveLock', { startVersion: version }),
      await client.store(
        wrong,
        'PessimisticRollback',
        { startVersion: version },
        'KVPessimisticRollback',
      ),
      await client.store(wrong, 'GC', {}),
    ])
      expect(withoutKeys.regionError.message).toBe('KeyNotInRegion');
  },
);

test('a raw client that takes timestamps can scan from the first key', async () => {
  const { client } = running;
  await client.timestamp();
  await splitBothSpaces();
  const scan: Send = (to) => client.store(to, 'RawScan', { limit: 9 });
  expect(await twoAttempts('', scan)).toEqual(CORRECTED);
});

test('a correct guess needs no retry, and a follower names the same leader as PD', async () => {
  const { client, said } = running;
  const version = await client.timestamp();
  await splitBothSpaces();
  await client.store(await client.route('raw', 'a'), 'RawGet', { key: 'a' });
  client.close();
  const regionKey = encodeBytes('b');
  const get: Send = (to) => client.store(to, 'Get', { key: 'b', version });
  expect(await twoAttempts(regionKey, get)).toEqual(['', '']);
  const { region, leader } = await client.pd('GetRegion', { regionKey });
  const peer = region.peers.find(({ id }) => id !== leader.id)!;
  const { address } = (await client.pd('GetStore', { storeId: peer.storeId })).store;
  const context = { regionId: region.id, regionEpoch: region.regionEpoch, peer };
  expect((await get({ address, context })).regionError.notLeader.leader).toEqual(leader);
  expect(said).toEqual([]);
});

test('a new connection finds a raw Region by its id, and by a range whose end is plain', async () => {
  const { client } = running;
  await client.timestamp();
  await splitBothSpaces();
  const { regionId } = (await client.route('raw', 'a')).context;
  client.close();
  const request = client.codec.encode('GetRegionByIDRequest', { regionId: regionId ?? 0 });
  const found = await client.bytes(
    running.playground.status().pd,
    '/pdpb.PD/GetRegionByID',
    request,
  );
  expect(client.codec.decode('GetRegionResponse', found).region.endKey).toBe('m');
  const { regionMetas } = await client.pd('ScanRegions', {
    startKey: encodeBytes('a'),
    endKey: 'z',
  });
  expect(regionMetas.map(({ endKey }) => endKey)).toEqual(['m', '']);
});

/** Lists the split keys that PD knows, each with its key space, such as `raw m`. */
const startsKnown = (): string[] =>
  Object.values(running.playground.lab.world.pd.regions)
    .flatMap(({ region }) => keyOfBound(region.startKey) ?? [])
    .flatMap(({ space, key }) => (key === '' ? [] : `${space} ${decodeBytes(key) ?? key}`))
    .toSorted();

async function putEncodedRawKey(): Promise<void> {
  const key = encodeBytes('a');
  await running.client.store(await running.client.route('raw', key), 'RawPut', { key, value: 'v' });
}

const splitAtM = (): Promise<unknown> =>
  running.client.pd('SplitRegions', { splitKeys: [encodeBytes('m')] });

test('SplitRegions splits raw keys that look encoded, and transactional ones when a request uses those', async () => {
  const { client } = running;
  await putEncodedRawKey();
  await splitAtM();
  expect(startsKnown()).toEqual(['raw m']);
  const version = await client.timestamp();
  await client.store(await client.route('txn', 'a'), 'Get', { key: 'a', version });
  await expect.poll(startsKnown, { timeout: 20_000 }).toEqual(['raw m', 'txn m']);
});

test('a wrong guess in SplitRegions is reported and corrected when a raw request reveals it', async () => {
  const { client, said } = running;
  await splitAtM();
  await client.store(await client.route('raw', 'plain'), 'RawGet', { key: 'plain' });
  expect([startsKnown(), said]).toEqual([['txn m'], []]);
  await putEncodedRawKey();
  // The notice is printed only after PD knows both halves of the split.
  await expect
    .poll(() => said, { timeout: 20_000 })
    .toEqual(['SplitRegions may have meant raw keys. PD has split those too.']);
  expect(startsKnown()).toEqual(['raw m', 'txn m']);
});
