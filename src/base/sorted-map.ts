// An ordered map with byte strings as keys and O(1) copy-on-write snapshots. This is the only file that uses the
// sorted-btree package.

import BTreeModule from 'sorted-btree';
import { compareBytes } from './bytes.ts';

// The package is CommonJS, so depending on the loader, the class is either the default export or nested inside it.
const BTree = (BTreeModule as unknown as { default?: typeof BTreeModule }).default ?? BTreeModule;

export class SortedMap<V> {
  readonly #tree: BTreeModule<string, V>;

  private constructor(tree: BTreeModule<string, V>) {
    this.#tree = tree;
  }

  static of<V>(entries: Iterable<readonly [string, V]> = []): SortedMap<V> {
    const tree = new BTree<string, V>(undefined, compareBytes);
    for (const [key, value] of entries) tree.set(key, value);
    return new SortedMap(tree);
  }

  get size(): number {
    return this.#tree.size;
  }

  get(key: string): V | undefined {
    return this.#tree.get(key);
  }

  set(key: string, value: V): void {
    this.#tree.set(key, value);
  }

  delete(key: string): boolean {
    return this.#tree.delete(key);
  }

  /** Returns the values in key order. */
  values(): V[] {
    return this.#tree.valuesArray();
  }

  /** Returns an independent copy in O(1). Either map can be modified afterward. */
  snapshot(): SortedMap<V> {
    return new SortedMap(this.#tree.clone());
  }

  /** Entries with `from` ≤ key < `to` (unbounded if null), ascending. Modifying the map invalidates the iterator. */
  *range(from = '', to: string | null = null): Generator<[string, V]> {
    for (const pair of this.#tree.entries(from)) {
      if (to !== null && pair[0] >= to) return;
      yield [pair[0], pair[1]];
    }
  }

  /** Entries with `from` ≤ key < `to` (unbounded if null), descending. */
  *reverseRange(from = '', to: string | null = null): Generator<[string, V]> {
    const start = to ?? this.#tree.maxKey();
    if (start === undefined) return;
    for (const pair of this.#tree.entriesReversed(start)) {
      if (to !== null && pair[0] >= to) continue;
      if (pair[0] < from) return;
      yield [pair[0], pair[1]];
    }
  }

  /** Deletes the entries with `from` ≤ key < `to` (unbounded if null), and returns how many were deleted. */
  deleteRange(from: string, to: string | null): number {
    const keys = Array.from(this.range(from, to), ([key]) => key);
    for (const key of keys) this.#tree.delete(key);
    return keys.length;
  }
}
