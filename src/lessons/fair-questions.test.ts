// The place of an option must not give the answer away.

import { expect, test } from 'vitest';
import { PLACES } from '../scenes/guessing.ts';
import { answerKeysOf } from './answer-keys.ts';
import { LIBRARY } from './library.ts';
import { MEETINGS, PLANS, type Meeting } from './plans.ts';
import { CHAPTERS, familyOf, ITEMS, type ItemPlace } from './road.ts';

interface Question {
  readonly options: readonly { readonly id: string }[];
  readonly answer: string | null | undefined;
}

function questionsOf(item: ItemPlace): Question[] {
  if (item.kind === 'experiment') return [LIBRARY.experiment(item.id)?.ask ?? []].flat();
  if (familyOf(item) !== 'scene') return [];
  const key = answerKeysOf(item.id).at(-1);
  return (LIBRARY.revisions(item.id).at(-1)?.script ?? []).flatMap(({ id, ask }) =>
    ask === null ? [] : [{ ...ask, answer: key?.find((each) => each.id === id)?.right }],
  );
}

/** Each task weighs the same, as in the gradebook. Where a place does not exist, the student takes the last option. */
function percentAt(place: number, tasks: readonly (readonly Question[])[]): number {
  const isHit = ({ options, answer }: Question) =>
    (options[place] ?? options.at(-1))?.id === answer;
  const shares = tasks.map((questions) => questions.filter(isHit).length / (questions.length || 1));
  return Math.round((100 * shares.reduce((sum, share) => sum + share)) / tasks.length);
}

function expectAtMost(most: number, tasks: readonly (readonly Question[])[]): void {
  const percents = PLACES.map((place) => percentAt(place, tasks));
  expect(Math.max(...percents), `by place: ${percents.join(' ')}`).toBeLessThanOrEqual(most);
}

const ASKING = ITEMS.filter((item) => questionsOf(item).length > 0);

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

const nameOf = (item: ItemPlace): string =>
  familyOf(item) === 'scene' ? item.id : `${item.kind}:${item.id}`;

const gradedIn = ({ blocks }: Meeting): ItemPlace[] =>
  ITEMS.filter((item) =>
    blocks.some(({ kind, tasks }) => kind !== 'present' && tasks?.includes(nameOf(item))),
  );

test.each(PLANS)(
  'one place earns at most half of the marks for questions in $id',
  ({ meetings }) => {
    const asking = meetings.flatMap(gradedIn).filter((item) => ASKING.includes(item));
    expectAtMost(50, asking.map(questionsOf));
  },
);

test.each(MEETINGS)('one place earns at most half of the assignment $id', (meeting) => {
  expectAtMost(50, gradedIn(meeting).map(questionsOf));
});

test.each(ASKING.filter((item) => questionsOf(item).length > 1))(
  'one place is right in as few questions of $id as its options allow',
  (item) => {
    const questions = questionsOf(item);
    const places = Math.min(...questions.map(({ options }) => options.length));
    const hits = Math.ceil(questions.length / places);
    expectAtMost(Math.round((100 * hits) / questions.length), [questions]);
  },
);
