// Parses the built-in puzzles in the same way as a teacher's puzzle file.

import { assert } from '../base/assert.ts';
import type { LocalizedText } from '../language/authored.ts';
import { PUZZLE_FORMAT } from '../lab/files/formats.ts';
import { PUZZLE_FILES } from './built-in-files.ts';
import { type Puzzle } from './puzzle.ts';
import { PUZZLE_FILE } from './read-puzzle.ts';
import { readData } from '../scenes/file-format.ts';

/** Pins the engine version, so that a newer engine cannot change the grade of a student's submission. */
const EDITION = 6;

/** Sorted from easiest to hardest. */
export const PUZZLES: readonly Puzzle[] = PUZZLE_FILES.map((file) => {
  const read = readData(PUZZLE_FILE, { format: PUZZLE_FORMAT, edition: EDITION, ...file });
  assert(read.ok, 'a built-in puzzle can be read');
  return read.puzzle;
});

export const puzzleNamed = (id: string): Puzzle | undefined =>
  PUZZLES.find((puzzle) => puzzle.id === id);

/** Returns all of a puzzle's user-visible text, as its author wrote it. */
export function textsOfPuzzle(puzzle: Puzzle): LocalizedText[] {
  const { title, story, roles, harm, hints, afterword } = puzzle;
  const texts = [title, story, ...roles, harm, ...hints.break, ...hints.fix, afterword];
  return texts.filter((text) => text !== null);
}
