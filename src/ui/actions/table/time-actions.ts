// Defines the actions that control time: running, stepping, changing speed, viewing the past, and Undo.

import { t } from '../../../language/translate.ts';
import { EVENT_CATEGORIES } from '../../../projections/topics/cluster/event-category.ts';
import {
  categoryMeaning,
  categoryName,
} from '../../../projections/topics/cluster/event-category-words.ts';
import { capital } from '../../../projections/state/format.ts';
import type { IconName } from '../../components/icon.tsx';
import { stepped } from '../../state/selection/speed.ts';
import { zoomBy } from '../../state/selection/timeline-zoom.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { moveByKey } from '../move-by-key.ts';
import { canAskOdds, openOdds } from '../open-odds.ts';
import { openWhatIf } from '../open-what-if.ts';
import { isTimeRunning, toggleTime } from '../playground.ts';
import { lookAtPrevious, runToNext, toggleKind, useRunUntil } from '../run-to-event.ts';
import { undoNewest } from '../undo.ts';
import { placed, type Action, type ActionDef } from './action.ts';

const oddsEntry = (): ActionDef => ({
  label: t('When was it decided?'),
  title: t('When was it decided? Plot the odds of an outcome'),
  icon: 'target',
  keywords: ['decided', 'odds'],
  run: ({ session }) => openOdds(session),
});

/** The three playback buttons. */
export function transportActions({ session, source }: Live): Action[] {
  const { looking } = source;
  const isRunning = looking?.replaying ?? isTimeRunning(session.state());
  const inPast = isRunning ? t('Pause') : t('Play from here');
  const inPresent = isRunning ? t('Stop time') : t('Run time');
  const isNotable = useRunUntil.getState().stepBy === 'notable';
  return placed('own', 'time', {
    'run-time': {
      label: looking === null ? inPresent : inPast,
      icon: isRunning ? 'pause' : 'play',
      shortcut: 'Space',
      keywords: ['play', 'pause'],
      run: () => (source.looking === null ? toggleTime(session) : source.lookBack.toggleReplay()),
    },
    'step-back': {
      label: isNotable ? t('Go back one notable event') : t('Go back one event'),
      icon: 'step-back',
      shortcut: ',',
      keywords: ['step'],
      run: (live) => (isNotable ? lookAtPrevious(live) : source.lookBack.step(-1)),
    },
    step: {
      label: isNotable ? t('Go forward one notable event') : t('Go forward one event'),
      icon: 'step',
      shortcut: '.',
      keywords: ['step'],
      run: (live) => {
        if (isNotable) void runToNext(live);
        else if (source.looking === null) void session.step();
        else source.lookBack.step(1);
      },
    },
  });
}

function speedActions({ session, source }: Live): Action[] {
  const state = session.state();
  const hurry: ActionDef = {
    label: t('Hurry through waits'),
    icon: 'next',
    shortcut: 'Shift S',
    keywords: [t('auto pace')],
    isOn: state.autoPace,
    staysOpen: true,
    run: () => session.setAutoPace(!state.autoPace),
  };
  // While the past is shown, the play button controls the replay, so the live cluster needs its own run/stop entry.
  const cluster: ActionDef = {
    label: isTimeRunning(state) ? t('Stop the cluster') : t('Run the cluster'),
    icon: isTimeRunning(state) ? 'pause' : 'play',
    run: () => toggleTime(session),
  };
  return [
    ...placed('speed', 'pace', { hurry, 'run-cluster': source.looking === null ? null : cluster }),
    ...placed('speed', 'go', {
      'next-notable': {
        label: t('Next notable event'),
        icon: 'next',
        shortcut: 'N',
        run: (live) => void runToNext(live),
      },
      'previous-notable': {
        label: t('Previous one'),
        title: t('Previous notable event'),
        icon: 'previous',
        shortcut: 'Shift N',
        run: lookAtPrevious,
      },
      'run-until': {
        label: t('Run until…'),
        icon: 'target',
        keywords: ['condition'],
        run: () => useRunUntil.setState({ isAsking: true }),
      },
    }),
    ...placed('speed', 'zoom', {
      'zoom-in': {
        label: t('Zoom in on the timeline'),
        icon: 'zoom-in',
        staysOpen: true,
        run: () => zoomBy(1, source.liveAt()),
      },
      'zoom-out': {
        label: t('Zoom out'),
        title: t('Zoom out on the timeline'),
        icon: 'zoom-out',
        staysOpen: true,
        run: () => zoomBy(-1, source.liveAt()),
      },
    }),
  ];
}

/** The entries under “Step by” in the speed menu. */
function stepActions(): Action[] {
  const { stepBy, kinds } = useRunUntil.getState();
  const stepSize = (size: typeof stepBy, label: string, title: string): ActionDef => ({
    label,
    title,
    icon: 'step',
    isOn: stepBy === size,
    staysOpen: true,
    run: () => useRunUntil.setState({ stepBy: size }),
  });
  const notable = EVENT_CATEGORIES.map(({ id }): Action => ({
    id: `notable-${id}`,
    place: 'speed',
    section: 'notable',
    label: capital(categoryName(id)),
    title: t('Count as notable: {kind}', { kind: categoryName(id) }),
    heading: t('Which events are notable'),
    icon: 'filter',
    hint: categoryMeaning(id),
    isOn: kinds.includes(id),
    staysOpen: true,
    run: () => toggleKind(id),
  }));
  return [
    ...placed('speed', 'step-by', {
      'step-by-event': stepSize('event', t('One event'), t('Step by one event')),
      'step-by-notable': stepSize(
        'notable',
        t('One notable event'),
        t('Step by one notable event'),
      ),
    }),
    ...notable,
  ].map((action) => ({ ...action, under: [t('Step by')] }));
}

/** Keyboard equivalents of the controls on the playhead, the speed slider and the narration panel. */
function keyActions({ session, source }: Live): Action[] {
  const move = (shortcut: string, key: string, label: string, icon: IconName): ActionDef => ({
    label,
    icon,
    shortcut,
    run: () => void moveByKey(source, key, shortcut.startsWith('Shift')),
  });
  const speed = (by: 1 | -1, label: string, shortcut: string): ActionDef => ({
    label,
    icon: by > 0 ? 'next' : 'slow',
    shortcut,
    keywords: ['speed'],
    run: () => session.setSpeed(stepped(session.state().speed, by)),
  });
  return placed('own', 'time', {
    faster: speed(1, t('Let time run faster'), '+'),
    slower: speed(-1, t('Let time run slower'), '−'),
    'playhead-←': move('←', 'ArrowLeft', t('Look back 0.1 s'), 'left'),
    'playhead-→': move('→', 'ArrowRight', t('Look forward 0.1 s'), 'right'),
    // Untranslated: the id and the first argument name a keyboard shortcut.
    'playhead-Shift ←': move('Shift ←', 'ArrowLeft', t('Look back 1 s'), 'left'),
    // Untranslated: the id and the first argument name a keyboard shortcut.
    'playhead-Shift →': move('Shift →', 'ArrowRight', t('Look forward 1 s'), 'right'),
    'playhead-Home': move('Home', 'Home', t('Look at the beginning'), 'previous'),
    'playhead-End': move('End', 'End', t('Back to now'), 'clock'),
    undo: {
      label: t('Undo'),
      title: t('Undo the last command'),
      icon: 'undo',
      shortcut: 'Ctrl Z',
      run: (live) => void undoNewest(live),
    },
    'what-if': {
      label: t('What if…'),
      title: t('What if: change a command, and compare'),
      icon: 'branch',
      shortcut: 'I',
      run: () => openWhatIf(session, { at: source.shownAt(), world: source.live }),
    },
    odds: canAskOdds(useScene.getState()) ? oddsEntry() : null,
  });
}

export const timeActions = (live: Live): Action[] => [
  ...transportActions(live),
  ...speedActions(live),
  ...stepActions(),
  ...keyActions(live),
];
