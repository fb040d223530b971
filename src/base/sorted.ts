// Binary search in sorted lists.

/** Counts the elements that satisfy `holds`. They must all come before the others. */
export function countWhile<T>(list: readonly T[], holds: (each: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
