// Renders the screen for the current route, loading each screen's code on demand.

import { useEffect, useLayoutEffect, type ReactNode, type PropsWithChildren } from 'react';
import { t } from '../../language/translate.ts';
import { prefetch, lazily } from '../components/lazy-component.ts';
import { deferred } from '../components/deferred.ts';
import { useScreenKind } from '../components/use-size.ts';
import { LearnScreen } from '../screens/lesson-frame/learn-screen.tsx';
import {
  isOnBench,
  isExercise,
  isExperimentTask,
  isPuzzleTask,
  routeKindOf,
  type Route,
  type RouteTo,
  type TeachersPage,
} from '../navigation/route.ts';
import { closeLayer, useNavigation, useRoute } from '../navigation/navigate.ts';
import { KeepScroll } from './keep-scroll.ts';
import { listenToClusterKeys } from './keys.ts';
import { useLive } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { PaletteHost } from './palette/palette-host.tsx';
import { renderNothing, Loading } from '../components/loading.tsx';
import { screenFailed } from '../panels/clusters/failed.tsx';

const AroundCluster = deferred(() => import('./around-cluster.tsx'), 'AroundCluster');

const StageTerms = lazily(() => import('../panels/glossary/term-popover.tsx'), 'StageTerms');
const Course = lazily(() => import('../screens/course/course.tsx'), 'Course');
const ForOperators = lazily(() => import('../screens/course/for-operators.tsx'), 'ForOperators');
const ForTeachers = lazily(() => import('../screens/teachers/for-teachers.tsx'), 'ForTeachers');
const Bench = lazily(() => import('../screens/workbench/bench.tsx'), 'Bench');
const ClassLinks = lazily(() => import('../screens/teachers/class-links.tsx'), 'ClassLinks');
const LessonEditor = lazily(() => import('../screens/authoring/lesson-editor.tsx'), 'LessonEditor');
const RunSheet = lazily(() => import('../screens/teachers/run-sheet.tsx'), 'RunSheet');
const Handouts = lazily(() => import('../screens/handouts/handouts.tsx'), 'Handouts');
const Assignments = lazily(() => import('../screens/gradebook/assignments.tsx'), 'Assignments');
const Gradebook = lazily(() => import('../screens/gradebook/gradebook-screen.tsx'), 'Gradebook');
const Homework = lazily(() => import('../screens/homework/homework-screen.tsx'), 'HomeworkScreen');
const HelpDialog = lazily(() => import('./help/help-dialog.tsx'), 'HelpDialog');
const Palette = lazily(() => import('./palette/palette.tsx'), 'Palette');
const Present = lazily(() => import('../screens/present/present.tsx'), 'Present');
const Workshop = lazily(() => import('../screens/workshop/workshop.tsx'), 'Workshop');
const RulePage = lazily(() => import('../screens/exercises/rule-page.tsx'), 'RulePage');
const ExperimentPage = lazily(
  () => import('../screens/experiments/experiment-page.tsx'),
  'ExperimentPage',
);
const ScheduleScreen = lazily(
  () => import('../screens/schedule/schedule-screen.tsx'),
  'ScheduleScreen',
);
const PuzzlePage = lazily(() => import('../screens/puzzle/puzzle-page.tsx'), 'PuzzlePage');
const RuleTask = lazily(() => import('../screens/homework/rule-task.tsx'), 'RuleTask');
const PuzzleTask = lazily(
  () => import('../screens/homework/puzzle-task-screen.tsx'),
  'PuzzleTaskScreen',
);
const OddsScreen = lazily(
  () => import('../screens/experiments/odds/odds-screen.tsx'),
  'OddsScreen',
);
const ExperimentTask = lazily(
  () => import('../screens/homework/experiment-task-screen.tsx'),
  'ExperimentTask',
);

/** Sets `data-layout`, so that the style sheets know whether this is a phone. */
function useLayoutAttribute(): void {
  const { phone } = useScreenKind();
  useLayoutEffect(() => {
    document.documentElement.dataset['layout'] = phone ? 'phone' : 'desk';
  }, [phone]);
}

export function Screen() {
  const live = useLive();
  const isBench = useRoute(isOnBench);
  useEffect(() => listenToClusterKeys(live), [live]);
  useEffect(() => prefetch(HelpDialog), []);
  useLayoutAttribute();
  return (
    <>
      <Loading failed={renderNothing}>
        <StageTerms />
      </Loading>
      <ScreenBoundary whileLoading={isBench ? <LoadingWords /> : undefined}>
        <Frame />
      </ScreenBoundary>
      <PaletteHost hasCluster />
      <AroundCluster />
      <Help />
    </>
  );
}

function ScreenBoundary(props: { children: ReactNode; whileLoading?: ReactNode }) {
  const route = useRoute((now) => now);
  return <Loading failed={screenFailed} shows={route} {...props} />;
}

const LoadingWords = (): ReactNode => <p className="page">{t('Loading…')}</p>;

function Help() {
  const isOpen = useRoute(({ help }) => help !== undefined);
  return (
    isOpen && (
      <Loading onClose={() => closeLayer('help')}>
        <HelpDialog />
      </Loading>
    )
  );
}

const TEACHERS: Readonly<Record<TeachersPage, ReactNode>> = {
  'run-sheet': <RunSheet />,
  handouts: <Handouts />,
  links: <ClassLinks />,
  'hand-ins': <Gradebook wantsSingle />,
  assignments: <Assignments />,
  gradebook: <Gradebook />,
};

/** Returns the page for a route, or null for a screen that shows a cluster. */
function pageOf(route: Route): ReactNode {
  switch (route.screen) {
    case 'course':
      return <Course />;
    case 'operators':
      return <ForOperators />;
    case 'teachers':
      return route.page === undefined ? <ForTeachers /> : TEACHERS[route.page];
    case 'odds':
      return <OddsScreen route={route} />;
    case 'work':
      return <Gradebook />;
    case 'rule':
      return <RulePage name={route.name} answer={route.answer} link={route.link} />;
    case 'experiment':
      return <ExperimentPage source={route.source} />;
    case 'schedule':
      return <ScheduleScreen route={route} />;
    case 'puzzle':
      return <PuzzlePage source={route.source} />;
    case 'assignment':
      return <Homework body={route.body} />;
    case 'task':
      if (isExperimentTask(route)) return <ExperimentTask body={route.body} task={route.task} />;
      if (isPuzzleTask(route)) return <PuzzleTask body={route.body} task={route.task} />;
      return isExercise(route) ? <RuleTask body={route.body} task={route.task} /> : null;
    case 'first':
    case 'bench':
    case 'bank':
    case 'editor':
    case 'slides':
    case 'join':
    case 'scene':
    case 'hand-in':
    case 'run':
    case 'watch':
      return null;
  }
}

/** Renders a screen that needs no cluster. It is remounted on every navigation. */
function Page() {
  const { route, visit } = useNavigation();
  return (
    <ScreenBoundary key={visit} whileLoading={<LoadingWords />}>
      {pageOf(route)}
      <KeepScroll visit={visit} />
    </ScreenBoundary>
  );
}

/**
 * Puts the editor beside the screen, except on a phone. The screen remounts for each new cluster, so the editor must stay
 * outside it to keep focus.
 */
export function BesideEditor({ children }: { children: ReactNode }) {
  const { phone } = useScreenKind();
  const isEditor = useRoute(
    (route) => route.screen === 'editor' && !route.present && !isOnBench(route),
  );
  if (!isEditor || phone) return children;
  return (
    <ScreenBoundary>
      <div className="with-editor">
        <Loading withScreen>
          <LessonEditor />
        </Loading>
        <div>{children}</div>
      </div>
    </ScreenBoundary>
  );
}

/** The screen shown when the user's cluster cannot run, for example in a second tab. `children` explains why. */
export function ScreenWithoutCluster({ children }: { children: ReactNode }) {
  const isPage = useRoute(routeKindOf) === 'page';
  useLayoutAttribute();
  return (
    <>
      <ScreenBoundary>{isPage ? <Page /> : children}</ScreenBoundary>
      <PaletteHost hasCluster={false} />
      <Help />
    </>
  );
}

/** Wraps a lesson in a workshop's slides. They sit outside the screen so that they stay mounted when its cluster changes. */
export function SlidesAround({ route, children }: PropsWithChildren<{ route: RouteTo<'slides'> }>) {
  useEffect(() => prefetch(Present), []);
  useLayoutAttribute();
  return (
    <ScreenBoundary>
      <Workshop route={route} lesson={children} help={<Help />} />
    </ScreenBoundary>
  );
}

function Frame() {
  const route = useRoute((now) => now);
  const isChallenge = useScene((state) => (state.scene?.challenge ?? null) !== null);
  if (routeKindOf(route) === 'page') return <Page />;
  if (route.present === true && !isChallenge) return <Present />;
  if (isOnBench(route)) return <Bench palette={<Palette />} />;
  return <LearnScreen />;
}
