// Serves one node's gRPC services: unary calls, PD's streams, and a store's stream of batches.

import { ServerCredentials, status, type ServerUnaryCall, type sendUnaryData } from '@grpc/grpc-js';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import { BatchStream, fail, type GrpcStream } from './batch-stream.ts';
import type { ServerCall, RpcMethod, PlaygroundServices } from './call.ts';
import type { Connection } from './key-spaces.ts';
import {
  IN_FLIGHT_BYTES_MAX,
  IN_FLIGHT_MAX,
  MESSAGE_BYTES_MAX,
  MIB,
  REQUEST_BYTES_MAX,
} from './limits.ts';
import { answerFor, hasRegionError, noticeOf, grpcStatusOf } from './refusals.ts';
import { handle, PD_SERVICES, STORE_SERVICES } from './services.ts';
import { RegionRefusal } from './store-errors.ts';
import { TurnQueue } from './turns.ts';
import { watchedServer } from './watched-server.ts';
import { unsupported, RequestRefusal } from './wire/codec.ts';

export interface ServerOptions {
  readonly node: NodeId;
  readonly services: PlaygroundServices;
  /** The total of reads and writes in flight across all stores. */
  readonly inFlight: { requests: number; bytes: number };
  /** The open connections, keyed by gRPC's peer name (`address:port`). */
  readonly connections: ReadonlyMap<string, Connection>;
}

type GrpcCall = GrpcStream | ServerUnaryCall<Buffer, Buffer>;

const UNKNOWN_METHOD = '/unlisted';
/** The maximum length of a method path that is quoted in an error message. */
const PATH_SHOWN = 120;

const TOO_LARGE = `A request may have at most ${REQUEST_BYTES_MAX / MIB} MiB. Send less at a time.`;
const BUSY = `The playground takes at most ${IN_FLIGHT_MAX} requests, or ${IN_FLIGHT_BYTES_MAX / MIB} MiB of them, at a time.`;

const rpcIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1).slice(0, PATH_SHOWN);

/** Each request larger than this is decoded in its own event loop turn, since a batch may hold hundreds. */
const READ_AT_ONCE_BYTES = 8192;

export class GrpcServer {
  readonly #largeRequests = new TurnQueue();
  readonly #options: ServerOptions;
  /** Counts calls other than store reads and writes, so that busy stores never block a timestamp or health check. */
  readonly #othersInFlight = { requests: 0, bytes: 0 };
  readonly #server = watchedServer(
    {
      'grpc.max_receive_message_length': MESSAGE_BYTES_MAX,
      'grpc.max_concurrent_streams': IN_FLIGHT_MAX,
      'grpc.enable_channelz': 0,
    },
    {
      fallback: UNKNOWN_METHOD,
      onUnreadable: (path, reason) => this.#report(rpcIn(path), new RequestRefusal(reason)),
    },
  );
  /** Hands sockets to gRPC. The port is managed separately, so that it can close and reopen along with its node. */
  readonly injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());

  constructor(options: ServerOptions) {
    this.#options = options;
    const isStore = parseNodeId(options.node)?.kind === 'store';
    for (const [service, methods] of Object.entries(isStore ? STORE_SERVICES : PD_SERVICES))
      for (const [rpc, method] of Object.entries(methods)) this.#serveMethod(service, rpc, method);
    // Wait for the first request before rejecting an unknown stream, because every Go client opens an idle stream to PD's
    // resource manager.
    this.#register(UNKNOWN_METHOD, 'bidi', (stream: GrpcStream) =>
      stream.once('data', () => this.#refuseUnknownMethod(stream)).on('end', () => stream.end()),
    );
    if (isStore)
      this.#register('/tikvpb.Tikv/BatchCommands', 'bidi', (stream: GrpcStream) =>
        this.#serveBatches(stream),
      );
  }

  #serveMethod(service: string, rpc: string, method: RpcMethod): void {
    const serveStream = (stream: GrpcStream) => this.#serveInOrder(stream, rpc, method);
    const serveUnary = (unary: ServerUnaryCall<Buffer, Buffer>, done: sendUnaryData<Buffer>) =>
      this.#answer(method, unary.request, this.#callOf(unary, rpc)).then(
        (bytes) => done(null, bytes),
        (error: unknown) => done(grpcStatusOf(error)),
      );
    const path = `/${service}/${rpc}`;
    if (method.isStream) this.#register(path, 'bidi', serveStream);
    else this.#register(path, 'unary', serveUnary);
  }

  /** Registers a handler on raw bytes, because gRPC's own decoding would hide why a message is malformed. */
  #register(path: string, type: 'unary' | 'bidi', handler: (...args: never[]) => unknown): void {
    const identity = (bytes: Buffer): Buffer => bytes;
    this.#server.register(path, handler as never, identity, identity, type);
  }

  #callOf(grpcCall: GrpcCall, rpc: string): ServerCall {
    const { services, node, connections } = this.#options;
    const connection = connections.get(grpcCall.getPeer()) ?? { space: null };
    const host = (): string => grpcCall.getHost().replace(/:\d+$/, '');
    return { rpc, node, caller: grpcCall, connection, host, ...services };
  }

  /** Handles one request and encodes its response. Rejects if an error cannot be expressed in the response. */
  async #answer(
    method: RpcMethod,
    bytes: Uint8Array,
    call: ServerCall,
    isBatched = false,
  ): Promise<Buffer> {
    const { response } = method;
    const inFlight = hasRegionError(response) ? this.#options.inFlight : this.#othersInFlight;
    inFlight.requests += 1;
    inFlight.bytes += bytes.length;
    try {
      if (bytes.length > REQUEST_BYTES_MAX) throw new RequestRefusal(TOO_LARGE);
      if (inFlight.requests > IN_FLIGHT_MAX || inFlight.bytes > IN_FLIGHT_BYTES_MAX)
        throw new RegionRefusal({ message: BUSY, serverIsBusy: { reason: BUSY } }, BUSY);
      if (bytes.length > READ_AT_ONCE_BYTES) await this.#largeRequests.wait();
      return call.codec.encode(response, await handle(method, bytes, call));
    } catch (error) {
      this.#report(call.rpc, error);
      const answer = answerFor(error, { response, requestBytes: bytes.length, isBatched });
      if (answer === null) throw error;
      return call.codec.encode(response, answer);
    } finally {
      inFlight.requests -= 1;
      inFlight.bytes -= bytes.length;
    }
  }

  /** Serves a PD stream one request at a time, because clients match responses to requests by order. */
  #serveInOrder(stream: GrpcStream, rpc: string, method: RpcMethod): void {
    const call = this.#callOf(stream, rpc);
    let last = Promise.resolve();
    stream.on('data', (bytes: Buffer) => {
      stream.pause();
      last = this.#answer(method, bytes, call).then(
        (answer) => void stream.write(answer, () => stream.resume()),
        (error: unknown) => fail(stream, error),
      );
    });
    stream.on('end', () => void last.then(() => stream.end()));
  }

  #serveBatches(stream: GrpcStream): void {
    new BatchStream(stream, this.#callOf(stream, 'BatchCommands'), {
      answer: (method, bytes, call) => this.#answer(method, bytes, call, true),
      report: (error) => this.#report('BatchCommands', error),
    }).serve();
  }

  /** Rejects an unknown method with UNIMPLEMENTED, which makes clients fall back to an older call if there is one. */
  #refuseUnknownMethod(stream: GrpcStream): void {
    const path = stream.getPath();
    const remedy = path.startsWith('/keyspacepb.') ? ', because it has no API V2. Use API V1' : '';
    const refusal = unsupported(`the call ${path.slice(1, PATH_SHOWN)}${remedy}`);
    this.#report(rpcIn(path), refusal);
    stream.emit('error', { code: status.UNIMPLEMENTED, details: refusal.message });
  }

  /** Prints a refusal in the terminal, because some clients swallow error messages. */
  #report(rpc: string, error: unknown): void {
    const notice = noticeOf(error);
    if (notice !== null) this.#options.services.notices.add(`Refused ${rpc}. ${notice}`);
  }
}
