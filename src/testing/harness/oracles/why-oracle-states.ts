// Tracks each store's role in each Region after every record, so that tests can check the answers of `why`
// independently. It reads the journal forward, whereas `why` searches it backward.

import type { JournalRecord } from '../../../sim/record.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';

/** The state of one replica. `seat` is its membership status, which is reported only while `raftRole` is null. */
interface ReplicaState {
  readonly seat: 'absent' | 'empty' | 'learner' | 'follower';
  readonly raftRole: 'candidate' | 'leader' | 'transferring' | null;
}

/** A store's state just after journal record `n`. `replicas` is keyed by Region id. */
interface StoreState {
  readonly at: number;
  readonly n: number;
  readonly outage: 'down' | 'starting' | null;
  readonly replicas: Readonly<Record<number, ReplicaState>>;
}

const NO_REPLICA: ReplicaState = { seat: 'absent', raftRole: null };

function seatIn({ peers }: Region, store: string): ReplicaState['seat'] {
  if (peers.length === 0) return 'empty';
  return peers.find(({ storeId }) => `s${storeId}` === store)?.role === 'Learner'
    ? 'learner'
    : 'follower';
}

function changeIn({ id, event }: JournalRecord): [region: number, Partial<ReplicaState>] | null {
  switch (event.type) {
    case 'raftstore/peer-created':
      return [event.region, { seat: 'empty', raftRole: null }];
    case 'raftstore/peer-destroyed':
      return [event.region, NO_REPLICA];
    case 'raftstore/peer-started':
      return [event.region.id, { seat: seatIn(event.region, id.node) }];
    case 'raftstore/region-changed':
    case 'raftstore/snapshot-installed':
      return [event.region, { seat: seatIn(event.to, id.node) }];
    case 'raft/became-follower':
      return [event.region, { raftRole: null }];
    case 'raft/became-pre-candidate':
    case 'raft/became-candidate':
      return [event.region, { raftRole: 'candidate' }];
    case 'raft/became-leader':
      return [event.region, { raftRole: 'leader' }];
    case 'raft/transfer-started':
      return [event.region, { raftRole: 'transferring' }];
    case 'raft/transfer-aborted':
      return event.reason === 'role-changed' ? null : [event.region, { raftRole: 'leader' }];
    default:
      return null;
  }
}

export class States {
  readonly #byStore = new Map<string, StoreState[]>();

  take(record: JournalRecord): void {
    const { at, n, id, event } = record;
    const put = (
      store: string,
      outage: StoreState['outage'],
      replicas: StoreState['replicas'] = {},
    ): void =>
      void this.#byStore.set(store, [
        ...(this.#byStore.get(store) ?? []),
        { at, n, outage, replicas },
      ]);
    if (event.type === 'node/booted') put(event.node, 'starting');
    if (event.type === 'node/killed' || event.type === 'node/destroyed') put(event.node, 'down');
    if (event.type === 'raftstore/store-started') put(id.node, null);
    const [region, change] = changeIn(record) ?? [];
    if (region === undefined) return;
    const { replicas = {} } = this.#byStore.get(id.node)?.at(-1) ?? {};
    put(id.node, null, {
      ...replicas,
      [region]: { ...(replicas[region] ?? NO_REPLICA), ...change },
    });
  }

  /** Returns the replica's state just before record `n`. If `n` is null, returns its state just after time `at`. */
  of({
    store,
    region,
    at,
    n,
  }: {
    store: string;
    region: number;
    at: number;
    n: number | null;
  }): string {
    const then = this.#byStore
      .get(store)
      ?.findLast((each) => (n === null ? each.at <= at : each.n < n));
    const { seat, raftRole } = then?.replicas[region] ?? NO_REPLICA;
    return then?.outage ?? raftRole ?? seat;
  }
}
