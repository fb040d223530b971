// Says whether the cluster has as many Regions as it can have.

import { regionCount } from './selectors.ts';
import { hasRoomFor } from '../../../tikv/pd/region-limit.ts';
import type { StableWorld } from '../../state/world.ts';

/** Earlier editions have no limit. A cluster that was upgraded may keep their dialect, and then only a refusal tells. */
const hasLimit = ({ dialect, pd }: StableWorld): boolean =>
  dialect.limitsRegions || pd.splitRefusedAt !== undefined;

export const isAtRegionLimit = (world: StableWorld): boolean =>
  hasLimit(world) && !hasRoomFor(1, regionCount(world), world.broken);
