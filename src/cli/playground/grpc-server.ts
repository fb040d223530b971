// Serves one node's services with gRPC: single calls, PD's streams, and a store's stream of batches.

import {
  Server,
  ServerCredentials,
  status,
  type ServerDuplexStream,
  type ServerUnaryCall,
  type sendUnaryData,
} from '@grpc/grpc-js';
import { parseNodeId, type NodeId } from '../../tikv/ids.ts';
import type { Call, Method, Services } from './call.ts';
import type { Connection } from './key-spaces.ts';
import { IN_FLIGHT_BYTES_MAX, IN_FLIGHT_MAX, MESSAGE_BYTES_MAX, MIB } from './limits.ts';
import { Unavailable } from './live-cluster.ts';
import { EMPTY, failure, handle, PD_SERVICES, STORE_SERVICES, TIKV_CALLS } from './services.ts';
import { RegionRefusal } from './store-errors.ts';
import { asOnlyField, lacks, Malformed, onlyField, Refusal } from './wire/codec.ts';

export interface ServerOptions {
  readonly node: NodeId;
  readonly services: Services;
  /** What is under way on all ports together. */
  readonly inFlight: { requests: number; bytes: number };
  /** The connection from this `address:port`. */
  readonly connectionOf: (peer: string) => Connection;
  /** Tells the person at the terminal, because some clients swallow the words of an error. */
  readonly onRefusal: (text: string) => void;
}

type Stream = ServerDuplexStream<Buffer, Buffer>;
type Surface = Stream | ServerUnaryCall<Buffer, Buffer>;

const BY_BATCH_FIELD = new Map(
  Object.entries({ ...TIKV_CALLS, Empty: EMPTY }).map(([rpc, called]) => [
    called.batch,
    { rpc, called },
  ]),
);

const BUSY = `The playground takes at most ${IN_FLIGHT_MAX} requests, or ${IN_FLIGHT_BYTES_MAX / MIB} MiB of them, at a time.`;

function statusOf(error: unknown): { code: status; details: string } {
  const details = error instanceof Error ? error.message : String(error);
  if (error instanceof Unavailable) return { code: status.UNAVAILABLE, details };
  if (error instanceof Malformed) return { code: status.INVALID_ARGUMENT, details };
  if (error instanceof Refusal) return { code: status.FAILED_PRECONDITION, details };
  if (error instanceof RegionRefusal) return { code: status.RESOURCE_EXHAUSTED, details };
  return { code: status.INTERNAL, details: `This is a bug in Loom: ${details}` };
}

export class GrpcServer {
  readonly #options: ServerOptions;
  readonly #server = new Server({
    'grpc.max_receive_message_length': MESSAGE_BYTES_MAX,
    'grpc.max_concurrent_streams': IN_FLIGHT_MAX,
    'grpc.enable_channelz': 0,
  });
  /** Takes the sockets. The port itself is not gRPC's, so that it can close and reopen with its node. */
  readonly injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());

  constructor(options: ServerOptions) {
    this.#options = options;
    const isStore = parseNodeId(options.node)?.kind === 'store';
    for (const [service, methods] of Object.entries(isStore ? STORE_SERVICES : PD_SERVICES))
      for (const [rpc, called] of Object.entries(methods)) {
        const path = `/${service}/${rpc}`;
        if (called.isStream)
          this.#register(path, 'bidi', (stream: Stream) => this.#serveInOrder(stream, rpc, called));
        else
          this.#register(
            path,
            'unary',
            (unary: ServerUnaryCall<Buffer, Buffer>, done: sendUnaryData<Buffer>) =>
              this.#answer(called, unary.request, this.#callOf(unary, rpc)).then(
                (bytes) => done(null, bytes),
                (error: unknown) => done(statusOf(error)),
              ),
          );
      }
    if (isStore)
      this.#register('/tikvpb.Tikv/BatchCommands', 'bidi', (stream: Stream) =>
        this.#serveBatches(stream),
      );
  }

  /** Messages pass as bytes, because gRPC would hide why one could not be read. */
  #register(path: string, type: 'unary' | 'bidi', handler: (...args: never[]) => unknown): void {
    const same = (bytes: Buffer): Buffer => bytes;
    this.#server.register(path, handler as never, same, same, type);
  }

  #callOf(surface: Surface, rpc: string): Call {
    const { services, node, connectionOf } = this.#options;
    const connection = connectionOf(surface.getPeer());
    const host = (): string => surface.getHost().replace(/:\d+$/, '');
    return { ...services, rpc, node, caller: surface, connection, host };
  }

  /** Rejects if the call has to fail as a whole. */
  async #answer(called: Method, bytes: Uint8Array, call: Call, isBatched = false): Promise<Buffer> {
    const { inFlight } = this.#options;
    inFlight.requests += 1;
    inFlight.bytes += bytes.length;
    try {
      if (inFlight.requests > IN_FLIGHT_MAX || inFlight.bytes > IN_FLIGHT_BYTES_MAX) {
        this.#options.onRefusal(BUSY);
        throw new RegionRefusal({ message: BUSY, serverIsBusy: { reason: BUSY } });
      }
      return call.codec.encode(called.response, await handle(called, bytes, call));
    } catch (error) {
      const told =
        error instanceof Malformed && !isBatched ? null : failure(called.response, error);
      const { code, details } = statusOf(error);
      if (
        error instanceof Refusal ||
        error instanceof Malformed ||
        (!told && code === status.INTERNAL)
      )
        this.#options.onRefusal(`Refused ${call.rpc}. ${details}`);
      if (told === null) throw error;
      return call.codec.encode(called.response, told);
    } finally {
      inFlight.requests -= 1;
      inFlight.bytes -= bytes.length;
    }
  }

  /** Clients match the answers of PD's streams to their requests by order. */
  #serveInOrder(stream: Stream, rpc: string, called: Method): void {
    const call = this.#callOf(stream, rpc);
    let last = Promise.resolve();
    stream.on('data', (bytes: Buffer) => {
      stream.pause();
      last = this.#answer(called, bytes, call).then(
        (answer) => void stream.write(answer, () => stream.resume()),
        (error: unknown) => fail(stream, error),
      );
    });
    stream.on('end', () => void last.then(() => stream.end()));
  }

  #serveBatches(stream: Stream): void {
    const call = this.#callOf(stream, 'BatchCommands');
    let ready = { responses: [] as Uint8Array[], requestIds: [] as bigint[] };
    let open = 0;
    const flush = (): void => {
      const batch = ready;
      ready = { responses: [], requestIds: [] };
      open -= batch.responses.length;
      if (stream.writableEnded || stream.cancelled) return;
      // A program that does not read its answers is not read either.
      if (!stream.write(call.codec.encode('tikvpb.BatchCommandsResponse', batch))) stream.pause();
      if (open === 0 && stream.readableEnded) stream.end();
    };
    const serve = async (command: Uint8Array, id: bigint): Promise<void> => {
      const field = onlyField(command);
      if (field === null) throw this.#told(new Malformed('A command of the batch is not valid.'));
      const found = BY_BATCH_FIELD.get(field.number);
      if (found === undefined) throw this.#told(lacks(`command ${field.number} of BatchCommands`));
      open += 1;
      const answer = await this.#answer(
        found.called,
        field.bytes,
        { ...call, rpc: found.rpc },
        true,
      );
      if (ready.responses.length === 0) setImmediate(flush);
      ready.responses.push(asOnlyField(field.number, answer));
      ready.requestIds.push(id);
    };
    stream.on('data', (bytes: Buffer) => {
      try {
        const { requests, requestIds } = call.codec.decode('tikvpb.BatchCommandsRequest', bytes);
        if (requests.length !== requestIds.length || requests.length > BATCH_MAX)
          throw new Malformed(`A batch has at most ${BATCH_MAX} commands, and one id for each.`);
        for (const [i, command] of requests.entries())
          serve(command, requestIds[i]!).catch((error: unknown) => fail(stream, error));
      } catch (error) {
        fail(stream, this.#told(error as Error));
      }
    });
    stream.on('drain', () => stream.resume());
    stream.on('end', () => open === 0 && stream.end());
  }

  #told(error: Error): Error {
    this.#options.onRefusal(`Refused BatchCommands. ${error.message}`);
    return error;
  }
}

const BATCH_MAX = 4 * IN_FLIGHT_MAX;

/** Ends a stream with an error. The client opens another. */
function fail(stream: Stream, error: unknown): void {
  if (!stream.writableEnded) stream.emit('error', statusOf(error));
}
