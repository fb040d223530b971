// Lists that are nearly always empty or hold one item. An array's first `push` makes room for seventeen.

/**
 * The empty list, shared. Engines take a slower path wherever a frozen array has passed, and treat `[]` as a list of numbers:
 * this one is neither.
 */
export const NONE: readonly never[] = [null].slice(1) as never[];

/** The list with one more item: the same list, unless it was empty. Only for the list's owner. */
export const pushed = <T>(list: readonly T[], item: T): T[] => {
  if (list.length === 0) return [item];
  (list as T[]).push(item);
  return list as T[];
};

/** Takes all items out. */
export const drain = <T>(list: T[]): readonly T[] => (list.length === 0 ? NONE : list.splice(0));
