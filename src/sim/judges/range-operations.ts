// Finds the scans and range deletes that affect each key, for the linearizability check. A test suite may delete
// everything after each test, so assigning every delete to every key would be quadratic.

import type { Bytes } from '../../base/bytes.ts';
import { countWhile } from '../../base/sorted.ts';
import type { OperationEntry } from './operation-entry.ts';

export type RangeEntry = Extract<OperationEntry, { readonly to: Bytes }>;

const endOf = (entry: OperationEntry): number =>
  entry.status === 'ok' ? (entry.return ?? Infinity) : Infinity;

const isConfirmedDelete = (entry: RangeEntry): boolean =>
  entry.operation === 'delete-range' && endOf(entry) !== Infinity;

const isRead = ({ operation }: OperationEntry): boolean =>
  operation === 'get' || operation === 'cas' || operation === 'scan';

export class RangeOperations {
  /** The range boundaries after the current key, sorted so that the nearest is last. */
  readonly #bounds: { readonly key: Bytes; readonly entry: RangeEntry }[] = [];
  /** The confirmed deletes that cover the current key, in the order of their calls. */
  readonly #deletes: RangeEntry[] = [];
  /** The scans and unanswered deletes that cover the current key. */
  readonly #others: RangeEntry[] = [];
  /** The longest duration of any confirmed delete. */
  readonly #longest: number = 0;

  constructor(entries: readonly RangeEntry[]) {
    for (const entry of entries) {
      if (entry.status === 'fail' || (entry.to !== '' && entry.to <= entry.key)) continue;
      this.#bounds.push({ key: entry.key, entry });
      if (entry.to !== '') this.#bounds.push({ key: entry.to, entry });
      if (isConfirmedDelete(entry))
        this.#longest = Math.max(this.#longest, endOf(entry) - entry.call);
    }
    this.#bounds.sort((a, b) => (a.key > b.key ? -1 : 1));
  }

  /** Returns `keyEntries` plus the range operations that affect the key. Call it with keys in ascending order. */
  joinedWith(key: Bytes, keyEntries: readonly OperationEntry[]): OperationEntry[] {
    this.#moveTo(key);
    const entries = keyEntries.concat(this.#others);
    if (this.#deletes.length === 0) return entries;
    const reads = entries.filter((entry) => isRead(entry) && entry.status !== 'fail');
    return [...entries, ...new Set(reads.flatMap((read) => this.#deletesSeenBy(read)))];
  }

  #moveTo(key: Bytes): void {
    const bounds = this.#bounds;
    for (let next = bounds.at(-1); next !== undefined && next.key <= key; next = bounds.at(-1)) {
      bounds.pop();
      const { entry } = next;
      const covering = isConfirmedDelete(entry) ? this.#deletes : this.#others;
      const index = countWhile(covering, ({ call }) => call < entry.call);
      if (next.key === entry.key) covering.splice(index, 0, entry);
      else covering.splice(covering.indexOf(entry, index), 1);
    }
  }

  /** Returns the range deletes that a read might observe: those that began before it ended and were not definitely superseded. */
  #deletesSeenBy(read: OperationEntry): RangeEntry[] {
    const seen: RangeEntry[] = [];
    let hiddenBefore = -Infinity;
    for (let i = countWhile(this.#deletes, ({ call }) => call <= endOf(read)) - 1; i >= 0; i--) {
      const entry = this.#deletes[i]!;
      if (entry.call + this.#longest < hiddenBefore) break;
      if (endOf(entry) >= hiddenBefore) seen.push(entry);
      if (endOf(entry) < read.call) hiddenBefore = Math.max(hiddenBefore, entry.call);
    }
    return seen;
  }
}
