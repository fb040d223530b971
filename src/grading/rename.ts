// Moves a student's work to a corrected name, except for work that would not count under the new name.

import { keyOf, type Assignment, type Task } from './assignment.ts';
import { nameKey } from './names.ts';
import type { ScoreSheet } from './score-sheet.ts';

export interface Renaming {
  readonly renamed: ScoreSheet;
  /** The work that stays under the old name, or null if there is none. */
  readonly left: ScoreSheet | null;
  /** Tasks that cannot be moved, because their runs use a seed derived from the old name. */
  readonly seeded: readonly Task[];
  /** Tasks that cannot be moved, because the new name already has work on them and only first answers count. */
  readonly taken: readonly Task[];
}

/** Moves work between the score sheets of two names. `to` is the sheet already stored under the new name. */
export function renaming({ tasks }: Assignment, from: ScoreSheet, to: ScoreSheet): Renaming {
  if (nameKey(from.work.by) === nameKey(to.work.by)) {
    const renamed = { ...from, work: { ...from.work, by: to.work.by } };
    return { renamed, left: null, seeded: [], taken: [] };
  }
  const begun = tasks.filter((task) => keyOf(task) in from.work.tasks);
  const seeded = begun.filter((task) => task.kind === 'challenge' && task.seed === 'name');
  const taken = begun.filter((task) => !seeded.includes(task) && keyOf(task) in to.work.tasks);
  const moving = begun.filter((task) => !seeded.includes(task) && !taken.includes(task)).map(keyOf);
  const moved = filterSheet(from, (key) => moving.includes(key));
  // Also leave behind work on tasks that the teacher has removed, in case they are restored.
  const left = filterSheet(from, (key) => !moving.includes(key));
  return {
    renamed: {
      ...to,
      work: { ...to.work, tasks: { ...to.work.tasks, ...moved.work.tasks } },
      standings: { ...to.standings, ...moved.standings },
    },
    left: Object.keys(left.work.tasks).length === 0 ? null : left,
    seeded,
    taken,
  };
}

export function filterSheet(
  { work, standings, ...rest }: ScoreSheet,
  keeps: (key: string) => boolean,
): ScoreSheet {
  const only = <T>(all: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(all).filter(([key]) => keeps(key)));
  return { ...rest, work: { ...work, tasks: only(work.tasks) }, standings: only(standings) };
}
