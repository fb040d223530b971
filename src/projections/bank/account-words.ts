// The labels of the bank's picture, for its accounts and its clients, and the transfer that its sentences are about.

import { t } from '../../language/translate.ts';
import { transferOf } from './accounts.ts';
import type { Account, Bank, Teller } from './bank.ts';
import { moveOf } from './transfer.ts';
import { lockedKeys, txnState, type TxnState } from '../transactions/transaction.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { clock, shown, listed } from '../state/format.ts';
import { pairWords } from '../clients/request-words.ts';
import { keysWord } from '../transactions/txn-words.ts';

/** A transfer that starts over keeps its letter, so `B-2` is shown as `B`. */
export const letterOf = ({ name }: Pick<Transaction, 'name'>): string => name.replace(/-\d+$/, '');

/** The transaction that the sentences are about. A writer with something left to do comes before anyone who reads. */
export function transferInFocus({ transfers }: Bank): Transaction | null {
  const isOpen = (txn: Transaction) => txn.endedAt === null || lockedKeys(txn).length > 0;
  const isSettledBy = (txn: Transaction, { client, buffer }: Transaction) =>
    buffer.length === 0 && txn.met.some((met) => met.client === client && met.status !== null);
  const open = transfers.find(isOpen);
  if (open === undefined) return transfers.at(-1) ?? null;
  // A reader that has cleaned up after a dead client leaves the focus on that client.
  return transfers.find((txn) => txn.phase === 'abandoned' && isSettledBy(txn, open)) ?? open;
}

/** Only a transaction that moves money is called a transfer. */
export const movesMoney = (world: World, txn: Transaction): boolean =>
  (moveOf(world, txn) ?? transferOf(world, txn)) !== null;

/** The state as the transaction's client sees it. An unknown outcome stays unknown until its locks are resolved. */
export const stateFor = (txn: Transaction): TxnState =>
  txn.phase === 'undetermined' && lockedKeys(txn).length > 0 ? 'undetermined' : txnState(txn);

/** The last line of an account, if it has one: `locked by A, 130 is waiting`. `short` leaves out the value. */
export function accountFoot(account: Account, short: boolean): string | null {
  const { key, state, other } = account;
  const txn = account.txn === null ? t('somebody') : letterOf(account.txn);
  switch (state) {
    case 'free':
      return null;
    case 'locked':
      return short || other === null
        ? t('locked by {txn}', { txn })
        : t('locked by {txn}, {value} is waiting', { txn, value: shown(other) });
    case 'expired':
      return t('locked by {txn}, expired', { txn });
    case 'committed':
      return t('committed');
    case 'undone':
      return short
        ? t('{txn} is undone', { txn })
        : t('{txn} is undone, {key} is free', { txn, key: shown(key) });
  }
}

/** The label beside the key gives its role in the transaction that holds or wrote it. */
export function accountRole({ key, state, txn, primary }: Account, short: boolean): string | null {
  if (state === 'free' || state === 'undone' || txn === null || txn.buffer.length < 2) return null;
  if (txn.primary === key && txn.path === '2pc') {
    const count = txn.buffer.length;
    return short
      ? t('decides for {count, plural, =2 {both} other {all}}', { count })
      : t('primary: decides for {count, plural, =2 {both} other {all}}', { count });
  }
  if (primary === key && txn.path === 'async')
    return short ? t('lock lists all keys') : t('its lock lists all keys');
  if (primary === null || primary === key) return null;
  return short
    ? t('lock says: ask {primary}', { primary: shown(primary) })
    : t('the lock says: ask {primary}', { primary: shown(primary) });
}

/** The label beside the value gives the value that it replaced, or the one that was discarded. */
export function accountAside({ state, other }: Account): string | null {
  if (other === null) return null;
  if (state === 'committed') return t('was {value}', { value: shown(other) });
  return state === 'undone' ? t('{value} discarded', { value: shown(other) }) : null;
}

/** An account for screen readers: `bob, 100, locked by transaction A; the lock points to ann`. */
export function accountSays(account: Account): string {
  const { stored, primary } = account;
  const key = shown(account.key);
  const value = stored === null ? t('no value') : shown(stored);
  const txn =
    account.txn === null
      ? t('an unknown transaction')
      : t('transaction {txn}', { txn: letterOf(account.txn) });
  const withPointer = (lock: string): string =>
    primary === null || primary === account.key
      ? lock
      : t('{lock}; the lock points to {primary}', { lock, primary: shown(primary) });
  switch (account.state) {
    case 'free':
      return t('{key}, {value}', { key, value });
    case 'locked':
      return withPointer(t('{key}, {value}, locked by {txn}', { key, value, txn }));
    case 'expired':
      return withPointer(
        t('{key}, {value}, locked by {txn}, and the lock has expired', { key, value, txn }),
      );
    case 'committed':
      return t('{key}, {value}, committed by {txn}', { key, value, txn });
    case 'undone':
      return t('{key}, {value}, {txn} was undone', { key, value, txn });
  }
}

export type Tone = 'quiet' | 'plain' | 'lock' | 'wait' | 'commit' | 'fault';

interface TellerLine {
  readonly words: string;
  readonly tone: Tone;
  /** The words are about a read, not about a transaction. */
  readonly isRead?: true;
}

/** The last line of a client. */
export function tellerWords(bank: Bank, { deadSince, txn, op, got }: Teller): TellerLine {
  if (deadSince !== null)
    return { words: t('since {time}', { time: clock(deadSince) }), tone: 'fault' };
  if (op !== null && (op.request.type === 'read' || op.request.type === 'txn-get')) {
    const keys = op.request.type === 'read' ? op.request.keys : [op.request.key];
    return { words: t('reads {keys}', { keys: keysWord(keys) }), tone: 'plain', isRead: true };
  }
  if (op === null && got.length > 0 && (txn === null || lockedKeys(txn).length === 0)) {
    const values = got.map(([key, value]) =>
      got.length > 1 ? shown(value) : pairWords(key, value),
    );
    return { words: t('read {values}', { values: listed(values) }), tone: 'plain', isRead: true };
  }
  return txn === null ? { words: t('ready'), tone: 'quiet' } : txnLine(bank, txn, op !== null);
}

function txnLine(bank: Bank, transaction: Transaction, isBusy: boolean): TellerLine {
  const txn = letterOf(transaction);
  if (transaction.phase === 'undetermined')
    return { words: t('{txn}: outcome unknown', { txn }), tone: 'plain' };
  const held = lockedKeys(transaction);
  const committing: TellerLine = { words: t('{txn} is committing', { txn }), tone: 'lock' };
  switch (txnState(transaction)) {
    case 'open':
      if (held.length > 0)
        return { words: t('{txn} holds {keys}', { txn, keys: keysWord(held) }), tone: 'lock' };
      return {
        words: isBusy ? t('{txn} is reading', { txn }) : t('{txn} is open', { txn }),
        tone: 'plain',
      };
    case 'locking':
      return transaction.path === '1pc'
        ? committing
        : { words: t('{txn} is locking', { txn }), tone: 'lock' };
    case 'locked':
    case 'committing':
      return committing;
    case 'waiting': {
      const holder = bank.transfers.find(({ startTs }) => startTs === transaction.waits?.lockTs);
      const words =
        holder === undefined
          ? t('{txn} waits for a lock', { txn })
          : t('{txn} waits for {holder}', { txn, holder: letterOf(holder) });
      return { words, tone: 'wait' };
    }
    case 'committed':
    case 'done':
      // The store knows before its client does.
      return transaction.endedAt === null
        ? committing
        : { words: t('{txn} is committed', { txn }), tone: 'commit' };
    case 'deadlocked':
      return { words: t('{txn} has to give way', { txn }), tone: 'fault' };
    case 'failed':
      return isBusy
        ? { words: t('{txn} starts over', { txn }), tone: 'wait' }
        : { words: t('{txn} failed', { txn }), tone: 'fault' };
    case 'undetermined':
      return { words: t('{txn}: outcome unknown', { txn }), tone: 'wait' };
    case 'rolled-back':
    case 'abandoned':
      return { words: t('{txn} was undone', { txn }), tone: 'fault' };
  }
}
