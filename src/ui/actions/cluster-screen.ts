// Tracks which screen the “Your cluster” link opens. Also syncs the URL with the view selected in the workbench (the
// screen with all the tools).

import type { Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import { addressOfView, viewAt } from '../../projections/pictures/views/names.ts';
import {
  navigate,
  onVisit,
  redirect,
  replaceRoute,
  routeNow,
  useNavigation,
} from '../navigation/navigate.ts';
import type { ClusterScreen, Route } from '../navigation/route.ts';
import { showFileProblem } from '../platform/notices.ts';
import { whenRunning } from '../state/cluster/live.ts';
import { readLocal, writeLocal } from '../platform/web-storage.ts';
import { setViewer, showStatus, useViewer } from '../state/selection/viewer-store.ts';

let lastScreen: ClusterScreen = {
  screen: readLocal('localStorage', 'tools')?.['all'] === true ? 'bench' : 'first',
};

/** The screen on which this tab last showed the cluster. Initially, it is the one chosen in an earlier session. */
export const clusterScreen = (): ClusterScreen => lastScreen;

/** Opens one of the cluster's screens, and remembers for later sessions whether it is the workbench. */
export function chooseScreen(screen: ClusterScreen['screen']): void {
  rememberTools(screen !== 'first');
  navigate({ screen });
}

/** Goes to the Traffic view. `open-traffic.ts` reacts to the new route by opening its cluster. */
export const goToTraffic = (): void => navigate({ screen: 'bench', traffic: true });

/** Returns to the workbench in the view that this tab last showed, which may be the bank example. */
export function openWorkbench(): void {
  rememberTools(true);
  navigate(lastScreen.screen === 'first' ? { screen: 'bench' } : lastScreen);
}

/** Stores whether the user prefers the workbench (`all` the tools) to the first screen. */
export const rememberTools = (all: boolean): void =>
  void writeLocal('localStorage', 'tools', { all });

/** Redirects to the cluster when a URL cannot be opened, and shows a notice that explains why. */
export function refuseAddress(name: string, reason: string): void {
  redirect(lastScreen);
  showNotOpened(name, reason);
}

export function showNotOpened(name: string, reason: string): void {
  showFileProblem(t('Loom could not open {name}. {reason}', { name, reason }));
}

/** Closes the “Why?” or “What if” view with an error, when the URL refers to something that this run does not contain. */
export function refuseLayer(layer: 'why' | 'whatIf', reason: string): void {
  const route: Route = { ...routeNow(), [layer]: undefined };
  replaceRoute(route.screen === 'first' ? { ...route, screen: 'bench' } : route);
  showStatus(layer === 'why' ? 'why' : 'what-if', reason, true);
}

export function followClusterScreen(): void {
  const remember = (): void => {
    const route = routeNow();
    if (route.screen === 'bench') lastScreen = { screen: 'bench', view: route.view };
    else if (route.screen === 'first' || route.screen === 'bank')
      lastScreen = { screen: route.screen };
  };
  onVisit(({ route, by }) => {
    if (by === 'address' && route.screen === 'first' && lastScreen.screen !== 'first')
      replaceRoute({ ...route, screen: 'bench' });
  });
  useNavigation.subscribe(remember);
  remember();
}

/** Keeps the selected view and the URL in sync. Waits until the cluster is running, because opening a cluster resets the view. */
export function followViews(session: Session): void {
  const applyRoute = (): void => {
    const route = routeNow();
    if (route.screen !== 'bench' && route.screen !== 'bank') return;
    const name = route.screen === 'bench' ? route.view : undefined;
    if (name !== addressOfView(useViewer.getState().view)) setViewer({ view: viewAt(name) });
  };
  whenRunning(session, () => {
    applyRoute();
    useNavigation.subscribe(applyRoute);
    useViewer.subscribe(({ view }, before) => {
      const route = routeNow();
      const name = addressOfView(view);
      if (view === before.view) return;
      if (route.screen === 'bench' || (route.screen === 'bank' && name !== undefined))
        replaceRoute({ ...route, screen: 'bench', view: name });
    });
  });
}
