// The headline of the bank: one sentence about the money for each phase of a transfer.

import { paragraph, t } from '../../language/translate.ts';
import { totalBefore, type Bank } from './bank.ts';
import { isTorn, keysEnded, lockedKeys, txnState } from '../transactions/transaction.ts';
import { moveOf } from './transfer.ts';
import { capital, counted, listed, shown } from '../state/format.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { letterOf, movesMoney, stateFor, transferInFocus } from './account-words.ts';
import { asSentence } from '../wording/line.ts';
import { endedSentence } from '../clients/outcome-words.ts';
import { transferWords } from './transfer-words.ts';
import { keysWord } from '../transactions/txn-words.ts';

/** A bank at rest invites the visitor to move money, unless a lesson is leading the way. */
export function bankHeadline(world: World, bank: Bank, { invites = true } = {}): string {
  const { isMoney } = bank;
  const empty = bank.accounts.filter(({ stored }) => stored === null).map(({ key }) => key);
  if (empty.length > 0 && bank.transfers.length === 0)
    return t('{keys} {count, plural, one {has} other {have}} no value yet.', {
      keys: keysWord(empty),
      count: empty.length,
    });
  const txn = transferInFocus(bank);
  const failure = failedMove(world, bank, txn);
  if (failure !== null) return failure;
  if (txn === null) return restingWords(bank, invites);
  if (isTorn(txn)) return tornWords(txn);
  const waiting = bank.transfers.find(({ waits }) => waits !== null);
  if (waiting !== undefined && txn.phase !== 'abandoned') return waitingWords(world, bank, waiting);
  const together = bank.transfers.filter(
    (each) => txnState(each) === 'open' && lockedKeys(each).length === 0,
  );
  if (together.length > 1)
    return t(
      '{clients} read the {isMoney, select, true {accounts} other {keys}} at the same time.',
      { clients: listed(together.map(({ client }) => client)), isMoney },
    );
  const [one, other] = bank.transfers.filter((each) => txnState(each) === 'locking');
  if (one?.buffer.some(([key]) => other?.buffer.some(([each]) => each === key)) === true)
    return t(
      'Both clients try to lock the {isMoney, select, true {accounts} other {keys}} at the same time. The first one gets them.',
      { isMoney },
    );
  const isDead = world.nodes[txn.client]?.status === 'down' || txn.phase === 'abandoned';
  return isDead ? deadWords(world, bank, txn) : phaseWords(world, bank, txn);
}

function restingWords({ accounts, stored, isMoney }: Bank, invites: boolean): string {
  const keys = keysWord(accounts.map(({ key }) => key));
  if (!isMoney) return t('No transaction is using {keys}.', { keys });
  if (!invites)
    return t('No transfer is under way, and the total is {total}.', { total: stored ?? 0 });
  if (accounts.length < 2) return t('One account. Pin another key to move money between them.');
  return capital(
    t('{count} accounts, {total} in all. Move some money.', {
      count: counted(accounts.length),
      total: stored ?? 0,
    }),
  );
}

function tornWords(txn: Transaction): string {
  const committed = keysEnded(txn, 'committed');
  const undone = keysEnded(txn, 'rolled-back');
  const keys = keysWord(committed);
  const count = committed.length;
  return undone.length === 0
    ? t(
        'Only part of {txn} took effect: {keys} {count, plural, one {is} other {are}} committed, but its primary, {primary}, is not.',
        { txn: letterOf(txn), keys, count, primary: shown(txn.primary ?? '') },
      )
    : t(
        'Only part of {txn} took effect: {keys} {count, plural, one {is} other {are}} committed, but {undone} {undoneCount, plural, one {was} other {were}} rolled back.',
        { txn: letterOf(txn), keys, count, undone: keysWord(undone), undoneCount: undone.length },
      );
}

/** A transfer can fail without leaving a transaction, for example if there is not enough money. */
function failedMove(world: World, { tellers }: Bank, txn: Transaction | null): string | null {
  for (const { client, op } of tellers) {
    const last = world.clients[client]?.ended.at(-1);
    if (op !== null || last?.request.type !== 'move' || last.outcome?.status !== 'failed') continue;
    if ((last.endedAt ?? 0) < (txn?.endedAt ?? 0)) continue;
    return endedSentence(client, { ...last, outcome: last.outcome });
  }
  return null;
}

function waitingWords(world: World, bank: Bank, txn: Transaction): string {
  const { client } = txn;
  const other = bank.transfers.find(({ startTs }) => startTs === txn.waits?.lockTs);
  const key = shown(txn.waits?.key ?? '');
  if (other === undefined) return t('{key} is locked, so {client} waits.', { key, client });
  const holder = other.client;
  if (other.phase === 'abandoned')
    return t('{holder} died and left {key} locked, so {client} waits until the lock expires.', {
      holder,
      key,
      client,
    });
  const areTransfers = movesMoney(world, txn) && movesMoney(world, other);
  return paragraph([
    areTransfers ? t('Both clients move money at the same time.') : null,
    t('{holder} locked {key} first, so {client} waits.', { holder, key, client }),
  ]);
}

/** Keys are called accounts only if they hold numbers. */
function allKeysWords({ accounts, isMoney }: Bank): string {
  if (accounts.length === 2) return isMoney ? t('both accounts') : t('both keys');
  return isMoney ? t('all accounts') : t('all keys');
}

const nothingChanged = (isTransfer: boolean): string =>
  isTransfer ? t('Nothing has moved.') : t('Nothing has changed.');

function phaseWords(world: World, bank: Bank, txn: Transaction): string {
  const name = letterOf(txn);
  const { client, conflict } = txn;
  const locked = lockedKeys(txn);
  const isTransfer = movesMoney(world, txn);
  const written = keysWord(txn.buffer.map(([key]) => key));
  switch (stateFor(txn)) {
    case 'open':
      if (locked.length > 0)
        return t('{txn} holds the lock on {keys}.', { txn: name, keys: keysWord(locked) });
      if (txn.buffer.length > 0)
        return t('{txn} will write {keys} when it commits.', { txn: name, keys: written });
      return isTransfer
        ? t('{client} reads {keys}.', { client, keys: allKeysWords(bank) })
        : asSentence(transferWords(world, txn));
    case 'locking':
    case 'waiting':
      return txn.path === '1pc'
        ? t('{txn} writes and commits {keys} in one request.', { txn: name, keys: written })
        : t('{txn} locks {keys}.', { txn: name, keys: written });
    case 'locked':
    case 'committing': {
      const isAll = bank.accounts.every(({ key }) => locked.includes(key)) && locked.length > 1;
      return paragraph([
        t('{keys} {count, plural, one {is} other {are}} locked.', {
          keys: isAll ? capital(allKeysWords(bank)) : keysWord(locked),
          count: locked.length,
        }),
        isTransfer ? t('Nothing has moved yet.') : t('Nothing has changed yet.'),
      ]);
    }
    case 'committed':
      return t(
        '{isTransfer, select, true {Transfer} other {Transaction}} {txn} is committed, even though {keys} {count, plural, one {is} other {are}} still locked.',
        { isTransfer, txn: name, keys: keysWord(locked), count: locked.length },
      );
    case 'done':
      if (!isTransfer) return t('The transaction is complete.');
      return paragraph([t('The transfer is complete.'), totalWords(world, bank, txn)]);
    case 'deadlocked':
      return t('Two transactions are in a deadlock, so {txn} has to give way.', {
        txn: name,
      });
    case 'failed': {
      if (conflict === null)
        return paragraph([t('{txn} failed.', { txn: name }), nothingChanged(isTransfer)]);
      const key = shown(conflict.key);
      return moveOf(world, txn) === null
        ? t('{key} changed after {txn} began, so {txn} fails.', { key, txn: name })
        : t('{key} changed after {txn} began, so {client} starts over.', {
            key,
            txn: name,
            client,
          });
    }
    case 'rolled-back':
    case 'abandoned':
      return isTransfer
        ? t('Transfer {txn} was undone. Nothing has moved.', { txn: name })
        : t('Transaction {txn} was undone. Nothing has changed.', { txn: name });
    case 'undetermined':
      return t('{client} cannot know whether {txn} is committed. A read will find out.', {
        client,
        txn: name,
      });
  }
}

function totalWords(world: World, bank: Bank, txn: Transaction): string | null {
  const total = bank.stored;
  if (total === null) return null;
  return totalBefore(world, bank, txn) === total
    ? t('The total is still {total}.', { total })
    : t('The total is {total}.', { total });
}

/** What a dead client has left, and who cleans up. */
function deadWords(world: World, bank: Bank, txn: Transaction): string {
  const { client } = txn;
  const isTransfer = movesMoney(world, txn);
  const name = isTransfer
    ? t('transfer {txn}', { txn: letterOf(txn) })
    : t('transaction {txn}', { txn: letterOf(txn) });
  const keys = keysWord(lockedKeys(txn).toSorted());
  const count = lockedKeys(txn).length;
  const reader = txn.met.at(-1)?.client ?? t('A reader');
  if (txn.committedAt !== null) {
    if (count > 0)
      return t(
        '{client} died after the commit point. {txn} is committed, and {keys} {count, plural, one {is} other {are}} still locked.',
        { client, txn: capital(name), keys, count },
      );
    return txn.met.some(({ status }) => status === 'committed')
      ? t('{reader} finished {txn} in {client}’s place.', { reader, txn: name, client })
      : t('{client} died, but {txn} is complete.', { client, txn: name });
  }
  if (txn.keys.length === 0)
    return t('{client} died before it locked anything. {txn} is dropped.', {
      client,
      txn: capital(name),
    });
  if (count === 0)
    return paragraph([t('{txn} is undone.', { txn: capital(name) }), nothingChanged(isTransfer)]);
  if (txn.keys.some(({ end }) => end === 'rolled-back'))
    return t('{reader} finds the locks expired and undoes {txn}.', { reader, txn: name });
  return paragraph([
    t('{client} died and left {keys} locked.', { client, keys }),
    bank.accounts.some(({ state }) => state === 'expired')
      ? t('{count, plural, one {The lock has} other {The locks have}} expired.', { count })
      : null,
  ]);
}
