// A PD member's storage: its Raft log, and the rows produced by the applied entries. The rows have the same names as on a
// standalone PD's disk. Each change returns the disk operations that persist it. (etcd: server/storage)

import { assert } from '../../base/assert.ts';
import type { Plain } from '../../base/plain.ts';
import { putOp, type DiskImage, type DiskKey, type DiskOp } from '../disk.ts';
import type { Entry } from '../raft/entry.ts';
import {
  EMPTY_CONF_STATE,
  NO_HARD_STATE,
  type HardState,
  type RaftSnapshot,
} from '../raft/message.ts';
import { newMemStorage, type MemStorage, type RaftState, type Storage } from '../raft/storage.ts';

/** The disk key for the PD group's Raft state. It takes the place of the Region id in a store's keys. */
const GROUP = 0;
/** A log with more applied entries than this is compacted to half as many. A member that is further behind gets a snapshot. */
const APPLIED_KEPT_MAX = 64;

interface ApplyState {
  readonly applied: number;
  /** The entry just before the first one in the log. */
  readonly index: number;
  readonly term: number;
}

const dropEntries = (from: number, to: number | null): DiskOp => ({
  type: 'delete-range',
  store: 'raft_log',
  from: [GROUP, from],
  to: to === null ? null : [GROUP, to],
});

export class EtcdStorage implements Storage {
  readonly #log: MemStorage;
  rows: Map<DiskKey, Plain>;
  applied: number;

  constructor(disk: DiskImage, members: number) {
    const state = disk.apply_state?.[0]?.[1] as unknown as ApplyState | undefined;
    const { applied = 0, index = 0, term = 0 } = state ?? {};
    const voters = Array.from({ length: members }, (_, i) => i + 1);
    const confState = { ...EMPTY_CONF_STATE, voters };
    this.#log = newMemStorage({ data: '', metadata: { confState, index, term } });
    this.#log.append((disk.raft_log ?? []).map(([, entry]) => entry as unknown as Entry));
    this.#log.setHardState((disk.raft_state?.[0]?.[1] ?? NO_HARD_STATE) as unknown as HardState);
    this.rows = new Map(disk.meta);
    this.applied = applied;
  }

  initialState = (): RaftState => this.#log.initialState();
  term = (index: number): number => this.#log.term(index);
  firstIndex = (): number => this.#log.firstIndex();
  lastIndex = (): number => this.#log.lastIndex();
  entries = (low: number, high: number, maxSize?: number): readonly Entry[] =>
    this.#log.entries(low, high, maxSize);

  snapshot(): RaftSnapshot {
    const { confState } = this.initialState();
    const metadata = { confState, index: this.applied, term: this.term(this.applied) };
    return { data: JSON.stringify([...this.rows]), metadata };
  }

  install(snapshot: RaftSnapshot): DiskOp[] {
    const old = [...this.rows.keys()];
    this.#log.applySnapshot(snapshot);
    this.rows = new Map(JSON.parse(snapshot.data) as [DiskKey, Plain][]);
    this.applied = snapshot.metadata.index;
    return [
      ...old.map((key): DiskOp => ({ type: 'delete', store: 'meta', key })),
      ...[...this.rows].map(([key, row]) => putOp('meta', key, row)),
      dropEntries(0, null),
      putOp('apply_state', GROUP, this.#applyState()),
    ];
  }

  append(entries: readonly Entry[]): DiskOp[] {
    const [first] = entries;
    if (first === undefined) return [];
    const cut = first.index <= this.lastIndex() ? [dropEntries(first.index, null)] : [];
    this.#log.append(entries);
    return [...cut, ...entries.map((entry) => putOp('raft_log', [GROUP, entry.index], entry))];
  }

  setHardState(hardState: HardState): DiskOp {
    this.#log.setHardState(hardState);
    return putOp('raft_state', GROUP, hardState);
  }

  /** Applies the row changes of the entry at `index`. */
  apply(index: number, changes: readonly DiskOp[]): DiskOp[] {
    for (const op of changes) {
      assert(op.store === 'meta' && op.type !== 'delete-range', 'PD writes single rows');
      if (op.type === 'put') this.rows.set(op.key, op.value);
      else this.rows.delete(op.key);
    }
    this.applied = index;
    const isLong = index - this.firstIndex() >= APPLIED_KEPT_MAX;
    if (isLong) this.#log.compact(index - APPLIED_KEPT_MAX / 2);
    const cut = isLong ? [dropEntries(0, this.firstIndex())] : [];
    return [...changes, ...cut, putOp('apply_state', GROUP, this.#applyState())];
  }

  #applyState(): ApplyState {
    const index = this.firstIndex() - 1;
    return { applied: this.applied, index, term: this.term(index) };
  }

  /** Returns the disk's contents as they will be once every write is durable. */
  image(): DiskImage {
    const entries = this.entries(this.firstIndex(), this.lastIndex() + 1);
    return {
      meta: [...this.rows],
      raft_log: entries.map((entry) => [[GROUP, entry.index], entry as unknown as Plain]),
      raft_state: [[GROUP, this.initialState().hardState as unknown as Plain]],
      apply_state: [[GROUP, this.#applyState() as unknown as Plain]],
    };
  }
}
