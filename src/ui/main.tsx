// The page's first step: open the session, begin to draw.

import './styles.ts';
import { createRoot } from 'react-dom/client';
import { openSession } from '../browser/page/session.ts';
import type { Remote } from '../browser/protocol/remote.ts';
import type { Session } from '../browser/protocol/session-types.ts';
import { App } from './app.tsx';
import { keepPins } from './session/pins.ts';
import { enlargeType } from './kit/use-size.ts';
import { Failed } from './shell/clusters/pages.tsx';
import { checkEmbedding } from './session/embedding.ts';
import { showNote } from './session/page-notes.ts';
import { persistOnUse } from './session/persistence.ts';
import { holdWhileLooking } from './session/playground.ts';
import { followPublicAddress } from './session/public-address.ts';
import { PageOverlays } from './shell/page-overlays.tsx';
import { actingInPast } from './session/act-in-past.ts';
import { keepPage } from './session/offline.ts';
import { endWhenCached } from './session/page-cache.ts';
import { keepClock, keepView } from './session/page-memory.ts';
import { drawHome } from './player/scene-player.ts';
import { followLinks, linkToOpen } from './session/page-link.ts';
import { watchForUpdates } from './session/updates.ts';
import { setViewer, useViewer } from './session/viewer-store.ts';
import { WorldSource } from './session/world-source.ts';

declare global {
  interface Window {
    /** For the demo kit, which ships with the page. */
    loomRemote?: () => Promise<Remote>;
  }
}

/** `?type=1.25`: larger type everywhere, from 1 to 2. */
const typeOf = (query: URLSearchParams): number =>
  Math.min(2, Math.max(1, Number(query.get('type') ?? 1) || 1));

/** An address that opens a lesson, or a run of a challenge. */
const LEADS_ON = /[?&](?:scene|challenge)=|#s=/;

/** The assignment of a SCORM package (grading/scorm.ts). */
const packaged = document.querySelector<HTMLMetaElement>('meta[name="loom-assignment"]')?.content;

async function followCourse(): Promise<void> {
  if (packaged !== undefined || /^#[aw]=/.test(location.hash))
    await (await import('./lessons/course-address.ts')).openCourseAddress(packaged);
}

/** Such a page always opens live, and is not kept offline, because it must be the build that its server has. */
const isPlayground = (): boolean => new URLSearchParams(location.search).has('playground');

async function openPage(): Promise<Session> {
  const query = new URLSearchParams(location.search);
  if (query.has('type')) enlargeType(typeOf(query));
  setViewer({ rule: query.get('rule') });
  if (query.has('still')) {
    const { waitForStaticPage } = await import('./static-page/static-page.ts');
    return waitForStaticPage();
  }
  const left = new AbortController();
  // All packages of a platform share one origin, and would compete for the stored cluster.
  const search = packaged === undefined ? location.search : '?storage=memory';
  const session = await openSession(search, linkToOpen(), {
    signal: left.signal,
    filled: !useViewer.getState().allTools && !query.has('bank'),
  });
  endWhenCached(session, () => left.abort());
  return session;
}

async function start(root: HTMLElement): Promise<void> {
  watchForUpdates();
  try {
    // Who wants everything gets it while the cluster starts.
    if (useViewer.getState().allTools) void import('./shell/full-screen.tsx');
    const session = await openPage();
    if (!isPlayground()) keepClock(session);
    const source = new WorldSource(session);
    const live = { session: actingInPast(persistOnUse(session), source), source };
    holdWhileLooking(session, source);
    keepView(session);
    keepPins(session);
    drawHome(session, source);
    followLinks(session, source);
    followPublicAddress();
    checkEmbedding();
    window.loomRemote = async () => (await import('./shell/remote.ts')).remoteOf(live);
    const openAddress = async () => (await import('./player/open-address.ts')).openAddress();
    const leadsOn = LEADS_ON.test(location.search + location.hash);
    if (leadsOn) await openAddress();
    await followCourse();
    addEventListener('hashchange', () => void (packaged === undefined && followCourse()));
    createRoot(root).render(<App live={live} />);
    if (packaged === undefined && !isPlayground()) keepPage();
    if (new URLSearchParams(location.search).has('bank'))
      void import('./views/bank/open-bank.ts').then((bank) => bank.openBankAddress(live));
    if (!leadsOn) await openAddress();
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
if (outdated !== undefined) showNote({ topic: 'browser', text: outdated });
if (root !== null && unusable === undefined) void start(root);
