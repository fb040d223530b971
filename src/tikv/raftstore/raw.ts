// Runs raw commands, which read and write keys without a transaction. A write first latches its keys, so that it cannot
// slip between the read and the write of a compare-and-swap. TiKV does the same for clients that set `for_cas`. (TiKV:
// src/storage/mod.rs raw_*, src/storage/txn/commands/compare_and_swap.rs)

import { assert, must } from '../../base/assert.ts';
import type { NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { Broken } from '../rules/rule.ts';
import { EXPIRED_AT_LATCH, isExpiredAt, type Deadline } from './deadline.ts';
import type { RaftstoreEvent } from './event.ts';
import { admitsKey } from './key-check.ts';
import { Latches } from './latches.ts';
import {
  isBlindWrite,
  isRawRead,
  type KvRequest,
  type KvResponse,
  type RawRead,
  type RawRequest,
  type RawResponse,
  type RegionError,
  type RequestContext,
} from './message.ts';
import type { PeerResult } from './peer-context.ts';
import { encodeRawKey } from './raw-codec.ts';
import { answerRead, keysRead, rawValue, spanOf, writesOf } from './raw-data.ts';
import { writeInTermOfRead } from './rules.ts';
import type { Store } from './store.ts';

const busy = (commands: number): RegionError => ({
  type: 'ServerIsBusy',
  reason: `${commands} commands are under way`,
  backoffMs: 0,
});

export type RawSink = Sink<KvResponse, RaftstoreEvent>;

type CasRequest = Extract<RawRequest, { type: 'raw-cas' }>;

interface Command {
  readonly client: NodeId;
  readonly call: number;
  readonly context: RequestContext;
  readonly request: RawRequest;
  readonly deadline: Deadline;
}

type Saved = ReturnType<RawCommands['save']>;

export class RawCommands {
  readonly #sink: RawSink;
  readonly #store: Store;
  readonly #broken: { readonly rules: Broken };
  readonly #commands: Map<number, Command>;
  readonly #latches: Latches;

  constructor(sink: RawSink, store: Store, broken: { readonly rules: Broken }, state?: Saved) {
    this.#sink = sink;
    this.#store = store;
    this.#broken = broken;
    this.#commands = new Map(state?.commands);
    this.#latches = new Latches(state?.latches);
  }

  /** Admits a client's request, and starts it unless an earlier write has latched one of its keys. */
  onRequest(client: NodeId, call: KvRequest, deadline: Deadline): void {
    const { id, context, request } = call;
    const command: Command = { client, call: id, context, request, deadline };
    const admission = this.#store.admit(context);
    if (!admission.ok) return this.#answer(command, admission);
    const limit = 2 * this.#store.pendingCommandsMax;
    if (this.#commands.size >= limit) return this.#answer(command, refused(busy(limit)));
    const tag = this.#store.nextTag();
    this.#commands.set(tag, command);
    if (isRawRead(request) || this.#latches.acquire(spanOf(writesOf(request)), tag))
      this.#begin(tag);
  }

  /** Proposes a put or delete right away. Any other command first waits until it is safe to read. */
  #begin(tag: number): void {
    const { request, context } = this.#command(tag);
    if (isBlindWrite(request)) return this.#write(tag, request);
    const error = this.#store.asyncSnapshot(context, tag);
    if (error !== null) this.#finish(tag, refused(error));
  }

  #write(tag: number, request: Exclude<RawRequest, RawRead>): void {
    const { context, client, call } = this.#command(tag);
    const diskFullOpt = 'AllowedOnAlmostFull';
    const proposed = this.#store.asyncWrite(context, writesOf(request), { tag, diskFullOpt });
    if (!proposed.ok) return this.#finish(tag, proposed);
    if (proposed.place === null) return;
    const region = context.regionId;
    const { index, term } = proposed.place;
    this.#sink.emit({ type: 'raftstore/proposed', region, client, request: call, index, term });
  }

  /** Continues a command once its write has been applied, its read has been confirmed, or it has been rejected. */
  onResult(result: PeerResult): void {
    const { tag } = result;
    if (result.type === 'applied') this.#finish(tag, done(answerOf(this.#command(tag).request)));
    else if (result.type === 'readable') this.#read(result);
    else this.#finish(tag, refused(result.error));
  }

  /** Answers the client, releases the latches, and starts the commands that were waiting for them. */
  #finish(tag: number, result: KvResponse['result']): void {
    const command = this.#command(tag);
    this.#commands.delete(tag);
    this.#answer(command, result);
    if (isRawRead(command.request)) return;
    for (const next of this.#latches.release(tag)) this.#resume(next);
  }

  /** Starts a write that has waited for its latches, unless its client is about to give up on it. */
  #resume(tag: number): void {
    if (isExpiredAt(this.#sink.now, this.#command(tag).deadline, this.#broken.rules))
      this.#finish(tag, refused(EXPIRED_AT_LATCH));
    else this.#begin(tag);
  }

  #answer(command: Command, result: KvResponse['result']): void {
    const { client, call, context } = command;
    const region = context.regionId;
    if (!result.ok)
      this.#sink.emit({
        type: 'raftstore/request-refused',
        region,
        client,
        request: call,
        error: result.error,
      });
    this.#sink.send(client, { type: 'kv-response', id: call, regionId: region, result });
  }

  #read(result: Extract<PeerResult, { type: 'readable' }>): void {
    const { tag } = result;
    const { client, call, context, request } = this.#command(tag);
    this.#sink.emit({
      type: 'raftstore/read-served',
      region: context.regionId,
      path: result.path,
      readIndex: result.readIndex,
      client,
      request: call,
    });
    const region = must(this.#store.region(context.regionId), 'the Region of a confirmed read');
    assert(!isBlindWrite(request), 'a blind write reads nothing');
    const key = keysRead(request).find((each) => !admitsKey(region, encodeRawKey(each)));
    if (key !== undefined)
      return this.#finish(tag, refused({ type: 'KeyNotInRegion', key, region }));
    if (request.type === 'raw-cas') return this.#compare(tag, request, result.term);
    this.#finish(tag, done(answerRead(this.#store.data, region, request)));
  }

  /** Finishes a compare-and-swap. It writes only if the value matches and no election has happened since the read. */
  #compare(tag: number, request: CasRequest, readTerm: number): void {
    const previous = rawValue(this.#store.data, request.key);
    if (previous !== request.previous)
      return this.#finish(tag, done({ type: 'raw-cas', succeeded: false, previous }));
    const admission = this.#store.admit(this.#command(tag).context);
    if (!admission.ok) return this.#finish(tag, admission);
    if (!writeInTermOfRead.holds({ readTerm, term: admission.peer.term }))
      return this.#finish(tag, refused({ type: 'StaleCommand' }));
    this.#write(tag, request);
  }

  /** Returns whether the result with this tag belongs to a raw command. */
  owns(tag: number): boolean {
    return this.#commands.has(tag);
  }

  #command(tag: number): Command {
    return must(this.#commands.get(tag), 'the command of a tag');
  }

  save() {
    return {
      commands: [...this.#commands],
      latches: this.#latches.save(),
    };
  }
}

const done = (response: RawResponse): KvResponse['result'] => ({ ok: true, response });
const refused = (error: RegionError): KvResponse['result'] => ({ ok: false, error });

/** Builds the response to an applied write. A compare-and-swap gets this far only if its comparison succeeded. */
function answerOf(request: RawRequest): RawResponse {
  assert(!isRawRead(request), 'a read is not applied');
  return request.type === 'raw-cas'
    ? { type: 'raw-cas', succeeded: true, previous: request.previous }
    : { type: request.type };
}
