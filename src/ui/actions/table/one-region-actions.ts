// The ways into a Region and back to the whole cluster.

import type { RegionId } from '../../../tikv/ids.ts';
import { addressOfView, type ViewName } from '../../../projections/pictures/views/names.ts';
import { pushRoute, routeNow } from '../../navigation/navigate.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';

/** On the workbench, another depth gets an entry in the browser's history, so that Back returns to this one. */
function goToDepth(view: ViewName, region: RegionId | null): void {
  const route = routeNow();
  if (route.screen === 'bench') pushRoute({ ...route, view: addressOfView(view) });
  setViewer({ region, view, selection: null });
}

export const showRegion = (region: RegionId): void => goToDepth('ring', region);

export const showWholeCluster = (): void => goToDepth('weave', null);
