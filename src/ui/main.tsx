// The page's first step: open the session, begin to draw.

import './styles.ts';
import { createRoot } from 'react-dom/client';
import { openSession } from '../browser/page/session.ts';
import type { Remote } from '../browser/protocol/remote.ts';
import type { Session } from '../browser/protocol/session-types.ts';
import { clusterScreen, followClusterScreen, followViews } from './actions/cluster-screen.ts';
import { startKeys } from './navigation/keys.ts';
import {
  pageSearch,
  routeNow,
  startNavigation,
  useNavigation,
  replaceRoute,
} from './navigation/navigate.ts';
import { followRoute } from './shell/follow-route.ts';
import { drawClusters } from './player/scene-threads.ts';
import { isOnBench } from './navigation/route.ts';
import { App } from './app.tsx';
import { keepPins } from './world/pins.ts';
import { enlargeType } from './kit/use-size.ts';
import { Failed } from './shell/clusters/pages.tsx';
import { checkEmbedding } from './platform/embedding.ts';
import { showNotice } from './platform/notices.ts';
import { persistOnUse } from './platform/persistence.ts';
import { followBankPace } from './actions/bank-pace.ts';
import { holdWhileLooking } from './actions/playground.ts';
import { followPublicAddress } from './platform/public-address.ts';
import { PageOverlays } from './shell/page-overlays.tsx';
import { actingInPast } from './actions/act-in-past.ts';
import { keepPage } from './platform/offline.ts';
import { endWhenCached } from './platform/page-cache.ts';
import { keepClock, keepView } from './world/page-memory.ts';
import { followLinks, linkToOpen } from './actions/page-link.ts';
import { watchForUpdates } from './platform/updates.ts';
import { WorldSource } from './world/world-source.ts';
import { followStaged } from './world/staged.ts';

declare global {
  interface Window {
    /** For the demo kit, which ships with the page. */
    loomRemote?: () => Promise<Remote>;
  }
}

/** `?type=1.25`: larger type everywhere, from 1 to 2. */
const typeOf = (query: URLSearchParams): number =>
  Math.min(2, Math.max(1, Number(query.get('type') ?? 1) || 1));

/** The assignment of a SCORM package (grading/scorm.ts). */
const packaged = document.querySelector<HTMLMetaElement>('meta[name="loom-assignment"]')?.content;

/** Such a page always opens live, and is not kept offline, because it must be the build that its server has. */
const isPlayground = (): boolean => new URLSearchParams(pageSearch()).has('playground');

async function openPage(): Promise<Session> {
  const query = new URLSearchParams(pageSearch());
  if (query.has('type')) enlargeType(typeOf(query));
  if (query.has('still')) {
    const { waitForStaticPage } = await import('./static-page/static-page.ts');
    return waitForStaticPage();
  }
  const left = new AbortController();
  // All packages of a platform share one origin, and would compete for the stored cluster.
  const search = packaged === undefined ? pageSearch() : '?storage=memory';
  const session = await openSession(search, linkToOpen(), {
    signal: left.signal,
    filled: clusterScreen().screen === 'first',
  });
  endWhenCached(session, () => left.abort());
  return session;
}

async function start(root: HTMLElement): Promise<void> {
  watchForUpdates();
  try {
    startNavigation(packaged);
    startKeys();
    followClusterScreen();
    if (isPlayground() && routeNow().screen === 'first')
      replaceRoute({ ...routeNow(), screen: 'bench' });
    // The tools load while the cluster starts.
    if (isOnBench(routeNow())) void import('./shell/bench/bench.tsx');
    const session = await openPage();
    if (!isPlayground()) keepClock(session);
    const source = new WorldSource(session);
    const live = { session: actingInPast(persistOnUse(session), source), source };
    holdWhileLooking(session, source);
    keepPins(session);
    followBankPace(session);
    followStaged(session);
    keepView(session);
    drawClusters({ session, source });
    followViews(session);
    followLinks(session, source);
    followPublicAddress();
    checkEmbedding();
    window.loomRemote = async () => (await import('./shell/remote.ts')).remoteOf(live);
    followRoute();
    createRoot(root).render(<App live={live} />);
    if (packaged === undefined && !isPlayground()) keepPage();
    const { route, by } = useNavigation.getState();
    if (route.screen === 'bank' && by === 'address')
      void import('./actions/open-bank.ts').then((bank) => bank.openBankAddress(live));
    void import('./shell/tab-title.ts').then(({ followTitle }) => followTitle());
    void import('./lessons/learn/follow-runs.ts').then(({ followRuns }) => followRuns());
    const { keepAddress } = await import('./player/scene-address.ts');
    keepAddress();
  } catch (error) {
    const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
    createRoot(root).render(
      <>
        <Failed reason={reason} />
        <PageOverlays />
      </>,
    );
  }
}

// Not awaited: the parts that it waits for import this script, and would wait for it in turn.
const root = document.getElementById('root');
// The check in index.html sets these in an old browser.
const { outdated, unusable } = document.documentElement.dataset;
if (outdated !== undefined) showNotice({ topic: 'browser', text: outdated });
if (root !== null && unusable === undefined) void start(root);
