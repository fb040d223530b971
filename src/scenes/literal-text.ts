// Escapes a user's key or value so that it is not parsed as a placeholder or highlight link. Questions and buttons need
// this, because they appear before their step's variables are bound.

import { hexOf } from '../base/bytes.ts';

/** Hex-escapes one bracket of each `{{`, `}}` or `](`. */
export const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);
