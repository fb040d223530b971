// Keeps the selected square of “Every crash” in the URL, so that a link, an embed and a reload show that crash.

import { useLayoutEffect, useState } from 'react';
import type { ScheduleCrash } from '../../../schedules/runs/crashes.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { ScheduleRoute } from '../../actions/schedule-address.ts';
import { replaceRoute, routeNow } from '../../navigation/navigate.ts';
import { crashNamed, nameOfCrash } from '../../views/schedule/crash-names.ts';
import { useScheduleRun, type ScheduleRun } from '../../views/schedule/use-schedule-run.ts';

function pickInAddress(crash: ScheduleCrash | undefined): void {
  const route = routeNow();
  if (route.screen === 'schedule') replaceRoute({ ...route, crash: crash && nameOfCrash(crash) });
}

export function useAddressedRun(
  plan: RunPlan,
  route: ScheduleRoute,
  needsSquares = true,
): ScheduleRun {
  const name = route.crashes === undefined ? undefined : route.crash;
  const run = useScheduleRun(plan, route.crashes, needsSquares || name !== undefined);
  const { grid, error, picked, pick } = run.crashes;
  const wanted = crashNamed(run.crashes, name);
  useLayoutEffect(() => {
    if (grid === null) return;
    if (wanted?.point !== picked?.point || wanted?.victim !== picked?.victim) pick(wanted);
    if (wanted === undefined && name !== undefined) pickInAddress(undefined);
  });
  // The grid is found by running the schedule without a crash, whose verdict is not the one that the link is about.
  const [isOpening, setOpening] = useState(true);
  const isAwaited =
    name !== undefined && error === null && !run.shown?.error && !run.shown?.request.crash;
  if (isOpening && !isAwaited) setOpening(false);
  return {
    ...run,
    shown: isOpening && isAwaited ? null : run.shown,
    crashes: { ...run.crashes, pick: pickInAddress },
  };
}
