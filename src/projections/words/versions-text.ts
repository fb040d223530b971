// The versions of a key, its lock, and what a read finds: for the console, and for screen readers in the inspector.

import type { Bytes } from '../../base/bytes.ts';
import { physicalOf, tsOf } from '../../tikv/mvcc/timestamp.ts';
import { valueIn } from '../facts/unseen.ts';
import { isBare, valueOf, versionsOn, type KeyVersions, type LockRow } from '../state/mvcc.ts';
import { storeOfKey, versionsNow } from '../facts/key-home.ts';
import { readAt, settledRead, skipsPrimary } from '../facts/read-at.ts';
import type { World } from '../state/world.ts';
import { duration, nodeName, plural, shown } from '../state/format.ts';
import { wordOf } from './line-word.ts';
import { keysWord, tsWord } from './txn-words.ts';

/** How long the lock still protects itself; null: it has expired. */
export function lifeLeft(world: World, lock: LockRow): string | null {
  const now = Math.floor(world.at / 1000);
  const left = physicalOf(tsOf(lock.startTs)) + Number(lock.ttl) - now;
  return left <= 0 ? null : duration(left * 1000);
}

/** Nobody has written it in a transaction; where it is a raw key, that is said, with the line that reads it. */
export function noVersionsWords(world: World, key: Bytes): string {
  const raw = valueIn(world, 'raw', key);
  if (raw === null) return `${shown(key)} has no versions.`;
  const is = `${shown(key)} = ${shown(raw)} is a raw key, so it has no versions`;
  return `${is}: transactions do not see it. To read it: get ${wordOf(key)}`;
}

const rawTwinWords = (world: World, key: Bytes): string =>
  `There is also a raw key, ${shown(key)} = ${shown(valueIn(world, 'raw', key) ?? '')}; transactions do not see it. To read it: get ${wordOf(key)}`;

/** The answer to `mvcc KEY`. */
export function mvccText(world: World, key: Bytes): string {
  const store = storeOfKey(world, key);
  const versions = store === null ? null : versionsOn(world.transactions, store, key);
  if (store === null || versions === null || isBare(versions)) return noVersionsWords(world, key);
  const { lock, writes, values } = versions;
  const at = (ts: number | 'max') => tsWord(world, ts);
  const locks =
    lock === null
      ? ['none']
      : [
          `${at(lock.startTs)} ${lock.lockType}, primary ${shown(lock.primary)}, ${lifeLeft(world, lock) === null ? 'expired' : `expires in ${lifeLeft(world, lock)}`}`,
        ];
  const rows = writes.map((write) => {
    const value = valueOf(versions, write);
    if (write.writeType === 'Rollback') return `Rollback, start ${at(write.startTs)}`;
    const what = write.writeType === 'Put' && value !== null ? ` = ${shown(value)}` : '';
    return `${write.writeType}${what}, commit ${at(write.commitTs)}, start ${at(write.startTs)}`;
  });
  const long = values.map(({ startTs, value }) => `${shown(value)}, start ${at(startTs)}`);
  return [
    `${shown(key)} in Region ${versions.region}, on ${nodeName(store)}`,
    ...section('LOCK', locks),
    ...section('WRITE', rows.length === 0 ? ['none'] : rows),
    ...section('DEFAULT', long.length === 0 ? ['none: short values are in WRITE'] : long),
    ...(valueIn(world, 'raw', key) === null ? [] : [rawTwinWords(world, key)]),
  ].join('\n');
}

const section = (head: string, rows: readonly string[]): string[] =>
  rows.map((row, i) => `${(i === 0 ? head : '').padEnd(8)} ${row}`);

/** The answer to `locks`. */
export function locksText(world: World, from: Bytes, to: Bytes): string {
  const rows = versionsNow(world).filter(
    ({ key, lock }) => lock !== null && key >= from && (to === '' || key < to),
  );
  if (rows.length === 0) return 'No key is locked.';
  return rows
    .map(({ key, lock }) => {
      const { startTs, primary, lockType } = lock as LockRow;
      const life = lifeLeft(world, lock as LockRow);
      const name = tsWord(world, startTs);
      return `${shown(key)}: ${name} ${lockType}, primary ${shown(primary)}, ${life === null ? 'expired' : `expires in ${life}`}`;
    })
    .join('\n');
}

/** The answer to `txn` and `txn NAME`. */
export function transactionsText(world: World, name: string | null): string {
  const all = world.transactions.list.filter((txn) => name === null || txn.name === name);
  if (all.length === 0)
    return name === null ? 'No transaction has begun.' : `There is no transaction ${name}.`;
  return all
    .slice(-20)
    .map(({ name: called, client, startTs, phase, commitTs, buffer, primary }) => {
      const keys = buffer.length === 0 ? 'no keys' : keysWord(buffer.map(([key]) => key));
      const first = primary === null ? '' : `, primary ${shown(primary)}`;
      const ended = commitTs === null ? '' : ` at ${tsWord(world, commitTs)}`;
      return `${called} of ${nodeName(client)}, start ${tsWord(world, startTs)}: ${phase.replaceAll('-', ' ')}${ended}, ${keys}${first}`;
    })
    .join('\n');
}

/** The answer to `read at TIMESTAMP`. */
export function snapshotText(world: World, ts: number): string {
  const rows = versionsNow(world).flatMap((versions) => {
    const { value, asked } = settledRead(world, versions, ts);
    const why = asked === null ? '' : ` (its lock says: ask ${shown(asked)})`;
    return value === null ? [] : [`${shown(versions.key)} = ${shown(value)}${why}`];
  });
  const at = tsWord(world, ts);
  if (rows.length === 0) return `A read at ${at} finds no key.`;
  return [`A read at ${at} finds ${plural(rows.length, 'key')}:`, ...rows].join('\n');
}

export interface ReadWords {
  /** The commit_ts of the version that the read picks; null: none. */
  readonly picked: number | null;
  readonly blocked: boolean;
  /** `A read at 410 finds`, `50`, `. The newest …`: the value stands out. */
  readonly before: string;
  readonly value: string | null;
  readonly after: string;
  /** What the lock has to do with it; null: there is none. */
  readonly lock: string | null;
}

/** What a read of the key finds at a timestamp, and why. `me` is how the timestamp is called. */
export function readWords(
  world: World,
  versions: KeyVersions,
  { ts, me }: { readonly ts: number; readonly me: string },
): ReadWords {
  const { result, lock } = readAt(versions, ts, { broken: world.broken });
  const at = (other: number | 'max') => tsWord(world, other);
  const row = versions.lock;
  const said = { picked: null, blocked: false, value: null, after: '' };
  if (result.type === 'locked') {
    const { startTs, primary, useAsyncCommit } = result.lock;
    const how =
      row !== null && skipsPrimary(world, versions.key, row)
        ? 'With a rule off, it rolls back the expired lock without asking the primary.'
        : `It asks the primary, ${shown(primary)}${useAsyncCommit ? ', whose lock lists the other keys to check' : ''}.`;
    const before = `A read at ${me} has to resolve lock ${at(startTs)} first. ${how}`;
    return { ...said, blocked: true, before, lock: null };
  }
  const about =
    row === null || lock === null ? null : lockWords(me, at(row.startTs), lock.facts['passed']);
  if (result.type === 'found') {
    const { commitTs, startTs, value } = result;
    const after = ` The newest commit up to ${me} is ${at(commitTs ?? 'max')}, by the transaction that started at ${at(startTs)}.`;
    const found = { before: `A read at ${me} finds`, value: shown(value), after };
    return { ...said, ...found, picked: commitTs, lock: about };
  }
  return { ...said, before: nothingWords(world, versions, { ts, me }), lock: about };
}

function nothingWords(
  world: World,
  { key, writes, dropped }: KeyVersions,
  { ts, me }: { readonly ts: number; readonly me: string },
): string {
  const versions = writes.filter(({ writeType }) => writeType === 'Put' || writeType === 'Delete');
  const below = versions.find(({ commitTs }) => tsOf(commitTs) <= ts);
  if (below !== undefined)
    return `A read at ${me} finds nothing: ${shown(key)} was deleted at ${tsWord(world, below.commitTs)}.`;
  if (dropped > 0) return `The versions at ${me} are no longer kept here.`;
  const first = versions.at(-1);
  return first === undefined
    ? `A read at ${me} finds nothing: ${shown(key)} has no committed version.`
    : `A read at ${me} finds nothing: the first version is from ${tsWord(world, first.commitTs)}.`;
}

/** Why the read passes the lock, from what the rule gave as its reason. */
function lockWords(read: string, lock: string, passed: unknown): string {
  if (passed === 'later-transaction')
    return `Lock ${lock} is newer than ${read}, so it does not block.`;
  if (passed === 'changes-no-data') return `Lock ${lock} changes no data, so it does not block.`;
  if (passed === 'commits-later')
    return `Lock ${lock} must commit after ${read}, because a reader pushed it. It does not block.`;
  if (passed === null) return `Lock ${lock} should block this read, but reads ignore locks now.`;
  return `Lock ${lock} does not block.`;
}
