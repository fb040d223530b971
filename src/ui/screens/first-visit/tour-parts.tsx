// The first screen's guided tour: its button, links and four parts (acts). It loads just after the first render.

import type { ReactNode } from 'react';
import { t } from '../../../language/translate.ts';
import {
  TOUR_ACTS,
  tourOf,
  type TourAct,
  type TourStep,
} from '../../../projections/explanations/actions/tour.ts';
import type { BrokenInvariant } from '../../../projections/explanations/events/activity-words.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { chooseScreen, goToTraffic } from '../../actions/cluster-screen.ts';
import { openFromTour } from '../../actions/lesson/exit-links.ts';
import { replayRun, useSharedHistory } from '../../actions/lesson/replay-run.ts';
import { openTransactions } from '../../actions/open-transactions.ts';
import { TRY_ICONS } from '../../actions/try-icons.ts';
import { openList } from '../../navigation/navigate.ts';
import { useLive, useLiveModel, useModel } from '../../state/cluster/live.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import { type NextWords, TourFooter } from './opening-parts.tsx';
import { startTourOver } from './tour-steps.ts';
import { commandIcon } from '../../../projections/topics/commands/command-words.ts';

export { followTour, takeStep } from './tour-steps.ts';

export interface TourView {
  /** The narrator's headline. `then` is its reason or consequence. */
  readonly what: string;
  readonly then: string | null;
  readonly act: TourAct | null;
  readonly step: TourStep | null;
  readonly next: NextWords | null;
}

export function tourViewOf(
  world: World,
  now: Micros,
  broken: readonly BrokenInvariant[],
  isPlaying: boolean,
): TourView {
  const { what, then, pace } = narrate(world, now, broken);
  const { act, step } = tourOf(world, pace === 'rest');
  return { what, then, act, step, next: wordsOf(step, isPlaying) };
}

function wordsOf(step: TourStep, isPlaying: boolean): NextWords {
  switch (step.type) {
    case 'command':
      return { ...step, icon: commandIcon(step.command) ?? 'play' };
    case 'try':
      return { ...step, icon: TRY_ICONS[step.request.type] };
    case 'watch':
      return isPlaying
        ? { icon: 'clock', label: step.label, hint: t('In slow motion'), isWaiting: true }
        : { icon: 'play', label: t('Go on'), hint: t('Let time run') };
    case 'recover':
      return { ...step, icon: 'heal' };
    case 'stuck':
      return { icon: 'restart', label: t('Start over'), hint: step.reason };
    case 'end':
      return { icon: 'send', label: t('Turn on Requests'), hint: t('Clients keep moving money') };
  }
}

/** The name of each part of the tour, and the course lesson that explains it. */
const ACTS: Readonly<Record<TourAct, { readonly name: () => string; readonly stop: string }>> = {
  elect: { name: () => t('Elect'), stop: 'lose-the-leader' },
  copy: { name: () => t('Copy'), stop: 'write-done' },
  split: { name: () => t('Split'), stop: 'first-split' },
  lock: { name: () => t('Lock'), stop: 'txn-two-keys' },
};

const isChanged = ({ history }: World): boolean =>
  history.some((item) => item.type === 'single' && item.single.type !== 'setup');

export function TourLinks({ visit: { act, step } }: { readonly visit: TourView }): ReactNode {
  const live = useLive();
  const canReplay = useLiveModel(hasActions);
  // Hide the tour's progress in a shared run, because it would be the sender's progress and not this user's.
  const isShared = useSharedHistory() === live.source.history;
  if (!useModel(isChanged)) return null;
  const isEnd = step?.type === 'end';
  const startOver = (): void => void startTourOver(live.session);
  const links = [
    isEnd && { words: t('Take the course'), go: () => openList() },
    isEnd && { words: t('Send your own transactions'), go: openTransactions },
    isEnd && { words: t('Play on by yourself'), go: () => chooseScreen('bench') },
    isEnd && { words: t('See it under traffic'), go: goToTraffic },
    act !== null && { words: t('Find out why'), go: () => openFromTour(ACTS[act].stop) },
    canReplay && { words: t('Replay'), go: () => replayRun(live) },
    step?.type !== 'stuck' && { words: t('Start over'), go: startOver },
  ].filter((link) => link !== false);
  const acts = TOUR_ACTS.map((each) => ACTS[each].name());
  const current = act === null || isShared ? -1 : TOUR_ACTS.indexOf(act);
  return <TourFooter links={links} acts={acts} current={current} />;
}
