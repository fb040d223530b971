// Opens a recording or a script that is dropped on the page.

import { useEffect } from 'react';
import { openFile } from '../actions/cluster-files.ts';
import { useLive } from '../world/live.ts';
import { showNotice } from '../platform/notices.ts';

const ONE_FILE = 'Loom opens one recording at a time. Drop a single file.';

/** While `isOn`, a file that is dropped anywhere on the page is opened. */
export function useDroppedRecording(isOn: boolean): void {
  const live = useLive();
  useEffect(() => {
    if (!isOn) return undefined;
    const onDrag = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') !== true) return;
      // Otherwise the browser would show the file in place of Loom.
      event.preventDefault();
      const [file, another] = event.type === 'drop' ? event.dataTransfer.files : [];
      if (another !== undefined) showNotice({ topic: 'file', text: ONE_FILE });
      else if (file !== undefined) void openFile(live, file);
    };
    const stop = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      addEventListener(type, onDrag, { signal: stop.signal });
    return () => stop.abort();
  }, [isOn, live]);
}
