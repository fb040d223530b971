// Opens and closes a request trace on the workbench. Both add a browser history entry, so Back undoes them.

import type { TraceSubject } from '../../projections/explanations/why/explained-trace.ts';
import { addressOfView, type ViewName } from '../../projections/pictures/views/names.ts';
import { pushRoute, routeNow } from '../navigation/navigate.ts';
import { isOnBench, routeKindOf } from '../navigation/route.ts';
import { DESELECTED, setViewer, useViewer } from '../state/selection/viewer-store.ts';
import { showSide } from '../state/selection/panels.ts';

/** Switches to a view and sets the route's `trace`. The side panel explains that trace in every view. */
export function showWithTrace(view: ViewName | null, trace: TraceSubject | undefined): void {
  const route = routeNow();
  pushRoute(
    routeKindOf(route) === 'cluster'
      ? { screen: 'bench', view: addressOfView(view), present: route.present, trace }
      : { ...route, trace, ...(!isOnBench(route) && { tools: true }) },
  );
  setViewer({ view, ...DESELECTED });
}

export function openTrace(subject: TraceSubject): void {
  showWithTrace('trace', subject);
  showSide('now');
}

/** Closes the trace. A user who has meanwhile switched to another view stays there. */
export function closeTrace(): void {
  const { view } = useViewer.getState();
  showWithTrace(view === 'trace' ? null : view, undefined);
}
