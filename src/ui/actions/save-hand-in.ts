// Saves a student's hand-in (their submitted work), and says which file to send to the teacher.

import { singleFile } from '../../browser/protocol/single-file.ts';
import { t } from '../../language/translate.ts';
import { sandboxAllows } from '../platform/embedding.ts';
import { download } from './report-and-save.ts';

/** Returns a message for the student. It is empty if downloads are blocked, because a notice already says so. */
export function saveHandIn(text: string, stem: string): string {
  const name = `${stem}.loom.json`;
  download(text, name);
  if (sandboxAllows('allow-downloads') === false) return '';
  return singleFile() === undefined
    ? t('Saved {name}. Send that file to your teacher.', { name })
    : t('Saved {name}. Send that file to your teacher, not the HTML file.', { name });
}
