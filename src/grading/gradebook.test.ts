// Tests how a class's answers are graded: credit, revisions, the saved table, and the review.

import { expect, test } from 'vitest';
import { LIBRARY } from '../lessons/library.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { QUIZ, quizWork } from '../testing/fixtures/quiz.ts';
import type { LessonTask } from './assignment.ts';
import { readTable } from './files/table.ts';
import { scoreIn, sectionsOf } from './gradebook.ts';
import { judgesOf } from './task-judges.ts';
import { WorkGrader, wordedQuestions } from './work-grader.ts';
import { questionWords } from './review-questions.ts';
import { reviewOf } from './review.ts';
import { gradebookCsv } from './tables.ts';
import { tallyOf } from './tally.ts';
import { writeWork, type StudentWork } from './work.ts';

const week = assignmentWith([{ lesson: QUIZ }]);
const grader = markerOf(week);
const handIn = (by: string, given: string, more: Partial<StudentWork> = {}): string =>
  writeWork({ assignment: week.id, by, tasks: quizWork(given), ...more });
const bookOf = (workGrader: WorkGrader, ...texts: string[]) =>
  graded(workGrader, Object.fromEntries(texts.map((text, i) => [`${i}.json`, text])));

test.each([
  ['right', 'a?ab', { right: 1, credited: 1, unanswered: 0 }, 25],
  ['made', 'a?ab', { right: 1, credited: 3, unanswered: 0 }, 75],
  ['made', '-b?-', { right: 1, credited: 1, unanswered: 2 }, 25],
])('with predictions: %s, the answers %s count as %j', async (predictions, given, mark, score) => {
  const customGrader = markerOf(assignmentWith([{ lesson: QUIZ }], { predictions }));
  const { rows, outcomes } = await bookOf(customGrader, handIn('Ann', given));
  expect([outcomes[0]?.diagnosis, scoreIn(rows[0]!)]).toMatchObject([mark, score]);
});

test('a student’s best revision counts, and the newer one wins a tie', async () => {
  const revised = assignmentWith(
    [
      { lesson: QUIZ, points: 3 },
      { rule: 'vote', points: 3 },
    ],
    { revision: 2 },
  );
  const book = await bookOf(
    new WorkGrader(week, LIBRARY, judgesOf(''), [revised]),
    handIn('Ann', 'bbba'),
    handIn('Ann', 'bbbb', { revision: 2 }),
    handIn('Bo', 'baaa'),
    handIn('Bo', 'bbaa', { revision: 2 }),
  );
  const sections = sectionsOf(book).map(({ rows }) => rows.map(({ name }) => name));
  expect(sections).toEqual([['Bo'], ['Ann']]);

  // Column 5 is the score for the rule exercise, which is not in Ann's revision of the assignment.
  const saved = readTable(gradebookCsv(book, ';')).map(({ cells }) =>
    [...cells.slice(2, 4), cells[5], ...cells.slice(-3)].join('|'),
  );
  expect(saved).toEqual([
    'score (%)|Quiz (%)|Who gets a vote? (%)|points|points possible|revision',
    '75|75||0,75|1|1',
    '25|50|0|1,5|6|2',
  ]);
});

test('a review has the three most missed questions, from each student’s best work', async () => {
  const task = week.tasks[0] as LessonTask;
  const played = await grader.questions(task.scene);
  const book = await bookOf(
    grader,
    ...['aaaa', 'babb', 'aaab'].map((given) => handIn('Ann', given)),
    handIn('Bo', 'aaaa'),
    handIn('Cy', 'b?aa'),
    handIn('Di', 'bbb-'),
    handIn('Di', 'bbbb', { revision: 9 }),
    handIn('Di', 'bbbb', { assignment: 'week-9' }),
    handIn('Di', 'bbbb').slice(0, -5),
  );
  const { questions, ...counts } = reviewOf(book, new Map([['quiz', played]]));
  expect(counts).toMatchObject({ people: 4, leftOut: { otherAssignment: 2, unreadable: 1 } });
  // Questions are sorted by miss rate, so q4 (two of three) comes before q3 (two of four).
  expect(questions.map((each) => `${each.played?.id}:${each.missed}`)).toEqual([
    'q2:3',
    'q4:2',
    'q3:2',
  ]);
  expect(questionWords(questions[0]!)).toMatchObject({
    context: 'After q1.',
    text: 'q2?',
    explanation: 'After q2.',
    lines: [
      { count: 2, isRight: false },
      { count: 1, isRight: true },
      { count: 1, isRight: false },
    ],
  });

  const tally = tallyOf(book, task, wordedQuestions(task.scene, played)[3]!);
  expect(tally.map(({ count }) => count)).toEqual([2, 1, 0, 1]);
});
