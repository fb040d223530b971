// Whether the cluster is drawn as two sides.

import { storesOf } from '../../../projections/cluster/questions.ts';
import { isTornInTwo } from '../../../projections/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { named } from '../../../projections/views/names.ts';
import { useModel } from '../../state/cluster/live.ts';
import { hasCuts } from '../../state/cluster/readings.ts';
import { pictureShown, useScene } from '../../state/lesson/scene-store.ts';
import { demoViewOf, useViewer } from '../../state/selection/viewer-store.ts';

const suitsSides = (world: World): boolean =>
  isTornInTwo(world) || (!hasCuts(world) && storesOf(world).length > 1);

/** A scene or a demo that asks for two sides has them from its start. */
export function useSides(): boolean {
  const picture = useScene(pictureShown);
  const isAsked = [picture, useViewer(demoViewOf)].some((name) => named(name).hasSides);
  return useModel((world) => isAsked && suitsSides(world), [isAsked]);
}
