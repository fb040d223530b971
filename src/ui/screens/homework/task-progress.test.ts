// Tests which task a student gets next, and how progress on tasks and blocks of tasks is described.

import { expect, test } from 'vitest';
import { keyOf } from '../../../grading/assignment.ts';
import { blocksOf } from '../../../grading/blocks.ts';
import { emptySheet, withWork, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { assignmentWith } from '../../../testing/fixtures/class.ts';
import { blockJustDone, freePredictions, taskProgressWords, taskAfter } from './task-progress.ts';

const WORKSHOP = assignmentWith(
  [
    { lesson: 'split-vote' },
    { lesson: 'case-lost-write' },
    { challenge: 'keep-up' },
    { challenge: 'two-leaders', block: 2 },
  ],
  { predictions: 'made' },
);
const BLOCKS = blocksOf(WORKSHOP);

/** Builds a score sheet. The nth argument is the number of goals, out of two, reached in the nth task. */
const sheetWith = (...reached: number[]): ScoreSheet => ({
  ...emptySheet(WORKSHOP, 'Ann'),
  standings: Object.fromEntries(reached.map((goals, i) => [keyOf(WORKSHOP.tasks[i]!), [goals, 2]])),
});

test('the next task is the next unfinished one, and never in another block', () => {
  const after = (number: number, sheet: ScoreSheet) => taskAfter(BLOCKS[0]!, number, sheet)?.id;
  expect(after(1, sheetWith(2))).toBe('case-lost-write');
  expect(after(1, sheetWith(2, 2, 1))).toBe('keep-up');
  expect(after(3, sheetWith(2, 2, 2))).toBeUndefined();
});

test('a block is announced as done until the student starts a later one', () => {
  const done = (...reached: number[]) => blockJustDone(BLOCKS, sheetWith(...reached), null)?.number;
  expect(done()).toBeUndefined();
  expect(done(1, 2, 2)).toBeUndefined();
  expect(done(2, 2, 2)).toBe(1);
  expect(done(2, 2, 2, 1)).toBeUndefined();
  expect(done(2, 2, 2, 2)).toBe(2);
  // A student may also come back to finish an earlier block.
  expect(blockJustDone(BLOCKS, sheetWith(2, 2, 2, 1), WORKSHOP.tasks[0]!)).toBe(BLOCKS[0]);
});

test('only answers that must be right are marked as right or wrong', () => {
  const lesson = WORKSHOP.tasks[0]!;
  const mystery = WORKSHOP.tasks[1]!;
  const wrong = { kind: 'lesson', answers: { question: 'wrong' } } as const;
  const sheet = withWork(sheetWith(2), keyOf(mystery), wrong, [0, 1]);
  expect(taskProgressWords(WORKSHOP, lesson, sheet)).toBe('Done');
  expect(taskProgressWords(WORKSHOP, mystery, sheet)).toBe('0 of 1 right');
  expect(taskProgressWords(WORKSHOP, lesson, sheetWith())).toBe('Not answered yet');
  expect(freePredictions(assignmentWith([{ lesson: 'split-vote' }]), lesson)).toEqual([]);
});
