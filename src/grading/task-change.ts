// Detects work that was made for another version of its task, as happens when a teacher edits a task after handing it out.

import { puzzleRevisionOf } from '../puzzles/puzzle-revision.ts';
import type { Task } from './assignment.ts';
import { revisionOf } from './challenge-revision.ts';
import { gradeStatusOf, type Diagnosis, type PuzzleDiagnosis } from './diagnosis.ts';
import { experimentRevisionOf } from './experiment-work.ts';
import { lessonRevisionOf } from './lesson-revision.ts';
import type { TaskWork } from './work.ts';

/** Returns the task's fingerprint, or null for a built-in task, which only a release can change. */
function customRevisionOf(task: Task): string | null {
  if (task.kind === 'rule') return task.own?.revision ?? null;
  if (!task.isOwn) return null;
  if (task.kind === 'puzzle') return puzzleRevisionOf(task.puzzle);
  if (task.kind === 'experiment') return experimentRevisionOf(task.experiment);
  return task.kind === 'lesson' ? lessonRevisionOf(task.scene) : revisionOf(task.scene);
}

const hasFailingHalf = ({ order, fix, isBroken, isFixed }: PuzzleDiagnosis): boolean =>
  (order !== null && !isBroken) || (fix !== null && !isFixed);

/** Checks for a result that a change to the task could explain. A half of a puzzle that was never solved is not one. */
const mayHaveLostCredit = (mark: Diagnosis): boolean =>
  mark.kind === 'puzzle'
    ? hasFailingHalf(mark)
    : mark.kind === 'other-start' || gradeStatusOf(mark) === 'attempted';

/** Checks whether the task has changed since this work was made, and that may have lowered its grade. */
export function suffersFromChange(task: Task, work: TaskWork, mark: Diagnosis): boolean {
  const madeFor = 'revision' in work ? work.revision : null;
  const current = customRevisionOf(task);
  return Boolean(madeFor && current) && madeFor !== current && mayHaveLostCredit(mark);
}

/**
 * Checks for a sign of a change in puzzle work that has no fingerprint. The page saves only halves that work, so one that
 * fails was made for another version of the puzzle, unless somebody edited the hand-in.
 */
export const suggestsChange = (task: Task, mark: Diagnosis): boolean =>
  task.kind === 'puzzle' &&
  task.isOwn &&
  mark.kind === 'puzzle' &&
  mark.revision === undefined &&
  hasFailingHalf(mark);
