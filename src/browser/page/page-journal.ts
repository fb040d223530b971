// Buffers the newest journal records on the page for late subscribers, and drops most of the older ones.
// (determinism.md#bounded-journal)

import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import { RecordBuffer, weightOf } from '../../sim/record-buffer.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { OLDER_PER_TYPE, RECORDS_KEPT, type RecordListener } from '../protocol/session-types.ts';

export class PageJournal {
  readonly #listeners = new Set<RecordListener>();
  #start: World | null = null;
  #newest = new RecordBuffer();
  readonly #older = new Map<string, RecordBuffer>();
  #reached: Micros = 0;

  /** The virtual time that the engine has reached. */
  get reached(): Micros {
    return this.#reached;
  }

  /** The buffered records, oldest first. */
  get kept(): readonly JournalRecord[] {
    return this.#newest.records;
  }

  /** The last few records of each type that came before the buffered ones, oldest first. */
  get older(): ReadonlyMap<string, readonly JournalRecord[]> {
    return new Map([...this.#older].map(([type, { records }]) => [type, records]));
  }

  reset(begin: World | null = null): void {
    this.#start = begin;
    this.#newest = new RecordBuffer();
    this.#older.clear();
    this.#reached = begin?.at ?? 0;
    for (const listener of this.#listeners) listener.reset(this.#initialWorld());
  }

  /** Rewinds to the cluster state `begin`. Keeps the first `shared` records if the new history continues from them. */
  rewind(begin: World, shared: number): void {
    const first = this.kept[0]?.n ?? Infinity;
    const continues = begin.records === shared && first < shared;
    this.#newest = this.#newest.before(continues ? shared : 0);
    if (!continues) {
      this.#start = begin;
      this.#older.clear();
    }
    this.#reached = begin.at;
    for (const listener of this.#listeners)
      if (listener.rewind === undefined) listener.reset(keepWorld(begin));
      else listener.rewind(keepWorld(begin), shared);
  }

  /** Returns a copy of the initial cluster state, because each listener mutates the state that it receives. */
  #initialWorld(): World | null {
    return this.#start === null ? null : keepWorld(this.#start);
  }

  append(batch: readonly JournalRecord[], reached: Micros): void {
    // Trim first, so that listeners find the whole batch among the buffered records, however heavy it is.
    const excess = this.#newest.weight - RECORDS_KEPT;
    if (excess > RECORDS_KEPT / 8) this.#dropOldest(excess);
    for (const record of batch) this.#newest.push(record, weightOf(record));
    this.#reached = reached;
    for (const listener of this.#listeners) listener.records(batch, reached);
  }

  /** Rare records, such as a kill, outlast the routine ones, because they may explain something much later. */
  #dropOldest(weight: number): void {
    const dropped = Map.groupBy(this.#newest.drop(weight), ({ event }) => event.type);
    for (const [type, records] of dropped) {
      const older = this.#older.get(type) ?? new RecordBuffer();
      for (const record of records.slice(-OLDER_PER_TYPE)) older.push(record, weightOf(record));
      older.drop(older.weight - OLDER_PER_TYPE);
      this.#older.set(type, older);
    }
  }

  /** Sends the listener the buffered records, then each new batch. Returns a function that unsubscribes. */
  listen(listener: RecordListener): () => void {
    this.#listeners.add(listener);
    listener.reset(this.#initialWorld());
    listener.records(this.kept.slice(-RECORDS_KEPT), this.#reached);
    return () => this.#listeners.delete(listener);
  }
}
