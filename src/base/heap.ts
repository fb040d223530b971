// A priority queue ordered by time, earliest first. The caller supplies a tie-breaker that fully orders simultaneous
// items, so insertion order never matters.

import { newList } from './lists.ts';

export class Heap<T extends { readonly at: number }> {
  readonly #items = newList<T>();
  readonly #breakTie: (a: T, b: T) => number;

  constructor(breakTie: (a: T, b: T) => number, items: readonly T[] = []) {
    this.#breakTie = breakTie;
    for (const item of items) this.push(item);
  }

  get size(): number {
    return this.#items.length;
  }

  /** Returns the earliest item without removing it. */
  peek(): T | undefined {
    return this.#items.length === 0 ? undefined : this.#items[0];
  }

  push(item: T): void {
    const items = this.#items;
    let i = items.length;
    items.push(item);
    while (i > 0) {
      const parent = (i - 1) >> 1;
      if (this.#compare(items[parent] as T, item) <= 0) break;
      items[i] = items[parent] as T;
      i = parent;
    }
    items[i] = item;
  }

  /** Removes and returns the earliest item. */
  pop(): T | undefined {
    const items = this.#items;
    const least = items[0];
    const last = items.pop();
    if (items.length > 0 && last !== undefined) this.#siftDown(last);
    return least;
  }

  /** Removes and returns all matching items, in no particular order. */
  remove(matches: (item: T) => boolean): T[] {
    const kept = this.#items.filter((item) => !matches(item));
    const removed = this.#items.filter(matches);
    if (removed.length > 0) {
      this.#items.length = 0;
      for (const item of kept) this.push(item);
    }
    return removed;
  }

  /** Returns all items in order, without removing them. */
  sorted(): T[] {
    return this.#items.toSorted((a, b) => this.#compare(a, b));
  }

  #compare(a: T, b: T): number {
    return a.at - b.at || this.#breakTie(a, b);
  }

  #siftDown(item: T): void {
    const items = this.#items;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= items.length) break;
      if (child + 1 < items.length && this.#compare(items[child + 1] as T, items[child] as T) < 0)
        child++;
      if (this.#compare(item, items[child] as T) <= 0) break;
      items[i] = items[child] as T;
      i = child;
    }
    items[i] = item;
  }
}
