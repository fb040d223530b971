// Tests puzzles as homework: what a teacher may assign, what students can see, and how their interleaving and their fix
// are graded.

import { expect, test, vi } from 'vitest';
import { assignmentFragment, readAssignmentBody } from '../grading/assignment-link.ts';
import { readText } from '../scenes/format-text.ts';
import { writeAssignmentText } from '../grading/assignment-text.ts';
import { assignmentFormat, type AssignmentRead, type PuzzleTask } from '../grading/assignment.ts';
import { readTable } from '../grading/files/table.ts';
import { judgesOf } from '../grading/task-judges.ts';
import { WorkGrader } from '../grading/work-grader.ts';
import { reviewOf } from '../grading/review.ts';
import { emptySheet, packSheet, scoreOf, unpackSheet, withWork } from '../grading/score-sheet.ts';
import { gradebookCsv, resultsCsv } from '../grading/tables.ts';
import { workData } from '../grading/work.ts';
import { assignmentWith } from '../testing/fixtures/class.ts';
import { graded } from '../testing/fixtures/graded.ts';
import {
  BREAKING_ORDER,
  LOCKING_FIX,
  CUSTOM_PUZZLE,
  SERIAL_ORDER,
} from '../testing/fixtures/custom-puzzle.ts';
import { LIBRARY } from './library.ts';

const week = assignmentWith([{ puzzle: CUSTOM_PUZZLE }]);
const KEY = 'puzzle:likes';

/** Parses an assignment with this one puzzle. `mine` is the content of a neighboring file, `mine.yaml`. */
function parseWith(puzzle: string, mine = JSON.stringify(CUSTOM_PUZZLE)): AssignmentRead {
  const text = `format: loom-assignment/1\nid: week-1\ntitle: Week 1\ntasks:\n  - puzzle: ${puzzle}`;
  return readText(
    assignmentFormat(LIBRARY, (name) => (name === 'mine.yaml' ? mine : null)),
    text,
  );
}

function taskIn(read: AssignmentRead): PuzzleTask {
  if (!read.ok) throw new Error(read.reason);
  return read.assignment.tasks[0] as PuzzleTask;
}

const reasonOf = (read: AssignmentRead): string => (read.ok ? '' : read.reason);

// Use one grader for the whole class, so that results are cached across students as in the gradebook.
const judge = vi.fn(judgesOf('').puzzle);
const grader = new WorkGrader(week, LIBRARY, { ...judgesOf(''), puzzle: judge });

/** Grades a class in which each student submits the given fields as their puzzle answer. */
function gradeClass(works: Readonly<Record<string, object>>): ReturnType<typeof graded> {
  const files = Object.entries(works).map(([by, work]) => {
    const tasks = { [KEY]: { kind: 'puzzle', ...work } };
    return [`${by}.json`, JSON.stringify({ ...workData(emptySheet(week, by).work), tasks })];
  });
  return graded(grader, Object.fromEntries(files));
}

test('a puzzle can be built in, in a file or inline, and errors report their position', () => {
  expect(taskIn(parseWith('Last-Seat'))).toMatchObject({ id: 'last-seat', isOwn: false });
  expect(taskIn(parseWith('mine.yaml'))).toEqual(week.tasks[0]);
  expect(taskIn(readText(assignmentFormat(LIBRARY), writeAssignmentText(week)))).toEqual(
    week.tasks[0],
  );
  expect(reasonOf(parseWith('last-sat'))).toMatch(/no built-in puzzle or file last-sat.*last-seat/);
  expect(reasonOf(parseWith('mine.yaml', JSON.stringify({ ...CUSTOM_PUZZLE, mode: 'x' })))).toMatch(
    /mine\.yaml: .*mode.*must be one of/,
  );
  expect(reasonOf(parseWith('last-seat\n    answers: shown'))).toContain('Remove `answers`');
});

test('the students’ copy omits only the afterword, which explains the fix', () => {
  const sent = taskIn(readAssignmentBody(assignmentFragment(week).slice(3), LIBRARY));
  expect(sent.puzzle).toEqual({ ...taskIn(parseWith('mine.yaml')).puzzle, afterword: null });
});

test('a score sheet gives half credit for each part, including through an LMS', () => {
  const work = { kind: 'puzzle', order: BREAKING_ORDER, fix: null } as const;
  const half = withWork(emptySheet(week, 'Bo'), KEY, work, [1, 2]);
  const whole = withWork(half, KEY, { ...work, fix: LOCKING_FIX }, [2, 2]);
  expect([half, whole].map((sheet) => scoreOf(week, sheet))).toEqual([50, 100]);
  expect(unpackSheet(packSheet(whole, 4096), null)).toEqual(whole);
});

test('each part earns half credit, and the tables show the order and the fix', async () => {
  const book = await gradeClass({
    Ann: { order: BREAKING_ORDER, fix: LOCKING_FIX },
    Bo: { order: BREAKING_ORDER, fix: null },
    Cy: { order: SERIAL_ORDER, fix: { ...LOCKING_FIX, mode: 'optimistic', locked: [] } },
  });
  const rows = readTable(gradebookCsv(book)).map(({ cells }) => [2, 4, 7, 8].map((i) => cells[i]));
  const order = 'r1(likes) r2(likes) w1(likes=likes+1) c1 w2(likes=likes+1) c2';
  expect(rows).toEqual([
    ['score (%)', 'Two likes', 'Two likes (order)', 'Two likes (fix)'],
    ['100', 'Solved: both halves', order, expect.stringMatching(/^T1 locks likes.*T2 locks/)],
    ['50', 'Not solved: only broke it', order, ''],
    ['0', 'Not solved: neither half', expect.any(String), expect.stringMatching(/optimistic/i)],
  ]);
  expect(readTable(resultsCsv(book))[3]?.cells.join()).toBe(
    'Cy,Not solved,0 of 2,,0,,,The order does not break the puzzle. The fix does not work.,Cy.json,puzzle:likes',
  );
});

const scoreFor = async (work: object): Promise<string | undefined> =>
  readTable(gradebookCsv(await gradeClass({ Ann: work })))[1]?.cells[2];

test.each([SERIAL_ORDER, '01001', '010012', '=1+1', '0'.repeat(5000), 10011, undefined])(
  'forged order %# earns nothing and does not affect the fix’s credit',
  async (order) => {
    expect(await scoreFor({ order, fix: LOCKING_FIX, isBroken: true })).toBe('50');
  },
);

test.each([
  ['locks too little', { ...LOCKING_FIX, locked: ['1.0'] }],
  ['has a forbidden mode', { ...LOCKING_FIX, mode: 'lock-reads' }],
  ['has an unknown mode', { ...LOCKING_FIX, mode: 'serializable' }],
  ['locks a write', { ...LOCKING_FIX, locked: ['1.0', '2.0', '2.1'] }],
  ['deletes a write', { ...LOCKING_FIX, programs: LOCKING_FIX.programs.with(1, [0, 2]) }],
  ['deletes a transaction', { ...LOCKING_FIX, programs: [[0, 1, 2]] }],
  ['is only a claim', true],
])('a fix that %s earns nothing and does not affect the order’s credit', async (_, fix) => {
  expect(await scoreFor({ order: BREAKING_ORDER, fix, isFixed: true })).toBe('50');
});

test('identical answers in a class are judged once, and the review counts them anonymously', async () => {
  const fixes = [
    { ...LOCKING_FIX, mode: 'read-committed' },
    LOCKING_FIX,
    { ...LOCKING_FIX, locked: ['2.0', '1.0'] },
    { ...LOCKING_FIX, locked: ['Zoe'] },
  ];
  const works = Array.from({ length: 100 }, (_, i) => [
    `Student ${i}`,
    { order: i < 90 ? BREAKING_ORDER : 'Zoe', fix: fixes[i % 4] },
  ]);
  judge.mockClear();
  const review = reviewOf(await gradeClass(Object.fromEntries(works)), new Map());
  expect(judge.mock.calls.length).toBeLessThanOrEqual(5);
  expect(review.puzzles).toMatchObject([{ people: 100, broke: 90, fixed: 75 }]);
  expect(review.puzzles[0]?.fixes.map(({ fix, count }) => [fix.mode, count])).toEqual([
    ['pessimistic', 50],
    ['read-committed', 25],
  ]);
  expect(JSON.stringify(review)).not.toMatch(/Zoe|Student/);
});
