// Opens Tune's controls from any screen that shows the user's own cluster.

import { navigate, routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import type { Live } from '../state/cluster/live.ts';
import { openTune } from '../state/selection/panels.ts';
import { setViewer } from '../state/selection/viewer-store.ts';
import { openedByClusterTab, viewNow } from '../state/view/use-view.ts';
import { rememberTools } from './cluster-screen.ts';

export function goToTune(live: Live): void {
  if (!isOnBench(routeNow()) || routeNow().present) {
    rememberTools(true);
    navigate({ screen: 'bench' });
  }
  // The table of steps has no action row, and so no place for the controls.
  if (viewNow(live) === 'steps') setViewer({ view: openedByClusterTab(live) });
  openTune();
}
