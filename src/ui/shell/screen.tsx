// The whole screen: the list of lessons; a lesson, or the plain cluster; or everything at once.

import { Tooltip } from 'radix-ui';
import { lazy, Suspense, useEffect, type ReactNode } from 'react';
import { later } from '../kit/later.ts';
import { useScreenKind, type ScreenKind } from '../kit/use-size.ts';
import { listenToMenus } from '../controls/faults/open-menu.ts';
import { LearnScreen } from '../lessons/learn-screen.tsx';
import { StageTerms } from '../lessons/learn/terms.tsx';
import { listenToKeys } from './keys.ts';
import { useLive, useLiveModel } from '../session/live.ts';
import { hasProgram } from '../session/program-run.ts';
import { useViewer } from '../session/viewer-store.ts';
import { useTalk } from '../player/talk.ts';
import { useInScene, useScene } from '../session/scene-store.ts';
import { useEditor } from '../lessons/teach/editor-store.ts';
import { HistoryToast } from '../controls/histories/history-toast.tsx';
import { useDroppedRecording } from '../controls/open-file.tsx';
import { ShareDialog } from '../controls/share.tsx';
import { Spoken } from './spoken.tsx';

const Course = later(() => import('../lessons/course.tsx'), 'Course');
const FullScreen = later(() => import('./full-screen.tsx'), 'FullScreen');
const ClassLinks = later(() => import('../lessons/teach/class-links.tsx'), 'ClassLinks');
const LessonEditor = lazy(async () => ({
  default: (await import('../lessons/teach/lesson-editor.tsx')).LessonEditor,
}));
const Handouts = later(() => import('../lessons/teach/handouts.tsx'), 'Handouts');
const HandIns = later(() => import('../lessons/teach/hand-ins.tsx'), 'HandIns');
const Assignments = later(() => import('../lessons/gradebook/assignments.tsx'), 'Assignments');
const Gradebook = later(() => import('../lessons/gradebook/gradebook.tsx'), 'Gradebook');
const Homework = later(() => import('../lessons/homework/homework-screen.tsx'), 'HomeworkScreen');
const HelpDialog = later(() => import('./help-dialog.tsx'), 'HelpDialog');
const Present = later(() => import('../lessons/present/present.tsx'), 'Present');
const RulePage = later(() => import('../lessons/rules/rule-page.tsx'), 'RulePage');
const TargetMenu = later(() => import('../controls/faults/target-menu.tsx'), 'TargetMenu');
const LinkEditor = later(() => import('../controls/faults/link-editor.tsx'), 'LinkEditor');
const CallKeeper = later(() => import('../views/program/program-store.ts'), 'CallKeeper');
const RecoveryView = later(() => import('../views/recovery/recovery-view.tsx'), 'RecoveryView');
const RecoveryStages = later(
  () => import('../views/recovery/recovery-stages.tsx'),
  'RecoveryStages',
);
const WhatIfView = later(() => import('../views/what-if/what-if-view.tsx'), 'WhatIfView');

export function Screen() {
  const live = useLive();
  const kind = useScreenKind();
  const { phone } = kind;
  const recovery = useViewer((viewer) => viewer.recovery);
  const stagesOpen = useViewer((viewer) => viewer.recoveryStagesOpen);
  const whatIf = useViewer((viewer) => viewer.whatIf);
  const isProgram = useLiveModel(hasProgram);
  useEffect(() => listenToKeys(live), [live]);
  useEffect(() => listenToMenus(live), [live]);
  useEffect(() => {
    document.documentElement.dataset['layout'] = phone ? 'phone' : 'desk';
  }, [phone]);
  return (
    <Tooltip.Provider delayDuration={300} skipDelayDuration={100}>
      <StageTerms />
      <Suspense>
        <Frame {...kind} />
      </Suspense>
      <ShareDialog />
      <HistoryToast />
      <Spoken />
      <Suspense>
        <HelpDialog />
        <TargetMenu />
        <LinkEditor />
      </Suspense>
      <Suspense>{isProgram && <CallKeeper />}</Suspense>
      <Suspense>{recovery !== null && <RecoveryView request={recovery} />}</Suspense>
      <Suspense>{stagesOpen && <RecoveryStages />}</Suspense>
      <Suspense>{whatIf !== null && <WhatIfView subject={whatIf} />}</Suspense>
    </Tooltip.Provider>
  );
}

/** The list of lessons or a page for teachers, if one is open. They need no cluster. */
function useListPage(): ReactNode {
  const course = useViewer((viewer) => viewer.courseOpen);
  const teaching = useViewer((viewer) => viewer.teaching);
  const rule = useViewer((viewer) => viewer.rule);
  const homework = useViewer((viewer) => viewer.homework);
  if (rule !== null) return <RulePage which={rule} />;
  if (teaching === 'assignments') return <Assignments />;
  if (teaching === 'gradebook') return <Gradebook />;
  if (course && homework) return <Homework />;
  if (teaching === 'hand-ins') return <HandIns />;
  if (teaching === 'class-links') return <ClassLinks />;
  if (teaching === 'handouts') return <Handouts />;
  return course ? <Course /> : null;
}

/** The screen while the visitor's cluster cannot run, as in a second tab. `children` says why. */
export function ScreenWithoutCluster({ children }: { children: ReactNode }) {
  const page = useListPage();
  const { phone } = useScreenKind();
  const editing = useEditor(({ open }) => open) && !phone;
  const withEditor = (
    <div className="with-editor">
      <LessonEditor />
      {children}
    </div>
  );
  return (
    <Tooltip.Provider delayDuration={300} skipDelayDuration={100}>
      <Suspense>{page ?? (editing ? withEditor : children)}</Suspense>
      <Suspense>{(page !== null || editing) && <HelpDialog />}</Suspense>
    </Tooltip.Provider>
  );
}

function Frame(kind: ScreenKind) {
  const page = useListPage();
  const allTools = useViewer((viewer) => viewer.allTools);
  const lessonTools = useViewer((viewer) => viewer.lessonTools);
  const scene = useInScene();
  const talk = useTalk(({ on }) => on);
  const editing = useEditor(({ open }) => open);
  const challenge = useScene((state) => (state.scene?.challenge ?? null) !== null);
  useDroppedRecording(page === null && !scene && !editing);
  if (page !== null) return page;
  if (talk && !challenge) return <Present />;
  if (editing && !kind.phone)
    return (
      <div className="with-editor">
        <LessonEditor />
        <LearnScreen />
      </div>
    );
  if (scene ? !lessonTools : !allTools) return <LearnScreen />;
  return <FullScreen {...kind} />;
}
