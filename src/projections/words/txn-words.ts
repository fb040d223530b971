// Transactions and their timestamps. A timestamp is shown by its position among those that PD has issued.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { EntryContent } from '../../tikv/raftstore/event.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import { isTorn, keysEnded, lockedKeys, txnOf, txnState } from '../facts/transaction.ts';
import { ordinalOf, type Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { listed, shown } from '../state/format.ts';

/** `412`: its position; the timestamp itself where that is no longer known. */
export const tsWord = (world: World, ts: PlainTs): string =>
  ordinalOf(world.transactions, ts) ?? `${ts}`;

export const keysWord = (keys: readonly Bytes[]): string => listed(keys.map(shown));

/** `A`, or `412` if its name is not known. It is meant for a message that has the word “transaction” already. */
export const txnLabel = (world: World, startTs: PlainTs): string =>
  txnOf(world, startTs)?.name ?? tsWord(world, startTs);

/** `A`, or `transaction 412`. */
export const txnName = (world: World, startTs: PlainTs): string =>
  txnOf(world, startTs)?.name ?? t('transaction {txn}', { txn: tsWord(world, startTs) });

/** How far a transaction is, in a few words: `committed, joe follows`, `waits for B`. */
export function txnStateWords(world: World, txn: Transaction): string {
  const { buffer, primary, commitTs, conflict, waits } = txn;
  const locked = lockedKeys(txn);
  if (isTorn(txn)) return `only ${keysWord(keysEnded(txn, 'committed'))} committed`;
  switch (txnState(txn)) {
    case 'open':
      if (locked.length > 0) return `holds ${keysWord(locked)}`;
      return buffer.length === 0 ? 'reading' : `will write ${keysWord(buffer.map(([key]) => key))}`;
    case 'locking': {
      const left = buffer.map(([key]) => key).filter((key) => !locked.includes(key));
      return `${txn.path === '1pc' ? 'writing' : 'locking'} ${keysWord(left)}`;
    }
    case 'locked':
      return 'all keys locked';
    case 'waiting':
      return `waits for ${txnName(world, waits?.lockTs ?? 0)}`;
    case 'deadlocked':
      return `deadlock at ${shown(txn.deadlock?.key ?? '')}`;
    case 'committing':
      return `committing ${shown(primary ?? '')}`;
    case 'committed':
      return `committed, ${keysWord(locked)} ${locked.length === 1 ? 'follows' : 'follow'}`;
    case 'done':
      return commitTs === null ? 'done' : `committed at ${tsWord(world, commitTs)}`;
    case 'failed':
      return conflict === null ? 'failed' : `failed: ${shown(conflict.key)} changed`;
    case 'rolled-back':
      return 'rolled back';
    case 'undetermined':
      return 'outcome unknown';
    case 'abandoned':
      return locked.length === 0 ? 'its client died' : `left ${keysWord(locked)} locked`;
  }
}

/** Why a store rejected a step of a transaction, with TiKV's name of the error. */
export function txnErrorWords(world: World, error: PlainTxnError): string {
  const at = (ts: PlainTs) => tsWord(world, ts);
  switch (error.kind) {
    case 'KeyIsLocked':
      return `${txnName(world, error.lockVersion)} holds the lock on ${shown(error.key)} (KeyIsLocked)`;
    case 'WriteConflict':
      return `${conflictWords(world, error)} (WriteConflict)`;
    case 'TxnLockNotFound':
      return `its lock on ${shown(error.key)} is gone (TxnLockNotFound)`;
    case 'CommitTsExpired':
      return `a reader needs it to commit at ${at(error.minCommitTs)} or later, not at ${at(error.commitTs)} (CommitTsExpired)`;
    default:
      return error.kind;
  }
}

function conflictWords(
  world: World,
  error: Extract<PlainTxnError, { kind: 'WriteConflict' }>,
): string {
  const key = shown(error.key);
  const other = txnName(world, error.conflictStartTs);
  if (error.reason === 'SelfRolledBack') return `it was rolled back on ${key} before`;
  if (error.conflictCommitTs === 0) return `${other} began later and locked ${key}`;
  const when = `committed ${key} at ${tsWord(world, error.conflictCommitTs)}`;
  return `${other} ${when}, after the start at ${tsWord(world, error.startTs)}`;
}

const DOES: Record<Extract<EntryContent, { type: 'txn' }>['does'], string> = {
  prewrite: 'prewrite',
  lock: 'lock',
  commit: 'commit',
  rollback: 'roll back',
  push: 'push the commit of',
  unlock: 'unlock',
  collect: 'collect old versions of',
};

/** `prewrite ann and bob at 412`, `commit ann at 415, started at 412`. */
export function txnEntryWords(
  world: World,
  { does, keys, startTs, commitTs }: Extract<EntryContent, { type: 'txn' }>,
): string {
  const what = `${DOES[does]} ${keysWord(keys)}`;
  if (startTs === 0) return what;
  const start = tsWord(world, startTs);
  return commitTs === null
    ? `${what} at ${start}`
    : `${what} at ${tsWord(world, commitTs)}, started at ${start}`;
}
