// Computes the user's progress on each course item, and which item to continue with.

import { t } from '../../../language/translate.ts';
import {
  chapterSceneId,
  experimentProgressId,
  ITEMS,
  placeOf,
  puzzleProgressId,
  ROAD,
  type ItemPlace,
} from '../../../lessons/road.ts';
import { wasSolvedHere, workOn, type RuleWork } from '../../state/library/rule-work.ts';
import type { CourseProgress } from '../../state/library/progress.ts';
import { minutesOf, sceneOf, STOPS } from './items.ts';

export interface Achievements {
  readonly progress: CourseProgress;
  readonly rules: Readonly<Record<string, RuleWork>>;
  /** The id of the lesson that the user worked on last, if they left it midway. */
  readonly left?: string | null;
}

export type ItemProgress =
  | { readonly kind: 'open'; readonly tries: number }
  /** The user has finished the item. `missed` counts wrong answers, or is null if no run answered every question. */
  | { readonly kind: 'seen'; readonly missed: number | null }
  | { readonly kind: 'correct' }
  | { readonly kind: 'solved'; readonly actions: number | null };

const OPEN: ItemProgress = { kind: 'open', tries: 0 };

function progressOn(id: string, progress: CourseProgress): ItemProgress {
  const missed = progress.missed?.[id] ?? null;
  if (missed === 0) return { kind: 'correct' };
  return progress.lessons[id]?.done === true ? { kind: 'seen', missed } : OPEN;
}

export function itemProgressOf(place: ItemPlace, { progress, rules }: Achievements): ItemProgress {
  const { id, kind } = place;
  if (kind === 'rule') {
    const { tries } = workOn(id, rules);
    return wasSolvedHere(id, rules) ? { kind: 'solved', actions: null } : { kind: 'open', tries };
  }
  if (kind === 'experiment') return progressOn(experimentProgressId(id), progress);
  if (kind === 'puzzle')
    return progress.lessons[puzzleProgressId(id)]?.done ? { kind: 'solved', actions: null } : OPEN;
  const scene = sceneOf(place);
  if (scene === null) return OPEN;
  if (scene.challenge !== undefined) {
    const actions = progress.challenges[id];
    return actions === undefined ? OPEN : { kind: 'solved', actions };
  }
  // A challenge that ends in a question counts as solved once the question is answered correctly.
  if (kind === 'challenge' && progress.missed?.[id] === 0) return { kind: 'solved', actions: null };
  return progressOn(id, progress);
}

export const stopsWith = (earned: Achievements, ...kinds: ItemProgress['kind'][]): ItemPlace[] =>
  STOPS.filter((place) => kinds.includes(itemProgressOf(place, earned).kind));

export type NextInCourse =
  | { readonly kind: 'start' | 'continue' | 'retake'; readonly place: ItemPlace }
  | { readonly kind: 'workbench' };

/**
 * Lessons that were in an earlier chapter in release 1.0.0. Progress on them does not mean that the user skipped this
 * chapter's opening.
 */
const MOVED_TO_ISOLATION: ReadonlySet<string> = new Set(['versions-seek', 'txn-same-key']);

/**
 * Checks whether the user has yet to do an item. A lesson is pending until it has been seen. A chapter's opening or closing
 * stops being pending as soon as the user starts it or moves past it.
 */
function isPending(place: ItemPlace, earned: Achievements): boolean {
  const { stop, kind, chapter } = place;
  if (stop !== null || chapter === null) return itemProgressOf(place, earned).kind === 'open';
  const { lessons, missed } = earned.progress;
  const isBegun = ({ id }: ItemPlace): boolean => id in lessons || missed?.[id] !== undefined;
  const ahead = ROAD[ROAD.indexOf(place) + 1]?.chapter;
  const isPassed = ROAD.some(
    (each) => each.chapter === ahead && isBegun(each) && !MOVED_TO_ISOLATION.has(each.id),
  );
  if (isBegun(place) || isPassed) return false;
  return kind === 'opening' || lessons[chapterSceneId(chapter, 'opening')]?.done === true;
}

export const firstPending = (earned: Achievements): ItemPlace | null =>
  ROAD.find((place) => isPending(place, earned)) ?? null;

/**
 * The index in `ROAD` from which to look for the next item. After a stop, that is the first stop of its chapter, so that
 * the user completes the chapter. After any other lesson, the search starts past the nearest finished item.
 */
function searchStart(earned: Achievements): number {
  const { last } = earned.progress;
  if (last === null) return 0;
  const place = placeOf(last);
  if (place !== null && place.stop !== null)
    return ROAD.findIndex(({ stop, chapter }) => stop !== null && chapter === place.chapter);
  const earlier = place === null ? ITEMS : ITEMS.slice(0, ITEMS.indexOf(place) + 1);
  const finished = ROAD.findLastIndex(
    (each) => earlier.includes(each) && itemProgressOf(each, earned).kind !== 'open',
  );
  return finished + 1;
}

export const nextOnRoad = (earned: Achievements): ItemPlace | null =>
  ROAD.find(({ id }) => id === earned.left) ??
  ROAD.slice(searchStart(earned)).find((place) => isPending(place, earned)) ??
  firstPending(earned);

/**
 * Suggests the lesson that was left midway, or else the next pending item after the one finished last, or one that was
 * skipped. Failing that, a lesson with wrong answers to retake, or the workbench.
 */
export function nextInCourse(earned: Achievements): NextInCourse {
  const next = nextOnRoad(earned);
  const isNew = ROAD.every((place) => itemProgressOf(place, earned).kind === 'open');
  if (next !== null) {
    const isSkipped = ROAD.indexOf(next) < searchStart(earned);
    const isStart = (isNew || isSkipped) && next.id !== earned.left;
    return { kind: isStart ? 'start' : 'continue', place: next };
  }
  const seen = stopsWith(earned, 'seen');
  const place = seen.find(({ id }) => earned.progress.missed?.[id] !== undefined) ?? seen[0];
  return place === undefined ? { kind: 'workbench' } : { kind: 'retake', place };
}

/** The text above the title on the “Continue” button. */
export function continueLabel(upNext: NextInCourse): string {
  if (upNext.kind === 'workbench') return t('You answered every stop correctly');
  const { stop, kind } = upNext.place;
  if (kind === 'closing') return t('Continue: try to break TiKV');
  if (stop === null)
    return upNext.kind === 'start'
      ? t('Start: break a simple design')
      : t('Continue: break a simple design');
  const minutes = minutesOf(upNext.place) ?? 0;
  switch (upNext.kind) {
    case 'start':
      return t('Start with stop {stop} · {minutes} min', { stop, minutes });
    case 'continue':
      return t('Continue with stop {stop} · {minutes} min', { stop, minutes });
    case 'retake':
      return t('Retake stop {stop} · {minutes} min', { stop, minutes });
  }
}

/** The note beside an item's title: its progress, or else its prerequisite or duration. */
export function noteOf(place: ItemPlace, earned: Achievements): string {
  const progress = itemProgressOf(place, earned);
  switch (progress.kind) {
    case 'correct':
      return t('Answered correctly');
    case 'solved':
      return progress.actions === null
        ? t('Solved')
        : t('Solved in {count, plural, one {# action} other {# actions}}', {
            count: progress.actions,
          });
    case 'seen':
      return progress.missed === null
        ? t('Seen')
        : t('Seen, {count, plural, one {one answer} other {# answers}} missed', {
            count: progress.missed,
          });
    case 'open':
      return openNote(place, progress.tries, earned);
  }
}

/** A shorter progress note for the horizontal course map, where each lesson has little space. */
export function shortNoteOf(place: ItemPlace, earned: Achievements): string {
  const progress = itemProgressOf(place, earned);
  if (progress.kind === 'correct') return t('All correct');
  return progress.kind === 'seen' && progress.missed !== null
    ? t('Seen, {count} missed', { count: progress.missed })
    : noteOf(place, earned);
}

function openNote(place: ItemPlace, tries: number, earned: Achievements): string {
  if (tries > 0) return t('{tries, plural, one {# try} other {# tries}}', { tries });
  if (place.kind === 'puzzle' && puzzleProgressId(place.id) in earned.progress.lessons)
    return t('Not fixed yet');
  const needed = STOPS.find(({ stop }) => stop === place.after);
  if (needed !== undefined && itemProgressOf(needed, earned).kind === 'open')
    return t('After stop {stop}', { stop: needed.stop ?? 0 });
  const minutes = minutesOf(place);
  return minutes === null ? '' : t('{minutes} min', { minutes });
}
