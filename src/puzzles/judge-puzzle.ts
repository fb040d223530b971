// Grades a puzzle answer by running it, and searches for an answer to prove that a puzzle is solvable.
// (schedules.md#what-counts-as-a-fix)

import * as v from 'valibot';
import { must } from '../base/assert.ts';
import { thisThread } from '../base/thread-pool.ts';
import { t } from '../language/translate.ts';
import { SCHEDULE_JOBS, type ScheduleThreads } from '../schedules/jobs.ts';
import { stepIds } from '../schedules/notation/edit-schedule.ts';
import { isOrderOf, listOrders } from '../schedules/notation/orders.ts';
import { runEveryOrder } from '../schedules/run-many.ts';
import type { OrderResult, SerialResult } from '../schedules/runs/play-orders.ts';
import type { RunPlan } from '../schedules/runs/prepared-cluster.ts';
import { idsInFix, isAllowed, isReordered, listFixes, planOfPuzzle } from './fixes.ts';
import {
  goalsOf,
  happensIn,
  PuzzleFixSchema,
  type Hazard,
  type Puzzle,
  type PuzzleAnswer,
  type PuzzleFix,
} from './puzzle.ts';

interface JudgeOptions {
  /** The workers to run schedules on. Defaults to the calling thread. */
  readonly threads?: ScheduleThreads;
  /** Cancels the work early. After an abort, the caller must discard the result. */
  readonly signal?: { readonly aborted: boolean };
}

const THIS_THREAD: ScheduleThreads = thisThread(SCHEDULE_JOBS);

export interface PuzzleVerdict {
  readonly isBroken: boolean;
  readonly isFixed: boolean;
}

/** Checks whether the student's order breaks the puzzle and their fix works. Malformed or forbidden answers fail. */
export async function judgeAnswer(
  puzzle: Puzzle,
  { order, fix }: PuzzleAnswer,
  options: JudgeOptions = {},
): Promise<PuzzleVerdict> {
  const read = v.safeParse(PuzzleFixSchema, fix);
  return {
    isBroken: await breaksPuzzle(puzzle, order, options),
    isFixed: read.success && (await findFlaw(puzzle, read.output, options)) === null,
  };
}

export async function breaksPuzzle(
  puzzle: Puzzle,
  order: string | null,
  { threads = THIS_THREAD }: JudgeOptions = {},
): Promise<boolean> {
  if (!isOrderOf(puzzle.schedule, order)) return false;
  const results = await threads.work('orders', { plan: planOfPuzzle(puzzle), orders: [order] });
  return results.some((result) => happensIn(result, puzzle.breaksWith));
}

interface BadOrder {
  readonly order: string;
  readonly hazard: Hazard;
}

/** The reason why a student's fix is rejected. */
export type FixFlaw =
  | { readonly type: 'not-allowed' | 'other-work' }
  | ({ readonly type: 'order' } & BadOrder);

interface SearchOptions extends JudgeOptions {
  /** Receives each order's result as it arrives. If it is set, every order runs, even after a bad one has been found. */
  readonly onResult?: (order: string, result: OrderResult) => void;
}

interface FlawOptions extends SearchOptions {
  /** The orders to try first, since an order that broke one fix often breaks others. */
  readonly suspects?: readonly string[];
  /** Called if the fix changes what the programs do, even if that is not the first flaw. */
  readonly onOtherWork?: () => void;
}

/** Returns why a fix fails, or null. Both grading and the puzzle's screen decide by this. */
export async function findFlaw(
  puzzle: Puzzle,
  fix: PuzzleFix,
  { suspects = [], onOtherWork, ...options }: FlawOptions = {},
): Promise<FixFlaw | null> {
  if (!isAllowed(puzzle, fix)) return { type: 'not-allowed' };
  const plan = planOfPuzzle(puzzle, fix);
  const inOrders = async (orders: readonly string[]): Promise<FixFlaw | null> => {
    const bad = await findOrder(plan, orders, goalsOf(puzzle), options);
    return bad && { type: 'order', ...bad };
  };
  const inWork = async (): Promise<FixFlaw | null> => {
    if (await keepsWork(puzzle, fix, options)) return null;
    onOtherWork?.();
    return { type: 'other-work' };
  };
  const checks = [
    ...suspects.map((suspect) => () => inOrders([suspect])),
    inWork,
    () => inOrders(listOrders(plan.schedule).orders.filter((order) => !suspects.includes(order))),
  ];
  let first: FixFlaw | null = null;
  for (const check of checks) {
    const flaw = await check();
    first ??= flaw;
    if (options.signal?.aborted || (first !== null && options.onResult === undefined)) break;
  }
  return first;
}

/** Returns the first interleaving that causes one of these bad outcomes. The result does not depend on thread timing. */
async function findOrder(
  plan: RunPlan,
  orders: readonly string[],
  hazards: readonly Hazard[],
  { threads = THIS_THREAD, signal, onResult }: SearchOptions,
): Promise<BadOrder | null> {
  const results = new Map<string, OrderResult>();
  let found: BadOrder | null = null;
  let checked = 0;
  await runEveryOrder(plan, orders, {
    threads,
    signal: {
      get aborted(): boolean {
        return (found !== null && onResult === undefined) || signal?.aborted === true;
      },
    },
    onResult: (arrived, result) => {
      results.set(arrived, result);
      onResult?.(arrived, result);
      for (; found === null && results.has(orders[checked] ?? ''); checked++) {
        const order = must(orders[checked], 'an order');
        const next = must(results.get(order), 'its result');
        const hazard = hazards.find((each) => happensIn(next, each));
        if (hazard !== undefined) found = { order, hazard };
      }
    },
  });
  return found;
}

/** Checks that the fixed programs read and write the same values as the originals, when run serially in any order. */
export async function keepsWork(
  puzzle: Puzzle,
  fix: PuzzleFix,
  { threads = THIS_THREAD }: JudgeOptions = {},
): Promise<boolean> {
  const plan = planOfPuzzle(puzzle, fix);
  // Only reordering can change a serial run. Modes and locks matter only when transactions overlap.
  if (!fix.programs.some(isReordered)) return true;
  const ids = stepIds(puzzle.schedule);
  const summary = (runs: readonly SerialResult[], stepOrder: readonly string[]): string =>
    JSON.stringify(
      runs.map(({ values, end, failed }) => [
        ids.map((id) => values[stepOrder.indexOf(id)]),
        end,
        failed,
      ]),
    );
  const [before, after] = await Promise.all([
    threads.work('serialOrders', { ...plan, schedule: puzzle.schedule }),
    threads.work('serialOrders', plan),
  ]);
  return summary(before, ids) === summary(after, idsInFix(puzzle, fix));
}

export interface PuzzleCheck extends PuzzleAnswer {
  /** Describes what the search could not find. Empty if the puzzle can be both broken and fixed. */
  readonly problems: readonly string[];
}

/** Finds an interleaving that breaks the puzzle, and a fix with as few changes as possible. */
export async function checkPuzzle(
  puzzle: Puzzle,
  options: JudgeOptions & { readonly onProgress?: (tried: number, total: number) => void } = {},
): Promise<PuzzleCheck> {
  const plan = planOfPuzzle(puzzle);
  const { orders } = listOrders(plan.schedule);
  const broken = await findOrder(plan, orders, [puzzle.breaksWith], options);
  if (broken === null) {
    const problem = t(
      '{count, plural, one {Its only order does not break} other {None of its # orders breaks}} this puzzle. Start from a weaker mode, or choose another way to break it.',
      { count: orders.length },
    );
    return { order: null, fix: null, problems: [problem] };
  }
  const fixes = must(listFixes(puzzle), 'a puzzle within the limits');
  const isFix = fixTester(puzzle, options, [broken.order]);
  for (const [tried, fix] of fixes.entries()) {
    if (options.signal?.aborted) break;
    options.onProgress?.(tried, fixes.length);
    if (await isFix(fix)) return { order: broken.order, fix, problems: [] };
  }
  const problem = t(
    'No combination of the allowed changes fixes this puzzle. Allow more changes, or drop a goal.',
  );
  return { order: broken.order, fix: null, problems: [problem] };
}

/** Returns a function that tests fixes, starting each test with the orders that broke earlier fixes. */
export function fixTester(
  puzzle: Puzzle,
  options: JudgeOptions = {},
  firstSuspects: readonly string[] = [],
): (fix: PuzzleFix) => Promise<boolean> {
  let suspects = firstSuspects;
  return async (fix) => {
    const flaw = await findFlaw(puzzle, fix, { ...options, suspects });
    if (flaw?.type === 'order') suspects = [...new Set([flaw.order, ...suspects])];
    return flaw === null;
  };
}
