// Switches between the user's cluster and the Traffic cluster (a cluster under load). Navigation opens the cluster that
// the route names. Conversely, the URL is updated when a menu, link or program opens another cluster.

import { asWork } from '../../browser/protocol/pending-work.ts';
import type { Session } from '../../browser/protocol/session-types.ts';
import { t } from '../../language/translate.ts';
import {
  isCurrent,
  navigate,
  onVisit,
  replaceRoute,
  routeNow,
  useNavigation,
  type Navigation,
} from '../navigation/navigate.ts';
import { isInTraffic, routeKindOf } from '../navigation/route.ts';
import { showNotice } from '../platform/notices.ts';
import { whenRunning, type Live } from '../state/cluster/live.ts';
import { closeSheet } from '../state/selection/panels.ts';
import { DESELECTED, reportFailure, setViewer } from '../state/selection/viewer-store.ts';
import { noteTraffic, trafficOptions } from '../state/view/page-memory.ts';
import { noteArrival } from '../state/view/traffic-arrival.ts';
import { startOver } from './cluster-files.ts';
import { goToTraffic, showNotOpened } from './cluster-screen.ts';
import { stopIdleTraffic } from './idle-traffic.ts';

const hasTraffic = (session: Session): boolean => session.state().cluster?.isTraffic === true;

/** The most recently requested switch, until it finishes. */
let switching: Promise<void> | null = null;
/** Whether the user's own cluster was playing when they left it. */
let wasPlaying = true;

export function toggleTraffic(live: Live): void {
  if (switching !== null) return;
  if (!hasTraffic(live.session)) return goToTraffic();
  switchTo(live, false);
  navigate({ screen: 'bench' });
}

/** Whether this navigation needs the Traffic cluster, or null if either cluster will do. */
function needsTraffic({ route, by }: Navigation): boolean | null {
  if (isInTraffic(route)) return true;
  const needsUserCluster =
    by === 'return'
      ? routeKindOf(route) === 'cluster'
      : by === 'control' && route.screen === 'first';
  return needsUserCluster ? false : null;
}

function switchTo(live: Live, toTraffic: boolean, isWanted = (): boolean => true): void {
  const { session } = live;
  const work = async (): Promise<void> => {
    if (!isWanted() || toTraffic === hasTraffic(session) || session.state().playground !== null)
      return;
    if (toTraffic) wasPlaying = session.state().playing;
    // Stop before switching, or a cluster that the user left paused would run for a few frames.
    else if (!wasPlaying) session.stop();
    setViewer({ ...DESELECTED, tool: null, region: null });
    closeSheet();
    const done = await session.switchCluster(toTraffic ? trafficOptions() : null);
    if (!done.ok) return showNotOpened(toTraffic ? t('Traffic') : t('your cluster'), done.reason);
    if (toTraffic) noteArrival(live.source);
    if (toTraffic || wasPlaying) session.play();
    if (toTraffic) offerStartOver(live);
  };
  const thisSwitch = asWork('traffic', Promise.resolve(switching).then(work))
    .catch(reportFailure)
    .then(() => {
      if (switching === thisSwitch) switching = null;
      syncAddress(session);
    });
  switching = thisSwitch;
}

function offerStartOver({ session, source }: Live): void {
  // Skip the notice for a fresh cluster, whose only command is the one that started the traffic.
  if (source.live.deeds.list.length === 1) return;
  showNotice({
    text: t('This cluster goes on from your last visit.'),
    buttons: [{ label: t('Start over'), run: () => void startOver(session) }],
    givesWay: true,
  });
}

function syncAddress(session: Session): void {
  const { cluster } = session.state();
  const route = routeNow();
  if (switching !== null || cluster === null) return;
  if (route.screen === 'bench') replaceRoute({ ...route, traffic: cluster.isTraffic });
}

export function followTraffic(live: Live): void {
  const { session } = live;
  const opening = useNavigation.getState();
  if (opening.by === 'address' && isInTraffic(opening.route))
    whenRunning(session, () => hasTraffic(session) && offerStartOver(live));
  onVisit((navigation) => {
    const toTraffic = needsTraffic(navigation);
    // Skip the switch during page load, because the session then opens the URL's cluster by itself.
    if (toTraffic === null || session.state().cluster === null) return;
    switchTo(live, toTraffic, () => isCurrent(navigation.visit));
  });
  useNavigation.subscribe(() => syncAddress(session));
  let shown: string | undefined;
  const followCluster = (): void => {
    const { cluster } = session.state();
    if (cluster === null || cluster.id === shown) return;
    shown = cluster.id;
    if (cluster.isTraffic) noteTraffic(cluster.id);
    if (cluster.isTraffic && switching === null && routeKindOf(routeNow()) === 'cluster')
      replaceRoute({ ...routeNow(), screen: 'bench' });
    syncAddress(session);
  };
  session.subscribe(followCluster);
  followCluster();
  stopIdleTraffic(live);
}
