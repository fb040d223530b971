// What other clients did about a transaction's locks.

import type { Bytes } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { LockMeeting, Transaction } from '../../state/mvcc.ts';
import { keysEnded } from '../transactions/transaction.ts';
import { keysWord } from '../transactions/txn-words.ts';
import { letterOf, primaryOf } from './account-words.ts';

/** What others did when they ran into the locks, each in a sentence. */
export function meetingWords(txn: Transaction): { readonly at: Micros; readonly words: string }[] {
  // One read meets several locks, and does the same about each.
  return txn.met.flatMap((meeting) => {
    const { op, at, status } = meeting;
    const met = txn.met.filter((each) => each.op === op && each.status === status);
    if (met[0] !== meeting) return [];
    const words = meetingSentence(
      txn,
      meeting,
      met.map(({ key }) => key),
    );
    return words === null ? [] : [{ at, words }];
  });
}

function meetingSentence(
  txn: Transaction,
  { client, status }: LockMeeting,
  met: readonly Bytes[],
): string | null {
  const name = letterOf(txn);
  const primary = primaryOf(txn);
  const keys = keysWord(met);
  const count = met.length;
  const stillValid = t(
    '{count, plural, one {The lock on {keys} was} other {The locks on {keys} were}} still valid.',
    { count, keys },
  );
  switch (status) {
    case null:
      return null;
    case 'pushed':
      return paragraph([
        stillValid,
        t('So {client} may take the old value, and {txn} can only commit after this read.', {
          client,
          txn: name,
        }),
      ]);
    case 'alive':
      return paragraph([stillValid, t('{client} waited.', { client })]);
    case 'unlocked':
      return t('{client} removed an old lock on {keys}.', { client, keys });
    case 'rolled-back':
      if (txn.checked === 'missing')
        return t(
          'The {count, plural, one {lock} other {locks}} on {keys} had expired. {client} found a key of {txn} without a lock, so it undid {txn}.',
          { count, keys, client, txn: name },
        );
      return keysEnded(txn, 'rolled-back').includes(txn.primary ?? '')
        ? t(
            'The {count, plural, one {lock} other {locks}} on {keys} had expired. {client} asked {primary}, undid {txn} and read on.',
            { count, keys, client, primary, txn: name },
          )
        : t(
            'The {count, plural, one {lock} other {locks}} on {keys} had expired, and {client} rolled back {keys}.',
            { count, keys, client },
          );
    case 'committed':
      return txn.checked === 'locked'
        ? t(
            '{client} checked every key of {txn} and found them all locked, so it committed them.',
            { client, txn: name },
          )
        : t('{client} found {txn} committed, so it finished {keys} and read the new value.', {
            client,
            txn: name,
            keys,
          });
  }
}
