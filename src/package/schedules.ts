// The library's functions for running a transaction schedule in one order, in every order, or with every possible
// crash. They run in the calling thread, and return an error result for an invalid argument.

import { THIS_THREAD } from '../experiments/jobs.ts';
import { refusalToRun } from './schedule-answers.ts';
import { readPlan } from './schedule-plan.ts';
import { crashResults, orderResults, scheduleResults } from './schedule-results.ts';
import type {
  CrashOptions,
  CrashResults,
  OrderResults,
  ScheduleOptions,
  ScheduleRefused,
  ScheduleResults,
} from './schedule-types.ts';

/** Plays a schedule such as `r1(x) r2(x) w1(x) w2(x) c1 c2`, or an example such as `lost-update`. */
export async function runSchedule(
  source: string,
  options: ScheduleOptions = {},
): Promise<ScheduleResults | ScheduleRefused> {
  const read = readPlan(source, options);
  return read.ok ? (refusalToRun(read) ?? scheduleResults(read)) : read;
}

/** Runs every interleaving of the schedule's transactions, or a fixed sample of 2,000 if there are more. */
export async function runOrders(
  source: string,
  options: ScheduleOptions = {},
): Promise<OrderResults | ScheduleRefused> {
  const read = readPlan(source, options);
  return read.ok ? (refusalToRun(read) ?? orderResults(read, THIS_THREAD)) : read;
}

/** Kills the client, each key's leader or PD at each step of one transaction's commit, with a separate run per crash. */
export async function runCrashes(
  source: string,
  options: CrashOptions = {},
): Promise<CrashResults | ScheduleRefused> {
  const read = readPlan(source, options, ['transaction']);
  return read.ok ? (refusalToRun(read) ?? crashResults(read)) : read;
}
