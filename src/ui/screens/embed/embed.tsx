// The root component of an embed (a live figure in another page). It shows one sentence, the picture and a small player.

import { useEffect, useLayoutEffect, type ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { joinDeck } from '../../actions/lesson/deck.ts';
import { useLessonSpeed } from '../../actions/lesson/lesson-speed.ts';
import { paceByNarrator } from '../../actions/lesson/narrator-pace.ts';
import { playScene } from '../../actions/lesson/scene-player.ts';
import { back, finishStep, forward } from '../../actions/lesson/presentation-steps.ts';
import { Button } from '../../components/button.tsx';
import { Loading, tryAgain } from '../../components/loading.tsx';
import { Ticked } from '../../components/ticked.tsx';
import { listenToPageKeys } from '../../navigation/keys.ts';
import { useUpdates } from '../../platform/updates.ts';
import { LiveContext, useLive, useSessionState, type Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { useClosing } from '../designs/use-closing.tsx';
import { SceneProgress } from '../lesson/scene-progress.tsx';
import { findScene } from './embed-files.ts';
import { EmbedPicture } from './embed-picture.tsx';
import { OpenInLoom, Player } from './embed-player.tsx';
import { isOffScript, openEmbed, useEmbed } from './embed-store.ts';
import { reloadEmbed, useNeedsReload } from './embed-update.ts';
import { EmbedWords, FittedText } from './embed-words.tsx';

export function Embed(): ReactNode {
  const phase = useScene((state) => state.scene && (state.hasJustEnded ? 'ending' : state.phase));
  const step = useScene(({ steps }) => steps.length);
  return (
    <main className="embed" data-phase={phase} data-step={step}>
      <Loading>
        <Content />
      </Loading>
      <div className="embed-links">
        <Button look="plain" onClick={openEmbed}>
          {t('Start over')}
        </Button>
        <OpenInLoom />
      </div>
    </main>
  );
}

function Content(): ReactNode {
  const { cluster, figure, problem } = useEmbed();
  const live = useScene((state) => state.live) ?? cluster;
  const failure = useViewer((viewer) => viewer.failure?.split('\n')[0]);
  const reason = problem ?? failure;
  const { isStalled } = useUpdates();
  if (useNeedsReload())
    return (
      <Problem>
        {t('Loom was updated.')} <Button onClick={reloadEmbed}>{t('Reload the figure')}</Button>
      </Problem>
    );
  if (isStalled)
    return (
      <Problem>
        <Button onClick={tryAgain}>{t('Check the network, and try again')}</Button>
      </Problem>
    );
  if (reason !== undefined) return <Problem>{reason}</Problem>;
  if (live === null) return figure ?? <Starting />;
  return (
    <LiveContext value={live}>
      <Phases />
    </LiveContext>
  );
}

const Starting = (): ReactNode => (
  <FittedText isAlone>
    <p>{t('The cluster is starting.')}</p>
  </FittedText>
);

function Problem({ children }: { readonly children: ReactNode }): ReactNode {
  useLayoutEffect(() => joinDeck(null), []);
  return (
    <FittedText isAlone>
      <h1>{t('Loom cannot show this figure.')}</h1>
      <p>{typeof children === 'string' ? <Ticked>{children}</Ticked> : children}</p>
    </FittedText>
  );
}

function Phases(): ReactNode {
  const live = useLive();
  const { session } = live;
  const { phase, notices, playing } = useSessionState();
  const steps = useScene((state) => (state.scene && !state.failure ? state.steps.length : null));
  const refused = notices.find((notice) => notice.kind === 'link-refused');
  useEffect(() => pauseOutOfSight(live), [live]);
  // When a link is invalid, the session falls back to a new cluster. The embed never shows that cluster, so stop it.
  useEffect(() => {
    if (refused && playing) session.stop();
  }, [refused, session, playing]);
  if (refused !== undefined) return <Problem>{refused.reason}</Problem>;
  if (phase.name === 'failed') return <Problem>{phase.reason}</Problem>;
  // Opening a shared link replays its run off screen, so treat that phase as still starting.
  const isOpening =
    phase.name === 'starting' || (phase.name === 'rerunning' && phase.whose === 'opened');
  return (steps === null ? isOpening : steps === 0) ? <Starting /> : <Figure />;
}

/** Pauses the simulation or replay while the embed is scrolled out of view or on a hidden slide. Returns a cleanup function. */
function pauseOutOfSight({ session, source }: Live): () => void {
  let isInSight = true;
  let paused: 'time' | 'replay' | null = null;
  const sync = (): void => {
    if (isInSight) {
      const wasPaused = paused;
      paused = null;
      if (wasPaused === 'time') session.play();
      else if (wasPaused === 'replay') source.lookBack.toggleReplay();
    } else if (session.state().playing) {
      paused = 'time';
      session.stop();
    } else if (source.looking?.replaying) {
      paused = 'replay';
      source.lookBack.toggleReplay();
    }
  };
  const observer = new IntersectionObserver((entries) => {
    isInSight = entries.at(-1)?.isIntersecting === true;
    sync();
  });
  observer.observe(document.documentElement);
  const unsubscribe = session.subscribe(sync);
  return () => {
    observer.disconnect();
    unsubscribe();
  };
}

function Figure(): ReactNode {
  const live = useLive();
  const { comparison, isWaiting } = useClosing({
    find: findScene,
    onReplay: (opening) => void playScene(opening, {}),
  });
  const free = useScene(isOffScript);
  const { playing } = useSessionState();
  useLessonSpeed(playing && !free);
  useEffect(() => (free ? paceByNarrator(live, { followsAll: true }) : undefined), [free, live]);
  useEffect(
    () =>
      listenToPageKeys((way) => {
        if (way === 'prev') back(live);
        else if (!finishStep(live)) forward(live);
      }),
    [live],
  );
  useLayoutEffect(() => joinDeck(live), [live]);
  return (
    <>
      {comparison ?? (
        <>
          <EmbedWords />
          <EmbedPicture />
        </>
      )}
      <SceneProgress isWaiting={isWaiting} />
      <Player />
    </>
  );
}
