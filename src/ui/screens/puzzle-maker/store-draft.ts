// Stores the puzzle in the maker's form, without replacing any other.

import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { writePuzzleText } from '../../../puzzles/read-puzzle.ts';
import { rewritePuzzleText } from '../../../puzzles/rewrite-puzzle.ts';
import { storedPuzzles } from '../../state/library/custom-puzzles.ts';
import type { WithText } from '../../state/library/stored-files.ts';

export type PuzzleFile = WithText<{ readonly puzzle: Puzzle }>;

/** The texts that the maker has stored in this tab. Another try with the same title and schedule replaces its text. */
const made = new Set<string>();

const hasSamePrograms = (one: Puzzle, other: Puzzle): boolean =>
  one.mode === other.mode && printSchedule(one.schedule) === printSchedule(other.schedule);

/** Stores a new puzzle. If its id belongs to another puzzle, it gets the first free one of `id-2`, `id-3`, … */
export function storeNewPuzzle(wanted: Puzzle): PuzzleFile {
  for (let number = 1; ; number++) {
    const id = number === 1 ? wanted.id : `${wanted.id.slice(0, 36)}-${number}`;
    const puzzle = { ...wanted, id };
    const text = writePuzzleText(puzzle);
    const old = storedPuzzles.entryNamed(id)?.value;
    const isOwnTry = old !== undefined && made.has(old.text) && hasSamePrograms(old.puzzle, puzzle);
    if (old !== undefined && old.text !== text && !isOwnTry) continue;
    storedPuzzles.store(text, old?.text);
    made.add(text);
    return { puzzle, text };
  }
}

export function storeEditedPuzzle(puzzle: Puzzle, before: PuzzleFile): PuzzleFile {
  const text = rewritePuzzleText(before.text, puzzle);
  storedPuzzles.store(text, before.text);
  return { puzzle, text };
}
