// A transaction under the inspector: its two timestamps, what it read, and what became of the keys that it wrote.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import { longName, shown } from '../../../projections/state/format.ts';
import { txnNextWords } from '../../../projections/topics/transactions/txn-next-words.ts';
import { tsWord } from '../../../projections/topics/transactions/txn-words.ts';
import type { World } from '../../../projections/state/world.ts';
import { fieldsOf, NOTHING, type Inspected, type InspectedTable } from './inspected.ts';
import { txnStateWords } from '../../../projections/topics/transactions/progress-words.ts';

const ofTxn = () => ({
  start_ts: t('It reads every key as it was at this timestamp.'),
  commit_ts: t('Reads from this timestamp on see what it wrote, in all its keys at once.'),
  primary: t(
    'The key that decides: when its commit is stored, the whole transaction is committed.',
  ),
  path: t(
    'How it commits: in two phases (2pc), without waiting for the second one (async), or in one step (1pc).',
  ),
});

export function inspectTxn(world: World, startTs: number): Inspected | null {
  const txn = txnOf(world, startTs);
  if (txn === null) return null;
  const { client, commitTs, primary, path } = txn;
  return {
    ...NOTHING,
    title: t('Transaction {name}', { name: txn.name }),
    under: t('{client}, {state}', { client: longName(client), state: txnStateWords(world, txn) }),
    fields: fieldsOf(ofTxn(), {
      start_ts: tsWord(world, startTs),
      ...(commitTs !== null && { commit_ts: tsWord(world, commitTs) }),
      ...(primary !== null && { primary: shown(primary) }),
      ...(txn.keys.length > 0 && { path }),
    }),
    ways: [{ words: longName(client), to: { type: 'node', node: client } }],
    tables: [wroteTable(txn), readTable(world, txn)],
    remark: txnNextWords(world, txn),
  };
}

const rowOf = (key: Bytes, cells: readonly string[]) => ({
  key,
  cells: [shown(key), ...cells],
  to: { type: 'key', key } as const,
});

const KEY_STATES = {
  locked: () => t('locked'),
  committed: () => t('committed'),
  'rolled-back': () => t('rolled back'),
  unlocked: () => t('unlocked'),
};

function wroteTable({ buffer, keys }: Transaction): InspectedTable {
  return {
    title: t('What it writes'),
    heads: [t('Key'), t('value'), t('state')],
    numeric: [],
    rows: buffer.map(([key, value]) => {
      const held = keys.find((each) => each.key === key);
      const state = held === undefined ? t('in the client') : KEY_STATES[held.end ?? 'locked']();
      return rowOf(key, [value === null ? t('deleted') : shown(value), state]);
    }),
  };
}

function readTable(world: World, { reads }: Transaction): InspectedTable {
  const last = new Map(reads.map((read) => [read.key, read]));
  return {
    title: t('What it read'),
    heads: [t('Key'), t('version')],
    numeric: [],
    rows: [...last.values()].map(({ key, commitTs }) =>
      rowOf(key, [
        commitTs === null
          ? t('not found')
          : t('committed at {ts}', { ts: tsWord(world, commitTs) }),
      ]),
    ),
  };
}
