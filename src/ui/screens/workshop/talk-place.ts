// Remembers where each plan's talk was left, as the slide's URL. Like the talk's countdowns, it lasts as long as the tab.

import { parseRoute, print } from '../../navigation/address.ts';
import type { RouteTo } from '../../navigation/route.ts';
import { readText, writeText } from '../../platform/web-storage.ts';

/** A talk on its first or last slide has nothing to resume, so its place is forgotten unless `isMidway`. */
export function saveTalkPlace(route: RouteTo<'slides'>, isMidway: boolean): void {
  const { screen, assignment, slide, place } = route;
  const address = isMidway ? print({ screen, assignment, slide, place }) : '';
  writeText('sessionStorage', `talk.${assignment}`, address);
}

export function talkPlaceOf(meeting: string): RouteTo<'slides'> | null {
  const route = parseRoute(readText('sessionStorage', `talk.${meeting}`) ?? '');
  return route.screen === 'slides' ? route : null;
}
