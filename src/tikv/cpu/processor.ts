// Simulates a store's single CPU and its request queue. Serving a request costs `cpu.request-time`, appending a
// replicated entry costs half of that, and everything else is free. TiKV has several thread pools instead, and batches
// its work. (TiKV: src/read_pool.rs; src/storage/txn/sched_pool.rs)

import { must } from '../../base/assert.ts';
import { microsOf, type Settings } from '../config.ts';
import { SECOND, type Micros, type NodeId, type RegionId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { DEADLINE_EXCEEDED, isExpiredAt, type Deadline } from '../raftstore/deadline.ts';
import { countWrites } from '../raftstore/entry-writes.ts';
import type { DescribedEntry, RaftstoreEvent } from '../raftstore/event.ts';
import type { KvRequest, KvResponse, RegionError } from '../raftstore/message.ts';
import type { Store } from '../raftstore/store.ts';
import type { Broken } from '../rules/rule.ts';
import type { TxnKvRequest, TxnKvResponse } from '../txn/message.ts';
import type { CpuEvent } from './event.ts';

export const PROCESSOR_TIMER = 'cpu';

/** Caps the CPU backlog from appending replicated entries, so that a busy follower can still serve requests. */
export const BACKLOG_MAX: Micros = SECOND;

export const QUEUE_IS_FULL: RegionError = {
  type: 'ServerIsBusy',
  reason: 'its queue is full',
  backoffMs: 0,
};

export type StoreCall = KvRequest | TxnKvRequest;

interface Queued {
  readonly client: NodeId;
  readonly call: StoreCall;
  readonly deadline: Deadline;
}

export interface SavedProcessor {
  /** The waiting requests. The first is being served, and stays in the queue until it is done. */
  readonly queue: Queued[];
  /** The CPU time of the request being served. It is stored because the setting may change in the meantime. */
  cost: Micros;
  /** When the CPU will have finished the first request and all pending replication work. */
  freeAt: Micros;
}

export interface ProcessorOptions {
  readonly sink: Sink<KvResponse | TxnKvResponse, CpuEvent | RaftstoreEvent>;
  readonly store: Store;
  readonly settings: Settings;
  readonly broken: { readonly rules: Broken };
  /** Passes a request to the store's request handler, which validates it and then executes or refuses it. */
  readonly handle: (client: NodeId, call: StoreCall, deadline: Deadline) => void;
}

const eventFieldsOf = ({ client, call }: Queued) => ({
  region: call.context.regionId,
  client,
  request: call.id,
});

export class Processor {
  readonly #options: ProcessorOptions;
  readonly #state: SavedProcessor;

  constructor(options: ProcessorOptions, saved?: SavedProcessor) {
    this.#options = options;
    this.#state = { cost: 0, freeAt: 0, ...saved, queue: [...(saved?.queue ?? [])] };
  }

  get #requestTime(): Micros {
    return microsOf(this.#options.settings['cpu.request-time']);
  }

  /** The time at which a request would finish if its turn came now. */
  get #nextServedAt(): Micros {
    return Math.max(this.#state.freeAt, this.#options.sink.now) + this.#requestTime;
  }

  onRequest(client: NodeId, call: StoreCall, deadline: Deadline): void {
    const { sink, settings, handle } = this.#options;
    const { queue } = this.#state;
    // Bypass the queue only once it is empty, so that setting the cost to 0 does not let new requests overtake old ones.
    const isOff = this.#requestTime === 0 && queue.length === 0;
    if (isOff || this.#isFree(call)) return handle(client, call, deadline);
    const queued = { client, call, deadline };
    if (queue.length >= settings['cpu.queue-limit']) return this.#refuse(queued, QUEUE_IS_FULL);
    queue.push(queued);
    sink.emit({ type: 'cpu/queued', ...eventFieldsOf(queued), length: queue.length });
    if (queue.length === 1) this.#startFirst();
  }

  /**
   * Passes the first request to its handler once its CPU time has elapsed. Only then are leases, locks and timestamps
   * checked.
   */
  onTimer(): void {
    const { sink, handle } = this.#options;
    const { queue, cost } = this.#state;
    const served = must(queue.shift(), 'the request whose turn it is');
    sink.emit({
      type: 'cpu/served',
      ...eventFieldsOf(served),
      waited: sink.now - served.deadline.arrivedAt,
      cost,
    });
    handle(served.client, served.call, served.deadline);
    this.#dropUnservable();
    if (queue.length > 0) this.#startFirst();
  }

  /**
   * Refuses the requests at the front of the queue that are outdated, or would be served too late. A split or an overload
   * affects much of the queue at once, so charging CPU time for each refusal would stall the store.
   */
  #dropUnservable(): void {
    const { sink, handle, broken } = this.#options;
    const { queue } = this.#state;
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      const isOutdated = this.#isFree(next.call);
      if (!isOutdated && !isExpiredAt(this.#nextServedAt, next.deadline, broken.rules)) return;
      queue.shift();
      const waited = sink.now - next.deadline.arrivedAt;
      const why = isOutdated ? {} : ({ isExpired: true } as const);
      sink.emit({ type: 'cpu/dropped', ...eventFieldsOf(next), waited, ...why });
      if (isOutdated) handle(next.client, next.call, next.deadline);
      else this.#refuse(next, DEADLINE_EXCEEDED);
    }
  }

  /**
   * Charges CPU time for the entries that a follower or learner has appended. The cost delays the next request rather
   * than Raft messages, so load alone never triggers an election.
   */
  onEntries(region: RegionId, appended: readonly DescribedEntry[]): void {
    const { sink, store } = this.#options;
    const entries = countWrites(appended);
    if (entries === 0 || store.peer(region)?.isLeader) return;
    const from = Math.max(this.#state.freeAt, sink.now);
    const backlogLeft = Math.max(0, sink.now + BACKLOG_MAX - from);
    const cost = Math.min((entries * this.#requestTime) / 2, backlogLeft);
    this.#state.freeAt = from + cost;
    sink.emit({ type: 'cpu/copied', region, entries, cost });
  }

  /** Checks whether a request costs no CPU time, because it targets no Region or will be refused (wrong leader or epoch, say). */
  #isFree({ context, request }: StoreCall): boolean {
    if (request.type === 'unsafe-destroy-range' || request.type === 'get-store-safe-ts')
      return true;
    return !this.#options.store.admit(context, context.read === 'stale').ok;
  }

  #startFirst(): void {
    const { sink } = this.#options;
    const state = this.#state;
    state.cost = this.#requestTime;
    state.freeAt = this.#nextServedAt;
    sink.timer(PROCESSOR_TIMER, Math.max(state.freeAt, sink.now + 1));
  }

  #refuse(queued: Queued, error: RegionError): void {
    const { sink } = this.#options;
    const { type, id, context } = queued.call;
    sink.emit({ type: 'raftstore/request-refused', ...eventFieldsOf(queued), error });
    sink.send(queued.client, {
      type: type === 'kv-request' ? 'kv-response' : 'txn-response',
      id,
      regionId: context.regionId,
      result: { ok: false, error },
    });
  }

  save(): SavedProcessor {
    return this.#state;
  }
}
