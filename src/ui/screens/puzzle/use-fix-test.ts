// Tests a student's fix to a puzzle by running every interleaving (order) in workers. Changing the fix or leaving the
// screen cancels the test.

import { useEffect, useMemo, useState } from 'react';
import { errorText } from '../../../base/assert.ts';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import { listOrders, type OrderList } from '../../../schedules/notation/orders.ts';
import { planOfPuzzle } from '../../../puzzles/fixes.ts';
import { findFlaw, type FixFlaw } from '../../../puzzles/judge-puzzle.ts';
import {
  goalsOf,
  happensIn,
  type Hazard,
  type Puzzle,
  type PuzzleFix,
} from '../../../puzzles/puzzle.ts';
import type { OrderResult } from '../../../schedules/runs/play-orders.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';

interface FixResults {
  readonly fix: PuzzleFix;
  /** The results in order of arrival. */
  readonly results: ReadonlyMap<string, OrderResult>;
  /** Whether the fix was found to change what the programs do. */
  readonly doesOtherWork: boolean;
  /** The judge's verdict, which is undefined until every order has run. */
  readonly flaw?: FixFlaw | null;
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
  doesOtherWork: false,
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
    let soFar = emptyResults(fix);
    const add = (more: Partial<FixResults>): void => {
      soFar = { ...soFar, ...more };
      if (!controller.signal.aborted) setNewest(soFar);
    };
    const verdict = findFlaw(puzzle, fix, {
      threads: experimentThreads(),
      signal: controller.signal,
      suspects: [first],
      onResult: (order, result) => add({ results: new Map(soFar.results).set(order, result) }),
      onOtherWork: () => add({ doesOtherWork: true }),
    });
    asWork(
      'orders',
      verdict.then((flaw) => add({ flaw })),
    ).catch((thrown: unknown) => add({ error: errorText(thrown) }));
    return () => controller.abort();
  }, [puzzle, fix, first]);
  const found = newest.fix === fix ? newest : emptyResults(fix);
  const arrived = [...found.results];
  const goals = goalsOf(puzzle).map((hazard) => ({
    hazard,
    missedBy: arrived.flatMap(([order, result]) => (happensIn(result, hazard) ? order : [])),
  }));
  const [beatenBy] =
    arrived.find(([, result]) => goals.some(({ hazard }) => happensIn(result, hazard))) ?? [];
  const isDone = found.flaw !== undefined;
  const isFixed = found.flaw === null;
  return { ...found, plan, list, isDone, goals, beatenBy, isFixed };
}
