// A puzzle as a task of an assignment, with the copy of it that students get.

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
  /** A teacher's own puzzle travels with the assignment. A built-in one is only named. */
  readonly isOwn: boolean;
}

export const puzzleTask = (puzzle: Puzzle, isOwn: boolean): PuzzleTask => ({
  kind: 'puzzle',
  id: puzzle.id,
  puzzle,
  isOwn,
});

/** `given` is the text of a file, or what was read from one. */
export function readOwnPuzzle(given: unknown): Read<{ readonly task: PuzzleTask }> {
  const read = typeof given === 'string' ? unlessCut(readPuzzleText(given)) : readPuzzle(given);
  return read.ok ? { ok: true, task: puzzleTask(read.puzzle, true) } : read;
}

/** A puzzle's file has no solution, but its afterword explains one. */
export const puzzleForStudents = (task: PuzzleTask): PuzzleTask => ({
  ...task,
  puzzle: { ...task.puzzle, afterword: null },
});
