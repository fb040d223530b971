// Escapes a user's key or value so that it is not parsed as a placeholder or highlight link, where variables cannot be
// used.

import { hexOf } from '../base/bytes.ts';

/** Hex-escapes one bracket of each `{{`, `}}` or `](`. Questions and buttons appear before their step's variables are bound. */
export const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);
