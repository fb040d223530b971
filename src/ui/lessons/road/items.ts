// The title and the length of each item on the road.

import { must } from '../../../base/assert.ts';
import { findExercise } from '../../../exercises/catalog.ts';
import { t } from '../../../language/translate.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { familyOf, ITEMS, type ItemPlace } from '../../../lessons/road.ts';
import { inLanguage, type SceneSource } from '../../../scenes/scene-format.ts';

export const STOPS: readonly ItemPlace[] = ITEMS.filter(({ stop }) => stop !== null);

export const DRILLS: readonly ItemPlace[] = ITEMS.filter(({ kind }) => kind === 'drill');

/** Rules and experiments have no scene. */
export const sceneOf = (place: ItemPlace): SceneSource | null =>
  familyOf(place) === 'scene' ? (BUILT_IN.find(({ id }) => id === place.id) ?? null) : null;

export function titleOf(place: ItemPlace): string {
  switch (familyOf(place)) {
    case 'scene':
      return inLanguage(must(sceneOf(place), 'a scene of the road').title);
    case 'rule':
      return must(findExercise(place.id), 'a rule of the road').title;
    case 'experiment':
      return t('Move money between two accounts');
  }
}

export const minutesOf = (place: ItemPlace): number | null => sceneOf(place)?.minutes ?? null;
