// Implements UnsafeDestroyRange, in which a store deletes a range of transactional keys directly from its engine,
// bypassing Raft, latches and Regions. The client sends the request to every store, and must ensure that nobody uses the
// range meanwhile. (TiKV: src/server/gc_worker/gc_worker.rs unsafe_destroy_range)

import type { NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { RaftstoreEvent } from '../raftstore/event.ts';
import { boundsOf } from '../raftstore/key-space.ts';
import type { Store } from '../raftstore/store.ts';
import type { TxnKvResponse } from './message.ts';
import type { UnsafeDestroyRangeRequest } from './request.ts';

/** A call that is answered only once its write is durable, because no Raft log could replay that write after a power loss. */
export interface GcTask {
  readonly client: NodeId;
  readonly call: number;
  readonly write: number;
}

type GcSink = Sink<TxnKvResponse, RaftstoreEvent>;

const DONE = { ok: true, response: { type: 'unsafe-destroy-range' } } as const;

export class GcWorker {
  readonly #sink: GcSink;
  readonly #store: Store;
  readonly #tasks: GcTask[];

  constructor(sink: GcSink, store: Store, saved: readonly GcTask[] = []) {
    this.#sink = sink;
    this.#store = store;
    this.#tasks = [...saved];
  }

  /** Returns false if too many calls are waiting for the disk. */
  unsafeDestroyRange(client: NodeId, call: number, request: UnsafeDestroyRangeRequest): boolean {
    if (this.#tasks.length >= this.#store.pendingCommandsMax) return false;
    const { startKey: from, endKey: to } = request;
    if (to !== '' && from >= to) this.#answer(client, call);
    else {
      const write = this.#store.destroyRange(boundsOf('txn', { from, to }));
      this.#tasks.push({ client, call, write });
      this.#sink.emit({ type: 'raftstore/range-destroyed', from, to });
    }
    return true;
  }

  onKvPersisted(write: number): void {
    while (this.#tasks.length > 0 && this.#tasks[0]!.write <= write) {
      const { client, call } = this.#tasks.shift()!;
      this.#answer(client, call);
    }
  }

  #answer(client: NodeId, call: number): void {
    this.#sink.send(client, { type: 'txn-response', id: call, regionId: 0, result: DONE });
  }

  save(): GcTask[] {
    return [...this.#tasks];
  }
}
