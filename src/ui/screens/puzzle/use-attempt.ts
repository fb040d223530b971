// How far a student has come with the open puzzle. The tab keeps it, so a reload or a look at the cluster loses nothing.

import { useCallback, useEffect, useState } from 'react';
import type { Puzzle, PuzzleAnswer } from '../../../schedules/puzzles/puzzle.ts';
import {
  puzzleStorageName,
  resumeAttempt,
  type PuzzleAttempt,
} from '../../../schedules/puzzles/stored-attempt.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { recall, remember } from '../../platform/memory.ts';

export type ChangeAttempt = (change: Partial<PuzzleAttempt>) => void;

export function useAttempt(puzzle: Puzzle, answer: PuzzleAnswer): [PuzzleAttempt, ChangeAttempt] {
  // An assignment's task does not take over what was tried on the puzzle's own page.
  const [key] = useState(() => `puzzle-attempt.${routeNow().screen}.${puzzleStorageName(puzzle)}`);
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
