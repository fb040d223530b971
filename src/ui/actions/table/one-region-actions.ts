// Opens a Region's column in the cluster picture, and closes it again.

import type { RegionId } from '../../../tikv/ids.ts';
import { addressOfView, type ViewName } from '../../../projections/pictures/views/names.ts';
import { pushRoute, routeNow } from '../../navigation/navigate.ts';
import { DESELECTED, setViewer } from '../../state/selection/viewer-store.ts';

/** On the workbench, switching adds a browser history entry, so that Back returns to the current view. */
function switchView(view: ViewName, region: RegionId | null): void {
  const route = routeNow();
  if (route.screen === 'bench') pushRoute({ ...route, view: addressOfView(view) });
  setViewer({ region, view, ...DESELECTED });
}

export const showRegion = (region: RegionId): void => switchView('ring', region);

export const showWholeCluster = (): void => switchView('weave', null);
