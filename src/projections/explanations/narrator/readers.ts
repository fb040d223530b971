// The story of a read that meets a dead client's lock, and asks the primary what became of the transaction.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { shown } from '../../state/format.ts';
import type { LockMeeting, Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { endedSentence } from '../../topics/clients/outcome-words.ts';
import { isLeft } from '../../topics/transactions/left-behind.ts';
import { answerItem } from './news.ts';
import { claiming, going, itemClaims, telling, type Story, type Words } from './told.ts';
import { txnStory } from './transactions.ts';
import { isSound, isVacant } from './troubles.ts';
import { newestItem } from '../../state/activity.ts';

/** Null leaves a failure or a missing leader to the story that every request has. */
export function readerStory(world: World, at: Micros, asked: Operation): Story | null {
  const { op, client, request, outcome, endedAt } = asked;
  if (!['read', 'txn-get', 'txn-scan'].includes(request.type)) return null;
  if (endedAt === null ? isVacant(world, asked.region) : outcome?.status !== 'ok') return null;
  const txn = world.transactions.list.findLast(
    (each) => each.met.some((met) => met.op === op) && isLeft(world, each),
  );
  const meetings = txn?.met.filter((met) => met.op === op) ?? [];
  const meeting = meetings.findLast(({ status }) => status !== null) ?? meetings[0];
  if (txn === undefined || meeting === undefined) return null;
  const { status } = meeting;
  const { what, then } = meetingWords(txn, meeting);
  // Without TiKV's rules, the reader may not have asked, and only the keys tell what came of it.
  const told = isSound(world)
    ? telling(status === null ? 'lock-met' : 'lock-settled', 'watch', [
        { type: 'died', node: txn.client, since: txn.begunAt },
        { type: 'asked', op, holder: txn.startTs, status },
        ...itemClaims(newestItem(world.history, 'lock-settled', (item) => item.at === meeting.at)),
      ])(what, then)
    : txnStory(world, at, txn).told;
  if (outcome === null || endedAt === null)
    return going({ ...told, pace: status === 'alive' ? 'wait' : 'watch' });
  const answer = endedSentence(client, { ...asked, outcome });
  return {
    told: claiming(
      { ...told, then: paragraph([told.then, answer]), pace: 'rest' },
      itemClaims(answerItem(world, asked)),
    ),
    until: endedAt,
  };
}

function meetingWords(txn: Transaction, { client, status }: LockMeeting): Words {
  const primary = shown(txn.primary ?? '');
  if (status === null)
    return {
      what: t('The reader meets a dead client’s lock.'),
      then: t(
        'The lock names {primary} as its primary, so {client} asks there whether the transaction is committed.',
        { primary, client },
      ),
    };
  if (status === 'alive' || status === 'pushed')
    return {
      what:
        status === 'alive'
          ? t('The reader waits for the lock to expire.')
          : t('The reader takes the old value.'),
      then: t('It asked {primary}, the primary: undecided, and the lock had not expired.', {
        primary,
      }),
    };
  const isCommitted = status === 'committed';
  return {
    what: t(
      'The reader {isCommitted, select, true {finishes} other {undoes}} the dead client’s write.',
      { isCommitted },
    ),
    then:
      txn.checked === null
        ? t(
            'It asked {primary}, the primary, which was {isCommitted, select, true {already} other {never}} committed.',
            { primary, isCommitted },
          )
        : t(
            'It asked {primary}, the primary, and then the other keys: {isCommitted, select, true {all} other {not all}} had been locked.',
            { primary, isCommitted },
          ),
  };
}
