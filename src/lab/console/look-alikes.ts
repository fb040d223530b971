// Keys and values keep their full-width characters. One that has only letters, digits and signs then looks like another key.

import { bytesOf } from '../../base/bytes.ts';
import { narrowed } from '../../base/full-width.ts';
import { t } from '../../language/translate.ts';
import type { Names } from '../syntax/line-args.ts';
import { readLine } from './console.ts';

const looksLikeAscii = (word: string): boolean =>
  /[０-９Ａ-Ｚａ-ｚ]/.test(word) && /^[!-~]+$/.test(narrowed(word));

/** A warning if the line's command has such a key or value. Quotes around it say that it is meant. */
export function lookAlikeNote(line: string, names: Names): string | null {
  const words = line.split(/\s+/).filter(looksLikeAscii);
  const read = words.length === 0 ? null : readLine(line, names);
  if (read?.ok !== true || read.action.type !== 'command') return null;
  const command = JSON.stringify(read.action.command);
  const word = words.find((each) => command.includes(JSON.stringify(bytesOf(each))));
  return word === undefined
    ? null
    : t(
        'The full-width characters of {word} are part of the key or value. If they are not meant to be, write {plain}.',
        { word, plain: narrowed(word) },
      );
}
