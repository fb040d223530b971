// Answers why a key is locked or has its value, and why a transaction is where it is.

import type { Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { paragraph, t } from '../../language/translate.ts';
import { storeOfKey } from '../transactions/key-home.ts';
import { txnOf } from '../transactions/transaction.ts';
import { nodeName, shown } from '../state/format.ts';
import { versionsOn, type LockRow, type Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import type { AnyVerdict } from '../rules/rule-words.ts';
import { keysWord, tsWord } from '../transactions/txn-words.ts';
import { valueIn } from '../clients/unseen.ts';
import { lifeLeft, noVersionsWords } from '../clients/versions-text.ts';
import { answer, decided, decisive, type Cause, type Root } from './cause.ts';
import { operation } from './operations.ts';
import { whyKeyLost } from './recovery.ts';
import { requestOf } from './requests.ts';
import { latest, newest, present, type Asked } from '../journal/search.ts';
import { whyLocked } from './transactions.ts';

export function whyKey(asked: Asked, key: Bytes): Root[] {
  const { world } = asked;
  const store = storeOfKey(world, key);
  const versions = store === null ? null : versionsOn(world.transactions, store, key);
  const lock = versions?.lock ?? null;
  const because = (): Cause[] => {
    const lost = whyKeyLost(asked, key);
    if (lost.length > 0) return lost;
    return lock === null
      ? whyWritten(asked, key)
      : whyLocked(asked, lock.startTs, present(asked), key);
  };
  if (versions === null) return [answer(null, noVersionsWords(world, key), because)];
  const root =
    lock === null
      ? answer(null, t('{key} is not locked.', { key: shown(key) }), because)
      : answer(
          newest(asked, 'mvcc/lock-written', ({ event }) => event.key === key),
          lockWords(world, key, lock),
          because,
        );
  return [root, ...blockedRead(asked, key)];
}

export function whyRawKey(asked: Asked, key: Bytes): Root {
  const value = valueIn(asked.world, 'raw', key);
  const words =
    value === null
      ? t('The raw key {key} has no value.', { key: shown(key) })
      : t('The raw key {key} holds {value}.', { key: shown(key), value: shown(value) });
  return answer(null, words, () => {
    const lost = whyKeyLost(asked, key, 'raw');
    return lost.length > 0 ? lost : whyRawWritten(asked, key);
  });
}

function whyWritten(asked: Asked, key: Bytes): Cause[] {
  const version = newest(
    asked,
    'mvcc/write-written',
    ({ event }) => event.key === key && event.writeType !== 'Rollback',
  );
  if (version !== null)
    return whyLocked(asked, version.event.startTs, { from: version.at, to: version.at });
  return whyRawWritten(asked, key);
}

function whyRawWritten(asked: Asked, key: Bytes): Cause[] {
  const written = newest(
    asked,
    'client/op-ended',
    ({ event: { request, outcome } }) =>
      outcome.status === 'ok' &&
      ['put', 'delete', 'cas'].includes(request.type) &&
      'key' in request &&
      request.key === key,
  );
  return written === null ? [] : requestOf(asked, written.event.op);
}

function lockWords(world: World, key: Bytes, lock: LockRow): string {
  const owner = txnOf(world, lock.startTs);
  const primary = printable(lock.primary);
  const left = lifeLeft(world, lock);
  return paragraph([
    owner === null
      ? t('{key} is locked by transaction {startTs}.', {
          key: shown(key),
          startTs: tsWord(world, lock.startTs),
        })
      : ownerWords(shown(key), owner),
    left === null
      ? t('Its primary is {primary}, and the lock has expired, so any client may resolve it.', {
          primary,
        })
      : t('Its primary is {primary}, and the lock expires in {time}.', { primary, time: left }),
  ]);
}

function ownerWords(key: string, { name: txn, phase }: Transaction): string {
  switch (phase) {
    case 'open':
      return t('{key} is locked by {txn}, which is open.', { key, txn });
    case 'prewriting':
      return t('{key} is locked by {txn}, which is locking its keys.', { key, txn });
    case 'committing':
      return t('{key} is locked by {txn}, which is committing.', { key, txn });
    case 'committed':
      return t('{key} is locked by {txn}, which is committed.', { key, txn });
    case 'rolled-back':
      return t('{key} is locked by {txn}, which is rolled back.', { key, txn });
    case 'failed':
      return t('{key} is locked by {txn}, which has failed.', { key, txn });
    case 'undetermined':
      return t('{key} is locked by {txn}, which has an unknown outcome.', { key, txn });
    case 'abandoned':
      return t('{key} is locked by {txn}, which lost its client.', { key, txn });
  }
}

function blockedRead(asked: Asked, key: Bytes): Root[] {
  const { world } = asked;
  const blocked = newest(asked, 'mvcc/read-blocked', ({ event }) => event.key === key);
  if (blocked === null) return [];
  const { readTs, lockTs, verdicts } = blocked.event;
  const statement = t('A read at {readTs} met lock {lockTs} and had to resolve it first', {
    readTs: tsWord(world, readTs),
    lockTs: tsWord(world, lockTs),
  });
  return [decided(blocked, statement, withPositions(world, decisive(verdicts, true)))];
}

const STEPS = [
  'client/txn-begun',
  'client/txn-locking',
  'client/txn-prewriting',
  'client/lock-met',
  'client/txn-ended',
] as const;

/** A transaction is where its newest operation that reached a store has left it. */
export const lastOperationOf = (asked: Asked, startTs: number): number | null =>
  latest(STEPS.map((type) => newest(asked, type, ({ event }) => event.startTs === startTs)))?.event
    .op ?? null;

export function whyTransaction(asked: Asked, name: string): Root[] {
  const { world } = asked;
  const txn = world.transactions.list.findLast((each) => each.name === name);
  if (txn === undefined) return [answer(null, t('There is no transaction {txn}.', { txn: name }))];
  const isOurs = ({ event }: { event: { startTs: unknown } }): boolean =>
    event.startTs === txn.startTs;
  const ended = newest(asked, 'client/txn-ended', isOurs);
  const root = answer(ended, phaseWords(txn), () => {
    const op = lastOperationOf(asked, txn.startTs);
    return op === null ? [] : operation(asked, op);
  });
  const refused = latest(
    (['txn/prewrite-rejected', 'txn/commit-rejected'] as const).map((type) =>
      newest(asked, type, isOurs),
    ),
  );
  if (refused === null) return [root];
  const { verdicts } = refused.event;
  const verdict =
    verdicts.find(({ rule, holds }) => holds && rule === 'txn/write-conflict') ??
    verdicts.at(-1) ??
    null;
  const statement = t('{store} rejected it', { store: nodeName(refused.id.node) });
  return [root, decided(refused, statement, withPositions(world, verdict))];
}

function phaseWords({ name: txn, phase, buffer, client: node }: Transaction): string {
  const client = nodeName(node);
  const keys = buffer.length === 0 ? t('no keys') : keysWord(buffer.map(([key]) => key));
  switch (phase) {
    case 'open':
      return t("{client}'s transaction {txn} is open, with {keys}.", { client, txn, keys });
    case 'prewriting':
      return t("{client}'s transaction {txn} is locking its keys, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'committing':
      return t("{client}'s transaction {txn} is committing, with {keys}.", { client, txn, keys });
    case 'committed':
      return t("{client}'s transaction {txn} is committed, with {keys}.", { client, txn, keys });
    case 'rolled-back':
      return t("{client}'s transaction {txn} is rolled back, with {keys}.", { client, txn, keys });
    case 'failed':
      return t("{client}'s transaction {txn} has failed, with {keys}.", { client, txn, keys });
    case 'undetermined':
      return t("{client}'s transaction {txn} has an unknown outcome, with {keys}.", {
        client,
        txn,
        keys,
      });
    case 'abandoned':
      return t("{client}'s transaction {txn} lost its client, with {keys}.", { client, txn, keys });
  }
}

/** The same verdict with its timestamps as they are shown everywhere else: by their position. */
function withPositions(world: World, verdict: AnyVerdict | null): AnyVerdict | null {
  if (verdict === null) return null;
  const facts = Object.entries(verdict.facts).map(([name, value]) => [
    name,
    /^ts$|Ts$/.test(name) && typeof value === 'number' ? tsWord(world, value) : value,
  ]);
  return { ...verdict, facts: Object.fromEntries(facts) };
}
