// Escapes a user's key or value so that it is not parsed as a placeholder or mark, in texts that cannot use bindings.

import { hexOf } from '../base/bytes.ts';

/** Hex-escapes one bracket of each `{{`, `}}` or `](`. Bindings cannot be used, as questions and buttons appear before them. */
export const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);
