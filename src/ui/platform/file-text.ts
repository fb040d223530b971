// Turns a file's bytes into text for the page.

import { t } from '../../language/translate.ts';
import { guessNote, readFileText } from '../../lab/files/decode.ts';
import { sizeProblem } from '../../lab/recording/limits.ts';
import { refuse, type Read } from '../../lab/recording/recording-format.ts';
import { chooseFile, bytesOfFile } from './choose-file.ts';
import { showNotice } from './notices.ts';

/** Decodes a file's text. If the encoding had to be guessed, a notice says so. */
export function textOfFile(name: string, bytes: Uint8Array): Read<{ readonly text: string }> {
  const read = readFileText(bytes);
  if (read.ok && read.guess !== null)
    showNotice({ topic: 'file', text: t('{name}: {note}', { name, note: guessNote(read.guess) }) });
  return read;
}

export async function readChosen(file: File): Promise<Read<{ readonly text: string }>> {
  const problem = sizeProblem(file.size);
  if (problem !== null) return refuse(problem);
  const bytes = await bytesOfFile(file).catch(() => null);
  return bytes === null
    ? refuse(t('The browser cannot read this file. Choose it again.'))
    : textOfFile(file.name, bytes);
}

/** Lets the user choose a file. Returns null if they cancel. If the file is unreadable, calls `onError` and returns null. */
export async function askForFile(
  accept: string,
  onError: (name: string, reason: string) => void,
): Promise<{ readonly name: string; readonly text: string } | null> {
  const file = await chooseFile(accept);
  if (file === null) return null;
  const read = await readChosen(file);
  if (!read.ok) onError(file.name, read.reason);
  return read.ok ? { name: file.name, text: read.text } : null;
}
