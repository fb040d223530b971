// The way back to a moment that the page tells of.

import type { Micros } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { setViewer } from '../state/selection/viewer-store.ts';
import { closeSheet } from '../state/selection/panels.ts';

/** Time stops, and the picture shows that moment. */
export function leadTo({ session, source }: Live, at: Micros): void {
  session.stop();
  source.lookBack.to(at);
  // On a phone the list covers the picture.
  if (document.documentElement.dataset['layout'] !== 'phone') return;
  setViewer({ panelOpen: false });
  closeSheet();
}
