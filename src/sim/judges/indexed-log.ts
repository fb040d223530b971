// A list that is indexed like a Raft log: contiguous indexes starting just above `base`.

import { newList } from '../../base/lists.ts';

/** The fields are not #private, because a structured clone would leave those out (see RaftPast.load). */
export class IndexedLog<T> {
  private floor: number;
  private items: T[];

  constructor(base: number, items: readonly T[] = []) {
    this.floor = base;
    this.items = newList(items);
  }

  /** Items at or below this index are unknown. */
  get base(): number {
    return this.floor;
  }

  get last(): number {
    return this.floor + this.items.length;
  }

  at(index: number): T | undefined {
    const at = index - this.floor - 1;
    return at >= 0 && at < this.items.length ? this.items[at] : undefined;
  }

  /**
   * Puts an item at `index`, replacing everything from there on. If `index` is out of range, only this item is kept.
   */
  put(index: number, item: T): void {
    if (index > this.last + 1 || index <= this.floor) this.reset(index - 1);
    else this.cut(index);
    this.items.push(item);
  }

  /** Removes all items from `index` on. */
  cut(index: number): void {
    const kept = Math.max(0, index - this.floor - 1);
    if (kept < this.items.length) this.items.length = kept;
  }

  /** Removes all items. The next one gets the index `base + 1`. */
  reset(base: number): void {
    this.floor = base;
    this.items = newList();
  }

  /** Forgets the items at or below `index`. */
  dropTo(index: number): void {
    if (index <= this.floor) return;
    this.items = this.items.slice(index - this.floor);
    this.floor = index;
  }
}
