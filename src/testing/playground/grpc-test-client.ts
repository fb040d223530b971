// A minimal gRPC client for a playground, so that tests and benchmarks need only Node. It only routes requests.

import { Client, credentials, type ClientDuplexStream } from '@grpc/grpc-js';
import {
  Codec,
  onlyField,
  type Decoded,
  type Encodable,
  type MessageName,
} from '../../cli/playground/wire/codec.ts';
import { encodeBytes } from '../../tikv/kv/memcomparable.ts';
import { composeTs } from '../../tikv/mvcc/timestamp.ts';

/** The common prefix of a request and response pair, such as `RawGet` for RawGetRequest and RawGetResponse. */
type Stem = {
  [Name in MessageName]: Name extends `${infer Each}Request`
    ? `${Each}Response` extends MessageName
      ? Each
      : never
    : never;
}[MessageName];
type RequestOf<Each extends Stem> = Encodable<`${Each}Request` & MessageName>;
type Answer<Each extends Stem> = Decoded<`${Each}Response` & MessageName>;

export interface StoreRoute {
  readonly address: string;
  readonly context: Encodable<'Context'>;
}

interface BatchAnswer {
  /** The encoded response, or null if the batch entry contains none. */
  readonly bytes: Uint8Array | null;
  readonly healthFeedback: Decoded<'HealthFeedback'>;
}

const identity = (bytes: Buffer): Buffer => bytes;

export class GrpcTestClient {
  /** Converts timestamps to and from the playground's wire format, so that tests can use Loom's internal ones. */
  readonly codec: Codec;
  readonly #pd: string;
  readonly #origin: number;
  readonly #channels = new Map<string, Client>();

  constructor({ pd, tsShift }: { readonly pd: string; readonly tsShift: string }) {
    this.codec = new Codec(BigInt(tsShift));
    this.#pd = pd;
    this.#origin = Number(BigInt(tsShift) / BigInt(composeTs(1, 0)));
  }

  #channel(address: string): Client {
    const channel =
      this.#channels.get(address) ??
      new Client(address, credentials.createInsecure(), {
        'grpc.use_local_subchannel_pool': 1,
        'grpc.enable_http_proxy': 0,
      });
    this.#channels.set(address, channel);
    return channel;
  }

  /** Drops every connection. The next call opens a new one. */
  close(): void {
    for (const channel of this.#channels.values()) channel.close();
    this.#channels.clear();
  }

  /** Sends raw bytes. This also works for sending a single message to a stream. */
  bytes(address: string, path: string, request: Buffer, ms = 30_000): Promise<Buffer> {
    const options = { deadline: Date.now() + ms };
    return new Promise((resolve, reject) => {
      this.#channel(address).makeUnaryRequest(
        path,
        identity,
        identity,
        request,
        options,
        (error, answer) =>
          answer === undefined ? reject(error ?? new Error(path)) : resolve(answer),
      );
    });
  }

  batches(address: string): ClientDuplexStream<Buffer, Buffer> {
    return this.#channel(address).makeBidiStreamRequest(
      '/tikvpb.Tikv/BatchCommands',
      identity,
      identity,
    );
  }

  /** Sends commands as one batch, with their positions as ids, and collects the responses until the stream ends. */
  async batch(address: string, requests: readonly Uint8Array[]): Promise<BatchAnswer[]> {
    const requestIds = requests.map((_, i) => BigInt(i));
    const stream = this.batches(address);
    stream.end(this.codec.encode('tikvpb.BatchCommandsRequest', { requests, requestIds }));
    const answers: BatchAnswer[] = [];
    for await (const bytes of stream) {
      const batch = this.codec.decode('tikvpb.BatchCommandsResponse', bytes as Buffer);
      for (const [i, response] of batch.responses.entries())
        answers[Number(batch.requestIds[i])] = {
          bytes: onlyField(response)?.bytes ?? null,
          healthFeedback: batch.healthFeedback,
        };
    }
    return answers;
  }

  async call<Each extends Stem>(
    address: string,
    [path, stem]: readonly [path: string, stem: Each],
    request: RequestOf<Each>,
  ): Promise<Answer<Each>> {
    const bytes = this.codec.encode(`${stem}Request` as `${Each}Request` & MessageName, request);
    const answer = await this.bytes(address, path, bytes);
    return this.codec.decode(`${stem}Response` as MessageName, answer) as Answer<Each>;
  }

  pd<Each extends Stem>(
    stem: Each,
    request: RequestOf<Each>,
    rpc: string = stem,
  ): Promise<Answer<Each>> {
    return this.call(this.#pd, [`/pdpb.PD/${rpc}`, stem], request);
  }

  async timestamp(): Promise<number> {
    const { timestamp } = await this.pd('Tso', { count: 1 });
    return composeTs(timestamp.physical - this.#origin, timestamp.logical);
  }

  async route(space: 'raw' | 'txn', key: string): Promise<StoreRoute> {
    const regionKey = space === 'raw' ? key : encodeBytes(key);
    const { region, leader } = await this.pd('GetRegion', { regionKey });
    const { store } = await this.pd('GetStore', { storeId: leader.storeId });
    const context = { regionId: region.id, regionEpoch: region.regionEpoch, peer: leader };
    return { address: store.address, context };
  }

  /** Calls a store. The RPC name defaults to one derived from the message name, which works for most methods. */
  store<Each extends Stem>(
    { address, context }: StoreRoute,
    stem: Each,
    request: RequestOf<Each>,
    rpc: string = /^(?:Raw|Mvcc)/.test(stem) ? stem : `Kv${stem}`,
  ): Promise<Answer<Each>> {
    return this.call(address, [`/tikvpb.Tikv/${rpc}`, stem], { context, ...request });
  }
}
