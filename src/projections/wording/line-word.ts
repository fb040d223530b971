// Bytes as a word of a console line, in commands and in sentences that name one. `lab/syntax/line-tokens.ts` reads it back.

import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';

/** A word that needs no quotes. */
const BARE = /^[A-Za-z0-9_][A-Za-z0-9_./@+-]*$/;
/** These words have a meaning of their own where a key or a value is expected. */
const RESERVED: readonly string[] = ['to', 'limit', 'from', 'at'];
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
  const text = textOf(bytes);
  return bytesOf(text) === bytes && !text.includes('\\x') ? quote(text) : quoteBytes(bytes);
}

const quote = (text: string): string =>
  `'${text.replace(/[\n\t\r\\']/g, (char) => ESCAPES[char] ?? char)}'`;

function quoteBytes(bytes: Bytes): string {
  let out = '';
  for (const char of bytes) {
    const unit = char.charCodeAt(0);
    const shown = unit >= 0x20 && unit < 0x7f ? (ESCAPES[char] ?? char) : null;
    out += shown ?? `\\x${unit.toString(16).padStart(2, '0')}`;
  }
  return `'${out}'`;
}
