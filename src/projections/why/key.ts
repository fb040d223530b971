// Answers why a key is locked or has its value.

import type { Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { paragraph, t } from '../../language/translate.ts';
import { storeOfKey } from '../transactions/key-home.ts';
import { txnOf } from '../transactions/transaction.ts';
import { shown } from '../state/format.ts';
import { versionsOn, type LockRow, type Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import type { AnyVerdict } from '../rules/rule-words.ts';
import { tsWord, txnLabel } from '../transactions/txn-words.ts';
import { valueIn } from '../clients/unseen.ts';
import { lifeLeft, noVersionsWords } from '../clients/versions-text.ts';
import { answer, decided, decisive, type Cause, type Root } from './cause.ts';
import { must } from '../../base/assert.ts';
import { ofKind } from './cause.ts';
import type { Explanation } from './explanation.ts';
import { mentions } from './rule-causes.ts';
import { workAmong } from './suspects.ts';
import { topicBrief } from './topic-brief.ts';
import type { Topic } from './topic.ts';
import { whyKeyLost } from './recovery.ts';
import { requestOf } from './requests.ts';
import { newest, present, type Asked } from '../journal/search.ts';
import { whyLocked } from './delays.ts';

export function whyKey(asked: Asked, key: Bytes, space: 'raw' | 'txn'): Explanation {
  const roots = space === 'raw' ? [whyRawKey(asked, key)] : whyTxnKey(asked, key);
  const brief = topicBrief(asked, {
    ...keyTopic(asked, shown(key), must(roots[0], 'an answer')),
    concerns: (violation) => mentions(violation, ['key'], key),
  });
  return { brief, roots, claims: [] };
}

function keyTopic({ world }: Asked, key: string, answer: Root): Topic {
  const causes = answer.because();
  if (ofKind(causes, 'lost-entry').length > 0)
    return { question: t('Why did the key {key} lose a write?', { key }), answer };
  const event = answer.record?.event;
  if (event?.type === 'mvcc/lock-written') {
    const effect = t('transaction {txn} still holds its lock on {key}', {
      txn: txnLabel(world, event.startTs),
      key,
    });
    return { question: t('Why is the key {key} locked?', { key }), answer, effect };
  }
  const requests = workAmong(causes);
  const effect = t('nothing has written that key since');
  return {
    question: t('Why does the key {key} have this value?', { key }),
    answer,
    causes: requests,
    effect,
  };
}

function whyTxnKey(asked: Asked, key: Bytes): Root[] {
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

function whyRawKey(asked: Asked, key: Bytes): Root {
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

/** The same verdict with its timestamps as they are shown everywhere else: by their position. */
export function withPositions(world: World, verdict: AnyVerdict | null): AnyVerdict | null {
  if (verdict === null) return null;
  const facts = Object.entries(verdict.facts).map(([name, value]) => [
    name,
    /^ts$|Ts$/.test(name) && typeof value === 'number' ? tsWord(world, value) : value,
  ]);
  return { ...verdict, facts: Object.fromEntries(facts) };
}
