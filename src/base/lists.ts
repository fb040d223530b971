// Lists that nearly always hold at most one item. They avoid an array's first `push`, which allocates room for
// seventeen.

/**
 * The empty list, shared. Engines take a slower path wherever a frozen array has passed, and treat `[]` as a list of numbers:
 * this one is neither.
 */
export const NONE: readonly never[] = [null].slice(1) as never[];

/** A new list for objects. One that begins as `[]` changes its kind with its first item, and code that met both kinds stays slow. */
export const newList = <T>(items: readonly T[] = NONE): T[] =>
  items.length === 0 ? NONE.slice() : [...items];

/** `items.map(change)`, whose result is of another kind once the caller is compiled. */
export function mapped<T, U>(items: readonly T[], change: (item: T) => U): readonly U[] {
  let list: readonly U[] = NONE;
  for (let i = 0; i < items.length; i++) list = pushed(list, change(items[i] as T));
  return list;
}

/** The list with one more item: the same list, unless it was short. Only for the list's owner. */
export const pushed = <T>(list: readonly T[], item: T): T[] => {
  if (list.length === 0) return [item];
  if (list.length === 1) return [list[0] as T, item];
  (list as T[]).push(item);
  return list as T[];
};

/** Takes all items out. */
export const drain = <T>(list: T[]): readonly T[] => (list.length === 0 ? NONE : list.splice(0));
