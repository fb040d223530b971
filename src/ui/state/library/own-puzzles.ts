// Stores teachers' custom puzzles, made here or opened from a file. Each is stored in this browser as its original text.

import type { Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { readPuzzleText } from '../../../puzzles/read-puzzle.ts';
import { noRoomWords } from '../../platform/memory.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { storedCollection, type Entry } from '../../platform/stored-collection.ts';

interface OwnPuzzle {
  readonly puzzle: Puzzle;
  readonly text: string;
}

export const storedPuzzles = storedCollection<OwnPuzzle>('puzzle', (text, name) => {
  const read = readPuzzleText(text);
  return read.ok ? { ok: true, value: { puzzle: read.puzzle, text } } : { ...read, name };
});

export const useOwnPuzzles = (): OwnPuzzle[] =>
  storedPuzzles.use(({ entries }) => entries).map(({ value }) => value);

const entryNamed = (id: string): Entry<OwnPuzzle> | undefined =>
  storedPuzzles.use.getState().entries.find(({ value }) => value.puzzle.id === id);

export const ownPuzzleNamed = (id: string): OwnPuzzle | undefined => entryNamed(id)?.value;

/** Stores a puzzle, replacing any with the same id (with undo). */
export function keepPuzzle(text: string): Read<{ readonly puzzle: Puzzle }> {
  const read = readPuzzleText(text);
  if (!read.ok) return read;
  const old = ownPuzzleNamed(read.puzzle.id);
  if (storedPuzzles.put(text, { name: read.puzzle.id }).refusal !== null)
    showNotice({
      topic: 'lesson',
      text: t('This puzzle is not stored. {reason}', { reason: noRoomWords() }),
    });
  else if (old !== undefined && old.text !== text)
    offerUndo(
      t('This replaced your earlier version of “{title}”', { title: puzzleTitle(old.puzzle) }),
      () => keepPuzzle(old.text),
    );
  return read;
}

export function removePuzzle(own: OwnPuzzle): void {
  const entry = entryNamed(own.puzzle.id);
  if (entry !== undefined) storedPuzzles.remove([entry]);
  offerUndo(t('Removed the puzzle “{title}”', { title: puzzleTitle(own.puzzle) }), () =>
    keepPuzzle(own.text),
  );
}
