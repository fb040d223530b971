// Formats a key's versions and lock, transactions and snapshot reads for the console.

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { valueIn } from './other-key-space.ts';
import { isEmptyKey, valueOf, versionsOn, type LockRow, type TxnPhase } from '../../state/mvcc.ts';
import { storeOfKey, versionsNow } from '../transactions/key-lookup.ts';
import { settledRead } from '../transactions/read-at.ts';
import { expiryOf } from '../transactions/transaction.ts';
import type { World } from '../../state/world.ts';
import { duration, nodeName, series, shown } from '../../state/format.ts';
import { wordOf } from '../wording/console-word.ts';
import { pairWords } from './request-words.ts';
import { keysWord, tsWord } from '../transactions/txn-words.ts';

/** Formats the time until a lock expires. Returns null if it has already expired. */
export function timeToExpiry(world: World, lock: LockRow): string | null {
  const left = expiryOf(world, lock) - world.at;
  return left <= 0 ? null : duration(Math.ceil(left / 1000) * 1000);
}

/** Describes a key that no transaction has written. For a raw key, the text includes the command that reads it. */
function noVersionsWords(world: World, key: Bytes): string {
  const raw = valueIn(world, 'raw', key);
  if (raw === null) return t('{key} has no versions.', { key: shown(key) });
  return t(
    '{pair} is a raw key, so it has no versions: transactions do not see it. To read it: get {word}',
    { pair: pairWords(key, raw), word: wordOf(key) },
  );
}

const rawKeyNote = (key: Bytes, value: Bytes): string =>
  t('There is also a raw key, {pair}; transactions do not see it. To read it: get {word}', {
    pair: pairWords(key, value),
    word: wordOf(key),
  });

/** Describes a lock, as in `412 Put, primary ann, expires in 2.5 s`. */
function lockRowWords(world: World, lock: LockRow): string {
  const startTs = tsWord(world, lock.startTs);
  const type = lock.lockType;
  const primary = shown(lock.primary);
  const time = timeToExpiry(world, lock);
  return time === null
    ? t('{startTs} {type}, primary {primary}, expired', { startTs, type, primary })
    : t('{startTs} {type}, primary {primary}, expires in {time}', { startTs, type, primary, time });
}

/** Returns the output of the console command `mvcc KEY`. */
export function mvccText(world: World, key: Bytes): string {
  const store = storeOfKey(world, key);
  const versions = store === null ? null : versionsOn(world.transactions, store, key);
  if (store === null || versions === null || isEmptyKey(versions))
    return noVersionsWords(world, key);
  const { lock, writes, values, region } = versions;
  const rows = writes.map((write) => {
    const value = valueOf(versions, write);
    const startTs = tsWord(world, write.startTs);
    if (write.writeType === 'Rollback') return t('Rollback, start {startTs}', { startTs });
    const hasValue = write.writeType === 'Put' && value !== null;
    return t('{write}, commit {commitTs}, start {startTs}', {
      write: hasValue ? pairWords(write.writeType, value) : write.writeType,
      commitTs: tsWord(world, write.commitTs),
      startTs,
    });
  });
  const longValues = values.map(({ startTs, value }) =>
    t('{value}, start {startTs}', { value: shown(value), startTs: tsWord(world, startTs) }),
  );
  const raw = valueIn(world, 'raw', key);
  return [
    t('{key} in Region {region}, on {store}', { key: shown(key), region, store: nodeName(store) }),
    ...section('LOCK', [lock === null ? t('none') : lockRowWords(world, lock)]),
    ...section('WRITE', rows.length === 0 ? [t('none')] : rows),
    ...section(
      'DEFAULT',
      longValues.length === 0 ? [t('none: short values are in WRITE')] : longValues,
    ),
    ...(raw === null ? [] : [rawKeyNote(key, raw)]),
  ].join('\n');
}

const section = (head: string, rows: readonly string[]): string[] =>
  rows.map((row, i) => `${(i === 0 ? head : '').padEnd(8)} ${row}`);

/** Returns the output of the console command `locks`. */
export function locksText(world: World, from: Bytes, to: Bytes): string {
  const rows = versionsNow(world).flatMap(({ key, lock }) =>
    lock !== null && isInRange(key, { from, to })
      ? t('{key}: {lock}', { key: shown(key), lock: lockRowWords(world, lock) })
      : [],
  );
  return rows.length === 0 ? t('No key is locked.') : rows.join('\n');
}

const PHASES: Readonly<Record<TxnPhase, () => string>> = {
  open: () => t('open'),
  prewriting: () => t('prewriting'),
  committing: () => t('committing'),
  committed: () => t('committed'),
  'rolled-back': () => t('rolled back'),
  failed: () => t('failed'),
  undetermined: () => t('undetermined'),
  abandoned: () => t('abandoned'),
};

/** Describes a transaction's phase, and notes if the stores have committed it without its client knowing. */
function phaseWords(phase: TxnPhase, isCommitted: boolean): string {
  if (isCommitted && (phase === 'abandoned' || phase === 'undetermined'))
    return t('{state}, but committed', { state: PHASES[phase]() });
  return PHASES[isCommitted ? 'committed' : phase]();
}

/** Returns the output of the console commands `txn` and `txn NAME`. */
export function transactionsText(world: World, name: string | null): string {
  const all = world.transactions.list.filter((txn) => name === null || txn.name === name);
  if (all.length === 0)
    return name === null
      ? t('No transaction has begun.')
      : t('There is no transaction {txn}.', { txn: name });
  return all
    .slice(-20)
    .map(({ name: txn, client, startTs, phase, commitTs, committedAt, buffer, primary }) => {
      const state = phaseWords(phase, committedAt !== null);
      const details = [
        commitTs === null ? state : t('{state} at {ts}', { state, ts: tsWord(world, commitTs) }),
        buffer.length === 0 ? t('no keys') : keysWord(buffer.map(([key]) => key)),
        ...(primary === null ? [] : [t('primary {key}', { key: shown(primary) })]),
      ];
      return t('{txn} of {client}, start {startTs}: {details}', {
        txn,
        client: nodeName(client),
        startTs: tsWord(world, startTs),
        details: series(details),
      });
    })
    .join('\n');
}

/** Returns the output of the console command `read at TIMESTAMP`. */
export function snapshotText(world: World, readTs: number): string {
  const rows = versionsNow(world).flatMap((versions) => {
    const { value, asked } = settledRead(world, versions, readTs);
    if (value === null) return [];
    const pair = pairWords(versions.key, value);
    return asked === null
      ? pair
      : t('{pair} (its lock says: ask {primary})', { pair, primary: shown(asked) });
  });
  const ts = tsWord(world, readTs);
  if (rows.length === 0) return t('A read at {ts} finds no key.', { ts });
  const head = t('A read at {ts} finds {count, plural, one {# key} other {# keys}}:', {
    ts,
    count: rows.length,
  });
  return [head, ...rows].join('\n');
}
