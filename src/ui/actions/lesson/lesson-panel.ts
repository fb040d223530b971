// Opens and closes the panel of a lesson or the first screen.

import { closeRule } from '../../state/selection/shown-rule.ts';
import { select, setViewer } from '../../state/selection/viewer-store.ts';

export const closePanel = (): void => select(null);

/** Closes the panel first, because that ends a “Why” explanation in it. */
export function openEventList(): void {
  closePanel();
  closeRule();
  setViewer({ panelOpen: true });
}
