// Independently determines which load-generated writes are waiting for a key's latch. The projection tracks each write's
// stage, whereas this models the latch from the journal: a write waits while an earlier write to its key is pending at
// the same store.

import { sameId } from '../../../sim/record-id.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { isOfLoad, type JournalFacts } from './journal-facts.ts';

interface Write {
  readonly sent: JournalRecord['id'];
  readonly client: string;
  readonly store: string;
  readonly key: string;
  /** When the store began to work on the write, or Infinity if it is still queued or was lost. */
  startsAt: number;
  /** The id of the load operation that is waiting for this write, or null if there is none. */
  op: number | null;
}

export class KeyWaitCounts {
  /** The unanswered writes, by client and call. */
  readonly #writes = new Map<string, Write>();
  /** The operation that each client routed most recently. The client's next request is attributed to it. */
  readonly #routed = new Map<string, number>();
  #status: JournalFacts['status'] = new Map();
  #now = 0;

  take({ at, id, event }: JournalRecord, facts: JournalFacts): void {
    this.#now = at;
    this.#status = facts.status;
    if (event.type === 'client/routed') this.#routed.set(id.node, event.op);
    if (event.type === 'client/op-ended' || event.type === 'client/backed-off')
      for (const write of this.#writes.values()) if (write.op === event.op) write.op = null;
    if (event.type === 'node/killed' || event.type === 'node/destroyed')
      for (const [call, write] of this.#writes) {
        if (write.client === event.node) write.op = null;
        if (write.store === event.node) this.#writes.delete(call);
      }
    if (event.type === 'cpu/queued' || event.type === 'cpu/served') {
      const write = this.#writes.get(`${event.client} ${event.request}`);
      if (write) write.startsAt = event.type === 'cpu/served' ? at : Infinity;
    }
    if (event.type === 'network/lost')
      for (const [call, { sent }] of this.#writes)
        if (sameId(sent, event.sent)) this.#writes.delete(call);
    if (event.type !== 'network/sent') return;
    const { from, to, message, arrivesAt } = event;
    if (message.type === 'kv-response') this.#writes.delete(`${to} ${message.id}`);
    if (message.type !== 'kv-request' || message.request.type !== 'raw-put') return;
    const op = this.#routed.get(from) ?? 0;
    this.#writes.set(`${from} ${message.id}`, {
      sent: id,
      client: from,
      store: to,
      key: message.request.key,
      startsAt: facts.status.get(to) === 'down' ? Infinity : (arrivesAt ?? Infinity),
      op: isOfLoad(op) ? op : null,
    });
  }

  /** The key of each write that is waiting at the store now. Writes stalled by a paused store or client do not count. */
  keysAt(store: string): string[] {
    const isUp = (node: string): boolean => this.#status.get(node) === 'up';
    const begun = [...this.#writes.values()]
      .filter((write) => write.store === store && write.startsAt <= this.#now)
      .toSorted((a, b) => a.startsAt - b.startsAt);
    return begun
      .filter((write) => begun.find(({ key }) => key === write.key) !== write)
      .filter(({ op, client }) => op !== null && isUp(client) && isUp(store))
      .map(({ key }) => key);
  }
}
