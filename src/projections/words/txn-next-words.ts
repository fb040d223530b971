// What comes next for a transaction, and why.

import { lockedKeys, txnOf, txnState } from '../facts/transaction.ts';
import type { Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { nodeName, shown } from '../state/format.ts';
import { keysWord, tsWord, txnName } from './txn-words.ts';

/** One sentence or two; null: nothing does. */
export function txnNextWords(world: World, txn: Transaction): string | null {
  const { name, buffer, client, conflict, primary, startTs } = txn;
  const first = shown(primary ?? '');
  const isAsync = txn.path === 'async';
  switch (txnState(txn)) {
    case 'open':
      if (lockedKeys(txn).length > 0) return 'It keeps its locks until it ends.';
      return buffer.length === 0
        ? `It reads every key as of timestamp ${tsWord(world, startTs)}.`
        : `Its writes stay in ${nodeName(client)} until it commits.`;
    case 'locking':
      if (txn.path === '1pc') return 'One request writes and commits all its keys, without locks.';
      return isAsync
        ? 'It is committed as soon as all its keys are locked.'
        : 'It locks all its keys before it commits any of them.';
    case 'locked':
      if (txn.path !== '2pc') return 'It is committed as soon as all its prewrites are stored.';
      return 'Nothing is committed yet. It gets its commit timestamp from PD.';
    case 'committing':
      return `${name} is committed when a majority of stores has the commit of ${first}.`;
    case 'waiting':
      return waitingWords(world, txn);
    case 'deadlocked': {
      const { lockTs = 0, key = '' } = txn.deadlock ?? {};
      const other = txnName(world, lockTs);
      return `${other} holds ${shown(key)} and waits for ${name}, so this wait would never end. Roll ${name} back, and ${other} goes on.`;
    }
    case 'committed': {
      const left = lockedKeys(txn);
      const are = left.length === 1 ? 'is' : 'are';
      return `${name} can no longer fail. ${keysWord(left)} ${are} still locked, and a client that meets the lock ${isAsync ? 'checks all its keys' : `asks ${first}`}.`;
    }
    case 'failed':
      return conflict === null
        ? null
        : `${txnName(world, conflict.startTs)} changed ${shown(conflict.key)} after ${name} began. If ${name} wrote too, that change would be lost.`;
    case 'abandoned':
    case 'undetermined':
      if (isAsync)
        return 'A client that meets an expired lock checks all its keys. If all are locked it commits them, and otherwise it rolls them back.';
      return 'A client that meets one of its locks asks the primary, and then commits or rolls back the key.';
    default:
      return null;
  }
}

/** An optimistic transaction that meets a lock at its commit has lost already, if the holder commits. */
function waitingWords(world: World, { name, waits, phase }: Transaction): string | null {
  if (waits === null) return null;
  const other = txnName(world, waits.lockTs);
  const key = shown(waits.key);
  const holder = txnOf(world, waits.lockTs);
  const loses = phase === 'prewriting' && holder !== null && holder.endedAt === null;
  return loses
    ? `If ${other} commits, ${key} has changed since ${name} began, and ${name} has to start over.`
    : `${name} goes on when ${other}'s lock on ${key} is gone.`;
}
