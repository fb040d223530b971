// The order of everything that happened, and its fingerprint. The conductor keeps no record: it numbers them, hashes
// them and hands them on; views and judges keep what they need. (rules 21, 22)

import { hashDigits, hashWord, newHash, type Hash } from '../base/hash.ts';
import type { Plain } from '../base/plain.ts';
import { OF_NULL, ofInteger, ofText } from '../base/summary.ts';
import type { Micros } from '../tikv/ids.ts';
import { ofEvent, ofId } from './event-summary.ts';
import type { EventOf, RecordOf } from './event.ts';
import type { RecordId } from './record-id.ts';

export class Journal<C> {
  #hash: Hash = newHash();
  #count = 0;
  #batch: RecordOf<C>[] = [];
  /** The last record's cause, and its summary: all records of a step have the same one. */
  #cause: RecordId | null = null;
  #ofCause = OF_NULL;

  get count(): number {
    return this.#count;
  }

  append(at: Micros, id: RecordId, cause: RecordId | null, event: EventOf<C>): void {
    if (cause !== this.#cause) {
      this.#cause = cause;
      this.#ofCause = cause === null ? OF_NULL : ofId(cause);
    }
    const hash = this.#hash;
    hashWord(hash, ofInteger(at, 'at'));
    hashWord(hash, ofText(id.node));
    hashWord(hash, ofInteger(id.n, 'n'));
    hashWord(hash, this.#ofCause);
    hashWord(hash, ofEvent(event));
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
