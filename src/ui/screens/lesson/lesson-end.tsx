// The button that takes the place of Next after a lesson's last step.

import { t } from '../../../language/translate.ts';
import { placeOf, type ItemPlace } from '../../../lessons/road.ts';
import { Icon } from '../../components/icon.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import type { Route } from '../../navigation/route.ts';
import {
  isFromTeacher,
  itemAfter,
  listOf,
  wayTo,
  type Way,
} from '../../actions/lesson/item-list.ts';

function wayOn(place: ItemPlace | null, screen: Route['screen']): Way {
  const { go } = listOf(place, { screen });
  if (screen === 'task') return { words: t('All tasks'), go };
  if (place === null)
    return { words: isFromTeacher(screen) ? t('Pick the next lesson') : t('Your lessons'), go };
  const isDrill = place.kind === 'drill';
  const next = itemAfter(place);
  if (next !== null)
    return wayTo(isDrill ? t('Next drill') : t('Next lesson'), {
      screen: 'scene',
      source: next.id,
    });
  if (isDrill) return { words: t('All drills'), go };
  return { words: place.stop === null ? t('Pick the next lesson') : t('Back to the road'), go };
}

export function LessonEnd({ id, look }: { readonly id: string; readonly look: string }) {
  const screen = useRoute((route) => route.screen);
  const { words, go } = wayOn(placeOf(id), screen);
  return (
    <button type="button" className={look} onClick={go}>
      <strong>{words}</strong>
      <Icon name="right" />
    </button>
  );
}
