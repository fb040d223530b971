// Tests grading of the “Transactions in 90 minutes” plan, whose puzzles are graded by running the answers.

import { beforeAll, expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { keyOf, type PuzzleTask } from '../grading/assignment.ts';
import { scoreIn } from '../grading/gradebook.ts';
import { emptySheet } from '../grading/score-sheet.ts';
import { workData, writeWork, type StudentWork } from '../grading/work.ts';
import { interleavingOf } from '../schedules/notation/orders.ts';
import { unchangedFix } from '../puzzles/fixes.ts';
import { Players } from '../testing/fixtures/class.ts';
import { graded, markerOf } from '../testing/fixtures/graded.ts';
import { meetingNamed } from './plans.ts';
import { assignmentOf } from './schedule.ts';

const PLAN = assignmentOf(must(meetingNamed('transactions-90'), 'the plan'));
const PUZZLES = PLAN.tasks.filter((task) => task.kind === 'puzzle');
const grader = markerOf(PLAN);

let solved: StudentWork['tasks'];

beforeAll(async () => {
  // The first student gets the first six tasks right.
  solved = (await new Players(PLAN).workOf('Ann', 0)).work.tasks;
}, 300_000);

async function scoreOf(tasks: object): Promise<number | undefined> {
  const file = JSON.stringify({ ...workData(emptySheet(PLAN, 'Ann').work), tasks });
  return (await graded(grader, { 'ann.json': file })).rows.map(scoreIn)[0];
}

/** Returns work that has only these answers to the puzzles. */
const puzzleWork = (answer: (task: PuzzleTask) => object | undefined): object =>
  Object.fromEntries(PUZZLES.map((task) => [keyOf(task), { kind: 'puzzle', ...answer(task) }]));

test('a complete submission earns full credit, and its puzzles earn 12 of the 16 points', async () => {
  const file = writeWork({ ...emptySheet(PLAN, 'Ann').work, tasks: solved });
  expect((await graded(grader, { 'ann.json': file })).rows.map(scoreIn)).toEqual([100]);
  expect(await scoreOf(puzzleWork((task) => solved[keyOf(task)]))).toBe(75);
});

test.each<[string, Parameters<typeof puzzleWork>[0]]>([
  ['only claim success', () => ({ order: null, fix: null, isBroken: true, isFixed: true })],
  [
    'run one transaction after the other, and change nothing',
    ({ puzzle }) => ({ order: interleavingOf(puzzle.schedule), fix: unchangedFix(puzzle) }),
  ],
  [
    'leave out a step of the order, and delete the second program',
    (task) => {
      const work = solved[keyOf(task)];
      const fix = unchangedFix(task.puzzle);
      const order = work?.kind === 'puzzle' ? work.order?.slice(0, -1) : null;
      return { order, fix: { ...fix, programs: fix.programs.with(1, []) } };
    },
  ],
])('puzzle answers that %s earn nothing', async (_, answer) => {
  expect(await scoreOf(puzzleWork(answer))).toBe(0);
});
