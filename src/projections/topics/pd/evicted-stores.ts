// The stores that PD keeps leaders away from.

import type { StableWorld } from '../../state/world.ts';

/** The stores that a scheduler keeps free of leaders. */
export const evictedStores = ({ pd }: StableWorld): ReadonlySet<number> =>
  new Set(pd.schedulers.flatMap(({ name, stores }) => (name.startsWith('evict-') ? stores : [])));
