// Chooses where to go after solving a challenge outside an assignment.

import { t } from '../../../language/translate.ts';
import { BUILT_IN } from '../../../lessons/catalogue.ts';
import { ITEMS, KEEP_UP_CASES, placeOf } from '../../../lessons/road.ts';
import { sceneText } from '../../../scenes/scene-words.ts';
import { listOf, linkTo, type NavLink } from '../../actions/lesson/exit-links.ts';
import type { Route } from '../../navigation/route.ts';

/** Links to the chapter's next challenge, or else to the course map, because later chapters need their lessons first. */
export function nextLink(id: string, screen: Route['screen']): NavLink {
  const place = placeOf(id);
  const siblings = ITEMS.filter(
    ({ kind, chapter }) => kind === place?.kind && chapter === place.chapter,
  );
  const after = siblings[siblings.findIndex((item) => item.id === id) + 1];
  const next = BUILT_IN.find((scene) => scene.id === after?.id);
  if (next === undefined) {
    const words = place?.chapter ? t('Back to the course') : t('Choose what to do next');
    return { ...listOf(place, { screen }), words };
  }
  const route = { screen: 'scene', source: next.id } as const;
  // These challenges share one introduction, so skip it and open the next one at its task.
  if (KEEP_UP_CASES.includes(id) && KEEP_UP_CASES.includes(next.id))
    return linkTo(t('Next case'), { ...route, place: { step: next.script.length } });
  const title = sceneText(next, next.title);
  return linkTo(
    place?.kind === 'drill'
      ? t('Next drill: {title}', { title })
      : t('Next challenge: {title}', { title }),
    route,
  );
}
