// Word processors and phones turn quotes into curly ones. Where a line makes no sense with them, it is read with straight
// ones. Where it does, they stay part of the key or the value, as they always have, and the user is told.

import { t } from '../../language/translate.ts';

export const CURLY = /[‘’‚“”„]/;

/** Has the same length, so places in it stay true. An apostrophe between letters stays. */
export const straightened = (text: string): string =>
  text.replace(/[“”„]/g, '"').replace(/(?<!\p{L})[‘’‚]|[‘’‚](?!\p{L})/gu, "'");

/** A warning if one word of the line is in curly quotes, which are then stored with it, or if quotes hold a non-breaking space. */
export function quotesNote(line: string): string | null {
  if (/(?:^|\s)(["'])(?:(?!\1).)*\u00A0(?:(?!\1).)*\1(?:\s|$)/.test(line.slice(0, 1000)))
    return t(
      'A non-breaking space between the quotes is part of the key or value. If it is not meant to be, type the space again.',
    );
  if (!CURLY.test(line)) return null;
  const bare = line.replace(/(?<=^|\s)(?:"[^"]*"|'[^']*'|\{[^}]*\}|#.*)/g, '');
  const word = /(?<=\s)[‘‚“„][^\s‘‚“„]*[‘’“”](?=\s|$)/.exec(bare)?.[0];
  return word === undefined
    ? null
    : t(
        'The curly quotes of {word} are part of the key or value. If they are not meant to be, write {straight}.',
        { word, straight: straightened(word) },
      );
}
