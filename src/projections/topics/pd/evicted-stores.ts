// Finds the stores from which PD evicts leaders.

import type { StableWorld } from '../../state/world.ts';

export const evictedStores = ({ pd }: StableWorld): ReadonlySet<number> =>
  new Set(pd.schedulers.flatMap(({ name, stores }) => (name.startsWith('evict-') ? stores : [])));
