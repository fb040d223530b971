// Opens a gradebook cell. It either replays the run or shows a dialog with the work and any reason it is flagged.

import { create } from 'zustand';
import { keyOf, type Task } from '../../../grading/assignment.ts';
import { revisionOf } from '../../../grading/challenge-revision.ts';
import { isRun } from '../../../grading/diagnosis.ts';
import type { GradeEntry } from '../../../grading/entry.ts';
import { continued } from '../../../grading/grade.ts';
import type { GradeCell, SubmissionResult, GradeRow } from '../../../grading/gradebook.ts';
import type { HandIn } from '../../../grading/hand-in.ts';
import { openHandIn } from '../../actions/lesson/scene-player.ts';

/** A task for which the gradebook tallies the class's answers. */
export type TalliedTask = Exclude<Task, { readonly kind: 'challenge' | 'rule' }>;

export const isTallied = (task: Task): task is TalliedTask =>
  task.kind !== 'challenge' && task.kind !== 'rule';

export type GradeDialog =
  | { readonly kind: 'cell'; readonly row: GradeRow; readonly cell: GradeCell }
  | { readonly kind: 'row'; readonly row: GradeRow }
  | { readonly kind: 'class'; readonly task: TalliedTask }
  | { readonly kind: 'platform' }
  | { readonly kind: 'roster' };

export const useGradeDialog = create<{ readonly opened: GradeDialog | null }>()(() => ({
  opened: null,
}));

export const showDialog = (opened: GradeDialog | null): void => useGradeDialog.setState({ opened });

export const canReplay = ({ best }: GradeCell): boolean => isRun(best?.diagnosis);

function handInOf({ work, by }: GradeEntry, task: Task): HandIn | null {
  const run = work?.tasks[keyOf(task)];
  if (run?.kind !== 'challenge') return null;
  const { revision, hints, moment } = run;
  return { challenge: task.id, revision, by, hints, moment };
}

export function replayCell({ task, best }: GradeCell): void {
  const handIn = best && handInOf(best.entry, task);
  if (handIn === null || !isRun(best?.diagnosis)) return;
  // Recompute the scene's revision, because this copy of the scene uses the student's own seed.
  const { scene, isContinued } = best.diagnosis;
  const moment = isContinued ? continued(handIn.moment) : handIn.moment;
  showDialog(null);
  openHandIn(scene, { ...handIn, moment, revision: revisionOf(scene) });
}

/** Opens the run for a row in the table of individual challenges. */
export function replayListed({ entry, task, row }: SubmissionResult): void {
  if (task?.kind !== 'challenge') return;
  const handIn = handInOf(entry, task);
  if (handIn !== null) openHandIn(task.scene, { ...handIn, by: handIn.by || row.name });
}

export const openCell = (row: GradeRow, cell: GradeCell): void =>
  canReplay(cell) && cell.reviewItem === null
    ? replayCell(cell)
    : showDialog({ kind: 'cell', row, cell });
