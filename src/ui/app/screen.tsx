// The whole screen, as a function of the route.

import { lazy, Suspense, useEffect, useLayoutEffect, type ReactNode } from 'react';
import { later } from '../components/later.ts';
import { soon } from '../components/soon.ts';
import { useScreenKind } from '../components/use-size.ts';
import { listenToMenus } from '../panels/action-bar/open-menu.ts';
import { LearnScreen } from '../screens/lesson-frame/learn-screen.tsx';
import {
  isOnBench,
  isExercise,
  isExperimentTask,
  kindOf,
  type Route,
  type TeachersPage,
} from '../navigation/route.ts';
import { useNavigation, useRoute } from '../navigation/navigate.ts';
import { KeepScroll } from './keep-scroll.ts';
import { listenToClusterKeys } from './keys.ts';
import { useLive, useLiveModel } from '../state/cluster/live.ts';
import { hasProgram } from '../state/cluster/program.ts';
import { useDialog } from '../state/selection/dialogs.ts';
import { useViewer } from '../state/selection/viewer-store.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { useRunOn } from '../actions/run-on.ts';
import { useDroppedFile } from './open-file.tsx';
import { PaletteHost } from './palette/palette-host.tsx';

const AroundCluster = soon(() => import('./around-cluster.tsx'), 'AroundCluster');

const StageTerms = later(() => import('../panels/glossary/terms.tsx'), 'StageTerms');
const Road = later(() => import('../screens/course/road.tsx'), 'Road');
const ForOperators = later(() => import('../screens/course/for-operators.tsx'), 'ForOperators');
const ForTeachers = later(() => import('../screens/teachers/for-teachers.tsx'), 'ForTeachers');
const Bench = later(() => import('../screens/workbench/bench.tsx'), 'Bench');
const ClassLinks = later(() => import('../screens/teachers/class-links.tsx'), 'ClassLinks');
const LessonEditor = lazy(async () => ({
  default: (await import('../screens/authoring/lesson-editor.tsx')).LessonEditor,
}));
const Handouts = later(() => import('../screens/handouts/handouts.tsx'), 'Handouts');
const Assignments = later(() => import('../screens/gradebook/assignments.tsx'), 'Assignments');
const Gradebook = later(() => import('../screens/gradebook/gradebook.tsx'), 'Gradebook');
const Homework = later(() => import('../screens/homework/homework-screen.tsx'), 'HomeworkScreen');
const HelpDialog = later(() => import('./help/help-dialog.tsx'), 'HelpDialog');
const Palette = later(() => import('./palette/palette.tsx'), 'Palette');
const Present = later(() => import('../screens/present/present.tsx'), 'Present');
const RulePage = later(() => import('../screens/exercises/rule-page.tsx'), 'RulePage');
const ExperimentPage = later(
  () => import('../screens/experiments/experiment-page.tsx'),
  'ExperimentPage',
);
const TargetMenu = later(() => import('../panels/action-bar/target-menu.tsx'), 'TargetMenu');
const ClusterDialogs = later(
  () => import('../panels/clusters/cluster-dialogs.tsx'),
  'ClusterDialogs',
);
const LinkEditor = later(() => import('../panels/links/link-editor.tsx'), 'LinkEditor');
const CallKeeper = later(() => import('../views/calls/program-store.ts'), 'CallKeeper');
const RecoveryView = later(() => import('../screens/recovery/recovery-view.tsx'), 'RecoveryView');
const RecoveryStages = later(
  () => import('../screens/recovery/recovery-stages.tsx'),
  'RecoveryStages',
);
const RunUntil = later(() => import('../panels/timeline/run-until.tsx'), 'RunUntil');
const RuleTask = later(() => import('../screens/homework/rule-task.tsx'), 'RuleTask');
const OddsScreen = later(() => import('../screens/experiments/odds/odds-screen.tsx'), 'OddsScreen');
const ExperimentTask = later(
  () => import('../screens/homework/experiment-task.tsx'),
  'ExperimentTask',
);
const WhyLayer = later(() => import('../panels/why/why-layer.tsx'), 'WhyLayer');
const WhatIfView = later(() => import('../screens/what-if/what-if-view.tsx'), 'WhatIfView');

/** Tells the style sheets whether this is a phone. */
function useLayoutMark(): void {
  const { phone } = useScreenKind();
  useLayoutEffect(() => {
    document.documentElement.dataset['layout'] = phone ? 'phone' : 'desk';
  }, [phone]);
}

export function Screen() {
  const live = useLive();
  const recovery = useViewer((viewer) => viewer.recovery);
  const stagesOpen = useViewer((viewer) => viewer.recoveryStagesOpen);
  const { why, whatIf } = useRoute((route) => route);
  // A scene that is on its way to a step has not given all its commands yet.
  const isSettled = useScene(({ scene, phase }) => scene === null || phase !== 'coming');
  const hasDialog = useDialog(({ open }) => open !== null);
  const isProgram = useLiveModel(hasProgram);
  const asksUntil = useRunOn(({ isAsking }) => isAsking);
  useEffect(() => listenToClusterKeys(live), [live]);
  useEffect(() => listenToMenus(live), [live]);
  useLayoutMark();
  return (
    <>
      <Suspense>
        <StageTerms />
      </Suspense>
      <Suspense>
        <Frame />
      </Suspense>
      <Suspense>{hasDialog && <ClusterDialogs />}</Suspense>
      <PaletteHost hasCluster />
      <Suspense>{asksUntil && <RunUntil />}</Suspense>
      <AroundCluster />
      <Suspense>
        <HelpDialog />
        <TargetMenu />
        <LinkEditor />
      </Suspense>
      <Suspense>{isProgram && <CallKeeper />}</Suspense>
      <Suspense>{recovery !== null && <RecoveryView request={recovery} />}</Suspense>
      <Suspense>{stagesOpen && <RecoveryStages />}</Suspense>
      <Suspense>
        {whatIf !== undefined && isSettled && <WhatIfView key={whatIf} number={whatIf} />}
      </Suspense>
      <Suspense>{why !== undefined && <WhyLayer op={why} />}</Suspense>
    </>
  );
}

const TEACHERS: Readonly<Record<TeachersPage, ReactNode>> = {
  handouts: <Handouts />,
  links: <ClassLinks />,
  'hand-ins': <Gradebook wantsSingle />,
  assignments: <Assignments />,
  gradebook: <Gradebook />,
};

/** Null for a screen that draws a cluster. */
function pageOf(route: Route): ReactNode {
  switch (route.screen) {
    case 'course':
      return <Road />;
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
    case 'assignment':
      return <Homework body={route.body} />;
    case 'task':
      if (isExperimentTask(route)) return <ExperimentTask body={route.body} task={route.task} />;
      return isExercise(route) ? <RuleTask body={route.body} task={route.task} /> : null;
    case 'first':
    case 'bench':
    case 'bank':
    case 'editor':
    case 'scene':
    case 'hand-in':
    case 'run':
    case 'watch':
      return null;
  }
}

/** A screen that needs no cluster. Each visit starts with a page of its own. */
function Page() {
  const { route, visit } = useNavigation();
  return (
    <Suspense key={visit}>
      {pageOf(route)}
      <KeepScroll visit={visit} />
    </Suspense>
  );
}

/** A phone has no room for the editor. */
function BesideEditor({ children }: { children: ReactNode }) {
  const { phone } = useScreenKind();
  const isEditor = useRoute(({ screen }) => screen === 'editor');
  if (!isEditor || phone) return children;
  return (
    <div className="with-editor">
      <LessonEditor />
      {children}
    </div>
  );
}

/** The screen while the visitor's cluster cannot run, as in a second tab. `children` says why. */
export function ScreenWithoutCluster({ children }: { children: ReactNode }) {
  const isPage = useRoute(kindOf) === 'page';
  useLayoutMark();
  return (
    <>
      <Suspense>{isPage ? <Page /> : <BesideEditor>{children}</BesideEditor>}</Suspense>
      <PaletteHost hasCluster={false} />
      <Suspense>
        <HelpDialog />
      </Suspense>
    </>
  );
}

function Frame() {
  const route = useRoute((now) => now);
  const challenge = useScene((state) => (state.scene?.challenge ?? null) !== null);
  useDroppedFile(route);
  if (kindOf(route) === 'page') return <Page />;
  if (route.present === true && !challenge) return <Present />;
  if (isOnBench(route)) return <Bench palette={<Palette />} />;
  return (
    <BesideEditor>
      <LearnScreen />
    </BesideEditor>
  );
}
