// Stores teachers' custom puzzles, made here or opened from a file.

import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { PUZZLE_FILE } from '../../../puzzles/read-puzzle.ts';
import { readText } from '../../../scenes/format-text.ts';
import { rewritePuzzleText } from '../../../puzzles/rewrite-puzzle.ts';
import { storedFiles } from './stored-files.ts';

export const storedPuzzles = storedFiles<{ readonly puzzle: Puzzle }>('puzzle', {
  read: (text) => readText(PUZZLE_FILE, text),
  nameOf: ({ puzzle }) => puzzle.id,
  titleOf: ({ puzzle }) => puzzleTitle(puzzle),
  renamed: ({ text, puzzle }, id) => rewritePuzzleText(text, { ...puzzle, id }),
  notStoredWords: (reason) => t('This puzzle is not stored. {reason}', { reason }),
  removedWords: (title) => t('Removed the puzzle “{title}”', { title }),
});
