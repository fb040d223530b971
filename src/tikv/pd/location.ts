// Computes the distance between stores from their location labels. The first level at which two stores differ determines
// it. (PD: core/store.go CompareLocation, DistinctScore; filter/filters.go isolationFilter)

import type { KnownStore } from './stores.ts';

/** The factor by which each label level outweighs the next narrower one. (PD: replicaBaseScore) */
const LEVEL = 100;
/** The maximum number of label levels. With more, distance scores would no longer be exact integers. */
export const LOCATION_LABELS_MAX = 8;

const valueOf = ({ labels }: KnownStore, key: string): string =>
  labels.find((label) => label.key === key)?.value.toLowerCase() ?? '';

/** Returns the distance between two stores, or 0 if they share a location. A missing label matches any value. */
function distance(a: KnownStore, b: KnownStore, labels: readonly string[]): number {
  const level = labels.findIndex((key) => {
    const valueA = valueOf(a, key);
    const valueB = valueOf(b, key);
    return valueA !== '' && valueB !== '' && valueA !== valueB;
  });
  return level < 0 ? 0 : LEVEL ** (labels.length - level - 1);
}

/** How far a store is from the others: the sum of its distances to them. Wider label levels weigh the most. */
export function distinctScore(
  labels: readonly string[],
  others: readonly KnownStore[],
  store: KnownStore,
): number {
  if (store.labels.length === 0) return 0;
  let score = 0;
  for (const other of others) if (other.id !== store.id) score += distance(store, other, labels);
  return score;
}

/** How well several stores are isolated from each other. */
export const isolationOf = (labels: readonly string[], stores: readonly KnownStore[]): number =>
  stores.reduce((sum, store, i) => sum + distinctScore(labels, stores.slice(i + 1), store), 0);

/** Returns whether the store shares its location with one of the others, down to the isolation level. */
export function sharesLocation(
  labels: readonly string[],
  isolationLevel: string,
  others: readonly KnownStore[],
  store: KnownStore,
): boolean {
  const levels = labels.slice(0, labels.indexOf(isolationLevel) + 1);
  return (
    levels.length > 0 &&
    others.some((other) => levels.every((key) => valueOf(store, key) === valueOf(other, key)))
  );
}
