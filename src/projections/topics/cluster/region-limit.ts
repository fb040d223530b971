// Says whether the limit of Regions keeps a Region from splitting, and what the user can do about it.

import { paragraph, t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { hasRoomFor, REGIONS_MAX } from '../../../tikv/pd/region-limit.ts';
import type { StableWorld } from '../../state/world.ts';
import { advice } from '../wording/advice.ts';

/** The count alone does not tell, because earlier editions have no limit. A refusal shows that this cluster has one. */
export const isAtRegionLimit = ({ pd, regions, broken }: StableWorld): boolean =>
  pd.splitRefusedAt !== undefined && !hasRoomFor(1, Object.keys(regions).length, broken);

export const regionLimitAdvice = (): string | null =>
  advice(
    'merge',
    t('Merge Regions to make room, or raise the Region size so that fewer are needed.'),
  );

export const regionLimitWords = (region: RegionId, most: number = REGIONS_MAX): string =>
  paragraph([
    t('Region {region} cannot split, because a cluster can have at most {most, number} Regions.', {
      region,
      most,
    }),
    regionLimitAdvice(),
  ]);
