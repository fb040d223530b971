// Escapes a user's key or value so that it is not parsed as a placeholder or mark, in texts that cannot use bindings.

import { hexOf } from '../base/bytes.ts';

/** Questions and buttons appear before their step binds anything, so one bracket is written as a hex escape instead. */
export const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);
