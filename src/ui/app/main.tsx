// Starts the app: opens the session, unless boot.ts already has, wires up the listeners and renders the page.

import { createRoot, type Root } from 'react-dom/client';
import { openSession, type OpenedSession } from '../../browser/page/session.ts';
import type { Remote } from '../../browser/protocol/remote.ts';
import type { Session } from '../../browser/protocol/session-types.ts';
import { clusterScreen, followClusterScreen, followViews } from '../actions/cluster-screen.ts';
import { startKeys } from '../navigation/keys.ts';
import { openingAddress, packagedAssignment } from '../navigation/page-meta.ts';
import {
  isPackaged,
  onceBeyondFirstScreen,
  pageSearch,
  replaceRoute,
  routeNow,
  startNavigation,
  useNavigation,
} from '../navigation/navigate.ts';
import { followRoute } from './follow-route.ts';
import { drawClusters } from '../actions/lesson/scene-threads.ts';
import { isInTraffic, isOnBench, routeKindOf } from '../navigation/route.ts';
import { App, Starting } from './app.tsx';
import { persistPins } from '../state/view/pins.ts';
import { holdLazyParts } from '../components/lazy-component.ts';
import { loadDeferredParts } from '../components/deferred.ts';
import { hasEarlyScreen, removeEarlyScreen } from '../screens/first-visit/early/early-state.ts';
import { takeOver } from '../screens/first-visit/early/take-over.ts';
import type { Live } from '../state/cluster/live.ts';
import { enlargeType } from '../components/use-size.ts';
import { checkEmbedding } from '../platform/embedding.ts';
import { followLanguage } from '../platform/language.ts';
import { showNotice } from '../platform/notices.ts';
import { persistOnUse } from '../platform/persistence.ts';
import { holdWhileInPast } from '../actions/playground.ts';
import { PageOverlays } from './page-overlays.tsx';
import { actingInPast } from '../actions/act-in-past.ts';
import { endWhenCached } from '../platform/page-cache.ts';
import { persistClock, persistRegion, trafficOptions } from '../state/view/page-memory.ts';
import { followLinks, linkToOpen } from './page-link.ts';
import { useUpdates, watchForUpdates } from '../platform/updates.ts';
import { WorldSource } from '../state/cluster/world-source.ts';
import { followStaged } from '../state/lesson/staged-commands.ts';
import { CannotStart } from '../panels/clusters/failed.tsx';
import { settledOrStalled, tryOnce } from '../../browser/protocol/downloads.ts';
import { followStalls } from './stalled-notice.ts';
import { listenToDrops } from './dropped-files.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';
import { TEST_HOOKS } from './test-hooks.ts';
import { wallClock } from '../clock/wall-clock.ts';
import { asWork } from '../../browser/protocol/pending-work.ts';

declare global {
  interface Window {
    /** Lets Playwright demo scripts control the page. */
    loomRemote?: () => Promise<Remote>;
  }
}

/** The font scale, from 1 to 2, set by a query such as `?type=1.25`. */
const fontScaleOf = (query: URLSearchParams): number =>
  Math.min(2, Math.max(1, Number(query.get('type') ?? 1) || 1));

/** A playground page always opens live and is not cached offline, because it must match its server's build. */
const isPlayground = (): boolean => new URLSearchParams(pageSearch()).has('playground');

type EarlySession = Promise<OpenedSession | null>;

async function openPage(earlySession: EarlySession): Promise<Session> {
  const query = new URLSearchParams(pageSearch());
  if (query.has('type')) enlargeType(fontScaleOf(query));
  if (query.has('still')) {
    const { waitForStaticPage } = await import('./static-page.ts');
    return waitForStaticPage();
  }
  // Use in-memory storage in a SCORM package, or all packages on a platform would share one origin's stored cluster.
  const search = isPackaged() ? '?storage=memory' : pageSearch();
  const traffic = isInTraffic(routeNow()) && !isPlayground() ? trafficOptions() : undefined;
  const filled = clusterScreen().screen === 'first' || traffic !== undefined;
  const isUnseen = routeKindOf(routeNow()) !== 'cluster';
  const { session, showLab, end } =
    (await earlySession) ??
    (await openSession(search, linkToOpen(), { filled, traffic, isUnseen }));
  showLab();
  endWhenCached(session, end);
  return session;
}

let sharedCode: Promise<unknown> | undefined;
/** Loads the code and styles that all screens but the static placeholder need. If a download fails, awaits only the styles. */
const loadCommon = (): Promise<unknown> =>
  (sharedCode ??= Promise.all([
    import('../styles.ts'),
    settledOrStalled(loadDeferredParts().catch(reportFailure)),
  ]));

/** The longest wait for an idle callback, because an animating page on a slow machine may never be idle. */
const IDLE_TIMEOUT_MS = 300;

const idle = (): Promise<void> =>
  new Promise((resolve) => wallClock.whenIdle(IDLE_TIMEOUT_MS, resolve));

/** Renders the page, and resolves once the remaining code may be loaded. */
async function draw(live: Live, render: () => void): Promise<void> {
  if (hasEarlyScreen()) {
    const loaded = takeOver(live, render).then(idle).then(loadCommon);
    holdLazyParts(loaded);
    await loaded;
  } else {
    await loadCommon();
    render();
  }
}

function followLessons(): void {
  void import('../screens/lesson/follow-runs.ts').then(({ followRuns }) => followRuns());
  void import('../actions/lesson/scene-address.ts').then(({ keepAddress }) => keepAddress());
}

async function start(root: Root, earlySession: EarlySession): Promise<void> {
  // Show a stalled download on a full page, because no notice can offer “Try again” before the first render.
  const stopWatching = useUpdates.subscribe(({ isStalled }) => {
    if (!isStalled) return;
    removeEarlyScreen();
    root.render(<Starting />);
  });
  watchForUpdates();
  try {
    startNavigation(packagedAssignment(), openingAddress());
    startKeys();
    followClusterScreen();
    if (isPlayground() && routeNow().screen === 'first')
      replaceRoute({ ...routeNow(), screen: 'bench' });
    if (!hasEarlyScreen()) {
      removeEarlyScreen();
      // Ignore errors here, because `draw` awaits the same promise and reports them.
      loadCommon().catch(() => undefined);
    }
    // Prefetch the workbench's code while the cluster starts.
    if (isOnBench(routeNow()))
      tryOnce(() => import('../screens/workbench/bench.tsx')).catch(() => undefined);
    const session = await openPage(earlySession);
    if (!isPlayground()) persistClock(session);
    const source = new WorldSource(session);
    const live = { session: actingInPast(persistOnUse(session), source), source };
    holdWhileInPast(session, source);
    persistPins(session);
    followStaged(session);
    persistRegion(session);
    drawClusters({ session, source });
    followViews(session);
    followLinks(live);
    checkEmbedding();
    window.loomRemote = async () => (await import('./demo/remote.ts')).remoteOf(live);
    followStalls(session);
    listenToDrops(live);
    followRoute();
    await draw(live, () => {
      stopWatching();
      root.render(<App live={live} />);
    });
    session.loadRest();
    if (!isPackaged() && !isPlayground() && !window.loomOnDemand)
      void import('../platform/offline.ts').then(({ cacheForOffline }) => cacheForOffline());
    const { route, by } = useNavigation.getState();
    if (route.screen === 'bank' && by === 'address')
      void import('../actions/open-bank.ts').then((bank) => bank.openBankAddress(live));
    void import('../actions/bank-pace.ts').then(({ followBankPace }) => followBankPace(session));
    void import('../actions/open-traffic.ts').then(({ followTraffic }) => followTraffic(live));
    void import('../panels/notices/close-outdated.ts').then((code) => code.closeOutdated(live));
    void import('./tab-title.ts').then(({ followTitle }) => followTitle());
    onceBeyondFirstScreen(followLessons);
  } catch (error) {
    removeEarlyScreen();
    root.render(
      <>
        <CannotStart error={error} />
        <PageOverlays />
      </>,
    );
  }
}

export function startPage(earlySession: EarlySession): void {
  const root = document.getElementById('root');
  // The check in index.html sets `outdated` to a warning if the browser is old.
  const { outdated } = document.documentElement.dataset;
  if (outdated !== undefined) showNotice({ topic: 'browser', text: outdated });
  followLanguage();
  window.loomTest = TEST_HOOKS;
  if (root !== null) void asWork('startup', start(createRoot(root), earlySession));
}
