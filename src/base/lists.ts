// Fast helpers for lists that nearly always hold at most one item. They avoid an array's first `push`, which allocates
// room for seventeen items.

/**
 * The shared empty list. JavaScript engines are slower with frozen arrays and treat `[]` as an array of numbers, so
 * neither is used.
 */
export const NONE: readonly never[] = [null].slice(1) as never[];

/**
 * Creates a list for objects. An array created as `[]` changes its element kind on the first push, and code that has seen
 * both kinds stays slow.
 */
export const newList = <T>(items: readonly T[] = NONE): T[] =>
  items.length === 0 ? NONE.slice() : [...items];

/** Like `items.map(change)`, but the result's element kind does not change once the caller is optimized. */
export function mapped<T, U>(items: readonly T[], change: (item: T) => U): readonly U[] {
  let list: readonly U[] = NONE;
  for (let i = 0; i < items.length; i++) list = pushed(list, change(items[i] as T));
  return list;
}

/** Appends an item. A short list is copied and a longer one is modified in place, so only its owner may call this. */
export const pushed = <T>(list: readonly T[], item: T): T[] => {
  if (list.length === 0) return [item];
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list as T[];
};

/** Removes and returns all items. */
export const drain = <T>(list: T[]): readonly T[] => (list.length === 0 ? NONE : list.splice(0));
