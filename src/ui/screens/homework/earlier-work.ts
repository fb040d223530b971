// Migrates the homework that releases up to 1.1.0 stored. Its keys do not say whose it is in today's terms, so this can
// happen only once a student has opened the assignment.

import { digestOf } from '../../../base/hash.ts';
import { keyOf, type Assignment, type RuleTask, type Task } from '../../../grading/assignment.ts';
import type { ScoreSheet } from '../../../grading/score-sheet.ts';
import { withoutOwner } from '../../state/lesson/owners.ts';
import { moveBookmark } from '../../state/library/bookmarks.ts';
import { exerciseNameOf } from '../../state/library/custom-exercises.ts';
import { storedRules, type RuleWork } from '../../state/library/rule-work.ts';

/** A bookmark was named after the exact spelling of the student's name. It is removed only once its copy is stored. */
export const migrateBookmark = (
  { id }: Assignment,
  task: Task,
  { work }: ScoreSheet,
  name: string,
): void => moveBookmark(`task-${digestOf([id, work.by, keyOf(task)])}`, name);

/**
 * The whole browser had one draft of each rule. It stays in the course, and a student gets a copy only if it is theirs.
 * A tested rule is on its author's worksheet. An untested one goes to whoever was here last. Other students start from
 * `submitted`.
 */
export function migrateUnownedDraft(
  task: RuleTask,
  { work }: ScoreSheet,
  isReturning: boolean,
  submitted: Partial<RuleWork> | null,
): Partial<RuleWork> | null {
  const exercise = exerciseNameOf(task);
  const draft = storedRules.baseOf(exercise);
  if (draft === undefined) return submitted;
  const saved = work.tasks[keyOf(task)];
  const tested = draft.solved ?? draft.tested?.text;
  const isTaken = [...storedRules.use.getState().keys()]
    .filter((name) => name !== exercise && withoutOwner(name) === exercise)
    .some((name) => storedRules.baseOf(name)?.text === draft.text);
  const isTheirs =
    saved?.kind === 'rule'
      ? saved.text === tested
      : tested === undefined && isReturning && !isTaken;
  // An empty record settles that the draft is not this student's, even when they return.
  return isTheirs ? draft : (submitted ?? {});
}
