// Chooses the Regions' status labels while a load runs.

import type { Overview } from './stores-overview.ts';

/** Under a load, PD may call every Region hot. So only one that has most of the load is labeled. */
export const remarksUnderLoad = ({ remarks, ranges }: Overview): Overview['remarks'] =>
  Object.fromEntries(
    Object.entries(remarks).filter(
      ([, { kind, share = 0 }]) => kind !== 'hot' || (ranges.length > 1 && share > 0.6),
    ),
  );
