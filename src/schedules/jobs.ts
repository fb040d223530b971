// The schedule jobs that run on worker threads. Jobs and their results are plain data.

import type { Pool } from '../base/thread-pool.ts';
import { drawFrames, drawRun, recordSchedule } from './pictures/run-picture.ts';
import { drawTurns } from './pictures/turn-picture.ts';
import {
  findCrashPoints,
  playCrash,
  type ScheduleCrash,
  type CrashResult,
} from './runs/crashes.ts';
import { playOrders, playSerialOrders } from './runs/play-orders.ts';
import type { RunPlan } from './runs/prepared-cluster.ts';

export const SCHEDULE_JOBS = {
  schedulePicture: drawRun,
  scheduleFrames: drawFrames,
  scheduleTurns: drawTurns,
  scheduleRecording: recordSchedule,
  orders: playOrders,
  serialOrders: playSerialOrders,
  crashPoints: findCrashPoints,
  crash: async (job: {
    readonly plan: RunPlan;
    readonly crash: ScheduleCrash;
  }): Promise<CrashResult> => (await playCrash(job.plan, job.crash)).result,
};

export type ScheduleThreads = Pool<typeof SCHEDULE_JOBS>;
