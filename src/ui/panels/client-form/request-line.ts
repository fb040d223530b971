// The console line that the words of the client's form make.
// Untranslated file: it writes only console lines.

import { bytesOf, hexOf, type Bytes } from '../../../base/bytes.ts';
import { bytesOfPrintable, printable } from '../../../base/printable.ts';
import { versionsOfKey } from '../../../projections/transactions/key-home.ts';
import { dataAt } from '../../../projections/state/region-data.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { wordOf } from '../../../projections/wording/line-word.ts';

/** What the form offers: commands on keys, a transfer between two accounts, and the steps of a transaction. */
export type Verb =
  | 'put'
  | 'txn-put'
  | 'get'
  | 'delete'
  | 'scan'
  | 'scan back'
  | 'scan keys'
  | 'batch-put'
  | 'batch-get'
  | 'batch-delete'
  | 'delete-range'
  | 'cas'
  | 'move'
  | 'begin'
  | 'begin pessimistic'
  | 'lock'
  | 'commit'
  | 'rollback';

/** The inputs that cannot stay empty. */
const NEEDED: Readonly<Record<Verb, readonly string[]>> = {
  put: ['key'],
  'txn-put': ['key'],
  get: ['key'],
  delete: ['key'],
  scan: [],
  'scan back': [],
  'scan keys': [],
  'batch-put': ['pairs'],
  'batch-get': ['keys'],
  'batch-delete': ['keys'],
  'delete-range': ['to'],
  cas: ['key'],
  move: ['amount', 'payer', 'payee'],
  begin: [],
  'begin pessimistic': [],
  lock: ['keys'],
  commit: [],
  rollback: [],
};

const SCAN_FLAGS = { scan: '', 'scan back': ' --reverse', 'scan keys': ' --keys-only' } as const;

/** Bytes as the text of a field. Fields are trimmed, so a space at either end is escaped too. */
export const fieldText = (bytes: Bytes): string =>
  printable(bytes).replace(/^\s|\s$/g, (space) => hexOf(bytesOf(space)).replace(/../g, '\\x$&'));

/** `path`: how a read is answered, as an option of the line. Null: something is missing. */
export function requestLine(
  verb: Verb,
  words: Readonly<Record<string, string>>,
  path: string,
): string | null {
  const given = (name: string) => (words[name] ?? '').trim();
  const word = (name: string) => wordOf(bytesOfPrintable(given(name)));
  const list = (name: string) =>
    given(name).split(/\s+/).map(bytesOfPrintable).map(wordOf).join(' ');
  if (NEEDED[verb].some((name) => given(name) === '')) return null;
  switch (verb) {
    case 'begin':
    case 'begin pessimistic':
    case 'commit':
    case 'rollback':
      return verb;
    case 'put':
    case 'txn-put':
      return `${verb} ${word('key')} ${word('value')}`;
    case 'get':
      return `get ${word('key')}${path}`;
    case 'delete':
      return `delete ${word('key')}`;
    case 'scan':
    case 'scan back':
    case 'scan keys':
      return `scan ${word('key')} ${word('to')} limit 20${SCAN_FLAGS[verb]}${path}`;
    case 'batch-put':
      return `${verb} ${list('pairs')}`;
    case 'lock':
    case 'batch-get':
    case 'batch-delete':
      return `${verb} ${list('keys')}`;
    case 'delete-range':
      return `${verb} ${word('key')} ${word('to')}`;
    case 'move':
      return `move ${given('amount')} ${word('payer')} ${word('payee')}`;
    case 'cas':
      return `cas ${word('key')} ${given('previous') === '' ? '--absent' : word('previous')} ${word('value')}`;
  }
}

type Balance = readonly [key: Bytes, value: Bytes];

/**
 * The accounts that a transfer from the form has to open first. Transactions do not see raw keys, so an account starts with
 * the number that the raw key of its name holds. A name that is nowhere gets 100, but only in a first transfer: later it is
 * more likely a typo.
 */
export function accountsToOpen(
  world: World,
  client: NodeId,
  words: Readonly<Record<string, string>>,
): Balance[] {
  const isBusy = world.transactions.list.some(
    (txn) => txn.client === client && txn.endedAt === null,
  );
  if (isBusy || (world.clients[client]?.open.length ?? 0) > 0) return [];
  const keys = ['payer', 'payee'].map((name) => bytesOfPrintable((words[name] ?? '').trim()));
  const missing = keys.filter((key) => versionsOfKey(world, key) === null);
  return missing.flatMap((key): Balance[] => {
    const raw = Object.values(world.regions).flatMap((region) => dataAt(region, key) ?? []);
    const value = raw.find((each) => /^\d{1,15}$/.test(each));
    return value === undefined && missing.length < keys.length ? [] : [[key, value ?? '100']];
  });
}

/** One transaction that writes these balances. */
export const openingLines = (balances: readonly Balance[]): string[] =>
  balances.length === 0
    ? []
    : ['begin', ...balances.map(([key, value]) => `put ${wordOf(key)} ${value}`), 'commit'];
