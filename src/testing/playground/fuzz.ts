// A seeded fuzzer for the playground's ports. It sends random bytes, corrupted messages, and valid messages with extreme
// numbers, missing fields or out-of-range keys. Timing is not deterministic, so each failure includes its recording.

import { connect } from 'node:net';
import protobuf from 'protobufjs/minimal.js';
import { below, newRng, type Rng } from '../../base/rng.ts';
import type { RpcMethod } from '../../cli/playground/call.ts';
import { PD_SERVICES, STORE_SERVICES } from '../../cli/playground/services.ts';
import {
  asOnlyField,
  ENUMS,
  fieldsOf,
  MESSAGES,
  type WireField,
  type MessageName,
} from '../../cli/playground/wire/codec.ts';
import { encodeBytes } from '../../tikv/kv/memcomparable.ts';
import type { GrpcTestClient, StoreRoute } from './grpc-test-client.ts';
import { replayProblem, testPlayground } from './test-playground.ts';

const EXTREMES = [
  0n,
  1n,
  2n ** 18n,
  2n ** 31n,
  2n ** 32n,
  2n ** 53n,
  2n ** 63n - 1n,
  2n ** 63n,
  2n ** 64n - 2n,
  2n ** 64n - 1n,
];
const KEYS = ['a', 'b', 'c', 'n', 'z'];
const ODD_KEYS = [
  '',
  '\0',
  '\xff'.repeat(20),
  'r',
  'x',
  encodeBytes('a'),
  encodeBytes('xa'),
  '__proto__',
  'k'.repeat(8192),
  'k'.repeat(9000),
];
const CONCURRENCY = 25;
const TIMEOUT_MS = 400;

const targetsOf = (services: typeof PD_SERVICES) =>
  Object.entries(services).flatMap(([service, methods]) =>
    Object.entries(methods).map(([rpc, called]) => ({ path: `/${service}/${rpc}`, called })),
  );

class MessageGenerator {
  readonly #rng: Rng;
  readonly #client: GrpcTestClient;
  /** A few recent timestamps, so that requests run into each other's locks and versions. */
  timestamps: number[] = [];

  constructor(seed: number, client: GrpcTestClient) {
    this.#rng = newRng(seed, 'door');
    this.#client = client;
  }

  oneIn = (n: number): boolean => below(this.#rng, n) === 0;
  pick = <T>(items: readonly T[]): T => items[below(this.#rng, items.length)]!;
  noise = (): Buffer =>
    Buffer.from(Array.from({ length: below(this.#rng, 60) }, () => below(this.#rng, 256)));

  request({ request }: RpcMethod, route: StoreRoute): Buffer {
    if (request === null || this.oneIn(20)) return this.noise();
    const bytes = this.#message(request, route);
    if (this.oneIn(25)) return bytes.subarray(0, below(this.#rng, bytes.length + 1));
    if (this.oneIn(25) && bytes.length > 0)
      bytes[below(this.#rng, bytes.length)] = below(this.#rng, 256);
    return bytes;
  }

  #message(name: MessageName, route: StoreRoute): Buffer {
    if (name === 'Context' && !this.oneIn(12))
      return this.#client.codec.encode(name, { ...route.context, replicaRead: this.oneIn(10) });
    const writer = protobuf.Writer.create();
    for (const field of fieldsOf(name)) {
      const isRare = [
        'lacked',
        'hint',
        'string',
        'KeyError',
        'RequestHeader',
        'KeyspaceScope',
        'ForUpdateTSConstraint',
      ].includes(field.kind);
      if (isRare ? !this.oneIn(25) : this.oneIn(25)) continue;
      for (let n = field.isList ? this.pick([1, 1, 1, 2, 3]) : 1; n > 0; n--) {
        writer.uint32((field.number << 3) | field.wireType);
        const value = this.#value(field, name, route);
        if (typeof value === 'bigint') writer.uint64(value.toString());
        else writer.bytes(value);
      }
    }
    return Buffer.from(writer.finish());
  }

  #value({ kind, name }: WireField, of: MessageName, route: StoreRoute): bigint | Buffer {
    if (kind in MESSAGES) return this.#message(kind as MessageName, route);
    if (kind === 'bytes' || kind === 'string')
      return Buffer.from(this.pick(this.oneIn(12) ? ODD_KEYS : KEYS), 'latin1');
    if (kind === 'bool') return BigInt(this.oneIn(3));
    if (this.oneIn(kind in ENUMS ? 40 : 10)) return this.pick(EXTREMES);
    if (kind === 'Op') return this.pick([0n, 0n, 1n, 2n, 4n, 5n, 5n, 5n, 6n]);
    if (name === 'clusterId' || name === 'keyspaceId') return 0n;
    if (kind !== 'ts') return this.pick([0n, 1n, 2n]);
    // Keep safe points at 0, because a later one would just make all remaining requests fail.
    const isOld = /safePoint|target/.test(name) || of === 'Context';
    if (isOld || (/^(?:forUpdate|m..Commit)Ts/.test(name) && this.oneIn(3))) return 0n;
    return this.#client.codec.outward(this.pick(this.timestamps) + Number(this.oneIn(8)));
  }
}

/** Sends raw bytes that are not valid HTTP/2. */
function sendGarbage(address: string, bytes: Buffer): void {
  const [host = '', port] = address.split(':');
  connect(Number(port), host)
    .on('error', () => undefined)
    .resume()
    .end(bytes);
}

export interface FuzzResult {
  /** The number of requests that passed validation and were recorded as commands. */
  readonly recorded: number;
  readonly problems: readonly string[];
  readonly files: readonly string[];
}

export async function fuzz(seed: number, requests: number): Promise<FuzzResult> {
  const settings = { 'coprocessor.region-split-keys': 16, 'coprocessor.region-max-keys': 24 };
  const running = await testPlayground({ seed, settings, segmentSize: 300_000 });
  const { client, playground, segments } = running;
  const invent = new MessageGenerator(seed, client);
  const ofStores = targetsOf(STORE_SERVICES);
  const ofPd = targetsOf(PD_SERVICES);
  const problems: string[] = [];
  const note = (error: Error): void => {
    if (/bug in Loom/.test(error.message)) problems.push(error.message);
  };
  const { pd } = playground.status();
  const send = async (route: StoreRoute): Promise<unknown> => {
    const isForPd = invent.oneIn(6);
    const { path, called } = invent.pick(isForPd ? ofPd : ofStores);
    const address = isForPd ? pd : route.address;
    const bytes = invent.request(called, route);
    if (invent.oneIn(100)) return sendGarbage(address, bytes);
    if (called.batch === undefined || !invent.oneIn(4))
      return client.bytes(address, path, bytes, TIMEOUT_MS);
    const requests = [invent.oneIn(20) ? bytes : asOnlyField(called.batch, bytes)];
    const batch = client.codec.encode('tikvpb.BatchCommandsRequest', {
      requests,
      requestIds: [1n],
    });
    return client.bytes(
      address,
      '/tikvpb.Tikv/BatchCommands',
      invent.oneIn(20) ? bytes : batch,
      TIMEOUT_MS,
    );
  };
  for (let sent = 0; sent < requests; sent += CONCURRENCY) {
    invent.timestamps = [...invent.timestamps.slice(-3), await client.timestamp()];
    const routes = [await client.route('raw', 'a'), await client.route('txn', invent.pick(KEYS))];
    const wave = Array.from({ length: CONCURRENCY }, () => send(invent.pick(routes)).catch(note));
    // The calls time out quickly, because some wait for locks. The cluster still receives them all.
    await Promise.all(wave);
  }
  await playground.run('wait 2s');
  await running.close();
  let recorded = 0;
  for (const { file, problem } of segments) {
    recorded += file.split('"type":"outside"').length - 1;
    // Report only crashes. These requests violate the protocol, so they are allowed to break transaction invariants.
    problems.push(...(problem?.split('\n').filter((line) => line.includes('bug in Loom')) ?? []));
    const unread = await replayProblem(file);
    if (unread !== null) problems.push(unread);
  }
  return { recorded, problems, files: segments.map(({ file }) => file) };
}
