// Counts how a class did on one puzzle, for the gradebook and for the review.

import { compareBytes } from '../base/bytes.ts';
import type { PuzzleFix } from '../puzzles/puzzle.ts';
import { hasReadableWork, type GradeRow } from './gradebook.ts';
import type { PuzzleTask } from './puzzle-task.ts';
import { fixKey } from './puzzle-work.ts';
import { cellFor } from './tables.ts';
import { bestOn } from './tally.ts';

export interface PuzzleTally {
  readonly task: PuzzleTask;
  /** The number of people who handed in the assignment, with or without work on this puzzle. */
  readonly people: number;
  readonly broke: number;
  readonly fixed: number;
  /** The fixes that work, the most common first. They only rearrange the puzzle's steps, so they hold no typed text. */
  readonly fixes: readonly { readonly fix: PuzzleFix; readonly count: number }[];
}

/** Copied hand-ins do not count, and neither does work on another revision's puzzle with the same id. */
export function puzzleTally(rows: readonly GradeRow[], task: PuzzleTask): PuzzleTally {
  const asked = JSON.stringify(task.puzzle);
  const marks = bestOn(rows, task).flatMap(({ diagnosis }) =>
    diagnosis.kind === 'puzzle' && JSON.stringify(diagnosis.puzzle) === asked ? diagnosis : [],
  );
  const working = marks.flatMap(({ fix, isFixed }) => (isFixed && fix !== null ? fix : []));
  const counted = new Map<string, PuzzleTally['fixes'][number]>();
  for (const fix of working)
    counted.set(fixKey(fix), { fix, count: (counted.get(fixKey(fix))?.count ?? 0) + 1 });
  return {
    task,
    people: rows.filter((row) => hasReadableWork(row) && cellFor(row, task) !== undefined).length,
    broke: marks.filter(({ isBroken }) => isBroken).length,
    fixed: working.length,
    // Ties must not be broken by roster order, because that would reveal whose fix is shown.
    fixes: [...counted.values()].toSorted(
      (a, b) => b.count - a.count || compareBytes(fixKey(a.fix), fixKey(b.fix)),
    ),
  };
}
