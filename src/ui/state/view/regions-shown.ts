// Which Region the picture shows, and whether it has to show them all. This is separate from `use-view.ts` because the
// first screen needs nothing else about views.

import { hasManyRegions } from '../../../projections/topics/cluster/questions.ts';
import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shown.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { usePacedModel, useShown, useStageModel } from '../cluster/live.ts';

const givenRegion = (_world: World, _now: Micros, region: RegionId): RegionId => region;

export const useRegionShown = (): RegionId => useStageModel(givenRegion);

export const needsColumns = (world: World): boolean => hasManyRegions(world) || showsTraffic(world);

export const useNeedsColumns = (): boolean =>
  usePacedModel(needsColumns(useShown().world), needsColumns, []);
