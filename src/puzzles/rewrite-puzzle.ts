// Writes a changed puzzle into the text of its file, so that its author's comments stay.

import { equalPlain } from '../base/plain.ts';
import { withChanges } from '../scenes/edit-yaml.ts';
import type { Puzzle } from './puzzle.ts';
import { readText } from '../scenes/format-text.ts';
import { PUZZLE_FILE, puzzleData, writePuzzleText } from './read-puzzle.ts';

/** If editing the text in place would not give this puzzle, as can happen with YAML aliases, the text is written from scratch. */
export function rewritePuzzleText(text: string, puzzle: Puzzle): string {
  const before = readText(PUZZLE_FILE, text);
  const wanted = puzzleData(puzzle);
  const edited = (before.ok ? withChanges(text, puzzleData(before.puzzle), wanted) : null) ?? '';
  const after = readText(PUZZLE_FILE, edited);
  const isRight = after.ok && equalPlain(puzzleData(after.puzzle), wanted);
  return isRight ? edited : writePuzzleText(puzzle);
}
