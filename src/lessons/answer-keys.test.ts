// Tests that answers keep their grade when a lesson's questions change, and that a student who has started can continue.

import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { digestOf } from '../base/hash.ts';
import { readData } from '../scenes/file-format.ts';
import { assignmentFormat, type Library } from '../grading/assignment.ts';
import { scoreIn } from '../grading/gradebook.ts';
import { lessonRevisionOf, withAnswers } from '../grading/lesson-revision.ts';
import { emptySheet, packSheet, unpackSheet, withWork } from '../grading/score-sheet.ts';
import { resultsCsv } from '../grading/tables.ts';
import { writeWork, type LessonWork } from '../grading/work.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { ASSIGNMENT_FORMAT } from '../lab/files/formats.ts';
import { answerKeysOf, KEY_ROWS } from './answer-keys.ts';
import { LIBRARY } from './library.ts';

/** The row count and digest of each release. Append to this list; never change an entry. */
const RELEASED = [
  [50, '4e6e181c'],
  [56, 'b74e9fc8'],
  [57, 'a3d3f787'],
  [60, '1530ada3'],
] as const;

test('the answer key of every released lesson revision is unchanged', () => {
  const digestOfRows = (count: number): string =>
    digestOf(JSON.stringify(KEY_ROWS.slice(0, count))).slice(0, 8);
  for (const [count, digest] of RELEASED)
    expect(
      digestOfRows(count),
      `Stored work is graded by the first ${count} rows of lessons/answer-keys.ts. Restore them, and add yours at the end.`,
    ).toBe(digest);
  expect(
    RELEASED.at(-1)?.[0],
    `Add [${KEY_ROWS.length}, '${digestOfRows(KEY_ROWS.length)}'] to RELEASED in this test.`,
  ).toBe(KEY_ROWS.length);
});

const assigned = (lesson: string, library: Library = LIBRARY) =>
  readData(assignmentFormat(library), {
    format: ASSIGNMENT_FORMAT,
    id: 'a',
    title: 'A',
    tasks: [{ lesson }],
  });

test('every previously assignable lesson is still assignable', () => {
  for (const [lesson] of KEY_ROWS)
    expect(
      assigned(lesson),
      `Stored assignments name ${lesson}. It must keep its id and a question, and cannot become a challenge.`,
    ).toMatchObject({ ok: true, assignment: { tasks: [{ kind: 'lesson' }] } });
});

test('a remaining question keeps its number, which class links refer to', () => {
  for (const [lesson, questions] of KEY_ROWS) {
    const { script } = must(LIBRARY.revisions(lesson).at(-1), lesson);
    const asked = script.filter(({ ask }) => ask !== null).map(({ id }) => id);
    // A link to a question number past the end opens the last question.
    const moved = Object.keys(questions).filter(
      (id, i) => asked.includes(id) && asked[Math.min(i, asked.length - 1)] !== id,
    );
    expect(moved, `In ${lesson}, put new questions after these.`).toEqual([]);
  }
});

const ID = 'txn-two-keys';
const released = must(LIBRARY.revisions(ID).at(-1), ID);
const KEYS = answerKeysOf(ID).slice(0, 1);

/** The lesson with its question `total` replaced by the question `sum`. */
const changed: Scene = {
  ...released,
  script: released.script.map((step) => (step.id === 'total' ? { ...step, id: 'sum' } : step)),
};

const library: Library = { ...LIBRARY, revisions: () => [changed] };
const read = assigned(ID, library);
const assignment = must(read.ok ? read.assignment : null, 'an assignment');

const oldWork = (answers: LessonWork['answers']): LessonWork => ({ kind: 'lesson', answers });
const FINISHED = oldWork({ locked: 'locks', 'commit-point': 'both', total: 'right' });

test.each<[string, LessonWork, RegExp]>([
  ['no revision', FINISHED, /Not solved,2 of 3,,0,,,,/],
  ['an earlier one', { ...FINISHED, revision: lessonRevisionOf(released) }, /2 of 3/],
  ['the current one', { ...FINISHED, revision: lessonRevisionOf(changed) }, /1 of 3,,0,,,,/],
  ['an unknown one', { ...FINISHED, revision: 'ffffffff' }, /1 of 3.*does not have/],
])('work that names %s', async (_, work, row) => {
  const file = writeWork({ assignment: 'a', by: 'Ann', tasks: { [`lesson:${ID}`]: work } });
  expect(resultsCsv(await graded(markerOf(assignment, library), { 'a.json': file }))).toMatch(row);
});

test('an old prediction keeps its credit regardless of the current lesson’s steps', async () => {
  const script = changed.script.map((step) => ({ ...step, do: [], until: null }));
  const still: Library = { ...LIBRARY, revisions: () => [{ ...changed, script }] };
  const again = assigned(ID, still);
  const made = { ...must(again.ok ? again.assignment : null, ID), predictions: 'made' } as const;
  const file = writeWork({ assignment: 'a', by: 'Ann', tasks: { [`lesson:${ID}`]: FINISHED } });
  const { rows } = await graded(markerOf(made, still), { 'a.json': file });
  expect(rows.map(scoreIn)).toEqual([100]);
});

test('new work records its revision, and only its first answers count', () => {
  const begun = withAnswers(null, { locked: 'writes' }, changed, KEYS);
  expect(withAnswers(begun, { locked: 'locks', sum: null }, changed, KEYS)).toEqual({
    kind: 'lesson',
    revision: lessonRevisionOf(changed),
    answers: { locked: 'writes', sum: null },
  });
});

test('work stays on its revision as long as it can be finished there', () => {
  const given = { 'commit-point': 'ann', sum: 'wrong' };
  expect(withAnswers(FINISHED, given, changed, KEYS)).toEqual(FINISHED);
  expect(withAnswers(oldWork({ total: 'right' }), given, changed, KEYS)).toEqual(
    oldWork({ total: 'right', 'commit-point': 'ann' }),
  );
});

test('work that is missing the answer to a removed question upgrades with its next new answer', () => {
  const begun = oldWork({ locked: 'writes' });
  expect(withAnswers(begun, { locked: 'locks' }, changed, KEYS)).toEqual(begun);
  const moved = withAnswers(begun, { locked: 'locks', sum: 'right' }, changed, KEYS);
  expect(moved).toEqual({
    kind: 'lesson',
    revision: lessonRevisionOf(changed),
    answers: { locked: 'writes', sum: 'right' },
  });
  // The new work is accepted even though it scores lower, and its revision survives a round trip through LMS storage.
  const before = withWork(emptySheet(assignment, 'Ann'), 'lesson', begun, [1, 3]);
  const packed = packSheet(withWork(before, 'lesson', moved, [0, 3]), 4096);
  expect(unpackSheet(packed, null)?.work.tasks).toEqual({ lesson: moved });
});
