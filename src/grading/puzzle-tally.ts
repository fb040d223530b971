// Summarizes a class's results on one transaction-ordering puzzle, for the gradebook and the in-class review.

import { compareBytes } from '../base/bytes.ts';
import type { PuzzleFix } from '../puzzles/puzzle.ts';
import { hasReadableWork, type GradeRow } from './gradebook.ts';
import type { PuzzleTask } from './assignment.ts';
import { fixKey } from './puzzle-work.ts';
import { cellFor } from './tables.ts';
import { bestOn } from './tally.ts';

export interface PuzzleTally {
  readonly task: PuzzleTask;
  /** The number of people who handed in the assignment, with or without work on this puzzle. */
  readonly people: number;
  /** How many people found an order that breaks the puzzle. `fixed` counts those whose fix works. */
  readonly broke: number;
  readonly fixed: number;
  /** The working fixes, most common first. They contain only the puzzle's own steps, never text that a student typed. */
  readonly fixes: readonly { readonly fix: PuzzleFix; readonly count: number }[];
}

/** Counts the class's results on a puzzle, ignoring copied submissions and other versions of the puzzle with the same ID. */
export function puzzleTally(rows: readonly GradeRow[], task: PuzzleTask): PuzzleTally {
  const puzzleKey = JSON.stringify(task.puzzle);
  const diagnoses = bestOn(rows, task).flatMap(({ diagnosis }) =>
    diagnosis.kind === 'puzzle' && JSON.stringify(diagnosis.puzzle) === puzzleKey ? diagnosis : [],
  );
  const working = diagnoses.flatMap(({ fix, isFixed }) => (isFixed && fix !== null ? fix : []));
  const counted = new Map<string, PuzzleTally['fixes'][number]>();
  for (const fix of working)
    counted.set(fixKey(fix), { fix, count: (counted.get(fixKey(fix))?.count ?? 0) + 1 });
  return {
    task,
    people: rows.filter((row) => hasReadableWork(row) && cellFor(row, task) !== undefined).length,
    broke: diagnoses.filter(({ isBroken }) => isBroken).length,
    fixed: working.length,
    // Ties must not be broken by roster order, because that would reveal whose fix is shown.
    fixes: [...counted.values()].toSorted(
      (a, b) => b.count - a.count || compareBytes(fixKey(a.fix), fixKey(b.fix)),
    ),
  };
}
