// Steps through a presented schedule row by row. Its buttons and keys, slide decks and demos all use this module.

import { useLayoutEffect } from 'react';
import type { DeckDirection } from '../../actions/lesson/deck-turns.ts';
import { joinDeck } from '../../actions/lesson/deck.ts';
import { replaceRoute, routeNow } from '../../navigation/navigate.ts';

/** A step number beyond any real run. It means “show the grid of other runs”, however many steps the run has. */
export const LAST_STEP = 99;
export const VERDICT_STEP = LAST_STEP - 1;

/** The steps at which the open slide stops. Empty if there is no run. */
let stops: readonly number[] = [];

function stepNow(): number {
  const route = routeNow();
  return route.screen === 'schedule' ? (route.step ?? 0) : 0;
}

function showStep(step: number): void {
  const route = routeNow();
  if (route.screen === 'schedule') replaceRoute({ ...route, step: step || undefined });
}

/** Moves one step, and returns false if there is no step in that direction. */
export function stepScheduleSlide(direction: DeckDirection): boolean {
  const at = stepNow();
  const next =
    direction === 'next' ? stops.find((step) => step > at) : stops.findLast((step) => step < at);
  if (next !== undefined) showStep(next);
  return next !== undefined;
}

export const scheduleSlideProgress = (): { readonly done: number; readonly steps: number } => ({
  done: stops.filter((step) => step < stepNow()).length,
  steps: Math.max(0, stops.length - 1),
});

/**
 * Registers the slide's steps for navigation. The last frame shows the conclusion, and `isLoading` means that the frames
 * are still loading. In a slide deck, the slide opens at step `first`.
 */
export function useSlideSteps(frames: number, isLoading: boolean, first: number): void {
  useLayoutEffect(() => {
    const rows = Array.from({ length: frames - 1 }, (_, step) => step);
    stops = frames === 0 ? [] : [...rows, VERDICT_STEP, LAST_STEP];
    joinDeck({
      isLoading,
      enter: (end) => showStep(end === 'first' ? first : LAST_STEP),
      take: (direction) =>
        (direction === 'next' || stepNow() > first) && stepScheduleSlide(direction),
    });
    return () => {
      stops = [];
      joinDeck(null);
    };
  }, [frames, isLoading, first]);
}
