// Says whether the cluster has as many Regions as it can have.

import { regionCount } from './selectors.ts';
import { hasRoomFor } from '../../../tikv/pd/region-limit.ts';
import type { StableWorld } from '../../state/world.ts';

/** The count alone does not tell, because earlier editions have no limit. A refusal shows that this cluster has one. */
export const isAtRegionLimit = (world: StableWorld): boolean =>
  world.pd.splitRefusedAt !== undefined && !hasRoomFor(1, regionCount(world), world.broken);
