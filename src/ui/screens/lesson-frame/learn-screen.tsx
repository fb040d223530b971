// The layout for lessons and the plain cluster: text on the left, the picture on the right, and the timeline below. The
// other panels start closed and open with one click.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import { hasManyRegions, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { isSetupOp } from '../../../projections/state/samples.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Challenge } from '../../../scenes/scene-format.ts';
import { Button } from '../../components/button.tsx';
import { lazily } from '../../components/lazy-component.ts';
import { deferred } from '../../components/deferred.ts';
import { isPhoneNow, useScreenKind } from '../../components/use-size.ts';
import { openList, setMode } from '../../navigation/navigate.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import {
  isChallengeOpen,
  pictureShown,
  useInScene,
  useScene,
} from '../../state/lesson/scene-store.ts';
import { resolveView, isTall } from '../../../projections/pictures/views/names.ts';
import { useIsPast, useSessionState, useStageModel } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';
import { PictureNotices } from '../../panels/notices/picture-notices.tsx';
import { FittedPicture } from '../../views/cluster/fitted-picture.tsx';
import { FirstVisit } from '../first-visit/first-visit.tsx';
import { LearnBar } from '../bars/learn-bar.tsx';
import { useLessonSpeed } from '../../actions/lesson/lesson-speed.ts';
import { useAttempt } from '../../state/lesson/referee-store.ts';
import { renderNothing, Loading } from '../../components/loading.tsx';
import { visibleNodesOf } from '../../../projections/pictures/cluster/visible-nodes.ts';
import { useIsRuleShown } from '../../state/selection/shown-rule.ts';
import { RuleCover } from '../../panels/rules/rule-cover.tsx';
import { closePanel, openEventList } from '../../actions/lesson/lesson-panel.ts';
import { useCoveredColumn, useIsEventListOpen, usePanelPlace } from './panel-place.ts';

const BrokenChip = lazily(() => import('../challenge/challenge-tools.tsx'), 'BrokenChip');
const ChallengeColumn = lazily(
  () => import('../challenge/challenge-column.tsx'),
  'ChallengeColumn',
);
const ChallengeTools = lazily(() => import('../challenge/challenge-tools.tsx'), 'ChallengeTools');
const HandInColumn = lazily(() => import('../challenge/hand-in-column.tsx'), 'HandInColumn');
const HistoriesMenu = lazily(
  () => import('../../panels/histories/histories-menu.tsx'),
  'HistoriesMenu',
);
const LearnPanel = lazily(() => import('./learn-panel.tsx'), 'LearnPanel');
const LessonBar = lazily(() => import('../lesson/lesson-bar.tsx'), 'LessonBar');
const LessonColumn = lazily(() => import('../lesson/lesson-column.tsx'), 'LessonColumn');
const PictureToggle = lazily(() => import('../lesson/picture-toggle.tsx'), 'PictureToggle');
const RefereeChip = lazily(() => import('../challenge/challenge-tools.tsx'), 'RefereeChip');
const TimeControls = lazily(
  () => import('../../panels/timeline/time-controls.tsx'),
  'TimeControls',
);

const ProgramPicture = deferred(() => import('../lesson/scene-picture-view.tsx'), 'ProgramPicture');
const SceneMarks = deferred(() => import('../../views/highlights/scene-marks.tsx'), 'SceneMarks');
const ScenePicture = deferred(() => import('../lesson/scene-picture-view.tsx'), 'ScenePicture');

export function LearnScreen() {
  const isProgram = useScene(
    ({ scene }) => scene?.challenge === null && resolveView(scene.picture).view === 'calls',
  );
  return isProgram ? <ProgramLesson /> : <ClusterScreen />;
}

/** The layout for a lesson that shows an external program's calls to the cluster. */
function ProgramLesson() {
  useLessonSpeed(useScene((state) => state.phase === 'running' && !state.touched));
  const { phone, narrow, low } = useScreenKind();
  return (
    <Frame isTight={phone || narrow || low}>
      <Loading withScreen>
        <ProgramPicture parts={<PanelButtons />} />
      </Loading>
    </Frame>
  );
}

function ClusterScreen() {
  const scene = useScene((state) => state.scene);
  const isScriptRunning = useScene((state) => state.phase === 'running' && !state.touched);
  useLessonSpeed(scene !== null && isScriptRunning);
  const { phone, narrow, low, lowPanel } = useScreenKind();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const challenge = useOpenChallenge();
  const isAlternativeRun = useScene((state) => state.world !== null);
  const picture = useScene(pictureShown);
  const isTight = phone ? isTall(picture) || timeline : narrow || low || (lowPanel && timeline);
  return (
    <Frame isTight={isTight}>
      {challenge === null && isAlternativeRun && (
        <Loading withScreen isSmall>
          <BrokenChip />
        </Loading>
      )}
      {challenge !== null && (
        <div className="challenge-head">
          <Loading withScreen isSmall>
            <RefereeChip />
          </Loading>
          {!phone && <PanelButtons />}
        </div>
      )}
      <Loading withScreen shows={picture}>
        {scene === null ? <PlainPicture /> : <ScenePicture phone={phone} />}
      </Loading>
      {!phone && challenge === null && <PanelButtons />}
      {challenge !== null && (
        <Loading withScreen isSmall>
          <ChallengeTools challenge={challenge} />
        </Loading>
      )}
    </Frame>
  );
}

interface FrameProps {
  /** Whether to use the compact layout. */
  readonly isTight: boolean;
  readonly children: ReactNode;
}

/**
 * Scrolls to the deck whenever a notice or the timeline makes it taller, because on a short phone it may then reach below
 * the screen's edge. Returns a function that stops doing so.
 */
function keepInView(deck: HTMLElement | null): (() => void) | undefined {
  if (deck === null) return undefined;
  let height = 0;
  const sizes = new ResizeObserver(() => {
    const screen = deck.parentElement;
    // Scroll manually, because `scrollIntoView` would also scroll a page that has Loom in an iframe.
    if (isPhoneNow() && deck.offsetHeight > height) screen?.scrollTo({ top: screen.scrollHeight });
    height = deck.offsetHeight;
  });
  sizes.observe(deck);
  return () => sizes.disconnect();
}

function Frame({ isTight, children }: FrameProps) {
  const isPlain = useScene((state) => state.scene === null);
  const { phone, low, lowPanel } = useScreenKind();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const panelPlace = usePanelPlace();
  useCoveredColumn(panelPlace === 'left');
  return (
    <div
      className={`learn ${phone ? 'learn-phone' : ''} ${isPlain ? 'learn-plain' : ''}`}
      data-timeline={timeline || undefined}
      data-events={panelPlace}
      data-tight={isTight || undefined}
      data-low={low || undefined}
    >
      {isPlain ? (
        <PlainBar />
      ) : (
        <Loading withScreen area="bar">
          <LessonBar />
        </Loading>
      )}
      <Loading withScreen area="words">
        {isPlain ? <FirstVisit /> : <SceneColumn />}
      </Loading>
      <main className="learn-picture" aria-label={t('Cluster')}>
        {children}
      </main>
      {panelPlace !== undefined && <SidePanel />}
      {phone && <PanelButtons />}
      <div className="learn-deck" ref={keepInView}>
        <PictureNotices room={timeline && !phone && !lowPanel ? 'kept' : undefined} />
        {timeline && (
          <Loading withScreen>
            <TimeControls phone={phone} />
          </Loading>
        )}
      </div>
    </div>
  );
}

function SidePanel() {
  const isOpen = useViewer((viewer) => viewer.panelOpen);
  const isRule = useIsRuleShown();
  return (
    <div className="learn-events">
      {isRule && <RuleCover />}
      {isOpen && (
        <Loading onClose={closePanel}>
          <LearnPanel />
        </Loading>
      )}
    </div>
  );
}

/** Returns the scene's challenge once the script has reached the point where the user takes over. */
function useOpenChallenge(): Challenge | null {
  const attempt = useAttempt((state) => state.attempt);
  const challenge = useScene((state) => (isChallengeOpen(state) ? state.scene?.challenge : null));
  return attempt === null ? null : (challenge ?? null);
}

/** Renders the text column for a lesson, its challenge, or a run that a student submitted. */
export function SceneColumn() {
  const scene = useScene((state) => state.scene);
  const challenge = useOpenChallenge();
  const handIn = useScene((state) => state.handIn);
  if (scene !== null && handIn !== null) return <HandInColumn scene={scene} handIn={handIn} />;
  return scene === null || challenge === null ? (
    <LessonColumn />
  ) : (
    <ChallengeColumn scene={scene} challenge={challenge} />
  );
}

/** The minimum number of keys on a replica's card. A small cluster shows four, so that the tour's keys all stay visible. */
const minTilesOf = (world: World): number =>
  hasManyRegions(world) || storesOf(world).length > 3 ? 1 : 4;

const hasWritten = (world: World): boolean =>
  world.timeline.writes.some(({ op }) => !isSetupOp(world, op));

function PlainPicture() {
  const { phone } = useScreenKind();
  const hasTimeline = useViewer((viewer) => viewer.timelineOpen);
  const isPast = useIsPast();
  const isStopped = !useSessionState().playing && !isPast && !hasTimeline && !phone;
  const leastTiles = useStageModel(minTilesOf);
  const marksNews = useStageModel(hasWritten);
  const cast = useStageModel(visibleNodesOf);
  const isPointedAt = useScene(({ pointed }) => pointed.length > 0);
  return (
    <>
      <Loading failed={renderNothing}>{isPointedAt && <SceneMarks />}</Loading>
      <FittedPicture
        prefersRing
        detail="plain"
        leastTiles={leastTiles}
        marksNews={marksNews}
        cast={cast}
      />
      {isStopped && <p className="learn-stopped">{t('Time is stopped.')}</p>}
    </>
  );
}

function PlainBar() {
  const { phone } = useScreenKind();
  const hasHistories = useSessionState().histories.length > 1;
  return (
    <LearnBar share isCrowded={hasHistories}>
      <Loading failed={renderNothing}>{hasHistories && <HistoriesMenu short={phone} />}</Loading>
      <Button look="plain" icon="book" onClick={openList}>
        {t('Course')}
      </Button>
    </LearnBar>
  );
}

/** The buttons that switch the picture and open the timeline, the events and the workbench. */
function PanelButtons() {
  const isInScene = useInScene();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const isPanelOpen = useViewer((viewer) => viewer.panelOpen);
  const hasEvents = useIsEventListOpen();
  // A transaction schedule runs on separate clusters, so these panels would have nothing to show.
  if (useScene(pictureShown) === 'schedule' && !timeline && !isPanelOpen) return null;
  return (
    <div className="learn-parts">
      {isInScene && (
        <Loading withScreen failed={renderNothing}>
          <PictureToggle />
        </Loading>
      )}
      <Button
        look="plain"
        icon="clock"
        aria-pressed={timeline}
        onClick={() => setViewer({ timelineOpen: !timeline })}
      >
        {t('Timeline')}
      </Button>
      <Button
        look="plain"
        icon="list"
        aria-pressed={hasEvents}
        onClick={hasEvents ? closePanel : openEventList}
      >
        {t('Events')}
      </Button>
      <Button
        look="plain"
        icon="panels"
        onClick={() => (isInScene ? setMode({ tools: true }) : chooseScreen('bench'))}
      >
        {t('Workbench')}
      </Button>
    </div>
  );
}
