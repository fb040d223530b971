// The work that experiments give to other threads. A job and its result are plain data.

import { thisThread, type Pool } from '../base/thread-pool.ts';
import { continueRuns, recordContinuation, redraw } from './odds/work/continuations.ts';
import { surveyRun } from './odds/work/survey.ts';
import { playRuns, recordRun } from './play-run.ts';

export const JOBS = {
  runs: playRuns,
  recording: recordRun,
  survey: surveyRun,
  continuations: continueRuns,
  continuation: recordContinuation,
  redraw,
};

export type Jobs = typeof JOBS;

export const THIS_THREAD: Pool<Jobs> = thisThread(JOBS);
