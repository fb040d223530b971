// Runs a transaction schedule and returns the results as plain data, for the library and for `loom schedule`.

import { must } from '../base/assert.ts';
import { textOf } from '../base/bytes.ts';
import { THIS_THREAD } from '../experiments/jobs.ts';
import type { ReadPair } from '../projections/state/txn-log.ts';
import type { ScheduleThreads } from '../schedules/jobs.ts';
import { inOrder, listOrders } from '../schedules/notation/orders.ts';
import { printSchedule } from '../schedules/notation/print-schedule.ts';
import { nameOfTxn, txnsOf } from '../schedules/notation/schedule.ts';
import { countOutcomes } from '../schedules/pictures/grid-words.ts';
import { pictureOf } from '../schedules/pictures/run-picture.ts';
import { runEveryCrash, runEveryOrder } from '../schedules/run-many.ts';
import { brokenChecks, endValues, playToEnd } from '../schedules/runs/outcome.ts';
import type { OrderResult } from '../schedules/runs/play-orders.ts';
import type { SchedulePlayer } from '../schedules/runs/schedule-player.ts';
import { notesOf, paperResults } from './schedule-answers.ts';
import type { ReadPlan } from './schedule-plan.ts';
import { crashTable, stepColumns } from './schedule-tables.ts';
import type {
  CrashResults,
  OrderResults,
  ScheduleRead,
  ScheduleResults,
} from './schedule-types.ts';

/** Converts pairs to an object. Uses `fromEntries`, because plain assignment would mishandle a key named `__proto__`. */
const valuesOf = (pairs: readonly ReadPair[]): ScheduleResults['end'] =>
  Object.fromEntries(pairs.map(([key, value]) => [textOf(key), value && textOf(value)]));

const commonFields = (
  { plan: { schedule, mode }, reading }: ReadPlan,
  runs: readonly Pick<OrderResult, 'broken'>[],
) => ({
  ok: true as const,
  schedule: printSchedule(schedule),
  notes: notesOf(reading),
  mode,
  broken: [...new Set(runs.flatMap(({ broken }) => broken))].toSorted(),
});

function readsOf({ plan, results }: SchedulePlayer, txn: number): ScheduleRead[] | null {
  const steps = plan.schedule.steps.flatMap((step, index) =>
    step.txn === txn ? { step, ...results[index] } : [],
  );
  if (steps.some(({ step, hasFailed }) => hasFailed ?? step.does === 'rollback')) return null;
  return steps.flatMap(({ step, values = [] }): ScheduleRead[] => {
    const found = values.flatMap(([key, value]) =>
      value === null ? [] : [[textOf(key), textOf(value)] satisfies [string, string]],
    );
    if (step.does === 'scan') return [found];
    return step.does === 'read' || step.does === 'lock' ? [found[0]?.[1] ?? null] : [];
  });
}

export async function scheduleResults(read: ReadPlan): Promise<ScheduleResults> {
  const { plan } = read;
  const run = await playToEnd(plan);
  const { player, verdict, outcome } = run;
  const picture = pictureOf(run);
  const txns = txnsOf(plan.schedule);
  const transactions = txns.map(nameOfTxn);
  const anomaly = verdict.type === 'wrong' ? verdict.anomaly : null;
  return {
    ...commonFields(read, [{ broken: brokenChecks(player) }]),
    ...paperResults(read),
    outcome,
    transactions,
    reads: txns.map((txn) => readsOf(player, txn)),
    end: valuesOf(endValues(player)),
    verdict: { headline: picture.words.what, reason: picture.words.then ?? '' },
    table: stepColumns(picture.table, transactions),
    serialOrder: verdict.type === 'serial' ? verdict.order : null,
    anomaly: anomaly && {
      kind: anomaly.kind,
      transactions: anomaly.names,
      keys: anomaly.keys.map(textOf),
    },
    recording: player.lab.export(),
    hash: player.lab.hash(),
  };
}

export async function orderResults(
  read: ReadPlan,
  threads: ScheduleThreads,
  onProgress?: (done: number, total: number) => void,
): Promise<OrderResults> {
  const { plan } = read;
  const { total, isSample, orders: listed } = listOrders(plan.schedule);
  const results = new Map<string, OrderResult>();
  const onResult = (order: string, result: OrderResult): void => {
    results.set(order, result);
    onProgress?.(results.size, listed.length);
  };
  await runEveryOrder(plan, listed, { threads, onResult });
  const orders = listed.map((order) => ({
    schedule: printSchedule(inOrder(plan.schedule, order)),
    outcome: must(results.get(order), 'an order’s result').outcome,
  }));
  const counts = countOutcomes(orders.map(({ outcome }) => outcome));
  return { ...commonFields(read, [...results.values()]), counts, total, isSample, orders };
}

export async function crashResults(read: ReadPlan): Promise<CrashResults> {
  const { plan, txn } = read;
  const grid = await runEveryCrash(plan, txn, { threads: THIS_THREAD });
  const counts = { all: 0, nothing: 0, half: 0 };
  const crashes = grid.victims.flatMap((victim, row) =>
    grid.points.map((point, column) => {
      const { left, answer, read: end } = must(grid.squares[row]?.[column], 'a crash’s result');
      counts[left] += 1;
      return {
        victim: victim.type,
        key: victim.type === 'leader' ? textOf(victim.key) : null,
        point: point.type === 'commit' ? point.step : point.done,
        left,
        answer,
        end: valuesOf(end),
      };
    }),
  );
  const runs = grid.squares.flat().filter((square) => square !== undefined);
  const transaction = nameOfTxn(txn);
  return { ...commonFields(read, runs), transaction, counts, crashes, table: crashTable(grid) };
}
