// How far a student has come with the open puzzle. The tab keeps it, so a reload or a look at the cluster loses nothing.

import { useCallback, useEffect, useState } from 'react';
import * as v from 'valibot';
import { digestOf } from '../../../base/hash.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { isAllowed, unchangedFix } from '../../../schedules/puzzles/fixes.ts';
import {
  goalsOf,
  printHazard,
  PuzzleFixSchema,
  type Puzzle,
  type PuzzleAnswer,
} from '../../../schedules/puzzles/puzzle.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { recall, remember } from '../../platform/memory.ts';

const AttemptSchema = v.object({
  half: v.picklist(['break', 'fix']),
  /** The turns that have been given in the first half. */
  given: v.pipe(v.string(), v.regex(/^[0-3]{0,50}$/)),
  fix: PuzzleFixSchema,
  /** How many hints of each half are open. */
  hints: v.object({ break: v.number(), fix: v.number() }),
});

export type PuzzleAttempt = Readonly<v.InferOutput<typeof AttemptSchema>>;

export type ChangeAttempt = (change: Partial<PuzzleAttempt>) => void;

/** A reworded puzzle keeps its name, and one with other steps, goals or changes gets a new one. */
export function storageNameOf(puzzle: Puzzle): string {
  const { id, schedule, mode, breaksWith, allowed } = puzzle;
  const goals = [breaksWith, ...goalsOf(puzzle)].map(printHazard);
  return `${id}-${digestOf([printSchedule(schedule), mode, goals, allowed]).slice(0, 8)}`;
}

function firstAttempt(puzzle: Puzzle, { order, fix }: PuzzleAnswer, key: string): PuzzleAttempt {
  const stored = v.safeParse(AttemptSchema, recall('sessionStorage', key));
  const fits = stored.success && isAllowed(puzzle, stored.output.fix);
  if (fits && (order !== null || stored.output.half === 'break')) return stored.output;
  return {
    half: order === null ? 'break' : 'fix',
    given: '',
    fix: fix !== null && isAllowed(puzzle, fix) ? fix : unchangedFix(puzzle),
    hints: { break: 0, fix: 0 },
  };
}

export function useAttempt(puzzle: Puzzle, answer: PuzzleAnswer): [PuzzleAttempt, ChangeAttempt] {
  // An assignment's task does not take over what was tried on the puzzle's own page.
  const [key] = useState(() => `puzzle-attempt.${routeNow().screen}.${storageNameOf(puzzle)}`);
  const [attempt, setAttempt] = useState(() => firstAttempt(puzzle, answer, key));
  useEffect(() => void remember('sessionStorage', key, attempt), [key, attempt]);
  const change: ChangeAttempt = useCallback(
    (fields) => setAttempt((before) => ({ ...before, ...fields })),
    [],
  );
  return [attempt, change];
}
