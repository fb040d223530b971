// Whether the cluster is drawn as two sides.

import { storesOf } from '../../../projections/facts/questions.ts';
import { isTornInTwo } from '../../../projections/facts/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { useModel } from '../../session/live.ts';
import { hasCuts } from '../../session/readings.ts';
import { useScene } from '../../session/scene-store.ts';

const suitsSides = (world: World): boolean =>
  isTornInTwo(world) || (!hasCuts(world) && storesOf(world).length > 1);

/** In free play, while the network is split in two. In a scene only if it asks for this picture, and then from its start. */
export function useSides(): boolean {
  const picture = useScene(({ scene }) => (scene === null ? 'free' : scene.picture));
  return useModel(
    (world) => (picture === 'free' ? isTornInTwo(world) : picture === 'sides' && suitsSides(world)),
    [picture],
  );
}
