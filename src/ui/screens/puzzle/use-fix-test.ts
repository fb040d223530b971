// Tests a student's fix to a puzzle by running every interleaving (order) in workers. Changing the fix or leaving the
// screen cancels the test.

import { useEffect, useMemo, useState } from 'react';
import { errorText } from '../../../base/assert.ts';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import { listOrders, type OrderList } from '../../../schedules/notation/orders.ts';
import { planOfPuzzle } from '../../../puzzles/fixes.ts';
import { keepsWork } from '../../../puzzles/judge-puzzle.ts';
import {
  goalsOf,
  happensIn,
  type Hazard,
  type Puzzle,
  type PuzzleFix,
} from '../../../puzzles/puzzle.ts';
import { runEveryOrder } from '../../../schedules/run-many.ts';
import type { OrderResult } from '../../../schedules/runs/play-orders.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';

interface FixResults {
  readonly fix: PuzzleFix;
  /** The results in order of arrival. */
  readonly results: ReadonlyMap<string, OrderResult>;
  /** Whether the fixed programs still do the same work, or null until they have been run serially. */
  readonly doesWork: boolean | null;
  readonly error: string | null;
}

export interface FixTest extends FixResults {
  readonly plan: RunPlan;
  readonly list: OrderList;
  readonly isDone: boolean;
  /** Each goal, with the orders found so far that violate it. */
  readonly goals: readonly { readonly hazard: Hazard; readonly missedBy: readonly string[] }[];
  /** The first order found to violate a goal. */
  readonly beatenBy: string | undefined;
  readonly isFixed: boolean;
}

const emptyResults = (fix: PuzzleFix): FixResults => ({
  fix,
  results: new Map(),
  doesWork: null,
  error: null,
});

/**
 * `first` is the order with which the student broke the puzzle. It runs first, so that it remains the counterexample
 * until the fix handles it.
 */
export function useFixTest(puzzle: Puzzle, fix: PuzzleFix, first: string): FixTest {
  const plan = useMemo(() => planOfPuzzle(puzzle, fix), [puzzle, fix]);
  const list = useMemo(() => listOrders(puzzle.schedule), [puzzle]);
  const [newest, setNewest] = useState(() => emptyResults(fix));
  useEffect(() => {
    const controller = new AbortController();
    const options = { threads: experimentThreads(), signal: controller.signal };
    let soFar = emptyResults(fix);
    const add = (more: Partial<FixResults>): void => {
      soFar = { ...soFar, ...more };
      if (!controller.signal.aborted) setNewest(soFar);
    };
    const run = (orders: readonly string[]): Promise<void> =>
      runEveryOrder(plan, orders, {
        ...options,
        onResult: (order, result) => add({ results: new Map(soFar.results).set(order, result) }),
      });
    const test = async (): Promise<void> => {
      await run([first]);
      if (!controller.signal.aborted) add({ doesWork: await keepsWork(puzzle, fix, options) });
      await run(list.orders.filter((order) => order !== first));
    };
    asWork('orders', test()).catch((thrown: unknown) => add({ error: errorText(thrown) }));
    return () => controller.abort();
  }, [puzzle, fix, plan, list, first]);
  const found = newest.fix === fix ? newest : emptyResults(fix);
  const arrived = [...found.results];
  const goals = goalsOf(puzzle).map((hazard) => ({
    hazard,
    missedBy: arrived.flatMap(([order, result]) => (happensIn(result, hazard) ? order : [])),
  }));
  const [beatenBy] =
    arrived.find(([, result]) => goals.some(({ hazard }) => happensIn(result, hazard))) ?? [];
  const isDone = found.results.size === list.orders.length && found.doesWork !== null;
  const isFixed = isDone && beatenBy === undefined && found.doesWork;
  return { ...found, plan, list, isDone, goals, beatenBy, isFixed };
}
