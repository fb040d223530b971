// Keeps a visitor's key or value from being read as a placeholder or a mark, in a text that cannot bind it to a name.

import { hexOf } from '../base/bytes.ts';

/** A question and a button are shown before their step has bound anything, so one bracket is written as the byte that it is. */
export const literalText = (text: string): string =>
  text.replace(/\{(?=\{)|\}(?=\})|\](?=\()/g, (bracket) => `\\x${hexOf(bracket)}`);
