// Looks up keys in a Region's data, which is sorted by key.

import { countWhile } from '../../base/sorted.ts';
import type { RegionState } from './cluster.ts';

/** Returns the index of the first key that is not less than `key`. */
export const keyIndexOf = ({ data }: RegionState, key: string): number =>
  countWhile(data, ([each]) => each < key);

/** Returns a key's value, or null if it has none. */
export function dataAt(region: RegionState, key: string): string | null {
  const found = region.data[keyIndexOf(region, key)];
  return found?.[0] === key ? found[1] : null;
}
