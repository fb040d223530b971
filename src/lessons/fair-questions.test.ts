// Checks that an option's position, length, note or phrasing does not give away the answer.

import { describe, expect, test } from 'vitest';
import { mainText, type LocalizedText } from '../language/authored.ts';
import {
  BY_NOTE,
  byLength,
  byPlace,
  chanceOf,
  EXTREMES,
  cluesIn,
  oddOneOut,
  PLACES,
  VISIBLE,
  WIDTHS,
  type GuessableQuestion,
  type GuessingStrategy,
} from '../scenes/guessing.ts';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';
import { MEETINGS, PLANS, type Meeting } from './plans.ts';
import { CHAPTERS, familyOf, ITEMS, type ItemPlace } from './road.ts';
import { plannedRevisions } from './schedule.ts';
import { placeOfTask } from './tasks.ts';
import { CHINESE } from '../testing/fixtures/chinese.ts';

type Texts = Readonly<Record<string, Readonly<Record<string, string>>>>;

interface RawQuestion {
  readonly step: string;
  readonly options: readonly { id: string; text: LocalizedText; note?: LocalizedText | null }[];
  readonly answer: string | null | undefined;
}

function rawQuestionsIn(item: ItemPlace): RawQuestion[] {
  if (item.kind === 'experiment')
    return [LIBRARY.experiment(item.id)?.ask ?? []].flat().map((ask) => ({ ...ask, step: 'ask' }));
  if (familyOf(item) !== 'scene') return [];
  const key = answerKeysOf(item.id).at(-1);
  return (LIBRARY.revisions(item.id).at(-1)?.script ?? []).flatMap(({ id, ask }) =>
    ask === null ? [] : [{ ...ask, step: id, answer: key?.find((each) => each.id === id)?.right }],
  );
}

function questionsIn(texts: Texts, item: ItemPlace): GuessableQuestion[] {
  const shown = (text: LocalizedText): string =>
    texts[`${familyOf(item)}:${item.id}`]?.[mainText(text)] ?? mainText(text);
  return rawQuestionsIn(item).map(({ step, options, answer }) => ({
    step,
    path: [item.id],
    options: options.map(({ id, text, note }) => ({
      text: shown(text),
      note: shown(note ?? ''),
      isRight: id === answer,
    })),
  }));
}

const questionsOf = (item: ItemPlace): GuessableQuestion[] => questionsIn({}, item);

/** How many of the questions a strategy gets right, on average. */
const hitsOf = (strategy: GuessingStrategy, questions: readonly GuessableQuestion[]): number =>
  questions.reduce((sum, { options }) => sum + chanceOf(strategy, options), 0);

const percentOf = (strategy: GuessingStrategy, questions: readonly GuessableQuestion[]): number =>
  (100 * hitsOf(strategy, questions)) / (questions.length || 1);

/**
 * Returns the score for always picking the option at index `place` (or the last option). Tasks have equal weight, as in
 * the gradebook.
 */
function percentAt(place: number, tasks: readonly (readonly GuessableQuestion[])[]): number {
  const strategy: GuessingStrategy = (options) =>
    byPlace(Math.min(place, options.length - 1))(options);
  return Math.round(tasks.reduce((sum, task) => sum + percentOf(strategy, task), 0) / tasks.length);
}

function expectAtMost(most: number, tasks: readonly (readonly GuessableQuestion[])[]): void {
  const percents = PLACES.map((place) => percentAt(place, tasks));
  expect(Math.max(...percents), `by place: ${percents.join(' ')}`).toBeLessThanOrEqual(most);
}

const ITEMS_WITH_QUESTIONS = ITEMS.filter((item) => questionsOf(item).length > 0);

/** Options can also stand out by containing a comma, a number or a negation. */
const FORMS = [/[,，]/, /\d/, /^(?:No|Neither|Never|不|没)/];

const STRATEGIES = [
  ...PLACES.map((place) => ({ name: `place ${place}`, strategy: byPlace(place) })),
  ...EXTREMES.flatMap((extreme) =>
    WIDTHS.map((width, i) => ({ name: `${extreme} ${i}`, strategy: byLength(extreme, width) })),
  ),
  ...BY_NOTE.map((strategy, i) => ({ name: `note ${i}`, strategy })),
  ...FORMS.map((form) => ({
    name: `form ${form}`,
    strategy: oddOneOut(({ text }) => form.test(text)),
  })),
];

const ANY_OPTION: GuessingStrategy = (options) => options;

const FIXED_PLACES = { first: byPlace(0), second: byPlace(1), last: byPlace(-1) };

const HABITS: Readonly<Record<string, GuessingStrategy>> = {
  ...FIXED_PLACES,
  ...Object.fromEntries(
    WIDTHS.map((width, i) => [`longest ${i}`, byLength('longest', width, VISIBLE)]),
  ),
};

const bestPlaceHits = (questions: readonly GuessableQuestion[]): number =>
  Math.max(...Object.values(FIXED_PLACES).map((strategy) => hitsOf(strategy, questions)));

/** Returns the questions with their correct options in every combination of positions. */
const arrangementsOf = (questions: readonly GuessableQuestion[]): GuessableQuestion[][] =>
  questions.reduce<GuessableQuestion[][]>(
    (lists, question) =>
      lists.flatMap((list) =>
        question.options.map((_, right) => [
          ...list,
          {
            ...question,
            options: question.options.map((each, i) => ({ ...each, isRight: i === right })),
          },
        ]),
      ),
    [[]],
  );

/**
 * Lists the guessing strategies that beat chance by more than ten percentage points, and also beat its expected score
 * rounded up.
 */
function winningStrategies(questions: readonly GuessableQuestion[]): string[] {
  const chance = hitsOf(ANY_OPTION, questions);
  const most = Math.max(Math.ceil(chance - 1e-9), chance + questions.length / 10);
  return Object.entries(HABITS).flatMap(([name, strategy]) => {
    const hits = hitsOf(strategy, questions);
    return hits > most ? `${name}: ${hits} of ${questions.length}, and chance is ${chance}` : [];
  });
}

describe.each<[string, Texts]>([
  ['English', {}],
  ['Chinese', CHINESE.texts],
])('in %s', (_, texts) => {
  const tasks = ITEMS_WITH_QUESTIONS.map((item) => questionsIn(texts, item));

  test('every guessing strategy scores within ten points of chance', () => {
    const chance = percentOf(ANY_OPTION, tasks.flat());
    const gains = STRATEGIES.map(({ name, strategy }) => ({
      name,
      points: percentOf(strategy, tasks.flat()) - chance,
    }));
    expect(gains.filter(({ points }) => Math.abs(points) > 10)).toEqual([]);
  });

  test.each(CHAPTERS)(
    'no guessing habit does much better than chance in chapter $id',
    (chapter) => {
      const items = ITEMS_WITH_QUESTIONS.filter((item) => item.chapter === chapter);
      const asked = (among: readonly ItemPlace[]): GuessableQuestion[] =>
        among.flatMap((item) => questionsIn(texts, item));
      expect({
        stops: winningStrategies(asked(items.filter(({ stop }) => stop !== null))),
        whole: winningStrategies(asked(items)),
      }).toEqual({ stops: [], whole: [] });
    },
  );

  test('no built-in question gets a warning about its options', () => {
    expect(tasks.flatMap(cluesIn)).toEqual([]);
  });
});

test.each(CHAPTERS)(
  'no other option order would make the main lessons of $id harder to guess',
  ({ stops }) => {
    const questions = ITEMS_WITH_QUESTIONS.filter(
      ({ id, stop }) => stop !== null && stops.includes(id),
    ).flatMap(questionsOf);
    expect(bestPlaceHits(questions)).toBe(
      Math.min(...arrangementsOf(questions).map(bestPlaceHits)),
    );
    expect(bestPlaceHits(questions)).toBeLessThan(questions.length);
  },
);

test('“No” is correct about as often as “Yes”', () => {
  const right = ITEMS_WITH_QUESTIONS.flatMap(questionsOf).flatMap(({ options }) =>
    options.filter(({ isRight }) => isRight),
  );
  const [yes = 0, no = 0] = [/^Yes\b/, /^No(?:,|$)/].map(
    (word) => right.filter(({ text }) => word.test(text)).length,
  );
  expect(Math.abs(yes - no)).toBeLessThanOrEqual(2);
});

type Group = readonly [name: string, has: (item: ItemPlace) => boolean];

test.each<Group>([
  ['the course', () => true],
  ['the stops', ({ stop }) => stop !== null],
  ...CHAPTERS.map(({ id }): Group => [`the chapter ${id}`, ({ chapter }) => chapter?.id === id]),
  ...['lesson', 'experiment', 'story', 'challenge'].map((name): Group => [
    `each ${name}`,
    ({ kind }) => kind === name,
  ]),
])('always picking one position earns at most half the points in %s', (_, has) => {
  const tasks = ITEMS_WITH_QUESTIONS.filter(has).map(questionsOf);
  expectAtMost(50, tasks);
  expectAtMost(50, [tasks.flat()]);
});

/**
 * Only a plan whose first revision was unweighted requires correct predictions. For the others, plan-grades.slow.test.ts
 * limits what guessing earns.
 */
const gradesPredictions = ({ beganUnweighted }: Meeting): boolean => beganUnweighted === true;

const gradedIn = ({ id }: Meeting): ItemPlace[] =>
  plannedRevisions(id)
    .filter(({ predictions }) => predictions !== 'made')
    .flatMap(({ tasks }) => tasks.flatMap((task) => placeOfTask(task) ?? []));

test.each(PLANS.filter(({ meetings }) => meetings.some(gradesPredictions)))(
  'always picking one position earns at most half the question points in $id',
  ({ meetings }) => {
    const asking = meetings.flatMap(gradedIn).filter((item) => ITEMS_WITH_QUESTIONS.includes(item));
    expectAtMost(50, asking.map(questionsOf));
  },
);

test.each(MEETINGS.filter(gradesPredictions))(
  'always picking one position earns at most half the points in assignment $id',
  (meeting) => {
    expectAtMost(50, gradedIn(meeting).map(questionsOf));
  },
);

test.each(ITEMS_WITH_QUESTIONS.filter((item) => questionsOf(item).length > 1))(
  'the correct answers in $id are spread over as many positions as possible',
  (item) => {
    const questions = questionsOf(item);
    const places = Math.min(...questions.map(({ options }) => options.length));
    const hits = Math.ceil(questions.length / places);
    expectAtMost(Math.round((100 * hits) / questions.length), [questions]);
  },
);
