// Defines the cluster menu's actions (change this cluster, or switch to another) and the Present action.

import type { SessionState } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { TUNE_CONTROLS, tuneName } from '../../../projections/topics/tune/tuning.ts';
import { startPresenting } from '../lesson/presentation.ts';
import { openDialog } from '../../state/selection/dialogs.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { startOver } from '../cluster-files.ts';
import { toggleTraffic } from '../open-traffic.ts';
import { goToTune } from '../open-tune.ts';
import { undoStartOver } from '../report-and-save.ts';
import { placed, type Action, type ActionDef } from './action.ts';
import { clusterChanges } from './cluster-changes.ts';
import { chooseRecording } from '../files/take-file.ts';

export function clusterActions({ session, source }: Live): Action[] {
  const { scene, watched } = useScene.getState();
  const present: ActionDef = {
    label: t('Present'),
    title: t('Present on a projector'),
    icon: 'stage',
    run: startPresenting,
  };
  const settings: ActionDef = {
    label: t('Settings'),
    title: t('Settings of this cluster'),
    icon: 'filter',
    run: () => openDialog('settings'),
  };
  const tune: ActionDef = {
    label: t('Tune'),
    title: t('Tune replicas, delay, timeout and Region size'),
    icon: 'filter',
    keywords: [...TUNE_CONTROLS.map(tuneName), 'latency'],
    run: goToTune,
  };
  const actions = [
    ...placed('page', 'side', { present: scene?.challenge ? null : present }),
    ...clusterChanges(source.world, scene !== null),
    ...placed('cluster', 'manage', { settings }),
    ...placed('own', 'change', { tune: scene === null ? tune : null }),
  ];
  // Offer cluster management only for the user's own clusters, not for ones opened by a lesson or chart.
  if (scene !== null || watched !== null) return actions;
  const state = session.state();
  return [...actions, trafficAction(state), ...ownClusterActions(state.cluster?.canUndo === true)];
}

export function trafficAction({ cluster, playground }: SessionState): Action {
  const isOpen = cluster?.isTraffic === true;
  return {
    id: 'traffic',
    label: isOpen ? t('Leave Traffic') : t('Open Traffic'),
    hint: isOpen
      ? t('Returns to your own cluster. This one is kept.')
      : t('Opens a cluster under load, to see how it scales. Yours is kept.'),
    icon: 'zigzag',
    place: 'own',
    section: 'manage',
    keywords: ['traffic', 'scale', 'throughput', 'bottleneck'],
    unavailable:
      playground === null ? undefined : t('In a playground, your program makes the traffic.'),
    run: toggleTraffic,
  };
}

const ownClusterActions = (canUndo: boolean): Action[] =>
  placed('cluster', 'manage', {
    'start-over': {
      label: t('Start over'),
      icon: 'restart',
      hint: t('Starts this cluster again with the same seed. Your current run is kept.'),
      run: ({ session }) => void startOver(session),
    },
    'undo-start-over': {
      // Keep undo in the menu for as long as it is possible, because the notice that offers it soon disappears.
      place: canUndo ? 'cluster' : 'own',
      label: t('Undo start over'),
      icon: 'undo',
      unavailable: canUndo ? undefined : t('This cluster has not started over.'),
      run: ({ session }) => void undoStartOver(session),
    },
    'new-cluster': { label: t('New cluster'), icon: 'add', run: () => openDialog('new-cluster') },
    clusters: {
      label: t('All clusters and recordings'),
      icon: 'folder',
      run: () => openDialog('clusters'),
    },
    'open-recording': {
      label: t('Open a recording'),
      icon: 'folder',
      place: 'own',
      keywords: ['script', 'file'],
      run: (live) => void chooseRecording(live),
    },
  });
