// Saves the whole app as a single HTML file, for classes that have no server to host it.

import { errorText } from '../../base/assert.ts';
import { classFile, type ClassContent } from '../../grading/class-file.ts';
import { t } from '../../language/translate.ts';
import { readOwnFile } from '../platform/own-files.ts';
import { download } from './report-and-save.ts';

export const packingFailure = (error: unknown): string =>
  t('Loom could not pack the page: {reason}. Check the network.', { reason: errorText(error) });

/** Resolves with a sentence that reports the result. `stem` is the file name without its extension. */
export async function saveForClass(content: ClassContent, stem: string): Promise<string> {
  try {
    const file = await classFile(content, readOwnFile);
    if (!file.ok) return file.reason;
    const name = `${stem}.html`;
    download(file.html as Uint8Array<ArrayBuffer>, name, 'text/html');
    return t('Saved {name}. Mail it or post it. It opens with a double-click, also offline.', {
      name,
    });
  } catch (error) {
    return packingFailure(error);
  }
}
