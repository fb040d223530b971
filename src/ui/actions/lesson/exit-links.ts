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

/** In a file for a class, a lesson that is not built in leads back to the course, unless it is being edited. */
export const isFromTeacher = (screen: Route['screen']): boolean =>
  screen !== 'editor' && !offersTeaching();

let stopOfTour: string | null = null;

/** Opens a tour stop whose back link leads to the first screen, until the user goes to any other screen. */
export function openFromTour(stop: string): void {
  stopOfTour = stop;
  navigate({ screen: 'scene', source: stop });
  const end = useNavigation.subscribe(() => {
    if (routeNow().screen === 'scene') return;
    stopOfTour = null;
    end();
  });
}

export const backToTour = (place: ItemPlace | null): NavLink | null =>
  place?.id === stopOfTour ? linkTo(t('Your cluster'), { screen: 'first' }) : null;

/** The link to the list that contains this item. An item without a place is custom, so the teachers' page lists it. */
export function listOf(place: ItemPlace | null, { screen }: Pick<Route, 'screen'>): NavLink {
  if (screen === 'task' || isPackaged()) return { words: t('Assignment'), go: openList };
  if (place === null)
    return isFromTeacher(screen) ? linkTo(t('Course'), { screen: 'course' }) : toTeachers();
  if (place.chapter === null) return linkTo(t('For operators'), { screen: 'operators' });
  const fold = ROAD.includes(place) ? undefined : place.chapter.id;
  return linkTo(t('Course'), { screen: 'course', fold });
}

/** The link shown at the end of an assignment's task, or null outside a task. */
export function useLinkAfterTask(): NavLink | null {
  const onward = useOpenTask((task) => task?.onward);
  return onward === undefined ? null : { words: onward.words(), go: onward.go };
}

const SEQUENCES: readonly (readonly ItemPlace[])[] = [
  ROAD,
  ITEMS.filter(({ kind }) => kind === 'drill'),
];

/** The next scene of the road, or the next drill. Other items are not a sequence, so nothing follows them. */
export function itemAfter(place: ItemPlace | null): ItemPlace | null {
  if (place === null) return null;
  const sequence = SEQUENCES.find((each) => each.includes(place));
  return sequence?.[sequence.indexOf(place) + 1] ?? null;
}
