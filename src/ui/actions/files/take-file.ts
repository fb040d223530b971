// Opens a file that the user chose or dropped.

import { chooseFile } from '../../platform/choose-file.ts';
import type { Live } from '../../state/cluster/live.ts';

/** The file-reading code is loaded lazily, on first use. */
export const takeFile = async (live: Live, file: File): Promise<void> =>
  (await import('./open-file.ts')).openFile(live, file);

export async function chooseRecording(live: Live): Promise<void> {
  const file = await chooseFile('.json,.txt,.loom,application/json');
  if (file !== null) await takeFile(live, file);
}
