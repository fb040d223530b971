// The order of everything that happened, and its fingerprint. The conductor keeps no record: it numbers them, hashes
// them and hands them on; views and judges keep what they need. (rules 21, 22)

import { hashDigits, hashWord, newHash, type Hash } from '../base/hash.ts';
import type { Plain } from '../base/plain.ts';
import { OF_NULL, ofInteger, ofText } from '../base/summary.ts';
import type { Micros } from '../tikv/ids.ts';
import { ofEvent, ofId } from './event-summary.ts';
import type { JournalRecord, LoomEvent, RecordId } from './record.ts';

export class Journal {
  #hash: Hash = newHash();
  #count = 0;
  #batch: JournalRecord[] = [];
  /** The last record's, and its summary: all records of a step have the same cause. */
  #cause: RecordId | null = null;
  #ofCause = OF_NULL;

  get count(): number {
    return this.#count;
  }

  append(at: Micros, id: RecordId, cause: RecordId | null, event: LoomEvent): void {
    const record: JournalRecord = { n: this.#count, at, id, cause, event };
    const hash = this.#hash;
    hashWord(hash, ofInteger(at, 'at'));
    hashWord(hash, ofText(id.node));
    hashWord(hash, ofInteger(id.n, 'n'));
    if (cause !== this.#cause) {
      this.#cause = cause;
      this.#ofCause = cause === null ? OF_NULL : ofId(cause);
    }
    hashWord(hash, this.#ofCause);
    hashWord(hash, ofEvent(event));
    this.#count += 1;
    this.#batch[this.#batch.length] = record;
  }

  /** The records since the last call. */
  take(): JournalRecord[] {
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

  static load(saved: Plain): Journal {
    const state = saved as unknown as { hash: Hash; count: number };
    const journal = new Journal();
    journal.#hash = { ...state.hash };
    journal.#count = state.count;
    return journal;
  }
}
