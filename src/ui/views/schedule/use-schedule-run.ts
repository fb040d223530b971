// Collects what the workers compute for the open schedule: its picture, its squares (other runs) and the selected crash.

import { useMemo, useState } from 'react';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import { busiestWriter, txnsOf } from '../../../schedules/notation/schedule.ts';
import type { RunPictureArgs, RunPicture } from '../../../schedules/pictures/run-picture.ts';
import type { ScheduleCrash } from '../../../schedules/runs/crashes.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { Mode } from '../../../sim/mark.ts';
import type { ScheduleRoute } from '../../actions/schedule-address.ts';
import type { OnFold } from '../steps/step-row.tsx';
import { useNewest, type NewestResult } from './use-newest.ts';
import {
  useCrashSquares,
  useOrderSquares,
  type CrashSquares,
  type OrderSquares,
} from './use-squares.ts';

export interface ScheduleRun {
  readonly plan: RunPlan;
  /** For a moment after an edit, this still belongs to the previous plan. */
  readonly shown: NewestResult<RunPictureArgs, RunPicture> | null;
  /** Whether `shown` is of another plan or crash. Its table may stay until the next one arrives, but not its verdict. */
  readonly isOutdated: boolean;
  readonly onFold: OnFold;
  readonly orders: OrderSquares;
  readonly crashes: CrashSquares & {
    readonly isShown: boolean;
    readonly txn: number;
    readonly picked: ScheduleCrash | undefined;
    readonly pick: (crash: ScheduleCrash | undefined) => void;
  };
}

export const hasSteps = ({ schedule }: RunPlan): boolean => schedule.steps.length > 0;

/** Whether all the squares shown have finished running or failed. */
export function areSquaresDone({ plan, shown, orders, crashes }: ScheduleRun): boolean {
  if (shown?.request.plan !== plan) return false;
  if ((crashes.isShown ? crashes : orders).error !== null) return true;
  return crashes.isShown
    ? crashes.grid?.squares.flat().includes(undefined) === false
    : orders.modes.every((mode) => orders.rows[mode]?.includes(undefined) === false);
}

const draw = (args: RunPictureArgs): Promise<RunPicture> =>
  experimentThreads().work('schedulePicture', args);

/** Other interleavings and crashes run only if `needsSquares` is set. The interleavings run in `modes` (by default, all). */
export function useScheduleRun(
  plan: RunPlan,
  crashes: ScheduleRoute['crashes'],
  needsSquares = true,
  modes?: readonly Mode[],
): ScheduleRun {
  const showsCrashes = crashes !== undefined;
  const txn =
    txnsOf(plan.schedule).find((each) => each === crashes) ?? busiestWriter(plan.schedule);
  // The selected crash and the collapsed rows belong to one plan, so they are reset when it changes.
  const [changed, change] = useState<RunPictureArgs>({ plan });
  const isCurrent =
    changed.plan === plan &&
    (changed.crash === undefined || (showsCrashes && changed.crash.txn === txn));
  const args = useMemo(
    (): RunPictureArgs => (isCurrent ? changed : { plan }),
    [isCurrent, changed, plan],
  );
  const shown = useNewest(hasSteps(plan) ? args : null, draw);
  // Wait for the picture first, so that fast typing does not start a search on every keystroke.
  const isDrawn = needsSquares && shown?.request.plan === plan;
  return {
    plan,
    shown,
    isOutdated:
      shown !== null && (shown.request.plan !== plan || shown.request.crash !== args.crash),
    onFold: (step, isOpen) => change({ ...args, folds: { ...args.folds, [step]: isOpen } }),
    orders: useOrderSquares(plan, isDrawn && !showsCrashes, modes),
    crashes: {
      ...useCrashSquares(plan, txn, isDrawn && showsCrashes),
      isShown: showsCrashes,
      txn,
      picked: args.crash,
      pick: (crash) => change({ plan, crash }),
    },
  };
}
