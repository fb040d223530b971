// Numbers and hashes the records. The conductor then hands them on and keeps none; views and judges keep what they
// need. (determinism.md#canonical-hash, #bounded-journal)

import { hashDigits, hashWords, newHash, type Hash } from '../base/hash.ts';
import type { Plain } from '../base/plain.ts';
import { OF_NULL, ofInteger } from '../base/field-hash.ts';
import type { Micros } from '../tikv/ids.ts';
import { ofEvent, ofId, ofNode } from './event-summary.ts';
import type { EventOf, RecordOf } from './event.ts';
import type { RecordId } from './record-id.ts';

/** What the fingerprint takes of one record: its instant, its node, its number, its cause and its event. */
const words = new Int32Array(5);

export class Journal<C> {
  #hash: Hash = newHash();
  #count = 0;
  #batch: RecordOf<C>[] = [];

  get count(): number {
    return this.#count;
  }

  append(at: Micros, id: RecordId, cause: RecordId | null, event: EventOf<C>): void {
    words[0] = ofInteger(at, 'at');
    words[1] = ofNode(id.node);
    words[2] = ofInteger(id.n, 'n');
    words[3] = cause === null ? OF_NULL : ofId(cause);
    words[4] = ofEvent(event);
    hashWords(this.#hash, words);
    this.#batch[this.#batch.length] = { n: this.#count++, at, id, cause, event };
  }

  /** The records since the last call. */
  take(): RecordOf<C>[] {
    const batch = this.#batch;
    this.#batch = [];
    return batch;
  }

  /** Sixteen digits: the fingerprint of everything so far. */
  digits(): string {
    return hashDigits(this.#hash);
  }

  save(): Plain {
    return { hash: { ...this.#hash }, count: this.#count };
  }

  static load<C>(saved: Plain): Journal<C> {
    const state = saved as unknown as { hash: Hash; count: number };
    const journal = new Journal<C>();
    journal.#hash = { ...state.hash };
    journal.#count = state.count;
    return journal;
  }
}
