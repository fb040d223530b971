// The ways to open a recording or a script: choosing it, or dropping it on the page.

import { useEffect } from 'react';
import { Button } from '../kit/button.tsx';
import { chooseRecording, openFile } from '../actions/cluster-files.ts';
import { useLive } from '../world/live.ts';
import { showNotice } from '../platform/notices.ts';

export function OpenButton() {
  const live = useLive();
  return (
    <Button
      look="plain"
      icon="folder"
      hint="Open a recording or a script"
      aria-label="Open a recording"
      onClick={() => void chooseRecording(live)}
    >
      Open
    </Button>
  );
}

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
