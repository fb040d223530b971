// Finds lessons, challenges, stories, drills, experiments, rule exercises, puzzles and classic schedules by any word in them.

import { findExercise } from '../../../exercises/catalog.ts';
import type { Exercise } from '../../../exercises/exercise.ts';
import { isText, ownedText, type LocalizedText } from '../../../language/authored.ts';
import { ENGLISH, inEnglish, languageNow, paragraph, t } from '../../../language/translate.ts';
import { keywordsOf } from '../../../lessons/keywords.ts';
import {
  familyOf,
  ITEMS,
  placeLabel,
  type ItemKind,
  type ItemPlace,
} from '../../../lessons/road.ts';
import type { Scene, SceneSource } from '../../../scenes/scene-format.ts';
import { sceneText, sceneTitle } from '../../../scenes/scene-words.ts';
import { SCHEDULE_EXAMPLES, type ScheduleExample } from '../../../schedules/examples.ts';
import { experimentOf, puzzleOf, sceneOf, titleOf } from '../../screens/course/items.ts';
import type { Searchable } from '../search/text-search.ts';

export interface Lesson extends Searchable {
  readonly id: string;
  readonly kind: ItemKind | 'schedule';
  /** The item's place in the course, or null for a schedule or a custom item. */
  readonly place: ItemPlace | null;
  readonly example?: ScheduleExample;
  /** A short label, such as “Stop 2” or “Challenge”. */
  readonly label: string;
}

type SearchText = Pick<Searchable, 'title' | 'text'>;

/** The scene fields that hold text for readers. All others hold ids, expressions and console lines. */
// Untranslated: these are field names.
const PROSE_FIELDS = new Set(
  'title say question text note why rule tag name task solved because hints'.split(' '),
);

function textsIn(value: unknown, isProse: boolean): LocalizedText[] {
  if (typeof value === 'string') return isProse ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((each) => textsIn(each, isProse));
  if (isProse && isText(value) && !('text' in value)) return [value];
  return Object.entries(value).flatMap(([field, each]) =>
    field === 'decidedBy' ? [] : textsIn(each, PROSE_FIELDS.has(field)),
  );
}

const readText = (fields: unknown, render: (text: LocalizedText) => string): string =>
  paragraph(textsIn(fields, false).map(render)).replace(/\{\{.*?\}\}/g, '');

const sceneWords = (scene: Scene | SceneSource): SearchText => ({
  title: sceneTitle(scene),
  text: readText([scene.script, scene.challenge], (text) => sceneText(scene, text)),
});

const exerciseWords = ({ title, intro, prompt, facts, hints, mistakes }: Exercise): SearchText => ({
  title,
  text: paragraph([
    intro,
    prompt,
    ...facts.map(({ about }) => about),
    ...hints,
    ...mistakes.flatMap(({ cost, think }) => [cost, think]),
  ]),
});

function wordsAt(place: ItemPlace): SearchText {
  const scene = sceneOf(place);
  if (scene !== null) return sceneWords(scene);
  const puzzle = puzzleOf(place);
  if (puzzle !== null) {
    const texts = [puzzle.story, puzzle.harm, puzzle.afterword];
    const text = paragraph(texts.map((each) => ownedText('puzzle', place.id, each)));
    return { title: titleOf(place), text };
  }
  const exercise = familyOf(place) === 'rule' ? findExercise(place.id) : null;
  if (exercise !== null) return exerciseWords(exercise);
  const translate = (text: LocalizedText) => ownedText('experiment', place.id, text);
  return { title: titleOf(place), text: readText(experimentOf(place), translate) };
}

/** An item's search weight. Lessons rank higher, because they explain terms that challenges and exercises only use. */
function weightOf({ stop, kind }: ItemPlace): number {
  if (stop !== null) return 2;
  return kind === 'lesson' ? 1.5 : 1;
}

function lessonAt(place: ItemPlace): Lesson {
  const { id, kind } = place;
  const words = wordsAt(place);
  const label = placeLabel(place);
  const keywords = [keywordsOf(place), label, id].join();
  const context = place.chapter?.title() ?? '';
  return { ...words, id, kind, place, label, keywords, context, weight: weightOf(place) };
}

/** Makes a translated lesson searchable in English too, because readers know many terms from papers and TiKV's code. */
function withEnglish(make: () => Lesson): Lesson {
  const lesson = make();
  if (languageNow() === ENGLISH) return lesson;
  const english = inEnglish(make);
  return {
    ...lesson,
    keywords: [lesson.keywords, english.keywords, english.title].join('\n'),
    text: [lesson.text, english.text].join('\n'),
  };
}

/** Returns the built-in items in course order. */
export const builtInLessons = (): Lesson[] =>
  ITEMS.map((place) => withEnglish(() => lessonAt(place)));

/** Returns the classic transaction schedules, weighted to rank below lessons that explain the same term. */
export const classicCases = (): Lesson[] =>
  SCHEDULE_EXAMPLES.map((example) =>
    withEnglish(() => ({
      id: example.id,
      kind: 'schedule',
      place: null,
      example,
      title: example.title(),
      text: paragraph([example.story(), example.afterword()]),
      label: t('Schedule'),
      keywords: [example.keywords(), t('Schedule'), t('Classic cases')].join(),
      context: '',
      weight: 1,
    })),
  );

export function customLessons(scenes: readonly Scene[], exercises: readonly Exercise[]): Lesson[] {
  const custom = (id: string, kind: ItemKind, label: string, words: SearchText): Lesson => ({
    ...words,
    id,
    kind,
    place: null,
    label,
    keywords: [label, id].join(),
    context: '',
    weight: 2,
  });
  return [
    ...scenes.map((scene) =>
      scene.challenge === null
        ? custom(scene.id, 'lesson', t('Your lesson'), sceneWords(scene))
        : custom(scene.id, 'challenge', t('Your challenge'), sceneWords(scene)),
    ),
    ...exercises.map((each) => custom(each.name, 'rule', t('Your exercise'), exerciseWords(each))),
  ];
}
