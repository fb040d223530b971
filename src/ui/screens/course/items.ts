// Looks up the title and duration of each item on the road (the course map).

import { must } from '../../../base/assert.ts';
import { findExercise } from '../../../exercises/catalog.ts';
import { ownedText } from '../../../language/authored.ts';
import { t } from '../../../language/translate.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { EXPERIMENT_SOURCES } from '../../../lessons/experiments/sources.ts';
import {
  familyOf,
  isOpeningOrClosing,
  ITEMS,
  ROAD,
  type ItemPlace,
} from '../../../lessons/road.ts';
import type { SceneSource } from '../../../scenes/scene-format.ts';
import { sceneTitle } from '../../../scenes/scene-words.ts';
import { PUZZLE_FILES } from '../../../puzzles/built-in-files.ts';

export const STOPS: readonly ItemPlace[] = ITEMS.filter(({ stop }) => stop !== null);

export const DRILLS: readonly ItemPlace[] = ITEMS.filter(({ kind }) => kind === 'drill');

/** Returns an item's lesson script, or null for a rule exercise, experiment or puzzle. */
export const sceneOf = (place: ItemPlace): SceneSource | null =>
  familyOf(place) === 'scene' ? (BUILT_IN.find(({ id }) => id === place.id) ?? null) : null;

/** Returns an item's experiment. The bank example is listed as an experiment but opens a cluster screen, so it gets null. */
export const experimentOf = ({ id, kind }: ItemPlace): { readonly title: string } | null =>
  EXPERIMENT_SOURCES.find((each) => kind === 'experiment' && each.id === id) ?? null;

export const puzzleOf = ({ id, kind }: ItemPlace): (typeof PUZZLE_FILES)[number] | null =>
  PUZZLE_FILES.find((each) => kind === 'puzzle' && each.id === id) ?? null;

export function titleOf(place: ItemPlace): string {
  switch (familyOf(place)) {
    case 'scene':
      return sceneTitle(must(sceneOf(place), 'a scene of the road'));
    case 'rule':
      return must(findExercise(place.id), 'a rule of the road').title;
    case 'puzzle':
      return ownedText('puzzle', place.id, must(puzzleOf(place), 'a puzzle of the road').title);
    case 'experiment': {
      const experiment = experimentOf(place);
      return experiment === null
        ? t('Move money between two accounts')
        : ownedText('experiment', place.id, experiment.title);
    }
  }
}

/** The duration of a chapter's opening or closing. It is set here because lesson files can specify only whole minutes. */
const BOOKEND_MINUTES = 0.5;
/** One with a transaction schedule takes longer, because the reader tries orders or crashes instead of following along. */
const SCHEDULE_BOOKEND_MINUTES = 2;

export function minutesOf(place: ItemPlace): number | null {
  const scene = sceneOf(place);
  if (!isOpeningOrClosing(place)) return scene?.minutes ?? null;
  const hasSchedule = scene?.script.some(({ schedule }) => schedule !== undefined);
  return hasSchedule ? SCHEDULE_BOOKEND_MINUTES : BOOKEND_MINUTES;
}

export const roadMinutes = (): number =>
  Math.ceil(ROAD.reduce((sum, place) => sum + (minutesOf(place) ?? 0), 0));
