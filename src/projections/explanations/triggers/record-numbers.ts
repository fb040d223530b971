// Finds a record's number in the journal from its id.

import { countWhile } from '../../../base/sorted.ts';
import type { JournalRecord, RecordId } from '../../../sim/record.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** Which record of the journal has an id: by node, and by its count there. */
export class RecordNumbers {
  readonly #numbers = new Map<NodeId, { first: number; readonly n: number[] }>();

  take({ n, id }: JournalRecord): void {
    const known = this.#numbers.get(id.node);
    if (known === undefined) this.#numbers.set(id.node, { first: id.n, n: [n] });
    else known.n[id.n - known.first] = n;
  }

  /** The journal is kept only from this record on. */
  forgetBefore(first: number): void {
    for (const known of this.#numbers.values())
      known.first += known.n.splice(
        0,
        countWhile(known.n, (n) => n < first),
      ).length;
  }

  /** Another history goes on after the first `count` records. */
  forgetFrom(count: number): void {
    for (const [node, known] of this.#numbers) {
      known.n.length = countWhile(known.n, (n) => n < count);
      if (known.n.length === 0) this.#numbers.delete(node);
    }
  }

  /** Null: it has never come, or is forgotten. */
  of({ node, n }: RecordId): number | null {
    const known = this.#numbers.get(node);
    return known?.n[n - known.first] ?? null;
  }
}
