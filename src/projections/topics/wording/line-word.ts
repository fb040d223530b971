// Bytes as a word of a console line, in commands and in sentences that name one. `lab/syntax/line-tokens.ts` reads it back.

import { bytesOf, textOf, type Bytes } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';

/** A word that needs no quotes. */
const BARE = /^[A-Za-z0-9_][A-Za-z0-9_./@+-]*$/;
/** These words have a meaning of their own where a key or a value is expected. */
const RESERVED: readonly string[] = ['to', 'limit', 'from', 'at'];
/** A backslash, a quote, or anything but visible ASCII: as one byte, and as one character of UTF-8. */
const SPECIAL_BYTE = /[\\']|[^ -~]/g;
const SPECIAL_CHARACTER = /[\\']|[^ -~][\x80-\xbf]*/g;
const ESCAPES: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\\': '\\\\',
  "'": "\\'",
};

/** Bytes as a word of a line: bare where that reads back as the same bytes, else quoted. */
export function wordOf(bytes: Bytes): string {
  if (BARE.test(bytes) && !RESERVED.includes(bytes)) return bytes;
  // In binary data, bytes that happen to spell a character are escaped like their neighbors.
  const piece = bytesOf(textOf(bytes)) === bytes ? SPECIAL_CHARACTER : SPECIAL_BYTE;
  return `'${bytes.replace(piece, (found) => ESCAPES[found] ?? printable(found))}'`;
}
