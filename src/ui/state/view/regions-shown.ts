// Hooks that return which Region the views follow, and whether they should follow all Regions by default. They are
// separate from `use-view.ts` so that the start screen does not have to load that module.

import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { usePacedModel, useShown, useStageModel } from '../cluster/live.ts';

const givenRegion = (_world: World, _now: Micros, region: RegionId): RegionId => region;

export const useRegionShown = (): RegionId => useStageModel(givenRegion);

/** Whether no single Region stands for the cluster, because it has several or is under traffic. */
export const needsAllRegions = (world: World): boolean =>
  hasManyRegions(world) || showsTraffic(world);

export const useNeedsAllRegions = (): boolean =>
  usePacedModel(needsAllRegions(useShown().world), needsAllRegions, []);
