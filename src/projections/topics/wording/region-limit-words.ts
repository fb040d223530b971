// Says that the limit of Regions keeps a Region from splitting, and what the user can do about it.

import { paragraph, t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { REGIONS_MAX } from '../../../tikv/pd/region-limit.ts';
import { advice } from './advice.ts';

export const regionLimitWords = (region: RegionId, most: number = REGIONS_MAX): string =>
  paragraph([
    t('Region {region} cannot split, because a cluster can have at most {most, number} Regions.', {
      region,
      most,
    }),
    advice(
      'merge',
      t('Merge Regions to make room, or raise the Region size so that fewer are needed.'),
    ),
  ]);
