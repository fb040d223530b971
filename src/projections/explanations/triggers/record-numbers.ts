// Finds a record's number in the journal from its id.

import { countWhile } from '../../../base/sorted.ts';
import type { JournalRecord, RecordId } from '../../../sim/record.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** Maps a record's id (its node and that node's counter) to its position in the journal. */
export class RecordNumbers {
  /** For each node, the journal positions `n` of its records, starting at its counter value `first`. */
  readonly #numbers = new Map<NodeId, { first: number; readonly n: number[] }>();

  take({ n, id }: JournalRecord): void {
    const known = this.#numbers.get(id.node);
    if (known === undefined) this.#numbers.set(id.node, { first: id.n, n: [n] });
    else known.n[id.n - known.first] = n;
  }

  /** Forgets the records before `first`, which the journal has dropped. */
  forgetBefore(first: number): void {
    for (const known of this.#numbers.values()) {
      const dropped = countWhile(known.n, (n) => n < first);
      known.n.splice(0, dropped);
      known.first += dropped;
    }
  }

  /** Forgets all but the first `count` records, because the history branches there. */
  forgetFrom(count: number): void {
    for (const [node, known] of this.#numbers) {
      known.n.length = countWhile(known.n, (n) => n < count);
      if (known.n.length === 0) this.#numbers.delete(node);
    }
  }

  /** Returns a record's journal position, or null if it was never seen or has been dropped. */
  of({ node, n }: RecordId): number | null {
    const known = this.#numbers.get(node);
    return known?.n[n - known.first] ?? null;
  }
}
