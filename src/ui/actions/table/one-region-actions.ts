// The ways into a Region and back to the whole cluster, and the two pictures of a partition.

import { t } from '../../../language/translate.ts';
import { hasManyRegions } from '../../../projections/cluster/questions.ts';
import { isTornInTwo } from '../../../projections/cluster/region-map.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { addressOfView, type ViewName } from '../../../projections/views/names.ts';
import { pushRoute, routeNow } from '../../navigation/navigate.ts';
import { useSidesChoice } from '../../state/selection/sides-store.ts';
import { setViewer } from '../../state/selection/viewer-store.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { viewNow } from '../../state/view/use-view.ts';
import type { Action } from './action.ts';

/** On the workbench, another depth gets an entry in the browser's history, so that Back returns to this one. */
function goToDepth(view: ViewName, region: RegionId | null): void {
  const route = routeNow();
  if (route.screen === 'bench') pushRoute({ ...route, view: addressOfView(view) });
  setViewer({ region, view, selection: null });
}

export const showRegion = (region: RegionId): void => goToDepth('ring', region);

export const showWholeCluster = (): void => goToDepth('weave', null);

export const sidesAction = (wantsRing: boolean): Action => ({
  id: 'partition-picture',
  label: wantsRing ? t('Show the two sides') : t('Show the ring'),
  title: wantsRing ? t('Show the partition as two sides') : t('Show the partition as a ring'),
  icon: 'eye',
  place: 'own',
  section: 'one-region',
  run: (live) => {
    useSidesChoice.setState({ wantsRing: !wantsRing });
    if (viewNow(live) !== 'ring') setViewer({ view: 'ring' });
  },
});

export function oneRegionActions(live: Live): Action[] {
  const { world } = live.source;
  const hasSides =
    isTornInTwo(world) && !hasManyRegions(world) && useScene.getState().scene === null;
  return hasSides ? [sidesAction(useSidesChoice.getState().wantsRing)] : [];
}
