// How far a student has come with the open puzzle. The tab keeps it, so a reload or a look at the cluster loses nothing.

import { useCallback, useEffect, useState } from 'react';
import type { Puzzle, PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import {
  puzzleStorageName,
  resumeAttempt,
  type PuzzleAttempt,
} from '../../../puzzles/stored-attempt.ts';
import { recall, remember } from '../../platform/memory.ts';

export type ChangeAttempt = (change: Partial<PuzzleAttempt>) => void;

/** Each `owner` has an attempt of their own. */
export function useAttempt(
  puzzle: Puzzle,
  answer: PuzzleAnswer,
  owner: string,
): [PuzzleAttempt, ChangeAttempt] {
  const [key] = useState(() => `puzzle-attempt.${owner}.${puzzleStorageName(puzzle)}`);
  const [attempt, setAttempt] = useState(() =>
    resumeAttempt(puzzle, answer, recall('sessionStorage', key)),
  );
  useEffect(() => void remember('sessionStorage', key, attempt), [key, attempt]);
  const change: ChangeAttempt = useCallback(
    (fields) => setAttempt((before) => ({ ...before, ...fields })),
    [],
  );
  return [attempt, change];
}
