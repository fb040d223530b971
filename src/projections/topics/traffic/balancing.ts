// Checks whether PD's settings and schedulers allow it to balance the load across stores.

import { storeNode, type NodeId } from '../../../tikv/ids.ts';
import { isPaused } from '../../state/pd.ts';
import type { World } from '../../state/world.ts';

export const balances = ({ pd, settings, at }: World, what: 'leader' | 'region'): boolean =>
  settings[`schedule.${what}-schedule-limit`] > 0 &&
  pd.schedulers.some((each) => each.name === `balance-${what}-scheduler` && !isPaused(each, at));

/** Returns the name of the active scheduler that evicts leaders from this store, or null if there is none. */
export const evictorOf = ({ pd, at }: World, store: NodeId): string | null =>
  pd.schedulers.find(
    (each) =>
      each.name.startsWith('evict-') &&
      !isPaused(each, at) &&
      each.stores.some((id) => storeNode(id) === store),
  )?.name ?? null;
