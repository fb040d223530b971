// Compares a teacher's saved assignments with the revisions of the built-in teaching plans.
// (teaching.md#plans)

import { revisionNumber, type Assignment, type Task } from '../grading/assignment.ts';
import { plannedRevisions } from './schedule.ts';

/** Returns the plan's current revision with the teacher's texts and passing score, or null if there is no newer one. */
export function newerPlan(assignment: Assignment): Assignment | null {
  const { id, title, about, pass } = assignment;
  const current = plannedRevisions(id).slice(revisionNumber(assignment)).at(-1);
  return current === undefined ? null : { ...current, title, about, pass };
}

/** Checks whether Loom's own tests already cover this challenge's seeds, so that the teacher can skip the slow seed check. */
export function hasTestedSeeds({ id }: Assignment, task: Task): boolean {
  if (task.kind !== 'challenge' || task.isOwn) return false;
  const planned = plannedRevisions(id).at(-1)?.tasks ?? [];
  return planned.some(
    (each) => each.kind === 'challenge' && each.id === task.id && each.seed === task.seed,
  );
}

export const isSuperseded = (assignment: Assignment, others: readonly Assignment[]): boolean =>
  others.some(
    (other) => other.id === assignment.id && revisionNumber(other) > revisionNumber(assignment),
  );

/** Lists the assignment's other revisions, for grading their submissions. A teacher's copy overrides the built-in one. */
export function otherRevisions(
  assignment: Assignment,
  stored: readonly Assignment[],
): Assignment[] {
  const known = [
    ...plannedRevisions(assignment.id),
    ...stored.filter(({ id }) => id === assignment.id),
  ];
  const byNumber = new Map(known.map((each) => [revisionNumber(each), each]));
  byNumber.delete(revisionNumber(assignment));
  return [...byNumber.values()];
}
