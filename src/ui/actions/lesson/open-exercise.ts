// Opens the exercise in which a student writes a TiKV rule, and remembers which cluster or lesson to return to.

import { t } from '../../../language/translate.ts';
import {
  isCurrent,
  navigate,
  revisit,
  useNavigation,
  type Navigation,
} from '../../navigation/navigate.ts';
import { routeKindOf, type Route } from '../../navigation/route.ts';
import type { NavLink } from './exit-links.ts';

let opened: { readonly visit: string; readonly from: Navigation } | null = null;

export function openExercise(route: Route): void {
  const from = useNavigation.getState();
  navigate(route);
  opened = { visit: useNavigation.getState().visit, from };
}

/** Returns the back link for the current exercise, or null if it was opened from a list or by URL. */
export function backFromExercise(): NavLink | null {
  if (opened === null || !isCurrent(opened.visit)) return null;
  const { from } = opened;
  const words = routeKindOf(from.route) === 'cluster' ? t('Your cluster') : t('Lesson');
  return { words, go: () => revisit(from) };
}
