// Narrates a request that runs into the lock of a dead client or a paused commit, and checks the primary for the outcome.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { newestItem } from '../../state/activity.ts';
import type { Operation } from '../../state/clients.ts';
import { shown } from '../../state/format.ts';
import type { LockMeeting, Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { primaryOf } from '../../topics/bank/account-words.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { isLeft } from '../../topics/transactions/left-behind.ts';
import { askerName } from '../../topics/clients/step-requests.ts';
import { tsWord } from '../../topics/transactions/txn-words.ts';
import { waitEnd } from './lock-waits.ts';
import { answerItem, headed } from './news.ts';
import { answerWords } from './statements.ts';
import { claiming, going, itemClaims, telling, type Story, type Words } from './told.ts';
import { txnStory } from './transactions.ts';
import { isSound, isVacant } from './troubles.ts';

/** Returns null for a failure, a missing leader or a waiting writer, which the general request story covers. */
export function leftLockStory(world: World, at: Micros, asked: Operation): Story | null {
  const { op, request, outcome, endedAt, reading } = asked;
  const isRead = ['read', 'txn-get', 'txn-scan'].includes(request.type);
  if (!isRead && (endedAt === null || asked.txnTs === undefined || 'stepwise' in request))
    return null;
  if (endedAt === null ? isVacant(world, asked.region) : outcome?.status !== 'ok') return null;
  const txn = world.transactions.list.findLast(
    (each) => each.met.some((met) => met.op === op) && (each.heldAt || isLeft(world, each)),
  );
  const meetings = txn?.met.filter((met) => met.op === op) ?? [];
  const meeting = meetings.findLast(({ status }) => status !== null) ?? meetings[0];
  if (txn === undefined || meeting === undefined) return null;
  const { status } = meeting;
  // Another client has removed the lock in the meantime.
  if (endedAt !== null && status === 'alive') return null;
  const name = askerName(world, asked);
  const words = meetingWords(world, name, txn, meeting);
  const { what, then } = headed(words.what, t('{txn} met a lock.', { txn: name }), words.then);
  // With a TiKV rule turned off, the reader may not have checked the primary, so only the keys show the outcome.
  const told = isSound(world)
    ? telling(status === null ? 'lock-met' : 'lock-settled', 'watch', [
        { type: 'asked', op, holder: txn.startTs, status },
        ...itemClaims(newestItem(world.history, 'lock-settled', (item) => item.at === meeting.at)),
      ])(what, then)
    : txnStory(world, at, txn).told;
  if (outcome === null || endedAt === null)
    return going({ ...told, pace: status === 'alive' ? 'wait' : 'watch' });
  const answer = answerWords(world, asked);
  const own =
    request.type === 'commit'
      ? t('{txn} is committed.', { txn: name })
      : endedSentence(name, { ...asked, outcome });
  // If the read got an old value, its version matters more than the check of the primary.
  const isOld = answer !== null && (status === 'pushed' || reading?.keys[0]?.newer);
  const version =
    status === 'committed' || !isRead
      ? null
      : reading?.keys.find(({ key }) => key === meeting.key)?.version;
  const origin = version
    ? t('{key}’s version is from {ts}.', {
        key: shown(meeting.key),
        ts: tsWord(world, version.commitTs),
      })
    : null;
  const sentences = isOld ? [answer.what, answer.then] : [told.then, answer?.what ?? own, origin];
  return {
    told: claiming(
      { ...told, then: paragraph(sentences), pace: 'rest' },
      itemClaims(answerItem(world, asked)),
    ),
    until: endedAt,
  };
}

function meetingWords(world: World, txn: string, other: Transaction, meeting: LockMeeting): Words {
  const { status } = meeting;
  const holder = other.name;
  const primary = primaryOf(other);
  const key = shown(meeting.key);
  if (status === null)
    return {
      what: t('{txn} meets {holder}’s lock on {key}.', { txn, holder, key }),
      then: t(
        'The lock names {primary} as its primary, so {client} asks there whether the transaction is committed.',
        { primary, client: txn },
      ),
    };
  if (status === 'alive')
    return {
      what: t('{clause}.', {
        clause: t('{txn} waits for {holder}’s lock on {key}', { txn, holder, key }),
      }),
      then: waitEnd(world, txn, other),
    };
  if (status === 'pushed')
    return {
      what: t('{txn} read past {holder}’s lock.', { txn, holder }),
      then: t('It asked {primary}, the primary: undecided, and the lock had not expired.', {
        primary,
      }),
    };
  const isCommitted = status === 'committed';
  return {
    what: t(
      '{txn} {isCommitted, select, true {finished} other {undid}} what {holder} {isHeld, select, true {had begun} other {left behind}}.',
      { txn, isCommitted, holder, isHeld: Boolean(other.heldAt) },
    ),
    then: settledReason(world, txn, other, meeting),
  };
}

function settledReason(
  world: World,
  txn: string,
  other: Transaction,
  meeting: LockMeeting,
): string {
  const { name: holder, checked, commitTs } = other;
  const primary = primaryOf(other);
  const key = shown(meeting.key);
  const isCommitted = meeting.status === 'committed';
  if (checked !== null)
    return t(
      'It asked {primary}, the primary, and then the other keys: {isCommitted, select, true {all} other {not all}} had been locked.',
      { primary, isCommitted },
    );
  return isCommitted
    ? t(
        '{key}’s lock named {primary} as its primary. {primary} was committed at {ts}, so {txn} committed {key} at {ts} too.',
        { key, primary, txn, ts: tsWord(world, commitTs ?? 0) },
      )
    : t('{holder}’s lock had expired, and {primary}, its primary, was never committed.', {
        holder,
        primary,
      });
}
