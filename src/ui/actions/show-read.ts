// Opens Rows on disk, with its read line at a given key or timestamp.

import { closeSheet } from '../state/selection/panels.ts';
import { setViewer, type ReadWanted } from '../state/selection/viewer-store.ts';

export function showRead(read: ReadWanted): void {
  setViewer({ view: 'versions', read, selection: null });
  closeSheet();
}
