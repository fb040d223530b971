// Numbers and hashes the journal's records. The conductor passes them on without keeping them; views and judges
// (invariant checkers) keep what they need. (determinism.md#canonical-hash, #bounded-journal)

import type { Mark } from './mark.ts';
import { must } from '../base/assert.ts';
import { hashDigits, hashWords, newHash, type Hash } from '../base/hash.ts';
import { NONE, pushed } from '../base/lists.ts';
import type { Plain } from '../base/plain.ts';
import { OF_NULL, ofInteger } from '../base/field-hash.ts';
import type { Micros } from '../tikv/ids.ts';
import { ofEvent, ofId, ofNode } from './event-summary.ts';
import type { EventOf, SimRecord } from './event.ts';
import type { RecordId } from './record-id.ts';

/** The hashed parts of a record: its time, node, number, cause and event. */
const words = new Int32Array(5);

function hashRecord<C>(hash: Hash, { at, id, cause, event }: SimRecord<C>): void {
  words[0] = ofInteger(at, 'at');
  words[1] = ofNode(id.node);
  words[2] = ofInteger(id.n, 'n');
  words[3] = cause === null ? OF_NULL : ofId(cause);
  words[4] = ofEvent(event);
  hashWords(hash, words);
}

export class Journal<C> {
  /** Null if the run does not need a hash. */
  #hash: Hash | null;
  #count = 0;
  #batch: readonly SimRecord<C>[] = NONE;

  constructor(isHashed = true) {
    this.#hash = isHashed ? newHash() : null;
  }

  get count(): number {
    return this.#count;
  }

  append(at: Micros, id: RecordId, cause: RecordId | null, event: EventOf<C>): void {
    const record = { n: this.#count, at, id, cause, event };
    if (this.#hash !== null) hashRecord(this.#hash, record);
    this.#count += 1;
    this.#batch = pushed(this.#batch, record);
  }

  /** Attaches metadata to the latest record. The record is already hashed, so the metadata does not affect the hash. */
  markNewest(mark: Mark): void {
    this.#batch = this.#batch.with(-1, { ...must(this.#batch.at(-1), 'a record to mark'), mark });
  }

  /** Returns and clears the records that were appended since the last call. */
  take(): readonly SimRecord<C>[] {
    const batch = this.#batch;
    this.#batch = NONE;
    return batch;
  }

  /** Returns the hash of all records so far, as sixteen digits. */
  digits(): string {
    return hashDigits(must(this.#hash, 'the hash of this run'));
  }

  save(): Plain {
    return { hash: this.#hash && { ...this.#hash }, count: this.#count };
  }

  /** Restores the state that `save` returned. If the journal was saved without a hash, hashing stays off. */
  load(saved: Plain): void {
    const { hash, count } = saved as unknown as { hash: Hash | null; count: number };
    this.#hash &&= hash && { a: hash.a, b: hash.b };
    this.#count = count;
  }
}
