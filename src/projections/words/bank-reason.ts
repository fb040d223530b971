// Why the bank shows what it shows: how a transaction is decided, and what other clients did about its locks.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Bank, Outage } from '../facts/bank.ts';
import { versionsOfKey } from '../facts/key-home.ts';
import { ignoresLocks, skipsPrimary } from '../facts/read-at.ts';
import { isTorn, keysEnded, lockedKeys } from '../facts/transaction.ts';
import { moveOf, onlyReads } from '../facts/transfer.ts';
import { capital, shown } from '../state/format.ts';
import type { LockMeeting, Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { keysAre, letterOf, nounsOf, stateFor, transferInFocus } from './account-words.ts';
import { keysWord, tsWord } from './txn-words.ts';

/** Why the two sums differ, or why they do not; null: the picture says it. */
export function bankReason(world: World, bank: Bank): string | null {
  if (bank.outage !== null) return outageWords(bank.outage);
  const txn = transferInFocus(bank);
  if (txn === null) return null;
  if (bank.isWrong) return wrongReason(world, bank, txn);
  return txn.phase === 'abandoned' ? deadReason(world, bank, txn) : liveReason(world, bank, txn);
}

function outageWords(outage: Outage): string {
  if (outage.type === 'region')
    return `The Region that holds ${shown(outage.key)} has no majority, so it answers no reads.`;
  return outage.type === 'pd'
    ? 'Every read needs a timestamp, and PD is not handing out any.'
    : 'Readers no longer ask the primary, so the result depends on which lock they find expired first.';
}

const primaryOf = (txn: Transaction): string => shown(txn.primary ?? txn.buffer[0]?.[0] ?? '');

/** A rule is off, or was, and it shows. */
function wrongReason(world: World, bank: Bank, txn: Transaction): string {
  const missed = bank.accounts.find(({ isMisread }) => isMisread);
  if (missed === undefined) {
    const torn = bank.transfers.find(isTorn) ?? txn;
    return `${keysAre(keysEnded(torn, 'committed'))} committed without the rest of ${letterOf(torn)}. With every rule on, all its keys would end the same way.`;
  }
  const key = shown(missed.key);
  const name = letterOf(missed.txn ?? txn);
  const lock = versionsOfKey(world, missed.key)?.lock ?? null;
  return lock !== null && skipsPrimary(world, missed.key, lock)
    ? `Readers no longer ask the primary. The next one rolls back ${key}, although ${name} is committed.`
    : `Reads ignore locks now. A read takes the old value of ${key}, although ${name} is committed.`;
}

const ALL_LOCKED =
  'With async commit, a transaction is committed once all its keys are locked. A reader that finds an expired lock checks the others.';

function liveReason(world: World, bank: Bank, txn: Transaction): string | null {
  const name = letterOf(txn);
  const primary = primaryOf(txn);
  const start = tsWord(world, txn.startTs);
  const nouns = nounsOf(world, bank, txn);
  const state = stateFor(txn);
  const isDeciding = ['locking', 'locked', 'committed', 'undetermined'].includes(state);
  if (isDeciding && txn.path === 'async') return ALL_LOCKED;
  if (isDeciding && txn.path === '1pc')
    return 'All its keys are in one Region, so one log entry can commit them together.';
  switch (state) {
    case 'open':
      return `PD gave ${name} timestamp ${start}. ${name} sees everything that was committed before then, and nothing later.`;
    case 'locking':
      return `${primary} is the primary. Each lock will say: ask ${primary}. Once ${primary} is committed, so is the whole ${nouns.txn}.`;
    case 'locked':
    case 'committing':
      return `Each lock says: ask ${primary}. ${primary} is not committed, so a read still gets the old values.`;
    case 'waiting':
      return onlyReads(world, txn) || txn.phase === 'open'
        ? `${name} cannot go on until it knows what became of the transaction that holds the lock.`
        : 'A writer has to wait for a lock, or it would overwrite a change that it has not seen.';
    case 'committed': {
      const locked = bank.accounts.find(({ key }) => lockedKeys(txn).includes(key));
      if (locked === undefined || locked.read === null) return null;
      const key = shown(locked.key);
      return `A read that finds ${key} locked asks ${primary}. ${primary} is committed, so ${key} counts as ${shown(locked.read)}.`;
    }
    case 'done':
      return txn.commitTs === null
        ? null
        : `${capital(nouns.txn)} ${name} read as of timestamp ${start}. Its change takes effect at ${tsWord(world, txn.commitTs)}, so earlier reads still see the old values.`;
    case 'undetermined':
      return `The answer was lost. Only ${primary} knows: if it is committed, so is the ${nouns.txn}.`;
    case 'deadlocked':
      return 'Each holds the lock that the other needs. Neither can proceed, so one is aborted.';
    case 'failed':
      if (txn.conflict === null) return null;
      return `Its result would have been based on an old value.${moveOf(world, txn) === null ? '' : ' It reads again and retries.'}`;
    case 'rolled-back':
    case 'abandoned':
      return null;
  }
}

/** What a reader concludes from what it finds. */
function deadReason(world: World, bank: Bank, txn: Transaction): string {
  const { txn: noun } = nounsOf(world, bank, txn);
  const primary = primaryOf(txn);
  const [left] = lockedKeys(txn);
  if (txn.keys.length === 0) return `No store has locked anything, so there is nothing to undo.`;
  if (left !== undefined && ignoresLocks(world, left))
    return `Reads ignore locks now, so no reader will clean up after ${txn.client}.`;
  if (txn.path === '1pc' && txn.committedAt !== null)
    return 'One log entry committed all its keys, so nothing is left to clean up.';
  if (txn.path === 'async') {
    if (txn.committedAt === null)
      return `With async commit, every key has to be locked. One was not, so the ${noun} never happened.`;
    return left === undefined ? `Every key was locked, so the ${noun} was committed.` : ALL_LOCKED;
  }
  if (txn.committedAt !== null)
    return left === undefined
      ? `${primary} was committed, so the rest had to follow.`
      : `${primary} is committed, so ${shown(left)} must follow: the next reader finishes the ${noun}.`;
  const expired = bank.accounts.some(({ state }) => state === 'expired') || left === undefined;
  if (!expired && txn.committingAt !== null && txn.killedAt === null)
    return `${txn.client} had already sent the commit of ${primary}. Unless that gets through, a reader undoes the ${noun} once the lock expires.`;
  return expired
    ? `${primary} was never committed, and the lock has expired: the ${noun} never happened.`
    : `${primary} is not committed, so readers get the old value. Once the lock expires, a reader undoes the ${noun}.`;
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
  const locks = `The ${met.length === 1 ? 'lock' : 'locks'} on ${keys}`;
  const valid = `${locks} ${met.length === 1 ? 'was' : 'were'} still valid.`;
  switch (status) {
    case null:
      return null;
    case 'pushed':
      return `${valid} So ${client} may take the old value, and ${name} can only commit after this read.`;
    case 'alive':
      return `${valid} ${client} waited.`;
    case 'unlocked':
      return `${client} removed an old lock on ${keys}.`;
    case 'rolled-back':
      if (txn.checked === 'missing')
        return `${locks} had expired. ${client} found a key of ${name} without a lock, so it undid ${name}.`;
      return keysEnded(txn, 'rolled-back').includes(txn.primary ?? '')
        ? `${locks} had expired. ${client} asked ${primary}, undid ${name} and read on.`
        : `${locks} had expired, and ${client} rolled back ${keys}.`;
    case 'committed':
      return txn.checked === 'locked'
        ? `${client} checked every key of ${name} and found them all locked, so it committed them.`
        : `${client} found ${name} committed, so it finished ${keys} and read the new value.`;
  }
}
