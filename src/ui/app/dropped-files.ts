// Opens files that the user drops onto any screen.

import { t } from '../../language/translate.ts';
import { showFileProblem } from '../platform/notices.ts';
import type { Live } from '../state/cluster/live.ts';
import { takeFile } from '../actions/files/take-file.ts';

async function open(live: Live, files: FileList): Promise<void> {
  const [file, another] = files;
  // If a screen or dialog has a file input, pass the files to it. Dialogs come last in the document.
  const input = [...document.querySelectorAll<HTMLInputElement>('input[type="file"]')].at(-1);
  if (file !== undefined && input !== undefined) {
    input.files = files;
    input.dispatchEvent(new Event('change', { bubbles: true }));
  } else if (file === undefined || another !== undefined)
    showFileProblem(t('Loom opens one file at a time. Drop a single file.'));
  else await takeFile(live, file);
}

/** Opens files dropped anywhere on the page. `live` is the user's own cluster. */
export function listenToDrops(live: Live): void {
  const onDrag = (event: DragEvent): void => {
    // Untranslated: this is the browser’s name for a data type.
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    // The gradebook and the text editors handle drops themselves.
    if (event.defaultPrevented) return;
    // Stop the browser from navigating to the dropped file.
    event.preventDefault();
    if (event.type === 'drop') void open(live, event.dataTransfer.files);
  };
  addEventListener('dragover', onDrag);
  addEventListener('drop', onDrag);
}
