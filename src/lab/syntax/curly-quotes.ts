// Handles the curly quotes that word processors and phones insert. A line that fails to parse is retried with straight
// quotes. In a line that does parse, they stay part of the key or value, and the user gets a warning.

import { t } from '../../language/translate.ts';

export const CURLY = /[‘’‚“”„]/;

/** Straightens quotes, except apostrophes between letters. The length is unchanged, so positions stay valid. */
export const straightened = (text: string): string =>
  text.replace(/[“”„]/g, '"').replace(/(?<!\p{L})[‘’‚]|[‘’‚](?!\p{L})/gu, "'");

/** Returns a warning if curly quotes around a word, or a non-breaking space inside quotes, would be stored as data. */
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
