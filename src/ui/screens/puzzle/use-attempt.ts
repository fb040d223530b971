// Keeps the student's attempt at the open puzzle in session storage, so that it survives a reload or leaving the screen.

import { useCallback, useEffect, useState } from 'react';
import type { Puzzle, PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import {
  puzzleStorageName,
  resumeAttempt,
  type PuzzleAttempt,
} from '../../../puzzles/stored-attempt.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';

export type ChangeAttempt = (change: Partial<PuzzleAttempt>) => void;

/** Returns the attempt and a function that updates it. Attempts are stored per `owner` (assignment and student). */
export function usePuzzleAttempt(
  puzzle: Puzzle,
  answer: PuzzleAnswer,
  owner: string,
): [PuzzleAttempt, ChangeAttempt] {
  const [key] = useState(() => `puzzle-attempt.${owner}.${puzzleStorageName(puzzle)}`);
  const [attempt, setAttempt] = useState(() =>
    resumeAttempt(puzzle, answer, readLocal('sessionStorage', key)),
  );
  useEffect(() => void writeLocal('sessionStorage', key, attempt), [key, attempt]);
  const change: ChangeAttempt = useCallback(
    (fields) => setAttempt((before) => ({ ...before, ...fields })),
    [],
  );
  return [attempt, change];
}
