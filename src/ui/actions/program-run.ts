// Shows an external program's RPC calls when a run saved from a playground is opened.

import { create } from 'zustand';
import type { World } from '../../projections/state/world.ts';
import type { Micros } from '../../tikv/ids.ts';
import { replaceRoute, routeNow } from '../navigation/navigate.ts';
import { routeKindOf } from '../navigation/route.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';
import { setViewer } from '../state/selection/viewer-store.ts';

/** Whether this text looks like a playground recording. It is fully validated when it is opened. */
export function isPlaygroundRun(text: string): boolean {
  try {
    return (JSON.parse(text) as Partial<World> | null)?.cluster?.program !== undefined;
  } catch {
    return false;
  }
}

/** The end time of the most recently opened playground run. */
export const useRunEnd = create<{ readonly at: Micros | null }>()(() => ({ at: null }));

/**
 * Shows a playground run's calls or a Traffic run's charts on the workbench, without changing the saved preference.
 * `keepsView` is for a link that has already chosen a view of the workbench.
 */
export function showCallsIfAny(source: WorldSource, { keepsView = false } = {}): void {
  const isRun = source.live.cluster.program !== undefined;
  useRunEnd.setState({ at: isRun ? source.liveAt() : null });
  const needsWorkbench =
    isRun || (source.live.settings['cpu.request-time'] > 0 && routeNow().screen === 'first');
  if (keepsView || !needsWorkbench || routeKindOf(routeNow()) !== 'cluster') return;
  replaceRoute({ screen: 'bench' });
  setViewer({ view: null });
}
