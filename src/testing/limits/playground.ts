// Tests the limits of the playground (Loom's server for real TiKV clients) over gRPC.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { vi } from 'vitest';
import { PlaygroundSegments } from '../../cli/playground-segments.ts';
import { sizeOf } from '../../cli/playground/command-size.ts';
import { asOnlyField } from '../../cli/playground/wire/codec.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';
import type { StoreRoute } from '../playground/grpc-test-client.ts';
import { testPlayground, type TestPlayground } from '../playground/test-playground.ts';
import { keys, rejectionOf, times, type Trial, type Trials } from './trial.ts';

type Running = TestPlayground & { readonly route: StoreRoute };

/** Creates a trial against a playground. It reads rejection messages from the playground's terminal output. */
const playgroundTrial =
  (
    work: (size: number, running: Running) => Promise<unknown>,
    space: 'raw' | 'txn' = 'raw',
  ): Trial =>
  async (size) => {
    const running = await testPlayground();
    const route = await running.client.route(space, 'k');
    const failure = await rejectionOf(work(size, { ...running, route }));
    running.client.close();
    await running.playground.close();
    return running.said[0] ?? failure;
  };

/** Builds a get request of exactly `size` bytes. The padding is a duplicate key field, since protobuf keeps only the last. */
function getOf({ client, route }: Running, size?: number): Buffer {
  const get = client.codec.encode('RawGetRequest', { context: route.context, key: 'k' });
  if (size === undefined) return get;
  const filler = (length: number): Uint8Array => asOnlyField(2, Buffer.alloc(length));
  const remaining = size - get.length;
  return Buffer.concat([filler(2 * remaining - filler(remaining).length), get]);
}

const sendBatch = ({ client, route }: Running, gets: readonly Buffer[]): Promise<unknown> =>
  client.batch(
    route.address,
    gets.map((get) => asOnlyField(13, get)),
  );

/** Sends the reads concurrently, with virtual time paused until each has been accepted or rejected. */
async function sendConcurrently(running: Running, gets: readonly Buffer[]): Promise<void> {
  const { playground, said } = running;
  const arrived = vi.spyOn(playground.live, 'ask').mock.calls;
  playground.setPaused(true);
  const batches = [gets.slice(0, 1), gets.slice(1)].map((each) => sendBatch(running, each));
  await vi.waitUntil(() => arrived.length + said.length >= gets.length, 30_000);
  playground.setPaused(false);
  await Promise.all(batches);
}

async function openConnections(count: number, { route }: Running): Promise<void> {
  const sockets: Socket[] = [];
  const port = Number(route.address.split(':').at(-1));
  while (sockets.length < count) {
    const socket = connect(port, '127.0.0.1').on('error', () => undefined);
    sockets.push(socket);
    await once(socket, 'connect');
  }
  // Check only the last socket. Connections are accepted in order, so it is served or closed after all the others.
  const last = sockets.at(-1)!;
  last.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  const isServed = await new Promise((end) =>
    last.on('data', () => end(true)).on('close', () => end(false)),
  );
  for (const socket of sockets) socket.destroy();
  if (!isServed) throw new Error('The connection was closed.');
}

/**
 * The bytes that a Raft entry adds to one large raw key-value pair: the epoch, the lengths, the operation and the key's
 * encoding.
 */
const ENTRY_OVERHEAD = 19;

/** Fills a recording segment to one byte short of `size`, and throws if that has already ended the segment. */
async function fillSegment(
  size: number,
  { playground, client, route, segments }: Running,
): Promise<void> {
  const { conductor } = playground.lab;
  const used = (): number =>
    conductor.commands.reduce(
      (sum, { command }) => sum + (command.type === 'outside' ? sizeOf(command).bytes : 0),
      0,
    );
  const put = (bytes: number) =>
    client.store(route, 'RawPut', { key: 'k', value: 'v'.repeat(bytes) });
  const before = used();
  await put(0);
  const overhead = used() - before;
  await put(size - 1 - used() - overhead);
  await playground.run('hash');
  if (segments.length > 0) throw new Error(`The segment ended after ${used()} bytes.`);
}

const ROLLS_OVER =
  'Only a long load fills a segment so far, and then it rolls over and refuses nothing.';

export const PLAYGROUND: Trials = {
  'A request, alone or in a batch': {
    alone: playgroundTrial((n, running) =>
      running.client.bytes(running.route.address, '/tikvpb.Tikv/RawGet', getOf(running, n)),
    ),
    'in a batch': playgroundTrial((n, running) =>
      sendBatch(running, [getOf(running, n), getOf(running)]),
    ),
  },
  'One write as a Raft entry, which adds some bytes to each key and value': {
    RawPut: playgroundTrial((n, { client, route }) =>
      client.store(route, 'RawPut', { key: 'k', value: 'v'.repeat(n - 1 - ENTRY_OVERHEAD) }),
    ),
  },
  'A gRPC message with a batch of requests':
    'It needs gigabytes on both ends. refusals.slow.test.ts announces a larger one.',
  'Keys in a request, or requests in a batch': {
    BatchGet: playgroundTrial(
      async (n, { client, route }) =>
        client.store(route, 'BatchGet', {
          keys: times(n, () => 'k'),
          version: await client.timestamp(),
        }),
      'txn',
    ),
  },
  'Reads and writes under way. More are refused as busy': {
    RawGet: playgroundTrial((n, running) =>
      sendConcurrently(
        running,
        times(n, () => getOf(running)),
      ),
    ),
  },
  'Their size': {
    RawGet: playgroundTrial((n, running) =>
      sendConcurrently(
        running,
        times(8, (i) => getOf(running, Math.floor((n + i) / 8))),
      ),
    ),
  },
  'Connections to one port': { store: playgroundTrial(openConnections) },
  'Data on one store. Then writes are refused, but deletes work':
    'Writing it takes several rollovers, and near the limit writes wait for the stores’ reports.',
  'Regions that one call looks up': {
    QueryRegion: playgroundTrial((n, { client }) => client.pd('QueryRegion', { keys: keys(n) })),
  },
  'Ranges in one `RawBatchScan` or `RawChecksum`': {
    RawBatchScan: playgroundTrial((n, { client, route }) =>
      client.store(route, 'RawBatchScan', {
        ranges: times(n, () => ({ startKey: 'a', endKey: 'b' })),
        eachLimit: 1,
      }),
    ),
    RawChecksum: playgroundTrial((n, { client, route }) =>
      client.store(route, 'RawChecksum', {
        ranges: times(n, () => ({ startKey: 'a', endKey: 'b' })),
      }),
    ),
  },
  'Service safe points': {
    PD: playgroundTrial(async (n, { client }) => {
      const safePoint = client.codec.outward(await client.timestamp());
      for (const serviceId of keys(n))
        await client.pd('UpdateServiceGCSafePoint', { serviceId, safePoint, ttl: 600 });
    }),
  },
  'How far a timestamp may be ahead of PD': {
    Get: playgroundTrial(async (ms, { client, route, playground }) => {
      const { now } = playground.live;
      // Freeze the clock, because the highest allowed timestamp would otherwise rise while the request is in flight.
      vi.spyOn(playground.live, 'now', 'get').mockReturnValueOnce(now);
      await client.store(route, 'Get', {
        key: 'k',
        version: composeTs(Math.floor(now / 1000) + ms, 0),
      });
    }, 'txn'),
  },
  'The age of a version that can be read, by default': 'That much real time has to pass.',
  'Commands of one segment, or half of a store’s data if that is more': {
    RawPut: playgroundTrial(fillSegment),
  },
  'Records of one segment': ROLLS_OVER,
  'Both, while a large transaction commits': ROLLS_OVER,
  'Commands of one segment, as a recording writes them': ROLLS_OVER,
  'Lag behind the wall clock. Then the cluster skips ahead': 'That much real time has to pass.',
  'Earlier segments in memory': {
    async terminal(n) {
      const { playground, close } = await testPlayground();
      await close();
      const printing = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
      const segments = new PlaygroundSegments(undefined);
      for (let i = 0; i < n; i++) await segments.end(playground.lab);
      await segments.finish(playground.lab);
      const lines = printing.mock.calls.map(([line]) => String(line));
      printing.mockRestore();
      return lines.find((line) => line.includes('dropped')) ?? null;
    },
  },
};
