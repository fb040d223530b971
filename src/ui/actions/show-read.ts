// Opens the “Rows on disk” view, with its read marker at the given key or timestamp.

import { closeSheet } from '../state/selection/panels.ts';
import { DESELECTED, setViewer, type ReadRequest } from '../state/selection/viewer-store.ts';

export function showRead(read: ReadRequest): void {
  setViewer({ view: 'versions', read, ...DESELECTED });
  closeSheet();
}
