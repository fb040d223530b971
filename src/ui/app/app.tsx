// The root component. Renders the current screen, or a loading or error page, in the chosen theme.

import { Fragment, useEffect } from 'react';
import { routeKindOf } from '../navigation/route.ts';
import { useNavigation, useRoute } from '../navigation/navigate.ts';
import { useLanguage } from '../platform/language.ts';
import { PhasePage } from '../panels/clusters/phase-page.tsx';
import { PageOverlays } from './page-overlays.tsx';
import { BesideEditor, Screen, ScreenWithoutCluster, SlidesAround } from './screen.tsx';
import { LiveContext, useSessionState, type Live } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { KeepsPicture, LastPicture } from '../components/last-picture.tsx';
import { Loading } from '../components/loading.tsx';
import { Failed, screenFailed, ScreenNotLoaded } from '../panels/clusters/failed.tsx';
import { useUpdates } from '../platform/updates.ts';
import { useOwnNoticeBar } from '../panels/notices/notice-bar.tsx';

export function App({ live }: { live: Live }) {
  const theme = useViewer((viewer) => viewer.theme);
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme;
  }, [theme]);
  // Components cache translated text in memos and state, so changing the language remounts the page.
  const language = useLanguage(({ code }) => code);
  return (
    <Fragment key={language}>
      <BesideEditor>
        <WithSlides live={live} />
      </BesideEditor>
      <PageOverlays session={live.session} />
    </Fragment>
  );
}

function WithSlides({ live }: { live: Live }) {
  const route = useRoute((now) => now.screen === 'slides' && now);
  const scene = useScene((state) => state.live);
  const cluster = <ActiveCluster live={live} />;
  if (!route) return cluster;
  return (
    <LiveContext value={scene ?? live}>
      <SlidesAround route={route}>{cluster}</SlidesAround>
    </LiveContext>
  );
}

/** Renders the open lesson or challenge, or else the user's cluster. */
function ActiveCluster({ live }: { live: Live }) {
  const scene = useScene((state) => state.live);
  const { route, visit } = useNavigation();
  const failure = useViewer((viewer) => viewer.failure);
  const hasBegun = useScene(({ phase, steps }) => phase !== 'coming' || steps.length > 0);
  const isOpening = !hasBegun && routeKindOf(route) === 'scene' && failure === null;
  return (
    <KeepsPicture awaited={isOpening ? visit : null}>
      {/* Wait for a lesson's worker, so that the user's own cluster does not flash up. */}
      {isOpening && scene === null ? (
        <Starting />
      ) : (
        <LiveContext value={scene ?? live} key={scene === null ? 'home' : visit}>
          <Loading failed={screenFailed} shows={visit}>
            <Phases />
          </Loading>
        </LiveContext>
      )}
    </KeepsPicture>
  );
}

export function Starting() {
  const { isStalled } = useUpdates();
  if (isStalled) return <Stalled />;
  return (
    <>
      {/* While this marker is present, a script in index.html holds what is typed for the palette. */}
      <span hidden data-starting />
      <LastPicture>
        <PhasePage phase={{ name: 'starting' }} />
      </LastPicture>
    </>
  );
}

function Stalled() {
  // Suppress the notice, which would repeat this message.
  useOwnNoticeBar();
  return <ScreenNotLoaded />;
}

function Phases() {
  const { phase } = useSessionState();
  const failure = useViewer((viewer) => viewer.failure);
  if (failure !== null) return <Failed reason={failure} />;
  if (phase.name === 'running' || phase.name === 'rerunning') return <Screen />;
  if (phase.name === 'starting') return <Starting />;
  return (
    <ScreenWithoutCluster>
      {phase.name === 'failed' && phase.why === 'bug' ? (
        <Failed reason={phase.reason} />
      ) : (
        <PhasePage phase={phase} />
      )}
    </ScreenWithoutCluster>
  );
}
