// Builds a console line from the fields of the client request form.
// Untranslated file: it writes only console lines.

import { bytesOf, hexOf, type Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { wordOf } from '../../../projections/topics/wording/console-word.ts';

/** The form's operations: commands on keys, and a transfer between two accounts. */
export type FormVerb =
  | 'put'
  | 'get'
  | 'read --stale'
  | 'read --max-stale'
  | 'delete'
  | 'scan'
  | 'cas'
  | 'move';

export const NEAREST = 'nearest';

/** The inputs that cannot stay empty. */
const REQUIRED: Readonly<Record<FormVerb, readonly string[]>> = {
  put: ['key'],
  get: ['key'],
  'read --stale': ['key', 'age'],
  'read --max-stale': ['key', 'age'],
  delete: ['key'],
  scan: [],
  cas: ['key'],
  move: ['amount', 'payer', 'payee'],
};

/** Formats bytes as text for a form field. Fields are trimmed, so a leading or trailing space is escaped too. */
export const fieldText = (bytes: Bytes): string =>
  printable(bytes).replace(/^\s|\s$/g, (space) => hexOf(bytesOf(space)).replace(/../g, '\\x$&'));

/** `path` is the console option for the read path. Returns null if a required field is empty. */
export function requestLine(
  verb: FormVerb,
  values: Readonly<Record<string, string>>,
  path: string,
): string | null {
  const field = (name: string) => (values[name] ?? '').trim();
  const word = (name: string) => wordOf(bytesOfPrintable(field(name)));
  if (REQUIRED[verb].some((name) => field(name) === '')) return null;
  switch (verb) {
    case 'put':
      return `${verb} ${word('key')} ${word('value')}`;
    case 'get':
      return `get ${word('key')}${path}`;
    case 'read --stale':
    case 'read --max-stale':
      return `${verb} ${word('age')} ${word('key')} --store ${field('store') || NEAREST}`;
    case 'delete':
      return `delete ${word('key')}`;
    case 'scan':
      return `scan ${word('key')} ${word('to')} limit 20${path}`;
    case 'move':
      return `move ${field('amount')} ${word('payer')} ${word('payee')}`;
    case 'cas':
      return `cas ${word('key')} ${field('previous') === '' ? '--absent' : word('previous')} ${word('value')}`;
  }
}
