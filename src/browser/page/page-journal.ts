// Buffers the newest journal records on the page for late subscribers, and drops most of the older ones.
// (determinism.md#bounded-journal)

import { keepWorld } from '../../projections/state/copy-on-write.ts';
import type { World } from '../../projections/state/world.ts';
import { unpackRecords } from '../../sim/packed-records.ts';
import type { Packed } from '../../sim/packing.ts';
import { RecordBuffer, weightOf } from '../../sim/record-buffer.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Micros } from '../../tikv/ids.ts';
import { OLDER_PER_TYPE, RECORDS_KEPT, type RecordListener } from '../protocol/session-types.ts';

/**
 * Batches of this many records stay packed until someone reads the buffer. A large cluster fills it every few seconds,
 * and the garbage collector lets the heap grow to several times the size of such short-lived objects.
 */
const PACKED_FROM = 300;

interface UnreadBatch {
  readonly records: readonly JournalRecord[] | Packed;
  readonly weight: number;
}

export class PageJournal {
  readonly #listeners = new Set<RecordListener>();
  #start: World | null = null;
  /** The buffered records are those in `#read`, which always has the oldest, followed by those in `#unread`. */
  #read = new RecordBuffer();
  #unread: UnreadBatch[] = [];
  #unreadWeight = 0;
  readonly #older = new Map<string, RecordBuffer>();
  #reached: Micros = 0;

  /** The virtual time that the engine has reached. */
  get reached(): Micros {
    return this.#reached;
  }

  /** The buffered records, oldest first. */
  get kept(): readonly JournalRecord[] {
    this.#readUntil(Infinity);
    return this.#read.records;
  }

  /** The oldest buffered record. Unlike `kept`, it unpacks nothing. */
  get oldest(): JournalRecord | undefined {
    return this.#read.records[0];
  }

  /** The last few records of each type that came before the buffered ones, oldest first. */
  get older(): ReadonlyMap<string, readonly JournalRecord[]> {
    return new Map([...this.#older].map(([type, { records }]) => [type, records]));
  }

  reset(begin: World | null = null): void {
    this.#start = begin;
    this.#replaceRecords(new RecordBuffer());
    this.#older.clear();
    this.#reached = begin?.at ?? 0;
    for (const listener of this.#listeners) listener.reset(this.#initialWorld());
  }

  /** Rewinds to the cluster state `begin`. Keeps the first `shared` records if the new history continues from them. */
  rewind(begin: World, shared: number): void {
    const first = this.oldest?.n ?? Infinity;
    const continues = begin.records === shared && first < shared;
    if (continues) this.#readUntil(Infinity);
    this.#replaceRecords(this.#read.before(continues ? shared : 0));
    if (!continues) {
      this.#start = begin;
      this.#older.clear();
    }
    this.#reached = begin.at;
    for (const listener of this.#listeners)
      if (listener.rewind === undefined) listener.reset(keepWorld(begin));
      else listener.rewind(keepWorld(begin), shared);
  }

  #replaceRecords(records: RecordBuffer): void {
    this.#read = records;
    this.#unread = [];
    this.#unreadWeight = 0;
  }

  /** Returns a copy of the initial cluster state, because each listener mutates the state that it receives. */
  #initialWorld(): World | null {
    return this.#start === null ? null : keepWorld(this.#start);
  }

  /** `packed` is the same batch, if it arrived in that form. */
  append(batch: readonly JournalRecord[], reached: Micros, packed?: Packed): void {
    // Trim first, so that listeners find the whole batch among the buffered records, however heavy it is.
    const excess = this.#read.weight + this.#unreadWeight - RECORDS_KEPT;
    if (excess > RECORDS_KEPT / 8) this.#dropOldest(excess);
    const weight = batch.reduce((sum, record) => sum + weightOf(record), 0);
    const records = packed !== undefined && batch.length >= PACKED_FROM ? packed : batch;
    if (weight > 0) this.#unread.push({ records, weight });
    this.#unreadWeight += weight;
    this.#readUntil(1);
    this.#reached = reached;
    for (const listener of this.#listeners) listener.records(batch, reached);
  }

  /** Moves the oldest unread batches to the read records, until those have this weight. */
  #readUntil(wanted: number): void {
    let count = 0;
    for (const { records, weight } of this.#unread) {
      if (this.#read.weight >= wanted) break;
      for (const record of 'words' in records ? unpackRecords(records) : records)
        this.#read.push(record, weightOf(record));
      this.#unreadWeight -= weight;
      count++;
    }
    this.#unread.splice(0, count);
  }

  /** Rare records, such as a kill, outlast the routine ones, because they may explain something much later. */
  #dropOldest(weight: number): void {
    this.#readUntil(weight);
    const dropped = Map.groupBy(this.#read.drop(weight), ({ event }) => event.type);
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
