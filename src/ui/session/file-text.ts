// Turns a file's bytes into text for the page.

import { readFileText } from '../../lab/files/decode.ts';
import type { Read } from '../../lab/recording/recording-format.ts';
import { showNote } from './page-notes.ts';

/** The text of a file. A guess at its encoding is noted on the page. */
export function textOfFile(name: string, bytes: Uint8Array): Read<{ readonly text: string }> {
  const read = readFileText(bytes);
  if (read.ok && read.note !== null) showNote({ topic: 'file', text: `${name}: ${read.note}` });
  return read;
}
