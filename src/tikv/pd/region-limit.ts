// The limit on a cluster's Regions, and the words with which PD refuses a split beyond it. TiKV has no such limit.

import type { RegionId } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { regionLimit } from './rules.ts';

/** The most Regions that the page can hold. Replays depend on it, so once released it changes only with a new edition. */
export const REGIONS_MAX: number = 600;

export const hasRoomFor = (added: number, regions: number, broken: Broken): boolean =>
  holds(regionLimit, { regions, added, limit: REGIONS_MAX }, broken);

export const regionLimitReason = (region: RegionId): string =>
  `Region ${region} cannot split, because a cluster can have at most ${REGIONS_MAX} Regions`;
