// What this browser has earned on each item, and where the road goes on from there.

import { t } from '../../../language/translate.ts';
import { answerKeysOf } from '../../../lessons/answer-keys.ts';
import { experimentProgressId, type ItemPlace } from '../../../lessons/road.ts';
import type { RuleWork } from '../../state/library/rule-work.ts';
import type { Progress } from '../../state/library/progress.ts';
import { minutesOf, sceneOf, STOPS } from './items.ts';

export interface Earned {
  readonly progress: Progress;
  readonly rules: Readonly<Record<string, RuleWork>>;
}

export type Mark =
  | { readonly kind: 'open'; readonly tries: number }
  /** `missed` is null if no run has answered every question. */
  | { readonly kind: 'seen'; readonly missed: number | null }
  | { readonly kind: 'correct' }
  | { readonly kind: 'solved'; readonly actions: number | null };

const OPEN: Mark = { kind: 'open', tries: 0 };

function experimentMark(id: string, progress: Progress): Mark {
  const missed = progress.missed?.[id] ?? null;
  if (missed === 0) return { kind: 'correct' };
  return progress.lessons[id]?.done === true ? { kind: 'seen', missed } : OPEN;
}

export function markOf(place: ItemPlace, { progress, rules }: Earned): Mark {
  const { id, kind } = place;
  if (kind === 'rule') {
    const { solved = null, tries = 0 } = rules[id] ?? {};
    return solved === null ? { kind: 'open', tries } : { kind: 'solved', actions: null };
  }
  if (kind === 'experiment') return experimentMark(experimentProgressId(id), progress);
  const scene = sceneOf(place);
  if (scene === null) return OPEN;
  if (scene.challenge !== undefined) {
    const actions = progress.challenges[id];
    return actions === undefined ? OPEN : { kind: 'solved', actions };
  }
  const missed = progress.missed?.[id] ?? null;
  // A case is a challenge that ends in a question.
  if (missed === 0)
    return kind === 'challenge' ? { kind: 'solved', actions: null } : { kind: 'correct' };
  const { answered = [], done = false } = progress.lessons[id] ?? {};
  // Earlier releases ticked a lesson once all the questions that it had then were answered, right or wrong.
  const wasTicked = answerKeysOf(id).some((key) => key.every((each) => answered.includes(each.id)));
  return done || wasTicked ? { kind: 'seen', missed } : OPEN;
}

export const stopsWith = (earned: Earned, ...kinds: Mark['kind'][]): ItemPlace[] =>
  STOPS.filter((place) => kinds.includes(markOf(place, earned).kind));

export type Onward =
  | { readonly kind: 'start' | 'continue' | 'retake'; readonly place: ItemPlace }
  | { readonly kind: 'workbench' };

/** The lowest unseen stop comes first, then the lowest one that is only seen, and at last the workbench. */
export function onwardOf(earned: Earned): Onward {
  const unseen = stopsWith(earned, 'open');
  if (unseen[0] !== undefined)
    return { kind: unseen.length === STOPS.length ? 'start' : 'continue', place: unseen[0] };
  const seen = stopsWith(earned, 'seen');
  const place = seen.find(({ id }) => earned.progress.missed?.[id] !== undefined) ?? seen[0];
  return place === undefined ? { kind: 'workbench' } : { kind: 'retake', place };
}

/** What an item's row says beside its title: its mark, or else what it takes. */
export function noteOf(place: ItemPlace, earned: Earned): string {
  const mark = markOf(place, earned);
  switch (mark.kind) {
    case 'correct':
      return t('Answered correctly');
    case 'solved':
      return mark.actions === null
        ? t('Solved')
        : t('Solved in {count, plural, one {# action} other {# actions}}', { count: mark.actions });
    case 'seen':
      return mark.missed === null
        ? t('Seen')
        : t('Seen, {count, plural, one {one answer} other {# answers}} missed', {
            count: mark.missed,
          });
    case 'open':
      return openNote(place, mark.tries, earned);
  }
}

function openNote(place: ItemPlace, tries: number, earned: Earned): string {
  if (tries > 0) return t('{tries, plural, one {# try} other {# tries}}', { tries });
  const needed = STOPS.find(({ stop }) => stop === place.after);
  if (needed !== undefined && markOf(needed, earned).kind === 'open')
    return t('After stop {stop}', { stop: needed.stop ?? 0 });
  const minutes = minutesOf(place);
  return minutes === null ? '' : t('{minutes} min', { minutes });
}
