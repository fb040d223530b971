// Accounts and the transfers between them: one sentence about the money for each phase, and the reason for what is to be seen.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Account, Bank, Teller } from '../facts/bank.ts';
import { lockedKeys, txnState, type TxnState } from '../facts/transaction.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { clock, counted, capital, shown, listed } from '../state/format.ts';
import { endedWords } from './outcome-words.ts';
import { keysWord, tsWord } from './txn-words.ts';

/** `B`: also of a transfer that had to start over. */
export const letterOf = ({ name }: Pick<Transaction, 'name'>): string => name.replace(/-\d+$/, '');

/** The transfer that the sentences are about: one that has something left to do, else the newest. */
export function transferInFocus({ transfers }: Bank): Transaction | null {
  const isOpen = (txn: Transaction) => txn.endedAt === null || lockedKeys(txn).length > 0;
  return transfers.find(isOpen) ?? transfers.at(-1) ?? null;
}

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
  const waits = bank.transfers.find(({ waits }) => waits !== null);
  if (waits !== undefined && txn.phase !== 'abandoned') return waitingWords(bank, waits);
  const together = bank.transfers.filter(
    (each) => txnState(each) === 'open' && lockedKeys(each).length === 0,
  );
  if (together.length > 1)
    return `${together.map(({ client }) => client).join(' and ')} read the accounts at the same time.`;
  if (bank.transfers.filter((each) => txnState(each) === 'locking').length > 1)
    return 'Both clients lock the accounts at the same time. The first one gets them.';
  return phaseWords(world, bank, txn);
}

function restingWords({ accounts, stored }: Bank): string {
  const all = stored === null ? '' : `, ${stored} in all`;
  return `${capital(counted(accounts.length))} ${accounts.length === 1 ? 'account' : 'accounts'}${all}. Move some money.`;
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

function waitingWords({ transfers }: Bank, txn: Transaction): string {
  const holder = transfers.find(({ startTs }) => startTs === txn.waits?.lockTs);
  const key = shown(txn.waits?.key ?? '');
  if (holder === undefined) return `${key} is locked, so ${txn.client} waits.`;
  const who = `${holder.client} locked ${key} first, so ${txn.client} waits.`;
  return holder.phase === 'abandoned'
    ? `${holder.client} died and left ${key} locked, so ${txn.client} waits until the lock expires.`
    : `Both clients move money at the same time. ${who}`;
}

/** As its client sees it, while nobody has found out. */
const stateFor = (txn: Transaction): TxnState =>
  txn.phase === 'undetermined' && lockedKeys(txn).length > 0 ? 'undetermined' : txnState(txn);

function phaseWords(world: World, bank: Bank, txn: Transaction): string {
  const name = letterOf(txn);
  const { client, conflict } = txn;
  const locked = lockedKeys(txn);
  const both = bank.accounts.length === 2 ? 'Both accounts' : 'All accounts';
  if (world.nodes[client]?.status === 'down' || txn.phase === 'abandoned')
    return deadWords(bank, txn);
  switch (stateFor(txn)) {
    case 'open':
      if (locked.length > 0) return `${name} holds the lock on ${keysWord(locked)}.`;
      return `${client} reads ${bank.accounts.length === 2 ? 'both accounts' : 'the accounts'}.`;
    case 'locking':
    case 'waiting':
      return `${name} locks ${keysWord(txn.buffer.map(([key]) => key))}.`;
    case 'locked':
    case 'committing':
      return `${both} are locked. Nothing has moved yet.`;
    case 'committed':
      return `Transfer ${name} is committed, even though ${keysWord(locked)} ${locked.length === 1 ? 'is' : 'are'} still locked.`;
    case 'done':
      return bank.stored === null
        ? 'The transfer is complete.'
        : `The transfer is complete. The total is still ${bank.stored}.`;
    case 'deadlocked':
      return `Two transfers wait for each other, and ${name} has to give way.`;
    case 'failed':
      return conflict === null
        ? `${name} failed, and nothing has moved.`
        : `${shown(conflict.key)} changed after ${name} began, so ${client} starts over.`;
    case 'rolled-back':
    case 'abandoned':
      return `Transfer ${name} was undone. Nothing has moved.`;
    case 'undetermined':
      return `${client} cannot know whether ${name} is committed. A read will find out.`;
  }
}

/** What a dead client has left, and who cleans up. */
function deadWords(bank: Bank, txn: Transaction): string {
  const { client, keys, committedAt } = txn;
  const name = letterOf(txn);
  const locked = lockedKeys(txn).toSorted();
  const helper = txn.met.at(-1)?.client ?? null;
  const left = `${keysWord(locked)} ${locked.length === 1 ? 'is' : 'are'}`;
  if (committedAt !== null) {
    if (locked.length > 0)
      return `${client} died after the commit point. Transfer ${name} is committed, and ${left} still locked.`;
    return helper === null
      ? `${client} died, and transfer ${name} is complete all the same.`
      : `${helper} finished transfer ${name} in ${client}’s place.`;
  }
  if (keys.length === 0)
    return `${client} died before it locked anything. Transfer ${name} is dropped.`;
  if (locked.length === 0) return `Transfer ${name} is undone. Both accounts are as they were.`;
  if (keys.some(({ end }) => end === 'rolled-back'))
    return `${helper ?? 'A reader'} finds the locks expired and undoes transfer ${name}.`;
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
  if (txn.primary === key) return short ? 'decides for both' : 'primary: decides for both';
  if (primary === null) return null;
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
      return { words: `${name} is locking`, tone: 'lock' };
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

// ---- the reason, in the middle -------------------------------------------------------------------------------

/** Why the two sums differ, or why they do not; null: the picture says it. */
export function bankReason(world: World, bank: Bank): string | null {
  const txn = transferInFocus(bank);
  if (txn === null) return null;
  const name = letterOf(txn);
  const primary = shown(txn.primary ?? txn.buffer[0]?.[0] ?? '');
  const start = tsWord(world, txn.startTs);
  const [locked] = lockedKeys(txn).filter((key) => key !== txn.primary);
  if (txn.phase === 'abandoned') return deadReason(bank, txn, primary);
  const isAllLocked = txn.primary !== null && lockedKeys(txn).includes(txn.primary);
  switch (stateFor(txn)) {
    case 'open':
      return `PD gave ${name} timestamp ${start}. ${name} sees all that was committed before it, and nothing later.`;
    case 'locking':
      return `${primary} is the primary. Each lock will say: ask ${primary}. Once ${primary} is committed, so is the whole transfer.`;
    case 'locked':
    case 'committing':
      return `Each lock says: ask ${primary}. ${primary} is not committed, so a read still gets the old values.`;
    case 'waiting':
      return `A reader could pass the lock. A writer has to wait, or it would overwrite a change that it has not seen.`;
    case 'committed':
      // Of an async commit.
      if (isAllLocked) return ALL_LOCKED;
      return locked === undefined
        ? null
        : `A read that finds ${shown(locked)} locked asks ${primary}. ${primary} is committed, so ${shown(locked)} counts as ${pendingValue(txn, locked)}.`;
    case 'done':
      return txn.commitTs === null
        ? null
        : `${name} saw both accounts as of timestamp ${start}. Its change counts from ${tsWord(world, txn.commitTs)} on, so a read from before still adds up.`;
    case 'undetermined':
      return `The answer was lost. Only ${primary} knows: if it is committed, so is the transfer.`;
    case 'deadlocked':
      return 'Each holds the lock that the other one needs. Only when one gives up its locks can the other go on.';
    case 'failed':
      return 'Its result would have been worked out from an old value. It reads again, and tries again.';
    case 'rolled-back':
    case 'abandoned':
      return null;
  }
}

const ALL_LOCKED =
  'With async commit, a transfer counts once all its keys are locked. A read that finds one lock looks for the others.';

function pendingValue({ buffer }: Transaction, key: Bytes): string {
  const [, value = null] = buffer.find(([each]) => each === key) ?? [];
  return value === null ? 'deleted' : shown(value);
}

/** What a reader concludes from what it finds. */
function deadReason(bank: Bank, txn: Transaction, primary: string): string {
  const [left] = lockedKeys(txn);
  if (txn.committedAt !== null && left === txn.primary) return ALL_LOCKED;
  if (txn.committedAt !== null)
    return left === undefined
      ? `${primary} was committed, so the rest had to follow.`
      : `${primary} is committed, so ${shown(left)} must follow: the next reader finishes the transfer.`;
  if (txn.keys.length === 0)
    return 'No store has heard of the transfer, so there is nothing to undo.';
  const expired = bank.accounts.some(({ state }) => state === 'expired') || left === undefined;
  return expired
    ? `${primary} was never committed, and the lock has expired: the transfer never happened.`
    : `${primary} is not committed, so readers get the old value. Once the lock expires, a reader undoes the transfer.`;
}

/** What others did when they ran into the locks, each in a sentence. */
export function meetingWords(txn: Transaction): { readonly at: Micros; readonly words: string }[] {
  const name = letterOf(txn);
  const primary = shown(txn.primary ?? '');
  // One read meets several locks, and does the same about each.
  return txn.met.flatMap(({ client, op, at, status }, i) => {
    const met = txn.met.filter((each) => each.op === op && each.status === status);
    if (status === null || met[0] !== txn.met[i]) return [];
    const keys = keysWord(met.map(({ key }) => key));
    const valid = `The ${met.length === 1 ? 'lock' : 'locks'} on ${keys} ${met.length === 1 ? 'was' : 'were'} still valid.`;
    const expired = `The ${met.length === 1 ? 'lock' : 'locks'} on ${keys} had expired.`;
    const says: Record<typeof status, string> = {
      pushed: `${valid} So ${client} may take the old value, and ${name} can only commit after this read.`,
      alive: `${valid} ${client} waited.`,
      'rolled-back': `${expired} ${client} asked ${primary}, undid ${name} and read on.`,
      committed: `${client} asked ${primary}. ${name} was committed, so ${client} finished ${keys} and read the new value.`,
      unlocked: `${client} removed an old lock on ${keys}.`,
    };
    return [{ at, words: says[status] }];
  });
}
