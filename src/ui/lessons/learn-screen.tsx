// The frame of lessons and of the plain cluster: words left, picture right, time below. Everything else is closed, and one
// click away.

import { useMemo } from 'react';
import { t } from '../../language/translate.ts';
import { isKeyPicture, type Challenge } from '../../scenes/scene-format.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros, RegionId } from '../../tikv/ids.ts';
import { Button } from '../kit/button.tsx';
import { CloseButton } from '../kit/close-button.tsx';
import { later } from '../kit/later.ts';
import { useScreenKind } from '../kit/use-size.ts';
import { openList, setMode } from '../navigation/navigate.ts';
import { chooseScreen } from '../actions/cluster-screen.ts';
import { answer } from '../player/scene-player.ts';
import { isFigure } from '../../projections/figures/names.ts';
import {
  isChallengeOpen,
  pictureShown,
  useInScene,
  useScene,
  type SceneState,
} from '../world/scene-store.ts';
import { refusedVote } from '../../projections/raft/refused-vote.ts';
import { regionStatus } from '../../projections/status/region-status.ts';
import { useLive, useModel } from '../world/live.ts';
import { setViewer, useViewer } from '../viewer/viewer-store.ts';
import { useWhy } from '../viewer/why-store.ts';
import { HistoriesMenu } from '../controls/histories/histories-menu.tsx';
import { LearnStatus } from '../controls/status/learn-status.tsx';
import { CardStage } from '../views/cards/card-stage.tsx';
import type { Parts } from '../views/cards/cards-picture.tsx';
import { useSides } from '../views/sides/use-sides.ts';
import { FirstVisit } from './learn/first-visit.tsx';
import { LearnBar } from './learn/learn-bar.tsx';
import { useLearnTime } from './learn/learn-time.ts';
import { useAttempt } from '../player/referee-store.ts';
import { SceneMarks } from '../player/scene-marks.tsx';
import { WithVerdict } from './learn/with-verdict.tsx';

const BrokenChip = later(() => import('./learn/challenge-tools.tsx'), 'BrokenChip');
const ChallengeColumn = later(() => import('./learn/challenge-column.tsx'), 'ChallengeColumn');
const ChallengeTools = later(() => import('./learn/challenge-tools.tsx'), 'ChallengeTools');
const ChosenThing = later(() => import('./learn/chosen-thing.tsx'), 'ChosenThing');
const HandInColumn = later(() => import('./teach/hand-in-column.tsx'), 'HandInColumn');
const LessonBar = later(() => import('./learn/lesson-bar.tsx'), 'LessonBar');
const LessonColumn = later(() => import('./learn/lesson-column.tsx'), 'LessonColumn');
const ProgramStage = later(() => import('../views/program/program-stage.tsx'), 'ProgramStage');
const RefereeChip = later(() => import('./learn/challenge-tools.tsx'), 'RefereeChip');
const SidesStage = later(() => import('../views/sides/sides-view.tsx'), 'SidesStage');
const Stage = later(() => import('../stage/stage.tsx'), 'Stage');
const ActivityList = later(() => import('../panel/activity-list.tsx'), 'ActivityList');
const WhyPanel = later(() => import('../panel/why/why-panel.tsx'), 'WhyPanel');
const TimelineDeck = later(() => import('../views/timeline/timeline-deck.tsx'), 'TimelineDeck');

/** The visitor's cluster has no leader, but will elect one. */
function isLeaderless(world: World, _now: Micros, region: RegionId): boolean {
  const { kind } = regionStatus(world, region);
  return kind === 'leaderless' || kind === 'electing';
}

export function LearnScreen() {
  const isProgram = useScene(
    ({ scene }) => scene?.picture === 'program' && scene.challenge === null,
  );
  return isProgram ? <ProgramLesson /> : <ClusterScreen />;
}

/** A lesson about the calls of an outside program. */
function ProgramLesson() {
  useLearnTime(useScene((state) => state.phase === 'running' && !state.touched));
  const { phone, narrow, low, threeColumns } = useScreenKind();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const events = useViewer((viewer) => viewer.panelOpen);
  const sharesColumn = events && !threeColumns;
  return (
    <div
      className={`learn ${phone ? 'learn-phone' : ''}`}
      data-timeline={timeline || undefined}
      data-events={events ? (sharesColumn ? 'left' : 'right') : undefined}
      data-tight={phone || narrow || low || sharesColumn || undefined}
      data-low={low || undefined}
    >
      <LessonBar />
      <SceneColumn />
      <main className="learn-picture" aria-label="Cluster">
        <SceneMarks />
        <WithVerdict>
          <ProgramStage parts={<Parts />} />
        </WithVerdict>
      </main>
      {events && <Events />}
      {phone && <Parts />}
      <Foot timeline={timeline} phone={phone} />
    </div>
  );
}

function ClusterScreen() {
  const scene = useScene((state) => state.scene);
  const running = useScene((state) => state.phase === 'running' && !state.touched);
  const leaderless = useModel(isLeaderless);
  useLearnTime(scene === null ? leaderless : running);
  const { phone, narrow, low, lowPanel, threeColumns } = useScreenKind();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const events = useViewer((viewer) => viewer.panelOpen);
  const challenge = useOpenChallenge();
  const world = useScene((state) => state.world !== null);
  const picture = useScene(pictureShown);
  const keys = isKeyPicture(picture) || isFigure(picture);
  const sharesColumn = events && !threeColumns;
  const tight = phone ? keys || timeline : narrow || low || sharesColumn || (lowPanel && timeline);
  return (
    <div
      className={`learn ${phone ? 'learn-phone' : ''} ${scene === null ? 'learn-plain' : ''}`}
      data-timeline={timeline || undefined}
      data-events={events ? (sharesColumn ? 'left' : 'right') : undefined}
      data-tight={tight || undefined}
      data-low={low || undefined}
    >
      {scene === null ? <PlainBar /> : <LessonBar />}
      {scene === null ? <FirstVisit /> : <SceneColumn />}
      <main className="learn-picture" aria-label="Cluster">
        {challenge === null ? (
          world && <BrokenChip />
        ) : (
          <div className="challenge-head">
            <RefereeChip />
            {!phone && <Parts />}
          </div>
        )}
        {scene === null ? (
          <PlainPicture />
        ) : (
          <WithVerdict>
            <LessonPicture phone={phone} />
          </WithVerdict>
        )}
        {!phone && challenge === null && <Parts />}
        {challenge !== null && <ChallengeTools challenge={challenge} />}
      </main>
      {events && <Events />}
      {phone && <Parts />}
      <Foot timeline={timeline} phone={phone} />
    </div>
  );
}

function Foot({ timeline, phone }: { readonly timeline: boolean; readonly phone: boolean }) {
  const { lowPanel } = useScreenKind();
  return (
    <div className="learn-deck">
      <LearnStatus isKept={timeline && !phone && !lowPanel} />
      {timeline && <TimelineDeck phone={phone} />}
    </div>
  );
}

/** What happened, the thing that was chosen, or Why. The last two have close buttons of their own. */
function Events() {
  const selection = useViewer((viewer) => viewer.selection);
  const isWhy = useWhy(({ open }) => open !== null);
  if (isWhy)
    return (
      <div className="learn-events" data-why>
        <WhyPanel />
      </div>
    );
  return (
    // The list begins at its top, however far an answer was scrolled.
    <div key={selection === null ? 'list' : 'chosen'} className="learn-events">
      {selection === null ? (
        <>
          <CloseButton closes="Close the panel" onClose={() => setViewer({ panelOpen: false })} />
          <ActivityList />
        </>
      ) : (
        <ChosenThing selection={selection} />
      )}
    </div>
  );
}

/** The script has led to where the visitor takes over. */
function useOpenChallenge(): Challenge | null {
  const attempt = useAttempt((state) => state.attempt);
  const challenge = useScene((state) => (isChallengeOpen(state) ? state.scene?.challenge : null));
  return attempt === null ? null : (challenge ?? null);
}

/** The words of a lesson, of its challenge, or of a run that was handed in. */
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

const PlainPicture = () => (useSides() ? <SidesStage /> : <CardStage />);

function PlainBar() {
  const { phone } = useScreenKind();
  return (
    <LearnBar>
      <HistoriesMenu short={phone} />
      <Button look="plain" icon="book" onClick={openList}>
        {t('Course')}
      </Button>
    </LearnBar>
  );
}

/** What is closed, and one click away. */
function Parts() {
  const scene = useInScene();
  const timeline = useViewer((viewer) => viewer.timelineOpen);
  const events = useViewer((viewer) => viewer.panelOpen);
  return (
    <div className="learn-parts">
      <Button
        look="plain"
        icon="clock"
        aria-pressed={timeline}
        onClick={() => setViewer({ timelineOpen: !timeline })}
      >
        Timeline
      </Button>
      <Button
        look="plain"
        icon="list"
        aria-pressed={events}
        onClick={() => setViewer({ panelOpen: !events, selection: null })}
      >
        Events
      </Button>
      <Button
        look="plain"
        icon="panels"
        onClick={() => (scene ? setMode({ tools: true }) : chooseScreen('bench'))}
      >
        {t('Workbench')}
      </Button>
    </div>
  );
}

/** Large cards where the lesson is about who has which write; else the picture of Raft, or of all Regions. */
function LessonPicture({ phone }: { phone: boolean }) {
  const state = useScene();
  const parts = useMemo(() => partsOf(state), [state]);
  const { session, source } = useLive();
  // Drawn once more where the visitor reads about it: the vote that was refused.
  const refusal = useMemo(() => {
    const answered = (state.steps.at(-1)?.answer ?? null) !== null && state.world === null;
    // On a phone there is no room between the cards.
    if (phone || !answered || state.asking || state.phase !== 'standing' || state.touched)
      return null;
    const from = (state.steps.at(-2)?.at ?? 0) * 1000;
    return refusedVote(source.live, session.kept(), from);
  }, [phone, state, session, source]);
  return pictureShown(state) === 'cards' ? (
    <>
      <SceneMarks />
      <CardStage parts={parts} refusal={refusal} onAnswer={state.asking ? answer : undefined} />
    </>
  ) : (
    <Stage phone={phone} />
  );
}

/** Stores that are answers are ringed: to be clicked, and afterwards which was chosen and which was right. */
function partsOf({ scene, steps, asking, phase, answers, world }: SceneState): Parts {
  const next = scene?.script[steps.length];
  if (asking || phase === 'running')
    return Object.fromEntries(
      (next?.ask?.options ?? []).map(({ id }) => {
        const chosen = !asking && next !== undefined && answers[next.id] === id;
        return [id, { part: chosen ? 'chosen' : 'option', tag: chosen ? 'your answer' : null }];
      }),
    );
  const step = steps.at(-1);
  if (step === undefined || step.answer === null || world !== null) return {};
  const chosen = answers[step.id] ?? null;
  return {
    ...(chosen === null || chosen === step.answer
      ? {}
      : { [chosen]: { part: 'chosen' as const, tag: 'your answer' } }),
    [step.answer]: { part: 'right', tag: scene?.script[steps.length - 1]?.ask?.tag ?? null },
  };
}
