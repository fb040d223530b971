// Builds the links that leave a lesson, challenge or rule: back to its list, and on to the next item.

import { t } from '../../../language/translate.ts';
import { ITEMS, ROAD, type ItemPlace } from '../../../lessons/road.ts';
import {
  isPackaged,
  navigate,
  openList,
  routeNow,
  useNavigation,
} from '../../navigation/navigate.ts';
import { offersTeaching } from '../../navigation/page-meta.ts';
import type { Route } from '../../navigation/route.ts';
import { useOpenTask } from '../../state/lesson/task-store.ts';

export interface NavLink {
  readonly words: string;
  readonly go: () => void;
}

export const linkTo = (words: string, route: Route): NavLink => ({
  words,
  go: () => navigate(route),
});

export const toTeachers = (): NavLink => linkTo(t('For teachers'), { screen: 'teachers' });

/** Whether a custom lesson's back link leads to the course. It does in a build packaged for a class, except in the editor. */
export const isFromTeacher = (screen: Route['screen']): boolean =>
  screen !== 'editor' && !offersTeaching();

let tourLesson: string | null = null;

/** Opens a lesson from the tour. Its back link leads to the start screen until the user navigates away from lessons. */
export function openFromTour(lessonId: string): void {
  tourLesson = lessonId;
  navigate({ screen: 'scene', source: lessonId });
  const unsubscribe = useNavigation.subscribe(() => {
    if (routeNow().screen === 'scene') return;
    tourLesson = null;
    unsubscribe();
  });
}

export const backToTour = (place: ItemPlace | null): NavLink | null =>
  place?.id === tourLesson ? linkTo(t('Your cluster'), { screen: 'first' }) : null;

/** Links to the list that contains this item. `place` is null for a custom item, which is listed on the teachers' page. */
export function listOf(place: ItemPlace | null, { screen }: Pick<Route, 'screen'>): NavLink {
  if (screen === 'task' || isPackaged()) return { words: t('Assignment'), go: openList };
  if (place === null)
    return isFromTeacher(screen) ? linkTo(t('Course'), { screen: 'course' }) : toTeachers();
  if (place.chapter === null) return linkTo(t('For operators'), { screen: 'operators' });
  const deeper = ROAD.includes(place) ? undefined : place.kind;
  return linkTo(t('Course'), { screen: 'course', deeper });
}

/** The link shown at the end of an assignment task, or null if no task is open. */
export function useLinkAfterTask(): NavLink | null {
  const onward = useOpenTask((task) => task?.onward);
  return onward === undefined ? null : { words: onward.words(), go: onward.go };
}

const SEQUENCES: readonly (readonly ItemPlace[])[] = [
  ROAD,
  ITEMS.filter(({ kind }) => kind === 'drill'),
];

/** Returns the next lesson on the course map, or the next drill. Other items have no order, so they yield null. */
export function itemAfter(place: ItemPlace | null): ItemPlace | null {
  if (place === null) return null;
  const sequence = SEQUENCES.find((each) => each.includes(place));
  return sequence?.[sequence.indexOf(place) + 1] ?? null;
}
