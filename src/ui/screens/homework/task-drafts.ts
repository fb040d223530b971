// Looks after what a student has in a task besides the worksheet: a rule's draft, a lesson's bookmark, and the hints that
// they opened. All of it is stored under the student's own name for the task.

import { keyOf, type Assignment, type RuleTask, type Task } from '../../../grading/assignment.ts';
import { ruleSubmission } from '../../../grading/custom-rule.ts';
import { isSolved, type ScoreSheet } from '../../../grading/score-sheet.ts';
import { moveBookmark } from '../../state/library/bookmarks.ts';
import { exerciseNameOf } from '../../state/library/custom-exercises.ts';
import { ownedName } from '../../state/lesson/owners.ts';
import { hintsOf, noteHints, useProgress } from '../../state/library/progress.ts';
import { moveWork, storedRules, type RuleWork } from '../../state/library/rule-work.ts';
import { migrateBookmark, migrateUnownedDraft } from './earlier-work.ts';

export const bookmarkNameOf = (owner: string, task: Task): string => ownedName(owner, task.id);

/** Moves a student's drafts to their corrected name. The new name keeps any that it already has. */
export function moveDrafts(tasks: readonly Task[], from: string, to: string): void {
  for (const task of tasks) {
    if (task.kind === 'lesson') moveBookmark(bookmarkNameOf(from, task), bookmarkNameOf(to, task));
    if (task.kind === 'challenge')
      noteHints(ownedName(to, task.id), hintsOf(useProgress.getState(), ownedName(from, task.id)));
    if (task.kind === 'rule')
      moveWork(ownedName(from, exerciseNameOf(task)), ownedName(to, exerciseNameOf(task)));
  }
}

/**
 * Gives a student what they did before their drafts were stored here: in an earlier release, or on another computer.
 * `isReturning` says that they were the last to have this assignment open.
 */
export function restoreDrafts(
  assignment: Assignment,
  sheet: ScoreSheet,
  owner: string,
  isReturning: boolean,
): void {
  for (const task of assignment.tasks) {
    const saved = sheet.work.tasks[keyOf(task)];
    if (saved?.kind === 'challenge') noteHints(ownedName(owner, task.id), saved.hints ?? 0);
    if (task.kind === 'lesson')
      migrateBookmark(assignment, task, sheet, bookmarkNameOf(owner, task));
    if (task.kind !== 'rule') continue;
    const name = ownedName(owner, exerciseNameOf(task));
    if (storedRules.get(name) !== undefined) continue;
    const draft = migrateUnownedDraft(task, sheet, isReturning, submittedRule(task, sheet));
    if (draft !== null) storedRules.setBase(name, draft);
  }
}

/** The rule on the student's worksheet, which is only a draft if the teacher may have changed the exercise since. */
function submittedRule(task: RuleTask, { work, standings }: ScoreSheet): Partial<RuleWork> | null {
  const saved = work.tasks[keyOf(task)];
  if (saved?.kind !== 'rule') return null;
  const { text, tries, revision } = saved;
  if (revision !== ruleSubmission(task, text, tries).revision) return { text };
  return { text, tries, solved: isSolved(standings[keyOf(task)]) ? text : null };
}
