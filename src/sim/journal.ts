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
  /** So many records of the batch are in the hash. */
  #hashed = 0;

  get count(): number {
    return this.#count;
  }

  append(at: Micros, id: RecordId, cause: RecordId | null, event: EventOf<C>): void {
    this.#batch[this.#batch.length] = { n: this.#count++, at, id, cause, event };
  }

  /** The hash of everything so far. Many records in a row are hashed faster than each as it comes. */
  #caughtUp(): Hash {
    const hash = this.#hash;
    // All records of a step have the same cause.
    let lastCause: RecordId | null = null;
    let ofCause = OF_NULL;
    while (this.#hashed < this.#batch.length) {
      const { at, id, cause, event } = this.#batch[this.#hashed++] as RecordOf<C>;
      if (cause !== lastCause) ofCause = cause === null ? OF_NULL : ofId(cause);
      lastCause = cause;
      hashWord(hash, ofInteger(at, 'at'));
      hashWord(hash, ofText(id.node));
      hashWord(hash, ofInteger(id.n, 'n'));
      hashWord(hash, ofCause);
      hashWord(hash, ofEvent(event));
    }
    return hash;
  }

  /** The records since the last call. */
  take(): RecordOf<C>[] {
    this.#caughtUp();
    this.#hashed = 0;
    const batch = this.#batch;
    this.#batch = [];
    return batch;
  }

  /** Sixteen digits: the fingerprint of everything so far. */
  digits(): string {
    return hashDigits(this.#caughtUp());
  }

  save(): Plain {
    return { hash: { ...this.#caughtUp() }, count: this.#count };
  }

  static load<C>(saved: Plain): Journal<C> {
    const state = saved as unknown as { hash: Hash; count: number };
    const journal = new Journal<C>();
    journal.#hash = { ...state.hash };
    journal.#count = state.count;
    return journal;
  }
}
