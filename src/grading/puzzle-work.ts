// Compares and formats the two halves of a student's answer to a puzzle: the step order that breaks it, and the fix.

import { canonicalJson } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { inOrder, isOrderOf } from '../schedules/notation/orders.ts';
import { printStep } from '../schedules/notation/print-schedule.ts';
import type { PuzzleVerdict } from '../puzzles/judge-puzzle.ts';
import type { Puzzle, PuzzleAnswer, PuzzleFix } from '../puzzles/puzzle.ts';
import { puzzleRevisionOf } from '../puzzles/puzzle-revision.ts';
import type { PuzzleWork } from './work.ts';

/** A puzzle has two parts, breaking it and fixing it, each worth half of the task's points. */
export const HALVES = 2;

/** Builds what a student hands in for a puzzle. */
export const puzzleWork = (puzzle: Puzzle, { order, fix }: PuzzleAnswer): PuzzleWork => ({
  kind: 'puzzle',
  revision: puzzleRevisionOf(puzzle),
  order,
  fix,
});

export const halvesSolved = ({ isBroken, isFixed }: PuzzleVerdict): number =>
  Number(isBroken) + Number(isFixed);

/** Returns a key for comparing fixes, ignoring the order in which the reads were locked. */
export const fixKey = (fix: PuzzleFix | null): string =>
  canonicalJson(fix && { ...fix, locked: [...new Set(fix.locked)].toSorted() });

/**
 * Formats a step order, such as `r1(x) r2(x) w1(x) c1 w2(x) c2`. Invalid input is never echoed, because a submission can
 * contain arbitrary text.
 */
export const orderWords = (puzzle: Puzzle, order: string): string =>
  isOrderOf(puzzle.schedule, order)
    ? inOrder(puzzle.schedule, order).steps.map(printStep).join(' ')
    : t('This is not an order of the puzzle’s steps.');

export function orderVerdictWords({ order, isBroken }: PuzzleAnswer & PuzzleVerdict): string {
  if (order === null) return t('The hand-in has no order.');
  return isBroken ? t('The order breaks the puzzle.') : t('The order does not break the puzzle.');
}

export function fixVerdictWords({ fix, isFixed }: PuzzleAnswer & PuzzleVerdict): string {
  if (fix === null) return t('The hand-in has no fix.');
  return isFixed ? t('The fix works in every order.') : t('The fix does not work.');
}
