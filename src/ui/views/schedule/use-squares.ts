// Hooks that run a schedule in every order, or with every possible crash, to fill the grid of outcomes (squares). Editing
// the schedule or leaving the screen cancels the work.

import { useEffect, useMemo, useState } from 'react';
import { create } from 'zustand';
import { errorText } from '../../../base/assert.ts';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { asWork } from '../../../browser/protocol/pending-work.ts';
import {
  ALL_MODES_MAX,
  listOrders,
  serialForm,
  type OrderList,
} from '../../../schedules/notation/orders.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { runEveryCrash, runEveryOrder, type CrashGrid } from '../../../schedules/run-many.ts';
import type { OrderOutcome } from '../../../schedules/runs/outcome.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import { MODES, type Mode } from '../../../sim/mark.ts';

type Rows = Partial<Record<Mode, readonly (OrderOutcome | undefined)[]>>;

interface OrderResults {
  /** A cache key for the transactions' programs. It ignores the order of their steps, which does not affect the grid. */
  readonly programs: string;
  readonly rows: Rows;
  /** The modes that the user asked to run. With many orders, the other modes do not run automatically. */
  readonly requested: readonly Mode[];
  readonly error: string | null;
}

const emptyResults = (programs: string): OrderResults => ({
  programs,
  rows: {},
  requested: [],
  error: null,
});

/** The results are kept in a global store, so that they are still there after the user views a run on the workbench. */
const useOrderResults = create<OrderResults>()(() => emptyResults(''));

export interface OrderSquares extends Pick<OrderResults, 'rows' | 'error'> {
  readonly list: OrderList;
  /** The modes that have a row. */
  readonly offered: readonly Mode[];
  /** The modes that have run or will run. */
  readonly modes: readonly Mode[];
  readonly runMode: (mode: Mode) => void;
}

async function runMissing(
  plan: RunPlan,
  { orders }: OrderList,
  modes: readonly Mode[],
  signal: AbortSignal,
): Promise<void> {
  const indexes = new Map(orders.map((order, index) => [order, index]));
  for (const mode of modes) {
    const known = useOrderResults.getState().rows[mode];
    const row = orders.map((_, index) => known?.[index]);
    const missing = orders.filter((_, index) => row[index] === undefined);
    await runEveryOrder({ ...plan, mode }, missing, {
      threads: experimentThreads(),
      signal,
      onResult: (order, { outcome }) => {
        row[indexes.get(order) ?? 0] = outcome;
        useOrderResults.setState(({ rows }) => ({ rows: { ...rows, [mode]: [...row] } }));
      },
    });
  }
}

/** Runs the schedule in every order and returns the outcomes so far. Nothing runs while `isEnabled` is false. */
export function useOrderSquares(
  plan: RunPlan,
  isEnabled: boolean,
  offered: readonly Mode[] = MODES,
): OrderSquares {
  const { schedule, mode, edition, without, path } = plan;
  const programs = JSON.stringify([printSchedule(serialForm(schedule)), edition, without, path]);
  const stored = useOrderResults();
  const { rows, requested, error } = stored.programs === programs ? stored : emptyResults(programs);
  // oxlint-disable-next-line react-hooks/exhaustive-deps, react/memo-dependencies -- The list depends only on the programs.
  const list = useMemo(() => listOrders(schedule), [programs]);
  const others = list.orders.length > ALL_MODES_MAX ? requested : offered;
  const modes = [...new Set([mode, ...others])];
  const modesKey = modes.join();
  useEffect(() => {
    if (useOrderResults.getState().programs !== programs)
      useOrderResults.setState(emptyResults(programs));
    if (!isEnabled) return undefined;
    const controller = new AbortController();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- `programs` and `modesKey` stand for these values.
    asWork('orders', runMissing(plan, list, modes, controller.signal)).catch(
      (thrown: unknown) =>
        controller.signal.aborted || useOrderResults.setState({ error: errorText(thrown) }),
    );
    return () => controller.abort();
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- A moved step must not start the search again.
  }, [programs, modesKey, isEnabled]);
  return {
    list,
    rows,
    error,
    offered,
    modes,
    runMode: (added) => useOrderResults.setState({ requested: [...requested, added] }),
  };
}

export interface CrashSquares {
  /** Null until the commit's steps are known. */
  readonly grid: CrashGrid | null;
  readonly error: string | null;
}

export function useCrashSquares(plan: RunPlan, txn: number, isEnabled: boolean): CrashSquares {
  const [found, setFound] = useState<
    CrashSquares & { readonly plan: RunPlan; readonly txn: number }
  >();
  useEffect(() => {
    if (!isEnabled) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const onGrid = (grid: CrashGrid): void => setFound({ plan, txn, grid, error: null });
    asWork(
      'crashes',
      runEveryCrash(plan, txn, { threads: experimentThreads(), signal, onGrid }),
    ).catch(
      (thrown: unknown) =>
        signal.aborted || setFound({ plan, txn, grid: null, error: errorText(thrown) }),
    );
    return () => controller.abort();
  }, [plan, txn, isEnabled]);
  return found?.plan === plan && found.txn === txn ? found : { grid: null, error: null };
}
