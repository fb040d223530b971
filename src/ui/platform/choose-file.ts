// Opens the browser's file chooser and reads a chosen file. Browsers allow the chooser only right after a click, so
// nothing here may be loaded lazily.

import { asWork } from '../../browser/protocol/pending-work.ts';

/** Resolves to null if the user cancels. */
export function chooseFile(accept: string): Promise<File | null> {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = accept;
  return new Promise((resolve) => {
    input.addEventListener('cancel', () => resolve(null));
    input.addEventListener('change', () => resolve(input.files?.[0] ?? null));
    input.click();
  });
}

export const bytesOfFile = async (file: Blob): Promise<Uint8Array> =>
  new Uint8Array(await asWork('file', file.arrayBuffer()));
