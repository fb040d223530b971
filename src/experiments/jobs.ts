// Lists the jobs that experiments and schedules run on other threads. A job and its result are plain data.

import { thisThread, type Pool } from '../base/thread-pool.ts';
import { SCHEDULE_JOBS } from '../schedules/jobs.ts';
import { continueRuns, recordContinuation, redraw } from './odds/work/continuations.ts';
import { scanRun } from './odds/work/scan-run.ts';
import { playRuns, recordRun } from './play-run.ts';

export const JOBS = {
  runs: playRuns,
  recording: recordRun,
  survey: scanRun,
  continuations: continueRuns,
  continuation: recordContinuation,
  redraw,
  ...SCHEDULE_JOBS,
};

export type Jobs = typeof JOBS;

/** A pool that runs these jobs. The page and the CLI each provide one. */
export type Threads = Pool<Jobs>;

export const THIS_THREAD: Threads = thisThread(JOBS);
