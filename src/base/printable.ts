// Formats keys and values for display. Unprintable bytes are written as `\xNN`, and truncation never splits an escape.

import { bytesOf, bytesOfHex, hexOf, textOf, type Bytes } from './bytes.ts';

/** These characters would control a terminal, break the line, or reorder the text around them. */
const CONTROLS = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;
/** Matches a backslash that would look like an escape, and bytes that `textOf` could mistake for a UTF-8 lead byte. */
const AMBIGUOUS = /\\(?=x[0-9a-fA-F]{2})|[\xf8-\xff]/g;
/** An escape sequence or a surrogate pair. */
const INSEPARABLE = /\\x[0-9a-f]{2}|\\u[0-9a-f]{4}|[\ud800-\udbff][\udc00-\udfff]/g;
const LONGEST_ESCAPE = 6;

const escaped = (bytes: Bytes): string => hexOf(bytes).replace(/../g, '\\x$&');

/** Formats a key or value for display. `bytesOfPrintable` reverses this, so distinct keys never get the same text. */
export const printable = (bytes: Bytes): string =>
  escapeControls(textOf(bytes.replace(AMBIGUOUS, escaped)));

/** Like `printable`, for text that is already decoded, such as a sentence that quotes a key. */
export const escapeControls = (text: string): string =>
  text.replace(CONTROLS, (char) => escaped(bytesOf(char)));

export const bytesOfPrintable = (text: string): Bytes =>
  bytesOf(text).replace(/\\x([0-9a-fA-F]{2})/g, (_, hex: string) => bytesOfHex(hex)!);

/** Finds the nearest positions around `at` where a cut would not split an escape or a surrogate pair. */
export function cutsAround(text: string, at: number): { before: number; after: number } {
  const from = Math.max(0, at - LONGEST_ESCAPE);
  for (const found of text.slice(from, at + LONGEST_ESCAPE).matchAll(INSEPARABLE)) {
    const before = from + found.index;
    const after = before + found[0].length;
    if (before < at && at < after) return { before, after };
  }
  return { before: at, after: at };
}

/** Truncates the text to at most `limit` characters, including an ellipsis. */
export const clipped = (text: string, limit: number): string =>
  text.length <= limit ? text : `${text.slice(0, cutsAround(text, limit - 1).before)}…`;

/** Escapes every control character except the line breaks. */
export const safeLines = (text: string): string => text.split('\n').map(escapeControls).join('\n');
