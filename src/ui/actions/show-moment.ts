// Jumps back to a past moment that the page mentions.

import type { Micros } from '../../tikv/ids.ts';
import type { Live } from '../state/cluster/live.ts';
import { setViewer } from '../state/selection/viewer-store.ts';
import { closeSheet } from '../state/selection/panels.ts';

/** Stops time and shows that moment in the picture. */
export function showMoment({ session, source }: Live, at: Micros): void {
  session.stop();
  source.lookBack.to(at);
  // On a phone the list covers the picture.
  if (document.documentElement.dataset['layout'] !== 'phone') return;
  setViewer({ panelOpen: false });
  closeSheet();
}
