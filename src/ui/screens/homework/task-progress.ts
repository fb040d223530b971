// Computes a student's progress on each task and block of an assignment, and which task comes next.

import {
  isOnlyPlayed,
  keyOf,
  questionCount,
  type Assignment,
  type Task,
} from '../../../grading/assignment.ts';
import type { TaskBlock } from '../../../grading/blocks.ts';
import { responseIn } from '../../../grading/experiment-work.ts';
import { isPrediction } from '../../../grading/lesson-credit.ts';
import { isSolved, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { t } from '../../../language/translate.ts';

/** Returns the ids of the steps at which a wrong answer costs nothing. */
export function freePredictions({ predictions }: Assignment, task: Task): string[] {
  if (predictions !== 'made' || task.kind !== 'lesson') return [];
  return task.scene.script
    .filter(({ id, ask }) => ask !== null && isPrediction(task, id))
    .map(({ id }) => id);
}

export const isAllFree = (assignment: Assignment, task: Task): boolean =>
  task.kind === 'lesson' &&
  !isOnlyPlayed(task) &&
  freePredictions(assignment, task).length === questionCount(task.scene);

function answeredIn(task: Task, sheet: ScoreSheet): number {
  const work = sheet.work.tasks[keyOf(task)];
  if (task.kind === 'experiment') return Number(responseIn(task.experiment, work).answer !== null);
  return work?.kind === 'lesson' ? Object.keys(work.answers).length : 0;
}

const isAnswered = (task: Task, sheet: ScoreSheet): boolean =>
  answeredIn(task, sheet) === sheet.standings[keyOf(task)]?.[1];

/** Checks whether a task is solved or fully answered. Wrong answers count as done too, because they cannot be changed. */
export const isDone = (task: Task, sheet: ScoreSheet): boolean =>
  isSolved(sheet.standings[keyOf(task)]) || isAnswered(task, sheet);

export function taskStateOf(
  task: Task,
  sheet: ScoreSheet | null,
): 'missing' | 'attempted' | 'solved' {
  const progress = sheet?.standings[keyOf(task)];
  if (progress === undefined) return 'missing';
  return isSolved(progress) ? 'solved' : 'attempted';
}

export function taskProgressWords(
  assignment: Assignment,
  task: Task,
  sheet: ScoreSheet | null,
): string {
  const progress = sheet?.standings[keyOf(task)];
  if (isOnlyPlayed(task))
    return isSolved(progress) ? t('Done (context: a task)') : t('Not played to the end yet');
  // Avoid “Not started” for a lesson, because the student may have read it without answering anything.
  if (sheet === null || progress === undefined)
    return task.kind === 'lesson' ? t('Not answered yet') : t('Not started');
  const [reached, total] = progress;
  if (freePredictions(assignment, task).length > 0 && isDone(task, sheet))
    return isSolved(progress)
      ? t('Done (context: a task)')
      : t('Credit for {reached} of {total}', { reached, total });
  if (task.kind === 'lesson')
    return task.answers === 'shown' && isAnswered(task, sheet)
      ? t('{reached} of {total} right', { reached, total })
      : t('{answered} of {total} answered', { answered: answeredIn(task, sheet), total });
  if (task.kind === 'experiment' && keyOf(task) in sheet.work.tasks) {
    if (!isAnswered(task, sheet)) return t('Not answered yet');
    if (task.experiment.ask.answer === null) return t('Answered (context: a question)');
    return isSolved(progress) ? t('Right answer') : t('Wrong answer');
  }
  if (isSolved(progress))
    return keyOf(task) in sheet.work.tasks ? t('Solved') : t('Solved in another browser');
  if (task.kind === 'puzzle' && reached > 0) return t('Half solved');
  return task.kind === 'rule' || task.kind === 'puzzle'
    ? t('Not solved yet')
    : t('{reached} of {count, plural, one {# goal} other {# goals}}', {
        reached,
        count: total - 1,
      });
}

export const isBlockDone = ({ tasks }: TaskBlock, sheet: ScoreSheet): boolean =>
  tasks.every(({ task }) => isDone(task, sheet));

/** The next unfinished task in this block. It never looks further, because the class regroups between blocks. */
export const taskAfter = (
  { tasks }: TaskBlock,
  number: number,
  sheet: ScoreSheet,
): Task | undefined =>
  tasks.find((each) => each.number > number && !isDone(each.task, sheet))?.task;

/** Returns the current block if it is done: the one with the last opened task, or else the last one with any progress. */
export function blockJustDone(
  blocks: readonly TaskBlock[],
  sheet: ScoreSheet,
  lastOpened: Task | null,
): TaskBlock | null {
  const latest =
    blocks.find(({ tasks }) => tasks.some(({ task }) => task === lastOpened)) ??
    blocks.findLast(({ tasks }) => tasks.some(({ task }) => keyOf(task) in sheet.standings));
  return latest !== undefined && isBlockDone(latest, sheet) ? latest : null;
}
