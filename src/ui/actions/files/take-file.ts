// Takes a file that was chosen or dropped.

import { chooseFile } from '../../platform/choose-file.ts';
import type { Live } from '../../state/cluster/live.ts';

/** The code that reads a file is fetched with the first one. */
export const takeFile = async (live: Live, file: File): Promise<void> =>
  (await import('./open-file.ts')).openFile(live, file);

export async function chooseRecording(live: Live): Promise<void> {
  const file = await chooseFile('.json,.txt,.loom,application/json');
  if (file !== null) await takeFile(live, file);
}
