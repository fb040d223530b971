// Opens and closes a trace on the workbench. Each move adds an entry to the browser's history, so Back undoes it.

import type { TraceSubject } from '../../projections/explanations/why/traced.ts';
import { addressOfView, type ViewName } from '../../projections/pictures/views/names.ts';
import { pushRoute, routeNow } from '../navigation/navigate.ts';
import { isOnBench, kindOf } from '../navigation/route.ts';
import { setViewer } from '../state/selection/viewer-store.ts';
import { showSide } from '../state/selection/panels.ts';

/** While the route has a `trace`, the side panel explains it, whichever view is beside it. */
export function showWithTrace(view: ViewName | null, trace: TraceSubject | undefined): void {
  const route = routeNow();
  pushRoute(
    kindOf(route) === 'cluster'
      ? { screen: 'bench', view: addressOfView(view), present: route.present, trace }
      : { ...route, trace, ...(!isOnBench(route) && { tools: true }) },
  );
  setViewer({ view, selection: null });
}

export function openTrace(subject: TraceSubject): void {
  showWithTrace('trace', subject);
  showSide('now');
}

export const closeTrace = (): void => showWithTrace(null, undefined);
