// Whether the cluster is drawn as two sides.

import { storesOf } from '../../../projections/cluster/questions.ts';
import { isTornInTwo } from '../../../projections/cluster/region-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { useModel } from '../../state/cluster/live.ts';
import { hasCuts } from '../../state/cluster/readings.ts';
import { pictureShown, useScene } from '../../state/lesson/scene-store.ts';

const suitsSides = (world: World): boolean =>
  isTornInTwo(world) || (!hasCuts(world) && storesOf(world).length > 1);

/** In free play, while the network is split in two. In a scene only if it asks for this picture, and then from its start. */
export function useSides(): boolean {
  const picture = useScene((state) => (state.scene === null ? 'free' : pictureShown(state)));
  return useModel(
    (world) => (picture === 'free' ? isTornInTwo(world) : picture === 'sides' && suitsSides(world)),
    [picture],
  );
}
