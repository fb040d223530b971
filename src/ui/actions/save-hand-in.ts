// Saves a student's hand-in, and says which file to send.

import { singleFile } from '../../browser/protocol/single-file.ts';
import { t } from '../../language/translate.ts';
import { sandboxAllows } from '../platform/embedding.ts';
import { offerFile } from './say-done.ts';

/** Returns what to tell the student. That is nothing if downloads are blocked, because a notice says so. */
export function saveHandIn(text: string, stem: string): string {
  const name = `${stem}.loom.json`;
  offerFile(text, name);
  if (sandboxAllows('allow-downloads') === false) return '';
  return singleFile() === undefined
    ? t('Saved {name}. Send that file to your teacher.', { name })
    : t('Saved {name}. Send that file to your teacher, not the HTML file.', { name });
}
