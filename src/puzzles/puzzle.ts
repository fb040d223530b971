// Defines a puzzle (a transaction schedule to break and then fix, with its allowed changes) and a student's answer.
// (schedules.md#puzzles)

import * as v from 'valibot';
import type { LocalizedText } from '../language/authored.ts';
import { MODES, type Mode } from '../sim/mark.ts';
import { STEPS_MAX, TRANSACTIONS_MAX, type Schedule } from '../schedules/notation/schedule.ts';
import type { OrderResult } from '../schedules/runs/play-orders.ts';

/** Limits a puzzle's interleavings, because a fix is tested against all of them. */
export const PUZZLE_ORDERS_MAX = 600;
/** Limits a puzzle's possible fixes, because the search for a solution may have to try them all. */
export const FIXES_MAX = 1000;

/** A bad outcome of running a schedule. If `txn` is set, it counts only when it happens to that transaction. */
export type Hazard =
  | { readonly kind: 'wrong' | 'deadlock'; readonly txn?: undefined }
  | { readonly kind: 'failure' | 'wait'; readonly txn?: number };

interface AllowedChanges {
  /** The isolation modes that the student may choose. Always includes the puzzle's initial mode. */
  readonly modes: readonly Mode[];
  /** Whether the student may turn a plain read into a locking read, or the reverse. */
  readonly locks: boolean;
  /** Whether the student may reorder the steps within a transaction. */
  readonly moves: boolean;
}

export interface Puzzle {
  readonly id: string;
  readonly title: LocalizedText;
  readonly story: LocalizedText;
  /** A short description of each transaction, in the order of `txnsOf`. The list may be incomplete or empty. */
  readonly roles: readonly LocalizedText[];
  /** The steps of all transactions, one transaction after another. */
  readonly schedule: Schedule;
  readonly mode: Mode;
  readonly edition: number;
  /** The bad outcome that the student must cause in order to break the puzzle. */
  readonly breaksWith: Hazard;
  /** Describes `breaksWith` in the story's terms, such as “Seat 7 is sold twice.” */
  readonly harm: LocalizedText | null;
  /** Further outcomes that a fix must prevent, in addition to `breaksWith` and a wrong result. */
  readonly avoid: readonly Hazard[];
  readonly allowed: AllowedChanges;
  readonly hints: Readonly<Record<PuzzleHalf, readonly LocalizedText[]>>;
  readonly afterword: LocalizedText | null;
}

export type PuzzleHalf = 'break' | 'fix';

/** A student's fix. It can only change the mode, locks and order of the puzzle's steps, so it cannot skip any work. */
export interface PuzzleFix {
  readonly mode: Mode;
  /** The ids of the locking reads in the puzzle's schedule. For example, `2.0` is T2's first step. */
  readonly locked: readonly string[];
  /** For each transaction, the original indexes of its steps, in their new order. */
  readonly programs: readonly (readonly number[])[];
}

export interface PuzzleAnswer {
  /** The order that breaks the puzzle, such as `010011`. */
  readonly order: string | null;
  readonly fix: PuzzleFix | null;
}

export const NO_ANSWER: PuzzleAnswer = { order: null, fix: null };

/** The maximum number of steps in a schedule, including each transaction's implicit commit. */
const LONGEST = STEPS_MAX + TRANSACTIONS_MAX;

const upTo = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(v.array(item), v.maxLength(most));

export const PuzzleFixSchema: v.GenericSchema<unknown, PuzzleFix> = v.object({
  mode: v.picklist(MODES),
  locked: upTo(v.pipe(v.string(), v.maxLength(20)), LONGEST),
  programs: upTo(upTo(v.pipe(v.number(), v.integer()), LONGEST), TRANSACTIONS_MAX),
});

/** Validates only the shape of a student's answer. `judgeAnswer` checks whether it solves the puzzle. */
export const PuzzleAnswerSchema: v.GenericSchema<unknown, PuzzleAnswer> = v.object({
  order: v.nullable(v.pipe(v.string(), v.maxLength(LONGEST))),
  fix: v.nullable(PuzzleFixSchema),
});

/** Formats a hazard in the file's notation, such as `deadlock` or `T2 waits`. */
export const printHazard = ({ kind, txn }: Hazard): string =>
  // Untranslated: this is the file's notation.
  txn === undefined ? kind : `T${txn} ${kind === 'wait' ? 'waits' : 'fails'}`;

/** Returns the distinct hazards that a fix has to rule out in every order. */
export function goalsOf({ breaksWith, avoid }: Puzzle): Hazard[] {
  const all: Hazard[] = [{ kind: 'wrong' }, breaksWith, ...avoid];
  return [...new Map(all.map((hazard) => [printHazard(hazard), hazard])).values()];
}

export function happensIn(result: OrderResult, { kind, txn }: Hazard): boolean {
  if (kind === 'wrong') return result.outcome === 'wrong';
  if (kind === 'deadlock') return result.hasDeadlock;
  const txns = kind === 'wait' ? result.waited : result.failed;
  return txn === undefined ? txns.length > 0 : txns.includes(txn);
}
