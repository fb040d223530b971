// Deletes ranges of keys from an ordinary Map without scanning the other keys. Few maps need this, so a map's ordered
// index is built only on its first range deletion.

import { SortedMap } from './sorted-map.ts';

/** The size at which a map gets an index. Smaller maps are cheaper to scan. */
const MIN_INDEXED_SIZE = 256;

const indexes = new WeakMap<object, SortedMap<null>>();

/** Always add keys through this function, so that the index stays up to date. */
export function setKey<V>(map: Map<string, V>, key: string, value: V): void {
  const { size } = map;
  if (map.set(key, value).size > size) indexes.get(map)?.set(key, null);
}

export function deleteKey(map: Map<string, unknown>, key: string): void {
  if (map.delete(key)) indexes.get(map)?.delete(key);
}

/** Returns the keys with `from` ≤ key < `to`. A null `to` means no upper bound. */
export function keysInRange(map: Map<string, unknown>, from: string, to: string | null): string[] {
  if (map.size >= MIN_INDEXED_SIZE && !indexes.has(map))
    indexes.set(map, SortedMap.of([...map.keys()].map((key) => [key, null])));
  const index = indexes.get(map);
  return index === undefined
    ? [...map.keys()].filter((key) => key >= from && (to === null || key < to))
    : [...index.range(from, to)].map(([key]) => key);
}

export function deleteKeyRange(map: Map<string, unknown>, from: string, to: string | null): void {
  for (const key of keysInRange(map, from, to)) deleteKey(map, key);
}
