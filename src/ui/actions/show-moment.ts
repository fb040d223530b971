// Jumps back to a past time, such as that of an event in a list.

import type { Micros } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { setViewer } from '../state/selection/viewer-store.ts';
import { closeSheet } from '../state/selection/panels.ts';

/** Pauses the simulation and shows the cluster as it was at `at`, or right after `record` if that is given. */
export function showMoment({ session, source }: Live, at: Micros, record?: number): void {
  session.stop();
  if (record === undefined) source.lookBack.to(at);
  else source.lookBack.toRecord(record);
  // On a phone, close the panel too, because it covers the cluster diagram.
  if (document.documentElement.dataset['layout'] !== 'phone') return;
  setViewer({ panelOpen: false });
  closeSheet();
}
