// Helpers for sorting lists and for binary search.

/** Counts the leading elements that satisfy `holds`, by binary search. All such elements must come first. */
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

/** Returns a percentile by the nearest-rank method, or null if the list is empty. */
export const quantile = (sorted: readonly number[], percent: number): number | null =>
  sorted[Math.ceil((percent * sorted.length) / 100) - 1] ?? null;

/** Returns a sorted copy, or `list` itself if it is sorted, as peer and store lists usually are. Sorting is costly. */
export function ensureSorted<T>(list: T[], compare: (a: T, b: T) => number): T[] {
  for (let i = 1; i < list.length; i++)
    if (compare(list[i - 1] as T, list[i] as T) > 0) return list.toSorted(compare);
  return list;
}

/** Sorts a short list of numbers, such as peer ids, and removes duplicates. */
export function ascending(numbers: Iterable<number>): number[] {
  const distinct: number[] = [];
  for (const each of numbers) if (!distinct.includes(each)) distinct.push(each);
  return ensureSorted(distinct, (a, b) => a - b);
}
