// Quotes bytes as a single console argument, for use in commands and in sentences that cite them.
// `lab/syntax/line-tokens.ts` parses it back.

import { bytesOf, textOf, type Bytes } from '../../../base/bytes.ts';
import { printable } from '../../../base/printable.ts';

/** A word that needs no quotes. */
const UNQUOTED = /^[A-Za-z0-9_][A-Za-z0-9_./@+-]*$/;
/** These words are keywords wherever a key or a value is expected. */
const RESERVED: readonly string[] = ['to', 'limit', 'from', 'at'];
/** Both match a backslash, a quote or non-printable data. One works byte by byte, and the other by UTF-8 character. */
const SPECIAL_BYTE = /[\\']|[^ -~]/g;
const SPECIAL_CHARACTER = /[\\']|[^ -~][\x80-\xbf]*/g;
const ESCAPES: Readonly<Record<string, string>> = {
  '\n': '\\n',
  '\t': '\\t',
  '\r': '\\r',
  '\\': '\\\\',
  "'": "\\'",
};

/** Returns the bytes unquoted if they parse back unchanged, and quoted otherwise. */
export function wordOf(bytes: Bytes): string {
  if (UNQUOTED.test(bytes) && !RESERVED.includes(bytes)) return bytes;
  // If the data is not valid UTF-8, escape it byte by byte, even where some bytes happen to form a character.
  const piece = bytesOf(textOf(bytes)) === bytes ? SPECIAL_CHARACTER : SPECIAL_BYTE;
  return `'${bytes.replace(piece, (found) => ESCAPES[found] ?? printable(found))}'`;
}
