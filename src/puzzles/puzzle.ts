// Defines a puzzle (a transaction schedule to break and then fix, with its allowed changes) and a student's answer.
// (puzzles.md)

import * as v from 'valibot';
import type { LocalizedText } from '../language/authored.ts';
import { MODES, type Mode } from '../sim/mark.ts';
import { STEPS_MAX, TRANSACTIONS_MAX, type Schedule } from '../schedules/notation/schedule.ts';
import type { OrderResult } from '../schedules/runs/play-orders.ts';

export const PUZZLE_FORMAT = 'loom-puzzle/1';

/** A fix is tested in every order, never just a sample, so a puzzle with more orders is refused. */
export const PUZZLE_ORDERS_MAX = 600;
/** The search for a fix may have to try every combination of the allowed changes. */
export const FIXES_MAX = 1000;

/** Something that can happen in a run. With `txn`, it counts only if it happens to that transaction. */
export type Hazard =
  | { readonly kind: 'wrong' | 'deadlock'; readonly txn?: undefined }
  | { readonly kind: 'failure' | 'wait'; readonly txn?: number };

interface AllowedChanges {
  /** The modes to choose from. The puzzle's own is always among them. */
  readonly modes: readonly Mode[];
  /** A read can become a locking read, and the reverse. */
  readonly locks: boolean;
  /** A step can move within its program. */
  readonly moves: boolean;
}

export interface Puzzle {
  readonly id: string;
  readonly title: LocalizedText;
  readonly story: LocalizedText;
  /** What each transaction does, in the order of `txnsOf`. There may be fewer, or none. */
  readonly roles: readonly LocalizedText[];
  /** The programs in serial order. */
  readonly schedule: Schedule;
  readonly mode: Mode;
  readonly edition: number;
  /** An order in which this happens breaks the puzzle. */
  readonly breaksWith: Hazard;
  /** Describes `breaksWith` in the story's terms, such as “Seat 7 is sold twice.” */
  readonly harm: LocalizedText | null;
  /** A fix has to rule these out too, besides `breaksWith` and a wrong result. */
  readonly avoid: readonly Hazard[];
  readonly allowed: AllowedChanges;
  readonly hints: Readonly<Record<PuzzleHalf, readonly LocalizedText[]>>;
  readonly afterword: LocalizedText | null;
}

export type PuzzleHalf = 'break' | 'fix';

/** A fix only rearranges the puzzle's own steps, so it cannot leave any work out. */
export interface PuzzleFix {
  readonly mode: Mode;
  /** The reads that lock, by their ids in the puzzle's schedule: `2.0` is T2's first step. */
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

/** Each transaction's implied commit is a step too. */
const LONGEST = STEPS_MAX + TRANSACTIONS_MAX;

const upTo = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(v.array(item), v.maxLength(most));

export const PuzzleFixSchema: v.GenericSchema<unknown, PuzzleFix> = v.object({
  mode: v.picklist(MODES),
  locked: upTo(v.pipe(v.string(), v.maxLength(20)), LONGEST),
  programs: upTo(upTo(v.pipe(v.number(), v.integer()), LONGEST), TRANSACTIONS_MAX),
});

/** This checks only the shape. `judgeAnswer` says whether an answer fits its puzzle. */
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
