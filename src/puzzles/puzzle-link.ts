// Encodes a puzzle as a link. The whole file is in the fragment, so nothing has to be stored anywhere.
//
//   #p=1.<the file's fields as JSON, deflated, base64url>.<checksum>

import { readBody, writeBody } from '../lab/recording/link-body.ts';
import type { Puzzle } from './puzzle.ts';
import { puzzleData, readPuzzle, type PuzzleRead } from './read-puzzle.ts';

export const PUZZLE_MARK = '#p=';

export const puzzleFragment = (puzzle: Puzzle): string =>
  `${PUZZLE_MARK}${writeBody(JSON.stringify(puzzleData(puzzle)))}`;

/** Decodes a puzzle from a URL fragment. Returns an error result for bad input instead of throwing. */
export function readPuzzleLink(fragment: string): PuzzleRead {
  const body = readBody(fragment.slice(PUZZLE_MARK.length).trim(), 'puzzle');
  return body.ok ? readPuzzle(body.content) : body;
}
