// Loads the puzzle that a URL refers to, and shares a puzzle as a link or a file.

import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { FILE_LINK_LENGTH_MAX, readFileLink } from '../../scenes/format-link.ts';
import { readText } from '../../scenes/format-text.ts';
import { puzzleNamed, PUZZLES } from '../../puzzles/built-in.ts';
import { puzzleTitle } from '../../puzzles/puzzle-words.ts';
import type { Puzzle } from '../../puzzles/puzzle.ts';
import { puzzleFragment, PUZZLE_FILE, writePuzzleText } from '../../puzzles/read-puzzle.ts';
import { print } from '../navigation/address.ts';
import { navigate, oncePerVisit } from '../navigation/navigate.ts';
import { copy, offerFileInstead } from '../platform/copy.ts';
import { addressOf } from '../platform/public-address.ts';
import { readBeside } from '../platform/read-body.ts';
import { download } from './report-and-save.ts';

export type FoundPuzzle = Read<{ readonly puzzle: Puzzle }>;

async function find(source: string): Promise<FoundPuzzle> {
  if (source.startsWith(PUZZLE_FILE.mark)) return readFileLink(PUZZLE_FILE, source);
  if (/[/.]/.test(source))
    return readBeside(source, 'puzzle', (text) => readText(PUZZLE_FILE, text));
  const puzzle = source === '' ? PUZZLES[0] : puzzleNamed(source);
  if (puzzle !== undefined) return { ok: true, puzzle };
  return refuse(
    t('There is no puzzle `{name}`. Use one of: {names}.', {
      name: source.slice(0, 40),
      names: series(PUZZLES.map(({ id }) => id)),
    }),
  );
}

export const puzzleAt = oncePerVisit(find);

export const puzzleTitleAt = (source: string): Promise<string | null> =>
  puzzleAt(source).then((found) => (found.ok ? puzzleTitle(found.puzzle) : null));

const sourceOf = (puzzle: Puzzle): string =>
  PUZZLES.includes(puzzle) ? puzzle.id : puzzleFragment(puzzle);

export const openPuzzle = (puzzle: Puzzle): void =>
  navigate({ screen: 'puzzle', source: sourceOf(puzzle) });

/** Downloads the puzzle as YAML. If `typed` is given, that text is saved verbatim to preserve the author's comments. */
export const savePuzzle = (puzzle: Puzzle, typed?: string): void =>
  download(typed ?? writePuzzleText(puzzle), `${puzzle.id}.yaml`, 'application/yaml');

export function copyPuzzleLink(puzzle: Puzzle): void {
  const source = sourceOf(puzzle);
  const save = (): void => savePuzzle(puzzle);
  if (source.length > FILE_LINK_LENGTH_MAX)
    return offerFileInstead(t('This puzzle is too long for a link. Share it as a file.'), save);
  void copy({
    text: addressOf(print({ screen: 'puzzle', source })),
    title: t('Link to this puzzle'),
    about: t('This link opens the puzzle unsolved. It holds no solution.'),
    link: { save },
  });
}
