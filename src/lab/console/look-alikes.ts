// Warns about keys and values typed in full-width letters and digits, which are stored as typed but look like ASCII keys.

import { bytesOf } from '../../base/bytes.ts';
import { toHalfWidth } from '../../base/full-width.ts';
import { t } from '../../language/translate.ts';
import type { ConsoleNames } from '../syntax/console-names.ts';
import { readLine } from './console.ts';

const looksLikeAscii = (word: string): boolean =>
  /[０-９Ａ-Ｚａ-ｚ]/.test(word) && /^[!-~]+$/.test(toHalfWidth(word));

/** Returns a warning if the line's command has such a key or value. Quoting it suppresses the warning. */
export function lookAlikeNote(line: string, names: ConsoleNames): string | null {
  const words = line.split(/\s+/).filter(looksLikeAscii);
  const read = words.length === 0 ? null : readLine(line, names);
  if (read?.ok !== true || read.action.type !== 'command') return null;
  const command = JSON.stringify(read.action.command);
  const word = words.find((each) => command.includes(JSON.stringify(bytesOf(each))));
  return word === undefined
    ? null
    : t(
        'The full-width characters of {word} are part of the key or value. If they are not meant to be, write {plain}.',
        { word, plain: toHalfWidth(word) },
      );
}
