// Accounts and the transfers between them: one sentence about the money for each phase, and the labels of the picture.

import type { Bytes } from '../../base/bytes.ts';
import { transferOf } from '../facts/accounts.ts';
import { totalBefore, type Account, type Bank, type Teller } from '../facts/bank.ts';
import { moveOf } from '../facts/transfer.ts';
import { isTorn, keysEnded, lockedKeys, txnState, type TxnState } from '../facts/transaction.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { clock, counted, capital, shown, listed } from '../state/format.ts';
import { endedWords } from './outcome-words.ts';
import { transferWords } from './transfer-words.ts';
import { keysWord } from './txn-words.ts';

/** `B`: also of a transfer that had to start over. */
export const letterOf = ({ name }: Pick<Transaction, 'name'>): string => name.replace(/-\d+$/, '');

/** The transaction that the sentences are about. A writer with something left to do comes before anyone who reads. */
export function transferInFocus({ transfers }: Bank): Transaction | null {
  const isOpen = (txn: Transaction) => txn.endedAt === null || lockedKeys(txn).length > 0;
  const isSettledBy = (txn: Transaction, { client, buffer }: Transaction) =>
    buffer.length === 0 && txn.met.some((met) => met.client === client && met.status !== null);
  const open = transfers.find(isOpen);
  if (open === undefined) return transfers.at(-1) ?? null;
  // A reader that has cleaned up after a dead client is part of that client's story.
  return transfers.find((txn) => txn.phase === 'abandoned' && isSettledBy(txn, open)) ?? open;
}

/** What things are called. Keys are accounts only if they hold numbers, and only what moves money is a transfer. */
export function nounsOf(world: World, bank: Bank, txn: Transaction | null) {
  const isTransfer = txn !== null && (moveOf(world, txn) ?? transferOf(world, txn)) !== null;
  const keys = bank.isMoney ? 'accounts' : 'keys';
  return {
    isTransfer,
    keys,
    all: `${bank.accounts.length === 2 ? 'both' : 'all'} ${keys}`,
    txn: isTransfer ? 'transfer' : 'transaction',
    nothing: isTransfer ? 'Nothing has moved' : 'Nothing has changed',
  };
}

/** `ann is`, `ann and bob are`. */
export const keysAre = (keys: readonly Bytes[]): string =>
  `${keysWord(keys)} ${keys.length === 1 ? 'is' : 'are'}`;

// ---- the headline --------------------------------------------------------------------------------------------

/** One sentence about the money. */
export function bankHeadline(world: World, bank: Bank): string {
  const empty = bank.accounts.filter(({ stored }) => stored === null).map(({ key }) => key);
  if (empty.length > 0 && bank.transfers.length === 0)
    return `${keysWord(empty)} ${empty.length === 1 ? 'has' : 'have'} no value yet.`;
  const txn = transferInFocus(bank);
  const failure = failedMove(world, bank, txn);
  if (failure !== null) return failure;
  if (txn === null) return restingWords(bank);
  if (isTorn(txn)) return tornWords(txn);
  const waits = bank.transfers.find(({ waits }) => waits !== null);
  if (waits !== undefined && txn.phase !== 'abandoned') return waitingWords(world, bank, waits);
  const { keys } = nounsOf(world, bank, txn);
  const together = bank.transfers.filter(
    (each) => txnState(each) === 'open' && lockedKeys(each).length === 0,
  );
  if (together.length > 1)
    return `${listed(together.map(({ client }) => client))} read the ${keys} at the same time.`;
  const [one, other] = bank.transfers.filter((each) => txnState(each) === 'locking');
  if (one?.buffer.some(([key]) => other?.buffer.some(([each]) => each === key)) === true)
    return `Both clients try to lock the ${keys} at the same time. The first one gets them.`;
  return phaseWords(world, bank, txn);
}

function restingWords({ accounts, stored, isMoney }: Bank): string {
  if (!isMoney) return `No transaction is using ${keysWord(accounts.map(({ key }) => key))}.`;
  if (accounts.length === 1) return 'One account. Pin another key to move money between them.';
  return `${capital(counted(accounts.length))} accounts, ${stored ?? 0} in all. Move some money.`;
}

function tornWords(txn: Transaction): string {
  const committed = keysAre(keysEnded(txn, 'committed'));
  const undone = keysEnded(txn, 'rolled-back');
  const rest =
    undone.length === 0
      ? `its primary, ${shown(txn.primary ?? '')}, is not`
      : `${keysWord(undone)} ${undone.length === 1 ? 'was' : 'were'} rolled back`;
  return `Only part of ${letterOf(txn)} took effect: ${committed} committed, but ${rest}.`;
}

/** A transfer that has ended without a transaction to show for it: there was not enough money. */
function failedMove(world: World, { tellers }: Bank, txn: Transaction | null): string | null {
  for (const { client, op } of tellers) {
    const last = world.clients[client]?.ended.at(-1);
    if (op !== null || last?.request.type !== 'move' || last.outcome?.status !== 'failed') continue;
    if ((last.endedAt ?? 0) < (txn?.endedAt ?? 0)) continue;
    return `${endedWords(client, { ...last, outcome: last.outcome })}.`;
  }
  return null;
}

function waitingWords(world: World, bank: Bank, txn: Transaction): string {
  const holder = bank.transfers.find(({ startTs }) => startTs === txn.waits?.lockTs);
  const key = shown(txn.waits?.key ?? '');
  if (holder === undefined) return `${key} is locked, so ${txn.client} waits.`;
  if (holder.phase === 'abandoned')
    return `${holder.client} died and left ${key} locked, so ${txn.client} waits until the lock expires.`;
  const who = `${holder.client} locked ${key} first, so ${txn.client} waits.`;
  return [txn, holder].every((each) => nounsOf(world, bank, each).isTransfer)
    ? `Both clients move money at the same time. ${who}`
    : who;
}

/** As its client sees it, while nobody has found out. */
export const stateFor = (txn: Transaction): TxnState =>
  txn.phase === 'undetermined' && lockedKeys(txn).length > 0 ? 'undetermined' : txnState(txn);

function phaseWords(world: World, bank: Bank, txn: Transaction): string {
  const name = letterOf(txn);
  const { client, conflict } = txn;
  const locked = lockedKeys(txn);
  const nouns = nounsOf(world, bank, txn);
  const written = keysWord(txn.buffer.map(([key]) => key));
  if (world.nodes[client]?.status === 'down' || txn.phase === 'abandoned')
    return deadWords(world, bank, txn);
  switch (stateFor(txn)) {
    case 'open':
      if (locked.length > 0) return `${name} holds the lock on ${keysWord(locked)}.`;
      if (txn.buffer.length > 0) return `${name} will write ${written} when it commits.`;
      return nouns.isTransfer ? `${client} reads ${nouns.all}.` : `${transferWords(world, txn)}.`;
    case 'locking':
    case 'waiting':
      return txn.path === '1pc'
        ? `${name} writes and commits ${written} in one request.`
        : `${name} locks ${written}.`;
    case 'locked':
    case 'committing': {
      const isAll = bank.accounts.every(({ key }) => locked.includes(key)) && locked.length > 1;
      const held = isAll ? `${capital(nouns.all)} are` : keysAre(locked);
      return `${held} locked. ${nouns.nothing} yet.`;
    }
    case 'committed':
      return `${capital(nouns.txn)} ${name} is committed, even though ${keysAre(locked)} still locked.`;
    case 'done':
      if (!nouns.isTransfer || bank.stored === null) return `The ${nouns.txn} is complete.`;
      return `The transfer is complete. The total is ${totalBefore(world, bank, txn) === bank.stored ? 'still ' : ''}${bank.stored}.`;
    case 'deadlocked':
      return `Two transactions are waiting for each other, so ${name} has to give way.`;
    case 'failed':
      if (conflict === null) return `${name} failed. ${nouns.nothing}.`;
      return `${shown(conflict.key)} changed after ${name} began, so ${moveOf(world, txn) === null ? `${name} fails` : `${client} starts over`}.`;
    case 'rolled-back':
    case 'abandoned':
      return `${capital(nouns.txn)} ${name} was undone. ${nouns.nothing}.`;
    case 'undetermined':
      return `${client} cannot know whether ${name} is committed. A read will find out.`;
  }
}

/** What a dead client has left, and who cleans up. */
function deadWords(world: World, bank: Bank, txn: Transaction): string {
  const { client, keys, committedAt } = txn;
  const nouns = nounsOf(world, bank, txn);
  const name = `${nouns.txn} ${letterOf(txn)}`;
  const locked = lockedKeys(txn).toSorted();
  const helper = txn.met.at(-1)?.client ?? null;
  if (committedAt !== null) {
    if (locked.length > 0)
      return `${client} died after the commit point. ${capital(name)} is committed, and ${keysAre(locked)} still locked.`;
    return txn.met.some(({ status }) => status === 'committed')
      ? `${helper} finished ${name} in ${client}’s place.`
      : `${client} died, but ${name} is complete.`;
  }
  if (keys.length === 0)
    return `${client} died before it locked anything. ${capital(name)} is dropped.`;
  if (locked.length === 0) return `${capital(name)} is undone. ${nouns.nothing}.`;
  if (keys.some(({ end }) => end === 'rolled-back'))
    return `${helper ?? 'A reader'} finds the locks expired and undoes ${name}.`;
  const expired = bank.accounts.some(({ state }) => state === 'expired');
  return expired
    ? `${client} died and left ${keysWord(locked)} locked. The ${locked.length === 1 ? 'lock has' : 'locks have'} expired.`
    : `${client} died and left ${keysWord(locked)} locked.`;
}

// ---- accounts and clients ------------------------------------------------------------------------------------

/** `locked by A, 130 is waiting`; null: nothing to say. `short` leaves out the value. */
export function accountFoot({ key, state, txn, other }: Account, short: boolean): string | null {
  const name = txn === null ? 'somebody' : letterOf(txn);
  switch (state) {
    case 'free':
      return null;
    case 'locked':
      return `locked by ${name}${short || other === null ? '' : `, ${shown(other)} is waiting`}`;
    case 'expired':
      return `locked by ${name}, expired`;
    case 'committed':
      return 'committed';
    case 'undone':
      return `${name} is undone${short ? '' : `, ${shown(key)} is free`}`;
  }
}

/** Beside the key: what it is for the transaction that holds or wrote it. */
export function accountRole({ key, state, txn, primary }: Account, short: boolean): string | null {
  if (state === 'free' || state === 'undone' || txn === null || txn.buffer.length < 2) return null;
  if (txn.primary === key && txn.path === '2pc') {
    const decides = `decides for ${txn.buffer.length === 2 ? 'both' : 'all'}`;
    return short ? decides : `primary: ${decides}`;
  }
  if (primary === key && txn.path === 'async')
    return short ? 'lock lists all keys' : 'its lock lists all keys';
  if (primary === null || primary === key) return null;
  return short ? `lock says: ask ${shown(primary)}` : `the lock says: ask ${shown(primary)}`;
}

/** Beside the value: the one that was, waits, or never came. */
export function accountAside({ state, other }: Account): string | null {
  if (other === null) return null;
  if (state === 'committed') return `was ${shown(other)}`;
  return state === 'undone' ? `${shown(other)} discarded` : null;
}

/** For those who listen: `bob, 100, locked by transaction A; the lock points to ann`. */
export function accountSays(account: Account): string {
  const { key, stored, state, txn, primary } = account;
  const name = txn === null ? 'an unknown transaction' : `transaction ${letterOf(txn)}`;
  const where = primary === null || primary === key ? '' : `; the lock points to ${shown(primary)}`;
  const marks = {
    free: '',
    locked: `, locked by ${name}${where}`,
    expired: `, locked by ${name}, and the lock has expired${where}`,
    committed: `, committed by ${name}`,
    undone: `, ${name} was undone`,
  };
  return `${shown(key)}, ${stored === null ? 'no value' : shown(stored)}${marks[state]}`;
}

export type Tone = 'quiet' | 'plain' | 'lock' | 'wait' | 'commit' | 'fault';

/** The last line of a client. */
export function tellerWords(
  bank: Bank,
  teller: Teller,
): {
  readonly words: string;
  readonly tone: Tone;
  /** The words are about a read, not about a transaction. */
  readonly isRead?: true;
} {
  const { deadSince, txn, op } = teller;
  if (deadSince !== null) return { words: `since ${clock(deadSince)}`, tone: 'fault' };
  const name = txn === null ? '' : letterOf(txn);
  if (op !== null && (op.request.type === 'read' || op.request.type === 'txn-get')) {
    const keys = op.request.type === 'read' ? op.request.keys : [op.request.key];
    return { words: `reads ${keysWord(keys)}`, tone: 'plain', isRead: true };
  }
  if (op === null && teller.got.length > 0 && (txn === null || lockedKeys(txn).length === 0)) {
    const values = teller.got.map(([key, value], _, all) =>
      all.length === 1 ? `${shown(key)} = ${shown(value)}` : shown(value),
    );
    return { words: `read ${listed(values)}`, tone: 'plain', isRead: true };
  }
  if (txn === null) return { words: 'ready', tone: 'quiet' };
  if (txn.phase === 'undetermined') return { words: `${name}: outcome unknown`, tone: 'plain' };
  const held = lockedKeys(txn);
  switch (txnState(txn)) {
    case 'open':
      return held.length > 0
        ? { words: `${name} holds ${keysWord(held)}`, tone: 'lock' }
        : { words: `${name} is ${op === null ? 'open' : 'reading'}`, tone: 'plain' };
    case 'locking':
      return { words: `${name} is ${txn.path === '1pc' ? 'committing' : 'locking'}`, tone: 'lock' };
    case 'locked':
    case 'committing':
      return { words: `${name} is committing`, tone: 'lock' };
    case 'waiting': {
      const holder = bank.transfers.find(({ startTs }) => startTs === txn.waits?.lockTs);
      return { words: `${name} waits for ${holder ? letterOf(holder) : 'a lock'}`, tone: 'wait' };
    }
    case 'committed':
    case 'done':
      // The store knows before its client does.
      return txn.endedAt === null
        ? { words: `${name} is committing`, tone: 'lock' }
        : { words: `${name} is committed`, tone: 'commit' };
    case 'deadlocked':
      return { words: `${name} has to give way`, tone: 'fault' };
    case 'failed':
      return op === null
        ? { words: `${name} failed`, tone: 'fault' }
        : { words: `${name} starts over`, tone: 'wait' };
    case 'undetermined':
      return { words: `${name}: outcome unknown`, tone: 'wait' };
    case 'rolled-back':
    case 'abandoned':
      return { words: `${name} was undone`, tone: 'fault' };
  }
}
