// Reads a puzzle as an assignment task, and creates the students' copy of it.

import type { Read } from '../lab/recording/recording-format.ts';
import { unlessCut } from '../scenes/yaml-text.ts';
import type { Puzzle } from '../puzzles/puzzle.ts';
import { readPuzzle, readPuzzleText } from '../puzzles/read-puzzle.ts';

export interface PuzzleTask {
  readonly kind: 'puzzle';
  readonly id: string;
  readonly points?: number;
  readonly block?: number;
  readonly puzzle: Puzzle;
  /** Whether the puzzle is custom. A custom puzzle is embedded in the assignment, and a built-in one is referenced by id. */
  readonly isOwn: boolean;
}

export const puzzleTask = (puzzle: Puzzle, isOwn: boolean): PuzzleTask => ({
  kind: 'puzzle',
  id: puzzle.id,
  puzzle,
  isOwn,
});

/** Parses a teacher's own puzzle from a file's text or its parsed contents. */
export function readCustomPuzzle(given: unknown): Read<{ readonly task: PuzzleTask }> {
  const read = typeof given === 'string' ? unlessCut(readPuzzleText(given)) : readPuzzle(given);
  return read.ok ? { ok: true, task: puzzleTask(read.puzzle, true) } : read;
}

/** Returns the students' copy of a puzzle, without the afterword, which would give away the solution. */
export const puzzleForStudents = (task: PuzzleTask): PuzzleTask => ({
  ...task,
  puzzle: { ...task.puzzle, afterword: null },
});
