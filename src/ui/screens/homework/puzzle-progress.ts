// Saves the solved halves of a puzzle (breaking it and fixing it) to the worksheet, and rechecks stored ones, because the
// teacher may have changed the puzzle.

import { startJudges } from '../../../browser/page/judge-pool.ts';
import { keyOf, type PuzzleTask } from '../../../grading/assignment.ts';
import { HALVES, puzzleWork } from '../../../grading/puzzle-work.ts';
import type { TaskProgress } from '../../../grading/score-sheet.ts';
import type { PuzzleWork, TaskWork } from '../../../grading/work.ts';
import type { PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import { saveWork, useHomework } from './homework-store.ts';

/** Caches which halves each saved answer really solves. */
const solvedHalves = new WeakMap<PuzzleWork, Promise<PuzzleAnswer | null>>();

const progressOf = ({ order, fix }: PuzzleAnswer): TaskProgress => [
  Number(order !== null) + Number(fix !== null),
  HALVES,
];

const workOn = (task: PuzzleTask): TaskWork | undefined =>
  useHomework.getState().sheet?.work.tasks[keyOf(task)];

/** Saves an answer without rechecking it, because the puzzle screen has already run and verified it. */
export function savePuzzleAnswer(task: PuzzleTask, answer: PuzzleAnswer): void {
  const work = puzzleWork(task.puzzle, answer);
  solvedHalves.set(work, Promise.resolve(work));
  saveWork(task, work, progressOf(work));
}

/**
 * Corrects the progress on a custom puzzle, and returns the halves that are still solved. The work is preserved in case
 * the teacher reverts the change. Returns null if there is nothing to check or the check fails.
 */
export function recheckPuzzle(task: PuzzleTask): Promise<PuzzleAnswer | null> {
  const work = workOn(task);
  if (work?.kind !== 'puzzle' || !task.isOwn) return Promise.resolve(null);
  const checking = solvedHalves.get(work) ?? judgeAgain(task, work).catch(() => null);
  solvedHalves.set(work, checking);
  return checking;
}

async function judgeAgain(task: PuzzleTask, work: PuzzleWork): Promise<PuzzleAnswer> {
  const { judges, end } = startJudges();
  const { isBroken, isFixed } = await judges.puzzle(task.puzzle, work).finally(end);
  const solved = { order: isBroken ? work.order : null, fix: isFixed ? work.fix : null };
  const progress = progressOf(solved);
  const [before] = useHomework.getState().sheet?.standings[keyOf(task)] ?? [];
  if (workOn(task) === work && progress[0] !== before) saveWork(task, work, progress);
  return solved;
}
