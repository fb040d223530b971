// Lays out the cluster picture for a world in the same steps as `ClusterPicture`, but without React.

import { cardsOf } from '../../../projections/pictures/cluster/cards.ts';
import { overviewOf } from '../../../projections/pictures/cluster/overview.ts';
import {
  cardsOn,
  overviewOn,
  type PictureTopic,
} from '../../../projections/pictures/cluster/topics/topic.ts';
import type { World } from '../../../projections/state/world.ts';
import { capacityIn } from '../../../ui/views/cluster/grid/card-space.ts';
import { layOutGrid } from '../../../ui/views/cluster/grid/grid-cards.ts';
import { planGrid, type GridOptions } from '../../../ui/views/cluster/grid/grid-layout.ts';
import { gridRoutes } from '../../../ui/views/cluster/grid/grid-routes.ts';
import type { LayoutSpace, PicturePlan } from '../../../ui/views/cluster/layout/layout.ts';
import type { DrawnCluster } from '../../../ui/views/cluster/layout/lines.ts';
import { layOutRing, ringCardSpace } from '../../../ui/views/cluster/ring/ring-cards.ts';
import { planRing } from '../../../ui/views/cluster/ring/ring-layout.ts';
import { ringRoutes } from '../../../ui/views/cluster/ring/ring-routes.ts';
import { planActors } from '../../../ui/views/cluster/traffic/traffic-layout.ts';

/** The picture's size on a few screens. The laptop's window is 1366×660. */
export const LAPTOP = { width: 1030, height: 455, hasCorner: true };
export const DESKTOP = { width: 1580, height: 820, hasCorner: true };
export const SMALL = { width: 620, height: 240 };
export const PHONE = { width: 390, height: 480 };
export const SCREENS: readonly LayoutSpace[] = [LAPTOP, DESKTOP, SMALL, PHONE];

export interface PictureChoices extends Pick<GridOptions, 'wanted' | 'favorsKeys'> {
  readonly topic?: PictureTopic | undefined;
  readonly prefersRing?: boolean;
}

/** Fills a plan with cards. The plan may be any frame of a glide. */
export function filled(world: World, plan: PicturePlan, topic?: PictureTopic): DrawnCluster {
  const overview = overviewOn(topic, world, overviewOf(world, world.at));
  const isRing = plan.shape === 'ring';
  const usual = cardsOf(world, world.at, {
    capacityOf: ({ startKey }) =>
      isRing ? { tiles: ringCardSpace(plan).tiles, cells: 0 } : capacityIn(plan, startKey),
    chosen: [],
    inUse: overview.inUse,
    detail: plan.detail,
  });
  const layout = (isRing ? layOutRing : layOutGrid)(plan, cardsOn(topic, world, world.at, usual));
  return { overview, layout, routes: (isRing ? ringRoutes : gridRoutes)(layout, overview.heads) };
}

export function laidOut(
  world: World,
  size: LayoutSpace = LAPTOP,
  { topic, prefersRing, ...options }: PictureChoices = {},
): DrawnCluster {
  const overview = overviewOn(topic, world, overviewOf(world, world.at));
  const plan =
    (prefersRing ? planRing(overview, size) : null) ??
    planGrid(overview, size, { ...options, planActors: overview.traffic && planActors });
  return filled(world, plan, topic);
}
