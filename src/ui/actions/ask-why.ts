// Asks why. The search for causes is large, so it is fetched with the first question.

import { reportFailure, useViewer, type Selection } from '../viewer/viewer-store.ts';
import type { Live } from '../world/live.ts';

/** Opens Why about a thing, by default the selected one, for the moment on the screen. */
export function askWhy(
  live: Live,
  selection: Selection | null = useViewer.getState().selection,
): void {
  import('./open-why.ts').then(({ openWhy }) => openWhy(live, selection)).catch(reportFailure);
}
