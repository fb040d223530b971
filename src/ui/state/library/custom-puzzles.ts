// Stores teachers' custom puzzles, made here or opened from a file. Each is stored in this browser as its original text.

import type { Read } from '../../../lab/recording/recording-format.ts';
import { t } from '../../../language/translate.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle } from '../../../puzzles/puzzle.ts';
import { readPuzzleText } from '../../../puzzles/read-puzzle.ts';
import { storageFullWords } from '../../platform/web-storage.ts';
import { offerUndo, showNotice } from '../../platform/notices.ts';
import { storedCollection, type StoredEntry } from '../../platform/stored-collection.ts';

interface CustomPuzzle {
  readonly puzzle: Puzzle;
  readonly text: string;
}

export const storedPuzzles = storedCollection<CustomPuzzle>('puzzle', (text, name) => {
  const read = readPuzzleText(text);
  return read.ok ? { ok: true, value: { puzzle: read.puzzle, text } } : { ...read, name };
});

export const useCustomPuzzles = (): CustomPuzzle[] =>
  storedPuzzles.use(({ entries }) => entries).map(({ value }) => value);

const entryNamed = (id: string): StoredEntry<CustomPuzzle> | undefined =>
  storedPuzzles.use.getState().entries.find(({ value }) => value.puzzle.id === id);

export const customPuzzleNamed = (id: string): CustomPuzzle | undefined => entryNamed(id)?.value;

/** Stores a puzzle, replacing any with the same id (with undo). */
export function storePuzzle(text: string): Read<{ readonly puzzle: Puzzle }> {
  const read = readPuzzleText(text);
  if (!read.ok) return read;
  const old = customPuzzleNamed(read.puzzle.id);
  if (storedPuzzles.put(text, { name: read.puzzle.id }).refusal !== null)
    showNotice({
      topic: 'lesson',
      text: t('This puzzle is not stored. {reason}', { reason: storageFullWords() }),
    });
  else if (old !== undefined && old.text !== text)
    offerUndo(
      t('This replaced your earlier version of “{title}”', { title: puzzleTitle(old.puzzle) }),
      () => storePuzzle(old.text),
    );
  return read;
}

export function removePuzzle(custom: CustomPuzzle): void {
  const entry = entryNamed(custom.puzzle.id);
  if (entry !== undefined) storedPuzzles.remove([entry]);
  offerUndo(t('Removed the puzzle “{title}”', { title: puzzleTitle(custom.puzzle) }), () =>
    storePuzzle(custom.text),
  );
}
