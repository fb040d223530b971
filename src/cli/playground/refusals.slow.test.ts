// Tests what the client receives and the terminal prints when the playground refuses a request, alone or in a batch.

import { once } from 'node:events';
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { StoreRoute } from '../../testing/playground/grpc-test-client.ts';
import {
  replayProblem,
  testPlayground,
  type TestPlayground,
} from '../../testing/playground/test-playground.ts';
import { IN_FLIGHT_MAX, MIB } from './limits.ts';
import { asOnlyField, LIST_ITEMS_MAX } from './wire/codec.ts';

let running: TestPlayground;

beforeEach(async () => {
  running = await testPlayground();
});

afterEach(async () => {
  await running.close();
  vi.restoreAllMocks();
  for (const { file, problem } of running.segments)
    expect([problem, await replayProblem(file)]).toEqual([null, null]);
});

const NOTHING = Buffer.alloc(0);

const putOf = ({ context }: StoreRoute, value: string): Uint8Array =>
  asOnlyField(15, running.client.codec.encode('RawPutRequest', { context, key: 'k', value }));

/** Sends a batch, and returns each command's error, or null where the response is empty. */
async function errorsOf(
  { address }: StoreRoute,
  commands: Uint8Array[],
): Promise<(string | null)[]> {
  const { client } = running;
  const answers = await client.batch(address, commands);
  return answers.map(({ bytes }) => bytes && client.codec.decode('RawPutResponse', bytes).error);
}

const open = (session: ClientHttp2Session, path: string): ClientHttp2Stream =>
  session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });

/** Returns the first sentence of each printed notice, such as `Refused RawPut`. */
const printedHeadlines = (): string[] => running.said.map((line) => line.split('. ')[0] ?? '');

test('the limit on size applies to each request, and not to its batch', async () => {
  const route = await running.client.route('raw', 'k');
  const large = 'v'.repeat(17 * MIB);
  const tooLarge = expect.stringContaining('at most 16 MiB');
  expect(await errorsOf(route, [putOf(route, large), putOf(route, 'v')])).toEqual([tooLarge, '']);
  const alone = await running.client.store(route, 'RawPut', { key: 'k', value: `${large}v` });
  expect(alone.error).toEqual(tooLarge);
  expect(printedHeadlines()).toEqual(['Refused RawPut']);
});

test('a batch may have more commands than can be under way at once', async () => {
  const route = await running.client.route('raw', 'k');
  const probes = Array.from({ length: 5 * IN_FLIGHT_MAX }, () => asOnlyField(255, NOTHING));
  const answers = await running.client.batch(route.address, probes);
  expect(answers.filter(({ bytes }) => bytes !== null)).toHaveLength(probes.length);
});

test('a batch with an oversized list is rejected before it exhausts memory', async () => {
  const { address } = await running.client.route('raw', 'k');
  const ids = Buffer.from(asOnlyField(2, Buffer.alloc(LIST_ITEMS_MAX + 1)));
  await expect(running.client.bytes(address, '/tikvpb.Tikv/BatchCommands', ids)).rejects.toThrow(
    `at most ${LIST_ITEMS_MAX} items`,
  );
});

test('a command that is unknown or damaged fails alone', async () => {
  const route = await running.client.route('raw', 'k');
  const damaged = Buffer.from([0xff]);
  const bad = [
    asOnlyField(40, NOTHING),
    asOnlyField(99, NOTHING),
    damaged,
    asOnlyField(255, damaged),
  ];
  expect(await errorsOf(route, [...bad, putOf(route, 'v')])).toEqual([null, null, null, null, '']);
  expect(running.said).toHaveLength(4);
  expect(running.said.join()).toContain('the call BroadcastTxnStatus');
  expect(running.said.join()).toContain('command 99');
});

test('a request that is lost fails alone, while the store can still be reached', async () => {
  const { client, playground } = running;
  const route = await client.route('raw', 'k');
  const stream = client.batches(route.address);
  const isAnswered = async (command: Uint8Array): Promise<boolean> => {
    const batch = { requests: [command], requestIds: [1n] };
    stream.write(client.codec.encode('tikvpb.BatchCommandsRequest', batch));
    const [bytes] = (await once(stream, 'data')) as [Buffer];
    const { responses } = client.codec.decode('tikvpb.BatchCommandsResponse', bytes);
    return responses[0]!.length > 0;
  };
  // Two requests have to time out, after ten seconds each, so the playground's clock runs five times as fast.
  const now = performance.now.bind(performance);
  const began = now();
  vi.spyOn(performance, 'now').mockImplementation(() => began + 5 * (now() - began));
  await playground.run('hold all from c2');
  expect(await isAnswered(putOf(route, 'lost'))).toBe(false);
  await playground.run('release all');
  expect(await isAnswered(putOf(route, 'v'))).toBe(true);
  await playground.run('isolate c2');
  await expect(isAnswered(putOf(route, 'cut off'))).rejects.toThrow('UNAVAILABLE');
});

test('busy stores do not make PD or a health check fail', async () => {
  const { client, playground, said } = running;
  const route = await client.route('raw', 'k');
  const get = asOnlyField(13, client.codec.encode('RawGetRequest', { ...route, key: 'k' }));
  const gets = Array.from({ length: IN_FLIGHT_MAX }, () => get);
  playground.setPaused(true);
  const batches = [gets, gets].map((each) => client.batch(route.address, each));
  await Promise.race(batches);
  await client.pd('GetMembers', {});
  await client.bytes(route.address, '/grpc.health.v1.Health/Check', NOTHING);
  expect(said).toEqual([expect.stringMatching(/^Refused RawGet.* at a time/)]);
  playground.setPaused(false);
  await Promise.all(batches);
});

test('an answer without a field for errors gets the Region error that clients do not retry', async () => {
  const { client } = running;
  const route = await client.route('raw', 'k');
  const scan = asOnlyField(19, client.codec.encode('RawScanRequest', { ...route, cf: 'write' }));
  const [batched] = await client.batch(route.address, [scan]);
  for (const { regionError } of [
    await client.store(route, 'RawBatchGet', { keys: ['k'], cf: 'write' }),
    await client.store(route, 'RawBatchGet', { keys: ['k'.repeat(9000)] }),
    await client.store(route, 'RawBatchScan', { ranges: [{}], cf: 'write' }),
    await client.store(route, 'CheckSecondaryLocks', { keys: ['k'.repeat(9000)] }),
    client.codec.decode('RawScanResponse', batched!.bytes!),
  ]) {
    expect(regionError.message).toMatch(/column family write|KeyTooLarge/);
    expect(regionError.raftEntryTooLarge.entrySize).toBeGreaterThan(0);
  }
  await expect(
    client.store(route, 'RawScan', { cf: 'write' }),
    'Python reads no error in the answer to a scan',
  ).rejects.toThrow('column family write');
});

test('PD routes an oversized key, so that the store can reject it permanently', async () => {
  for (const key of ['k'.repeat(20_000), 'k'.repeat(20_001)]) {
    const route = await running.client.route('raw', key);
    expect((await running.client.store(route, 'RawGet', { key })).error).toContain('KeyTooLarge');
  }
  expect(printedHeadlines()).toEqual(['Refused RawGet']);
});

test('each method that Loom lacks is printed once, by its name', async () => {
  const { client, playground } = running;
  const others = Array.from({ length: 30 }, (_, i) => `pdpb.PD/Other${i}`);
  const names = ['keyspacepb.Keyspace/LoadKeyspace', 'etcdserverpb.KV/Put', ...others];
  for (const name of [...names, ...names])
    await expect(client.bytes(playground.status().pd, `/${name}`, NOTHING)).rejects.toThrow(
      new RegExp(`UNIMPLEMENTED.*${name}`),
    );
  expect(printedHeadlines()).toEqual(names.map((name) => `Refused ${name.split('/')[1]}`));
  expect(running.said[0]).toContain('API V2');
});

test('a stream that a client opens and never uses is not a refusal', async () => {
  const session = connect(`http://${running.playground.status().pd}`);
  open(session, '/resource_manager.ResourceManager/AcquireTokenBuckets').end();
  const emptyMessage = Buffer.alloc(5);
  await once(open(session, '/pdpb.PD/AllocID').end(emptyMessage), 'response');
  expect(printedHeadlines()).toEqual(['Refused AllocID']);
  session.destroy();
});

test('a message that gRPC itself rejects is printed', async () => {
  const session = connect(`http://${running.playground.status().pd}`);
  const announces4GiB = Buffer.from([0, 0xff, 0xff, 0xff, 0xff]);
  await once(open(session, '/pdpb.PD/Tso').end(announces4GiB), 'response');
  session.destroy();
  expect(running.said).toEqual([expect.stringMatching(/^Refused Tso.*larger than max/)]);
});

test('a store refuses the id of another cluster, and keyspaces', async () => {
  const { client } = running;
  const route = await client.route('raw', 'k');
  const { clusterId } = (await client.pd('GetMembers', {})).header;
  const errorWith = async (more: StoreRoute['context']): Promise<string> =>
    (await client.store(route, 'RawGet', { context: { ...route.context, ...more } })).error;
  expect(await errorWith({ clusterId, keyspaceId: 0xffff_ffff })).toBe('');
  expect(await errorWith({ clusterId: 7 })).toContain('mismatch cluster id');
  expect(await errorWith({ keyspaceId: 7 })).toContain('keyspaces');
  expect(await errorWith({ keyspaceName: 'shop' })).toContain('keyspaces');
});
