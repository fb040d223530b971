// Coalesces many writes to one disk, keeping only the last for each key. A log entry that was appended and then
// compacted, or a commit index that moved a hundred times, costs the disk almost nothing.

import { sortKeyOf } from '../../sim/memory-disk.ts';
import type { DiskOp, DiskStore } from '../../tikv/node/node.ts';

type Range = Extract<DiskOp, { type: 'delete-range' }>;

export class FinalWrites {
  /** Range deletions, which are applied before `#rows`. If several have the same start, only the longest is kept. */
  readonly #ranges = new Map<string, Range>();
  readonly #rows = new Map<DiskStore, Map<string, DiskOp>>();
  /** The number of writes that remain after coalescing. */
  size = 0;

  add(ops: readonly DiskOp[]): void {
    for (const op of ops)
      if (op.type === 'delete-range') this.#clear(op);
      else {
        const rows = this.#rows.get(op.store) ?? new Map<string, DiskOp>();
        this.#rows.set(op.store, rows);
        const before = rows.size;
        rows.set(sortKeyOf(op.key), op);
        this.size += rows.size - before;
      }
  }

  #clear(range: Range): void {
    const { store } = range;
    const from = sortKeyOf(range.from);
    const to = range.to === null ? null : sortKeyOf(range.to);
    const rows = this.#rows.get(store);
    if (rows !== undefined)
      for (const key of rows.keys())
        if (key >= from && (to === null || key < to)) {
          rows.delete(key);
          this.size -= 1;
        }
    const rangeKey = `${store} ${from}`;
    const known = this.#ranges.get(rangeKey);
    const covers =
      known !== undefined && (known.to === null || (to !== null && sortKeyOf(known.to) >= to));
    if (covers) return;
    this.#ranges.set(rangeKey, range);
    if (known === undefined) this.size += 1;
  }

  /** Returns the remaining writes, in an order that produces the same disk contents. */
  ops(): DiskOp[] {
    return [
      ...this.#ranges.values(),
      ...[...this.#rows.values()].flatMap((rows) => [...rows.values()]),
    ];
  }
}
