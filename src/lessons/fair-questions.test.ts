// Neither the place of an option, nor its length, note or form, may give the answer away.

import { describe, expect, test } from 'vitest';
import { mainText, type Text } from '../language/authored.ts';
import {
  BY_NOTE,
  byLength,
  byPlace,
  chanceOf,
  EXTREMES,
  cluesIn,
  oddOneOut,
  PLACES,
  WIDTHS,
  type Question,
  type Strategy,
} from '../scenes/guessing.ts';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';
import { MEETINGS, PLANS, type Meeting } from './plans.ts';
import { CHAPTERS, familyOf, ITEMS, type ItemPlace } from './road.ts';
import { plannedRevisions } from './schedule.ts';
import { placeOfTask } from './tasks.ts';
import { CHINESE } from '../testing/fixtures/chinese.ts';

type Texts = Readonly<Record<string, Readonly<Record<string, string>>>>;

interface Asked {
  readonly step: string;
  readonly options: readonly { id: string; text: Text; note?: Text | null }[];
  readonly answer: string | null | undefined;
}

function askedIn(item: ItemPlace): Asked[] {
  if (item.kind === 'experiment')
    return [LIBRARY.experiment(item.id)?.ask ?? []].flat().map((ask) => ({ ...ask, step: 'ask' }));
  if (familyOf(item) !== 'scene') return [];
  const key = answerKeysOf(item.id).at(-1);
  return (LIBRARY.revisions(item.id).at(-1)?.script ?? []).flatMap(({ id, ask }) =>
    ask === null ? [] : [{ ...ask, step: id, answer: key?.find((each) => each.id === id)?.right }],
  );
}

function questionsIn(texts: Texts, item: ItemPlace): Question[] {
  const shown = (text: Text): string =>
    texts[`${familyOf(item)}:${item.id}`]?.[mainText(text)] ?? mainText(text);
  return askedIn(item).map(({ step, options, answer }) => ({
    step,
    path: [item.id],
    options: options.map(({ id, text, note }) => ({
      text: shown(text),
      note: shown(note ?? ''),
      isRight: id === answer,
    })),
  }));
}

const questionsOf = (item: ItemPlace): Question[] => questionsIn({}, item);

const percentOf = (strategy: Strategy, questions: readonly Question[]): number =>
  questions.reduce((sum, { options }) => sum + 100 * chanceOf(strategy, options), 0) /
  (questions.length || 1);

/** Each task weighs the same, as in the gradebook. Where a place does not exist, the student takes the last option. */
function percentAt(place: number, tasks: readonly (readonly Question[])[]): number {
  const strategy: Strategy = (options) => byPlace(Math.min(place, options.length - 1))(options);
  return Math.round(tasks.reduce((sum, task) => sum + percentOf(strategy, task), 0) / tasks.length);
}

function expectAtMost(most: number, tasks: readonly (readonly Question[])[]): void {
  const percents = PLACES.map((place) => percentAt(place, tasks));
  expect(Math.max(...percents), `by place: ${percents.join(' ')}`).toBeLessThanOrEqual(most);
}

const ASKING = ITEMS.filter((item) => questionsOf(item).length > 0);

/** Options can also stand out by a comma, a number or a denial. */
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

describe.each<[string, Texts]>([
  ['English', {}],
  ['Chinese', CHINESE.texts],
])('in %s', (_, texts) => {
  const tasks = ASKING.map((item) => questionsIn(texts, item));

  test('every way of guessing scores within ten points of chance', () => {
    const chance = percentOf((options) => options, tasks.flat());
    const gains = STRATEGIES.map(({ name, strategy }) => ({
      name,
      points: percentOf(strategy, tasks.flat()) - chance,
    }));
    expect(gains.filter(({ points }) => Math.abs(points) > 10)).toEqual([]);
  });

  test('no built-in gets a warning about its options', () => {
    expect(tasks.flatMap(cluesIn)).toEqual([]);
  });
});

test('“No” is right about as often as “Yes”', () => {
  const right = ASKING.flatMap(questionsOf).flatMap(({ options }) =>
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
])('one place earns at most half of the marks in %s', (_, has) => {
  const tasks = ASKING.filter(has).map(questionsOf);
  expectAtMost(50, tasks);
  expectAtMost(50, [tasks.flat()]);
});

/** Only an unweighted revision grades predictions. plan-grades.slow.test.ts limits what guessing earns in the others. */
const gradesPredictions = ({ beganUnweighted }: Meeting): boolean => beganUnweighted === true;

const gradedIn = ({ id }: Meeting): ItemPlace[] =>
  plannedRevisions(id)
    .filter(({ predictions }) => predictions !== 'made')
    .flatMap(({ tasks }) => tasks.flatMap((task) => placeOfTask(task) ?? []));

test.each(PLANS.filter(({ meetings }) => meetings.some(gradesPredictions)))(
  'one place earns at most half of the marks for questions in $id',
  ({ meetings }) => {
    const asking = meetings.flatMap(gradedIn).filter((item) => ASKING.includes(item));
    expectAtMost(50, asking.map(questionsOf));
  },
);

test.each(MEETINGS.filter(gradesPredictions))(
  'one place earns at most half of the assignment $id',
  (meeting) => {
    expectAtMost(50, gradedIn(meeting).map(questionsOf));
  },
);

test.each(ASKING.filter((item) => questionsOf(item).length > 1))(
  'one place is right in as few questions of $id as its options allow',
  (item) => {
    const questions = questionsOf(item);
    const places = Math.min(...questions.map(({ options }) => options.length));
    const hits = Math.ceil(questions.length / places);
    expectAtMost(Math.round((100 * hits) / questions.length), [questions]);
  },
);
