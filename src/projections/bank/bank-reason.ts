// Why the bank shows what it shows: how a transaction is decided, and what other clients did about its locks.

import type { Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Bank, Outage } from './bank.ts';
import { versionsOfKey } from '../transactions/key-home.ts';
import { ignoresLocks, skipsPrimary } from '../transactions/read-at.ts';
import { isTorn, keysEnded, lockedKeys } from '../transactions/transaction.ts';
import { moveOf, onlyReads } from './transfer.ts';
import { shown } from '../state/format.ts';
import type { LockMeeting, Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { letterOf, movesMoney, stateFor, transferInFocus } from './account-words.ts';
import { keysWord, tsWord } from '../transactions/txn-words.ts';

/** Why the two sums differ, or why they do not. Null means that the picture says enough. */
export function bankReason(world: World, bank: Bank): string | null {
  if (bank.outage !== null) return outageWords(bank.outage);
  const txn = transferInFocus(bank);
  if (txn === null) return null;
  if (bank.isWrong) return wrongReason(world, bank, txn);
  return txn.phase === 'abandoned' ? deadReason(world, bank, txn) : liveReason(world, bank, txn);
}

function outageWords(outage: Outage): string {
  if (outage.type === 'region')
    return t('The Region that holds {key} has no majority, so it answers no reads.', {
      key: shown(outage.key),
    });
  return outage.type === 'pd'
    ? t('Every read needs a timestamp, and PD is not handing out any.')
    : t(
        'Readers no longer ask the primary, so the result depends on which lock they find expired first.',
      );
}

const primaryOf = (txn: Transaction): string => shown(txn.primary ?? txn.buffer[0]?.[0] ?? '');

/** The sums are wrong because a rule is off, or was. */
function wrongReason(world: World, bank: Bank, txn: Transaction): string {
  const missed = bank.accounts.find(({ isMisread }) => isMisread);
  if (missed === undefined) {
    const torn = bank.transfers.find(isTorn) ?? txn;
    const committed = keysEnded(torn, 'committed');
    return t(
      '{keys} {count, plural, one {is} other {are}} committed without the rest of {txn}. With every rule on, all its keys would end the same way.',
      { keys: keysWord(committed), count: committed.length, txn: letterOf(torn) },
    );
  }
  const key = shown(missed.key);
  const name = letterOf(missed.txn ?? txn);
  const lock = versionsOfKey(world, missed.key)?.lock ?? null;
  return lock !== null && skipsPrimary(world, missed.key, lock)
    ? t(
        'Readers no longer ask the primary. The next one rolls back {key}, although {txn} is committed.',
        { key, txn: name },
      )
    : t(
        'Reads ignore locks now. A read takes the old value of {key}, although {txn} is committed.',
        { key, txn: name },
      );
}

const asyncCommitReason = (): string =>
  t(
    'With async commit, a transaction is committed once all its keys are locked. A reader that finds an expired lock checks the others.',
  );

function liveReason(world: World, bank: Bank, txn: Transaction): string | null {
  const name = letterOf(txn);
  const primary = primaryOf(txn);
  const startTs = tsWord(world, txn.startTs);
  const isTransfer = movesMoney(world, txn);
  const state = stateFor(txn);
  const isDeciding = ['locking', 'locked', 'committed', 'undetermined'].includes(state);
  if (isDeciding && txn.path === 'async') return asyncCommitReason();
  if (isDeciding && txn.path === '1pc')
    return t('All its keys are in one Region, so one log entry can commit them together.');
  switch (state) {
    case 'open':
      return t(
        'PD gave {txn} timestamp {startTs}. {txn} sees everything that was committed before then, and nothing later.',
        { txn: name, startTs },
      );
    case 'locking':
      return t(
        '{primary} is the primary. Each lock will say: ask {primary}. Once {primary} is committed, so is the whole {isTransfer, select, true {transfer} other {transaction}}.',
        { primary, isTransfer },
      );
    case 'locked':
    case 'committing':
      return t(
        'Each lock says: ask {primary}. {primary} is not committed, so a read still gets the old values.',
        { primary },
      );
    case 'waiting':
      return onlyReads(world, txn) || txn.phase === 'open'
        ? t(
            '{txn} cannot go on until it knows what became of the transaction that holds the lock.',
            {
              txn: name,
            },
          )
        : t(
            'A writer has to wait for a lock, or it would overwrite a change that it has not seen.',
          );
    case 'committed': {
      const locked = bank.accounts.find(({ key }) => lockedKeys(txn).includes(key));
      if (locked === undefined || locked.read === null) return null;
      return t(
        'A read that finds {key} locked asks {primary}. {primary} is committed, so {key} counts as {value}.',
        { key: shown(locked.key), primary, value: shown(locked.read) },
      );
    }
    case 'done':
      if (txn.commitTs === null) return null;
      return t(
        '{isTransfer, select, true {Transfer} other {Transaction}} {txn} read as of timestamp {startTs}. Its change takes effect at {commitTs}, so earlier reads still see the old values.',
        { isTransfer, txn: name, startTs, commitTs: tsWord(world, txn.commitTs) },
      );
    case 'undetermined':
      return t(
        'The answer was lost. Only {primary} knows: if it is committed, so is the {isTransfer, select, true {transfer} other {transaction}}.',
        { primary, isTransfer },
      );
    case 'deadlocked':
      return t('Each holds the lock that the other needs. Neither can proceed, so one is aborted.');
    case 'failed':
      if (txn.conflict === null) return null;
      return paragraph([
        t('Its result would have been based on an old value.'),
        moveOf(world, txn) === null ? null : t('It reads again and retries.'),
      ]);
    case 'rolled-back':
    case 'abandoned':
      return null;
  }
}

/** What a reader concludes from the locks of a dead client. */
function deadReason(world: World, bank: Bank, txn: Transaction): string {
  const { client } = txn;
  const subject = movesMoney(world, txn) ? t('the transfer') : t('the transaction');
  const primary = primaryOf(txn);
  const [left] = lockedKeys(txn);
  if (txn.keys.length === 0) return t('No store has locked anything, so there is nothing to undo.');
  if (left !== undefined && ignoresLocks(world, left))
    return t('Reads ignore locks now, so no reader will clean up after {client}.', { client });
  if (txn.path === '1pc' && txn.committedAt !== null)
    return t('One log entry committed all its keys, so nothing is left to clean up.');
  if (txn.path === 'async') {
    if (txn.committedAt === null)
      return t(
        'With async commit, every key has to be locked. One was not, so {txn} never happened.',
        { txn: subject },
      );
    return left === undefined
      ? t('Every key was locked, so {txn} was committed.', { txn: subject })
      : asyncCommitReason();
  }
  if (txn.committedAt !== null)
    return left === undefined
      ? t('{primary} was committed, so the rest had to follow.', { primary })
      : t('{primary} is committed, so {key} must follow: the next reader finishes {txn}.', {
          primary,
          key: shown(left),
          txn: subject,
        });
  if (left === undefined || bank.accounts.some(({ state }) => state === 'expired'))
    return t('{primary} was never committed, and the lock has expired: {txn} never happened.', {
      primary,
      txn: subject,
    });
  return txn.committingAt !== null && txn.killedAt === null
    ? t(
        '{client} had already sent the commit of {primary}. Unless that gets through, a reader undoes {txn} once the lock expires.',
        { client, primary, txn: subject },
      )
    : t(
        '{primary} is not committed, so readers get the old value. Once the lock expires, a reader undoes {txn}.',
        { primary, txn: subject },
      );
}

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
