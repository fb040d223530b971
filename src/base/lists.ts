// Fast helpers for lists that almost always hold at most one item. They avoid calling `push` on an empty array, which
// allocates room for 17 items.

/**
 * The shared empty list. It is not frozen, because frozen arrays are slower, and it is not `[]`, because JavaScript
 * engines treat that as an array of numbers.
 */
export const NONE: readonly never[] = [null].slice(1) as never[];

/**
 * Creates a list that will hold objects. A plain `[]` changes its V8 elements kind on the first push, and code that has
 * seen both kinds stays slow.
 */
export const newList = <T>(items: readonly T[] = NONE): T[] =>
  items.length === 0 ? NONE.slice() : [...items];

/** Like `items.map(change)`, but the result has the same V8 elements kind whether or not the caller is optimized. */
export function mapped<T, U>(items: readonly T[], change: (item: T) => U): readonly U[] {
  let list: readonly U[] = NONE;
  for (let i = 0; i < items.length; i++) list = pushed(list, change(items[i] as T));
  return list;
}

/** Appends an item. A short list is copied, but a longer one is modified in place, so the caller must own the list. */
export const pushed = <T>(list: readonly T[], item: T): T[] => {
  if (list.length === 0) return [item];
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list as T[];
};

/** Removes and returns all items. */
export const drain = <T>(list: T[]): readonly T[] => (list.length === 0 ? NONE : list.splice(0));
