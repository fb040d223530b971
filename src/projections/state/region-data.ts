// Looks up keys in a Region's data, which is sorted by key.

import { countWhile } from '../../base/sorted.ts';
import type { RegionState } from './cluster.ts';

/** The place of the first key that is not below `key`. */
export const placeOf = ({ data }: RegionState, key: string): number =>
  countWhile(data, ([each]) => each < key);

/** The value of a key; null where it has none. */
export function dataAt(region: RegionState, key: string): string | null {
  const place = placeOf(region, key);
  const found = region.data[place];
  return found?.[0] === key ? found[1] : null;
}
