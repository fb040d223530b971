// Checks that a follower read for a specific store is sent there first, if the client knows of a replica on that store.
// No safety invariant covers this, because the leader's response would be just as correct.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import type { JournalRecord } from '../../sim/record.ts';
import { storeNode, type StoreId } from '../../tikv/ids.ts';
import { peerOn, type Region } from '../../tikv/raftstore/region.ts';

export class ReplicaReads {
  /** The store requested by each read that has not been sent yet, keyed by client and operation. */
  readonly #wanted = new Map<string, StoreId>();
  /** The Regions that clients have cached, keyed by client and Region id. */
  readonly #cached = new Map<string, Region>();

  /** Returns what is wrong with this record, or null. */
  find({ event, id: { node }, n }: JournalRecord): string | null {
    if (event.type === 'client/region-cached')
      this.#cached.set(`${node} ${event.region.id}`, event.region);
    if (
      event.type === 'client/op-started' &&
      'read' in event.request &&
      event.request.read?.type === 'replica' &&
      event.request.read.store !== null
    )
      this.#wanted.set(`${node} ${event.op}`, event.request.read.store);
    if (event.type !== 'client/routed') return null;
    const store = this.#wanted.get(`${node} ${event.op}`);
    const region = this.#cached.get(`${node} ${event.regionId}`);
    this.#wanted.delete(`${node} ${event.op}`);
    if (store === undefined || region === undefined || peerOn(region, store) === undefined)
      return null;
    return event.to === storeNode(store)
      ? null
      : `replica-reads at record ${n}: operation ${event.op} names the replica on S${store}, and goes to ${event.to}`;
  }
}
