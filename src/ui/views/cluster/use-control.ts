// Decides whether a picture has the Requests control, and which load it steers.

import { showsTraffic } from '../../../projections/pictures/cluster/traffic/shows-traffic.ts';
import type { World } from '../../../projections/state/world.ts';
import { trafficLoad } from '../../../projections/topics/traffic/loads.ts';
import { useModel } from '../../state/cluster/live.ts';
import type { LayoutSpace } from './layout/layout.ts';
import type { PictureOptions } from './parts/picture-options.ts';

export function useControl({ canSteer, offersRequests }: PictureOptions): LayoutSpace['control'] {
  return useModel(
    (world) => (canSteer ? controlOf(world, offersRequests === true) : undefined),
    [canSteer, offersRequests],
  );
}

/** A picture that does not offer Requests, as in a challenge, gets the control once Requests or traffic have run. */
function controlOf(world: World, offersRequests: boolean): LayoutSpace['control'] {
  const { lastLoad, lastRequests } = world.traffic;
  if (trafficLoad(world) !== null) return 'traffic';
  const hasRequests = Object.values(world.clients).some(({ load }) => load?.load.clients);
  if (lastLoad && !hasRequests && showsTraffic(world)) return 'traffic';
  return offersRequests || lastRequests !== null ? 'requests' : undefined;
}
