// The console line that the words of the client's form make.

import { bytesOf } from '../../../base/bytes.ts';
import { wordOf } from '../../../projections/words/line-word.ts';

/** What the form offers: commands on raw keys, and a transfer between two accounts. */
export type Verb = 'put' | 'get' | 'delete' | 'scan' | 'cas' | 'move';

/** The inputs that cannot stay empty. */
const NEEDED: Readonly<Record<Verb, readonly string[]>> = {
  put: ['key'],
  get: ['key'],
  delete: ['key'],
  scan: [],
  cas: ['key'],
  move: ['amount', 'payer', 'payee'],
};

/** `path`: how a read is answered, as an option of the line. Null: something is missing. */
export function requestLine(
  verb: Verb,
  words: Readonly<Record<string, string>>,
  path: string,
): string | null {
  const given = (name: string) => (words[name] ?? '').trim();
  const word = (name: string) => wordOf(bytesOf(given(name)));
  if (NEEDED[verb].some((name) => given(name) === '')) return null;
  switch (verb) {
    case 'put':
      return `put ${word('key')} ${word('value')}`;
    case 'get':
      return `get ${word('key')}${path}`;
    case 'delete':
      return `delete ${word('key')}`;
    case 'scan':
      return `scan ${word('key')} ${word('to')} limit 20${path}`;
    case 'move':
      return `move ${given('amount')} ${word('payer')} ${word('payee')}`;
    case 'cas':
      return `cas ${word('key')} ${given('previous') === '' ? '--absent' : word('previous')} ${word('value')}`;
  }
}
