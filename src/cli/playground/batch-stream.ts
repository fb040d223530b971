// Serves a store's BatchCommands stream. A client packs the requests of unrelated callers into one batch, so each command
// is answered or refused separately. (TiKV: src/server/service/kv.rs batch_commands)

import type { ServerDuplexStream } from '@grpc/grpc-js';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Micros } from '../../tikv/ids.ts';
import type { ServerCall, RpcMethod } from './call.ts';
import { IN_FLIGHT_MAX } from './limits.ts';
import { Unavailable } from './playground-cluster.ts';
import { grpcStatusOf } from './refusals.ts';
import { EMPTY, healthFeedbackOf, TIKV_CALLS } from './services.ts';
import {
  asOnlyField,
  unsupported,
  MalformedMessage,
  onlyField,
  type Encodable,
} from './wire/codec.ts';

export type GrpcStream = ServerDuplexStream<Buffer, Buffer>;

interface BatchHandlers {
  /** Handles one command. If it fails and its response type has no error field, reports the error and rejects. */
  readonly answer: (method: RpcMethod, bytes: Uint8Array, call: ServerCall) => Promise<Buffer>;
  readonly report: (error: unknown) => void;
}

const BY_FIELD = new Map(
  Object.entries({ ...TIKV_CALLS, Empty: EMPTY }).map(([rpc, called]) => [
    called.batch,
    { rpc, called },
  ]),
);

/** TiKV's response to an unknown command. client-go treats it as a failed call, and retries only that call. */
const NO_COMMAND = new Uint8Array();
/** The minimum time between health feedback messages. (TiKV: server.health-feedback-interval) */
const FEEDBACK_INTERVAL: Micros = 1_000_000;

/** Ends a stream with an error, after which the client opens a new one. */
export function fail(stream: GrpcStream, error: unknown): void {
  if (!stream.writableEnded) stream.emit('error', grpcStatusOf(error));
}

export class BatchStream {
  readonly #stream: GrpcStream;
  readonly #call: ServerCall;
  readonly #handlers: BatchHandlers;
  #responses: Uint8Array[] = [];
  #requestIds: bigint[] = [];
  #unanswered = 0;
  #feedbackDue: Micros = 0;
  /** The error from a malformed batch. Sending it ends the stream, so it is held until all pending commands are answered. */
  #malformedError: unknown = null;

  constructor(stream: GrpcStream, call: ServerCall, handlers: BatchHandlers) {
    this.#stream = stream;
    this.#call = call;
    this.#handlers = handlers;
  }

  serve(): void {
    this.#stream.on('data', (bytes: Buffer) => {
      if (this.#malformedError !== null) return;
      this.#serveBatch(bytes).catch((error: unknown) => {
        this.#handlers.report(error);
        this.#malformedError = error;
        this.#endIfDone();
      });
    });
    this.#stream.on('drain', () => this.#stream.resume());
    this.#stream.on('end', () => this.#endIfDone());
  }

  /** Serves a large batch in parts, so that a single batch cannot exceed the in-flight limit. */
  async #serveBatch(bytes: Buffer): Promise<void> {
    const { requests, requestIds } = this.#call.codec.decode('tikvpb.BatchCommandsRequest', bytes);
    if (requests.length !== requestIds.length)
      throw new MalformedMessage('A batch needs one id for each command.');
    this.#unanswered += requests.length;
    for (
      let first = 0;
      first < requests.length && !this.#stream.cancelled;
      first += IN_FLIGHT_MAX
    ) {
      if (first > 0) await nextTurn();
      const part = requests.slice(first, first + IN_FLIGHT_MAX);
      await Promise.all(part.map((each, i) => this.#serveCommand(each, requestIds[first + i]!)));
    }
  }

  async #serveCommand(command: Uint8Array, id: bigint): Promise<void> {
    const field = onlyField(command);
    if (field === null)
      return this.#refuse(id, new MalformedMessage('A command of the batch is not valid.'));
    const found = BY_FIELD.get(field.number);
    if (found === undefined)
      return this.#refuse(id, unsupported(`command ${field.number} of BatchCommands`));
    const { called, rpc } = found;
    try {
      const answer = await this.#handlers.answer(called, field.bytes, { ...this.#call, rpc });
      if (called.response === 'GetHealthFeedbackResponse') this.#feedbackDue = 0;
      this.#reply(id, asOnlyField(field.number, answer));
    } catch (error) {
      // Fail the stream only if the node is unreachable, because that also drops the responses to all other requests.
      const { live, node } = this.#call;
      if (error instanceof Unavailable && !live.isReachable(node)) fail(this.#stream, error);
      else this.#reply(id, NO_COMMAND);
    }
  }

  #refuse(id: bigint, error: Error): void {
    this.#handlers.report(error);
    this.#reply(id, NO_COMMAND);
  }

  #reply(id: bigint, response: Uint8Array): void {
    if (this.#responses.length === 0) setImmediate(() => this.#flush());
    this.#responses.push(response);
    this.#requestIds.push(id);
  }

  #flush(): void {
    const stream = this.#stream;
    const batch = {
      responses: this.#responses,
      requestIds: this.#requestIds,
      healthFeedback: this.#feedbackIfDue(),
    };
    this.#responses = [];
    this.#requestIds = [];
    this.#unanswered -= batch.responses.length;
    if (stream.writableEnded || stream.cancelled) return;
    // Apply backpressure: stop reading from a program that does not read its responses.
    if (!stream.write(this.#call.codec.encode('tikvpb.BatchCommandsResponse', batch)))
      stream.pause();
    this.#endIfDone();
  }

  #feedbackIfDue(): Encodable<'HealthFeedback'> | null {
    const { now } = this.#call.live;
    if (now < this.#feedbackDue) return null;
    this.#feedbackDue = now + FEEDBACK_INTERVAL;
    return healthFeedbackOf(this.#call);
  }

  #endIfDone(): void {
    if (this.#unanswered > 0) return;
    if (this.#malformedError !== null) fail(this.#stream, this.#malformedError);
    else if (this.#stream.readableEnded) this.#stream.end();
  }
}
