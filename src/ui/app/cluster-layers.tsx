// The dialogs and menus that can open over a running cluster. Each is mounted only while it is open.

import { useEffect, type ReactNode } from 'react';
import { prefetch, lazily } from '../components/lazy-component.ts';
import { Loading, reportInNotice } from '../components/loading.tsx';
import { closeLayer, onceBeyondFirstScreen, useRoute } from '../navigation/navigate.ts';
import { tracedIn } from '../navigation/route.ts';
import { useLive, useLiveModel } from '../state/cluster/live.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { listenToMenus } from '../panels/action-bar/open-menu.ts';
import { hasProgram } from '../state/cluster/program.ts';
import { closeDialog, useDialog } from '../state/selection/dialogs.ts';
import { setViewer, useViewer } from '../state/selection/viewer-store.ts';
import { useRunUntil } from '../actions/run-to-event.ts';
import { SaveCluster } from '../panels/clusters/failed.tsx';

const TargetMenu = lazily(() => import('../panels/action-bar/target-menu.tsx'), 'TargetMenu');
const ClusterDialogs = lazily(
  () => import('../panels/clusters/cluster-dialogs.tsx'),
  'ClusterDialogs',
);
const LinkEditor = lazily(() => import('../panels/links/link-editor.tsx'), 'LinkEditor');
const CallKeeper = lazily(() => import('../views/calls/program-store.ts'), 'CallKeeper');
const RecoveryView = lazily(() => import('../screens/recovery/recovery-view.tsx'), 'RecoveryView');
const RecoveryStages = lazily(
  () => import('../screens/recovery/recovery-stages.tsx'),
  'RecoveryStages',
);
const RunUntil = lazily(() => import('../panels/timeline/run-until.tsx'), 'RunUntil');
const TraceLayer = lazily(() => import('../panels/why/trace-panel.tsx'), 'TraceLayer');
const WhyLayer = lazily(() => import('../panels/why/why-layer.tsx'), 'WhyLayer');
const WhatIfView = lazily(() => import('../screens/what-if/what-if-view.tsx'), 'WhatIfView');

export function ClusterLayers(): ReactNode {
  const live = useLive();
  const recovery = useViewer((viewer) => viewer.recovery);
  const stagesOpen = useViewer((viewer) => viewer.recoveryStagesOpen);
  const opened = useViewer((viewer) => viewer.opened?.what);
  const { why, whatIf } = useRoute((route) => route);
  const hasTrace = useRoute(tracedIn) !== undefined;
  // Keep “What if” closed while a lesson is fast-forwarding to a step, because some of its commands have not run yet.
  const isSettled = useScene(({ scene, phase }) => scene === null || phase !== 'coming');
  const hasDialog = useDialog(({ open }) => open !== null);
  const isProgram = useLiveModel(hasProgram);
  const isRunUntilOpen = useRunUntil(({ isAsking }) => isAsking);
  useEffect(() => listenToMenus(live), [live]);
  useEffect(() => onceBeyondFirstScreen(() => prefetch(TargetMenu, LinkEditor)), []);
  return (
    <>
      {hasDialog && (
        <Loading onClose={closeDialog} also={<SaveCluster session={live.session} />}>
          <ClusterDialogs />
        </Loading>
      )}
      {isRunUntilOpen && (
        <Loading onClose={() => useRunUntil.setState({ isAsking: false })}>
          <RunUntil />
        </Loading>
      )}
      {opened !== undefined && (
        <Loading onClose={() => setViewer({ opened: null })}>
          {opened === 'menu' ? <TargetMenu /> : <LinkEditor />}
        </Loading>
      )}
      <Loading failed={reportInNotice}>{isProgram && <CallKeeper />}</Loading>
      {recovery !== null && (
        <Loading onClose={() => setViewer({ recovery: null })}>
          <RecoveryView request={recovery} />
        </Loading>
      )}
      {stagesOpen && (
        <Loading onClose={() => setViewer({ recoveryStagesOpen: false })}>
          <RecoveryStages />
        </Loading>
      )}
      {whatIf !== undefined && isSettled && (
        <Loading key={JSON.stringify(whatIf)} onClose={() => closeLayer('whatIf')}>
          <WhatIfView subject={whatIf} />
        </Loading>
      )}
      <Loading failed={reportInNotice}>{hasTrace && <TraceLayer />}</Loading>
      {why !== undefined && (
        <Loading onClose={() => closeLayer('why')}>
          <WhyLayer op={why} />
        </Loading>
      )}
    </>
  );
}
