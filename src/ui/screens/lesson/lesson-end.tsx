// The button that replaces Next after a lesson's last step, and the links that skip a chapter's opening or
// closing and that start a resumed lesson over.

import { t } from '../../../language/translate.ts';
import { isOpeningOrClosing, placeOf, ROAD, type ItemPlace } from '../../../lessons/road.ts';
import { forgetPlace, startOver } from '../../actions/lesson/resume-lesson.ts';
import { BigButton } from '../../components/big-button.tsx';
import { Button } from '../../components/button.tsx';
import { useRoute } from '../../navigation/navigate.ts';
import type { Route } from '../../navigation/route.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { noteBegun } from '../../state/library/progress.ts';
import {
  isFromTeacher,
  itemAfter,
  listOf,
  useLinkAfterTask,
  linkTo,
  type NavLink,
} from '../../actions/lesson/exit-links.ts';

function nextLabel(place: ItemPlace, next: ItemPlace): string {
  if (place.kind === 'opening') return t('See what TiKV does');
  if (next.kind === 'closing') return t('Try to break TiKV');
  if (next.kind === 'opening') return t('Next chapter');
  return next.kind === 'drill' ? t('Next drill') : t('Next lesson');
}

function nextLinkOf(place: ItemPlace | null, screen: Route['screen']): NavLink {
  const { go } = listOf(place, { screen });
  if (place === null)
    return { words: isFromTeacher(screen) ? t('Pick the next lesson') : t('Your lessons'), go };
  const next = itemAfter(place);
  if (next !== null) return linkTo(nextLabel(place, next), { screen: 'scene', source: next.id });
  if (place.kind === 'drill') return { words: t('All drills'), go };
  return { words: ROAD.includes(place) ? t('Back to the course') : t('Pick the next lesson'), go };
}

export function SkipLink() {
  const screen = useRoute((route) => route.screen);
  const place = useScene(({ scene, steps }) =>
    scene !== null && steps.length < scene.script.length ? placeOf(scene.id) : null,
  );
  if (screen !== 'scene' || place === null || !isOpeningOrClosing(place)) return null;
  const skip = (): void => {
    noteBegun(place.id);
    forgetPlace();
    nextLinkOf(place, screen).go();
  };
  return (
    <Button look="link" className="lesson-skip" onClick={skip}>
      {t('Skip this part')}
    </Button>
  );
}

export function StartOverLink() {
  if (useScene(({ resumed }) => resumed === null)) return null;
  return (
    <Button look="link" className="lesson-skip" onClick={startOver}>
      {t('Start over')}
    </Button>
  );
}

export function LessonEnd({ id, isPrimary }: { readonly id: string; readonly isPrimary: boolean }) {
  const screen = useRoute((route) => route.screen);
  const { words, go } = useLinkAfterTask() ?? nextLinkOf(placeOf(id), screen);
  return (
    <BigButton isPrimary={isPrimary} hasArrow onClick={go}>
      {words}
    </BigButton>
  );
}
