// Defines a student's stored progress on a puzzle. Data that no longer fits the puzzle is ignored.

import * as v from 'valibot';
import { isAllowed, unchangedFix } from './fixes.ts';
import {
  NO_ANSWER,
  PuzzleAnswerSchema,
  PuzzleFixSchema,
  type Puzzle,
  type PuzzleAnswer,
} from './puzzle.ts';
import { puzzleRevisionOf } from './puzzle-revision.ts';

const AttemptSchema = v.object({
  half: v.picklist(['break', 'fix']),
  /** The order of steps that the student has chosen so far while trying to break the puzzle, as transaction indexes. */
  given: v.pipe(v.string(), v.regex(/^[0-3]{0,50}$/)),
  fix: PuzzleFixSchema,
  /** The number of hints revealed for breaking the puzzle and for fixing it. */
  hints: v.object({ break: v.number(), fix: v.number() }),
});

export type PuzzleAttempt = Readonly<v.InferOutput<typeof AttemptSchema>>;

/** Returns the storage key for progress. It changes with the steps, goals or allowed changes, but not the wording. */
export const puzzleStorageName = (puzzle: Puzzle): string =>
  `${puzzle.id}-${puzzleRevisionOf(puzzle)}`;

export const storedAnswer = (data: unknown): PuzzleAnswer =>
  v.parse(v.fallback(PuzzleAnswerSchema, NO_ANSWER), data);

/** Restores the saved attempt if it still fits the puzzle. Otherwise starts at the first unsolved half. */
export function resumeAttempt(
  puzzle: Puzzle,
  { order, fix }: PuzzleAnswer,
  data: unknown,
): PuzzleAttempt {
  const stored = v.safeParse(AttemptSchema, data);
  const fits = stored.success && isAllowed(puzzle, stored.output.fix);
  if (fits && (order !== null || stored.output.half === 'break')) return stored.output;
  return {
    half: order === null ? 'break' : 'fix',
    given: '',
    fix: fix !== null && isAllowed(puzzle, fix) ? fix : unchangedFix(puzzle),
    hints: { break: 0, fix: 0 },
  };
}
