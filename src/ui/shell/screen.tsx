// The whole screen, as a function of the route.

import { lazy, Suspense, useEffect, useLayoutEffect, type ReactNode } from 'react';
import { later } from '../kit/later.ts';
import { soon } from '../kit/soon.ts';
import { useScreenKind } from '../kit/use-size.ts';
import { listenToMenus } from '../controls/faults/open-menu.ts';
import { LearnScreen } from '../lessons/learn-screen.tsx';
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
import { useLive, useLiveModel } from '../world/live.ts';
import { hasProgram } from '../world/program.ts';
import { useDialog } from '../viewer/dialogs.ts';
import { useViewer } from '../viewer/viewer-store.ts';
import { useScene } from '../world/scene-store.ts';
import { useRunOn } from '../actions/run-on.ts';
import { useDroppedFile } from '../controls/open-file.tsx';
import { PaletteHost } from './palette/palette-host.tsx';

const AroundCluster = soon(() => import('./around-cluster.tsx'), 'AroundCluster');

const StageTerms = later(() => import('../lessons/learn/terms.tsx'), 'StageTerms');
const Road = later(() => import('../lessons/road/road.tsx'), 'Road');
const OperatorsDoor = later(() => import('../lessons/road/operators-door.tsx'), 'OperatorsDoor');
const TeachersDoor = later(() => import('../lessons/teach/teachers-door.tsx'), 'TeachersDoor');
const Bench = later(() => import('./bench/bench.tsx'), 'Bench');
const ClassLinks = later(() => import('../lessons/teach/class-links.tsx'), 'ClassLinks');
const LessonEditor = lazy(async () => ({
  default: (await import('../lessons/teach/lesson-editor.tsx')).LessonEditor,
}));
const Handouts = later(() => import('../lessons/teach/handouts.tsx'), 'Handouts');
const HandIns = later(() => import('../lessons/gradebook/hand-in-list.tsx'), 'HandIns');
const Assignments = later(() => import('../lessons/gradebook/assignments.tsx'), 'Assignments');
const Gradebook = later(() => import('../lessons/gradebook/gradebook.tsx'), 'Gradebook');
const Homework = later(() => import('../lessons/homework/homework-screen.tsx'), 'HomeworkScreen');
const HelpDialog = later(() => import('./help-dialog.tsx'), 'HelpDialog');
const Present = later(() => import('../lessons/present/present.tsx'), 'Present');
const RulePage = later(() => import('../lessons/rules/rule-page.tsx'), 'RulePage');
const ExperimentPage = later(
  () => import('../lessons/experiments/experiment-page.tsx'),
  'ExperimentPage',
);
const TargetMenu = later(() => import('../controls/faults/target-menu.tsx'), 'TargetMenu');
const ClusterDialogs = later(() => import('./clusters/cluster-dialogs.tsx'), 'ClusterDialogs');
const LinkEditor = later(() => import('../controls/faults/link-editor.tsx'), 'LinkEditor');
const CallKeeper = later(() => import('../views/program/program-store.ts'), 'CallKeeper');
const RecoveryView = later(() => import('../views/recovery/recovery-view.tsx'), 'RecoveryView');
const RecoveryStages = later(
  () => import('../views/recovery/recovery-stages.tsx'),
  'RecoveryStages',
);
const RunUntil = later(() => import('../views/timeline/run-until.tsx'), 'RunUntil');
const RuleTask = later(() => import('../lessons/homework/rule-task.tsx'), 'RuleTask');
const OddsScreen = later(() => import('../lessons/experiments/odds/odds-screen.tsx'), 'OddsScreen');
const ExperimentTask = later(
  () => import('../lessons/homework/experiment-task.tsx'),
  'ExperimentTask',
);
const WhyLayer = later(() => import('../panel/why/why-layer.tsx'), 'WhyLayer');
const WhatIfView = later(() => import('../views/what-if/what-if-view.tsx'), 'WhatIfView');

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
  'hand-ins': <HandIns />,
  assignments: <Assignments />,
  gradebook: <Gradebook />,
};

/** Null for a screen that draws a cluster. */
function pageOf(route: Route): ReactNode {
  switch (route.screen) {
    case 'course':
      return <Road />;
    case 'operators':
      return <OperatorsDoor />;
    case 'teachers':
      return route.page === undefined ? <TeachersDoor /> : TEACHERS[route.page];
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
  if (isOnBench(route)) return <Bench />;
  return (
    <BesideEditor>
      <LearnScreen />
    </BesideEditor>
  );
}
