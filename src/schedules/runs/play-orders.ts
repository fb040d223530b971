// Runs a batch of a schedule's orders (interleavings) on this thread. Only outcomes are kept, since runs can be replayed.

import { must } from '../../base/assert.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { txnHistoryOf } from '../../projections/topics/attempts/attempts.ts';
import { indexesOf } from '../notation/orders.ts';
import { txnsOf } from '../notation/schedule.ts';
import { brokenChecks, endValues, judgeRun, type OrderOutcome } from './outcome.ts';
import type { RunPlan } from './prepared-cluster.ts';
import { SchedulePlayer } from './schedule-player.ts';

export interface OrderResult {
  readonly outcome: OrderOutcome;
  /** The ids of the safety checks that failed. */
  readonly broken: readonly string[];
  /** The numbers of the transactions that waited for a lock, and of those that failed. */
  readonly waited: readonly number[];
  readonly failed: readonly number[];
  readonly hasDeadlock: boolean;
}

/** The result of running the transactions serially, one after another. */
export interface SerialResult extends Pick<OrderResult, 'failed'> {
  /** The values read by each step, by step index. Null for the steps of failed transactions. */
  readonly values: readonly (readonly ReadPair[] | null)[];
  /** The final value of each key. */
  readonly end: readonly ReadPair[];
}

interface Order {
  /** The indexes of the schedule's steps, in this interleaving's execution order. */
  readonly indexes: readonly number[];
  result?: OrderResult;
}

export async function playOrders(job: {
  readonly plan: RunPlan;
  readonly orders: readonly string[];
}): Promise<OrderResult[]> {
  const { plan } = job;
  const orders = job.orders.map((order): Order => ({ indexes: indexesOf(plan.schedule, order) }));
  await playFrom(await SchedulePlayer.start(plan), orders);
  return orders.map(({ result }) => must(result, 'an order’s result'));
}

/**
 * Runs the interleavings as a tree: they share one run until their next steps differ, and then the cluster is forked.
 * Those that differ only in steps delayed by a wait or skipped after a failure share the whole run.
 */
async function playFrom(player: SchedulePlayer, orders: readonly Order[]): Promise<void> {
  const nexts = orders.map(({ indexes }) => player.nextOf(indexes));
  const branches = [...new Set(nexts)];
  for (const index of branches) {
    const branchPlayer = index === branches.at(-1) ? player : await player.fork();
    const group = orders.filter((_, place) => nexts[place] === index);
    if (await branchPlayer.playNext({ index })) await playFrom(branchPlayer, group);
    else {
      const result = orderResultOf(branchPlayer);
      for (const order of group) order.result = result;
    }
  }
}

function txnsThat({ plan, results }: SchedulePlayer, flag: 'hasWaited' | 'hasFailed'): number[] {
  return txnsOf({ steps: plan.schedule.steps.filter((_, index) => results[index]?.[flag]) });
}

export function orderResultOf(player: SchedulePlayer): OrderResult {
  const steps = txnHistoryOf(player.lab.world).attempts.flatMap((attempt) => attempt.steps);
  return {
    outcome: judgeRun(player).outcome,
    broken: brokenChecks(player),
    waited: txnsThat(player, 'hasWaited'),
    failed: txnsThat(player, 'hasFailed'),
    hasDeadlock: steps.some(({ parts }) => parts.some(({ type }) => type === 'deadlock')),
  };
}

const permutationsOf = (items: readonly number[]): number[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first, place) =>
        permutationsOf(items.toSpliced(place, 1)).map((rest) => [first, ...rest]),
      );

/** Runs the transactions serially, in every possible order. */
export async function playSerialOrders(plan: RunPlan): Promise<SerialResult[]> {
  const { steps } = plan.schedule;
  const runs: SerialResult[] = [];
  for (const txns of permutationsOf(txnsOf(plan.schedule))) {
    const indexes = txns.flatMap((txn) => [...steps.keys()].filter((i) => steps[i]?.txn === txn));
    const player = await SchedulePlayer.start(plan);
    while (await player.playNext({ index: player.nextOf(indexes) }));
    const failed = txnsThat(player, 'hasFailed');
    const values = steps.map(({ txn }, index) =>
      failed.includes(txn) ? null : (player.results[index]?.values ?? null),
    );
    runs.push({ values, end: endValues(player), failed });
  }
  return runs;
}
