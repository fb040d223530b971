// Hooks that return which Region the cluster picture shows, and whether it must show all Regions. They are separate from
// `use-view.ts` so that the start screen does not have to load that module.

import { hasManyRegions } from '../../../projections/topics/cluster/selectors.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { usePacedModel, useShown, useStageModel } from '../cluster/live.ts';

const givenRegion = (_world: World, _now: Micros, region: RegionId): RegionId => region;

export const useRegionShown = (): RegionId => useStageModel(givenRegion);

export const needsColumns = (world: World): boolean => hasManyRegions(world) || showsTraffic(world);

export const useNeedsColumns = (): boolean =>
  usePacedModel(needsColumns(useShown().world), needsColumns, []);
