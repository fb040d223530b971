// Decides whether the timeline shows traffic charts instead of leaders and individual writes.

import type { World } from '../../../projections/state/world.ts';
import { isBusy, HEAVY_RATE } from '../../../projections/topics/traffic/loads.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { useLiveModel } from '../../state/cluster/live.ts';
import { useTimelineZoom } from '../../state/selection/timeline-zoom.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { isRequestsLoad } from '../../../tikv/client/load.ts';

const LINGER_TIME: Micros = 60 * SECOND;

/**
 * Checks whether to show the traffic charts. After a load ends, the charts stay until the load's last second is earlier
 * than `from`, or until the user sends a request, which needs a bar in the Writes row.
 */
export function hasCurves(world: World, from: Micros): boolean {
  if (isBusy(world)) return true;
  const lastLoad = world.timeline.faults.findLast(
    ({ command }) => command.type === 'load',
  )?.command;
  const isAlwaysCharted =
    lastLoad?.type === 'load' &&
    (lastLoad.load.kind === 'traffic' || isRequestsLoad(lastLoad.load));
  const last = world.traffic.seconds.findLast(
    ({ wanted }) => wanted >= (isAlwaysCharted ? 1 : HEAVY_RATE),
  );
  if (last === undefined || (last.second + 1) * SECOND <= from) return false;
  return !world.deeds.list.some(
    ({ at, command }) => command.type === 'request' && at >= last.second * SECOND,
  );
}

export function useHasCurves(): boolean {
  const span = useTimelineZoom((zoom) => Math.max(LINGER_TIME, zoom.span ?? 0));
  const heldFrom = useTimelineZoom(({ frozen }) => frozen?.from ?? Infinity);
  const showsTxn = useViewer(({ selection }) => selection?.type === 'transaction');
  return useLiveModel(
    (world, now) => !showsTxn && hasCurves(world, Math.min(heldFrom, now - span)),
    [span, heldFrom, showsTxn],
  );
}
