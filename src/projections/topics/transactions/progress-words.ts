// Describes a transaction's progress, its errors and its log entries.

import { t } from '../../../language/translate.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import type { PlainTxnError } from '../../../tikv/txn/error.ts';
import { currentStage, isIdle, stageNames } from './stages.ts';
import { isTorn, keysEnded, lockedKeys, txnState } from './transaction.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { conflictKind, isAfterStatement, type PlainConflict } from './conflict-kind.ts';
import { refusalClause } from './refusal-words.ts';
import { shown } from '../../state/format.ts';
import { tsWord, keysWord, txnName } from './txn-words.ts';

/** Labels a transaction's progress, as in `committed, joe follows` or `waits for B`. */
export function txnStateWords(world: World, txn: TrackedTxn): string {
  const { commitTs, conflict, waits } = txn;
  const locked = lockedKeys(txn);
  const written = txn.buffer.map(([key]) => key);
  if (isTorn(txn))
    return t('only {keys} committed', { keys: keysWord(keysEnded(txn, 'committed')) });
  switch (txnState(txn)) {
    case 'open':
    case 'locking':
    case 'locked':
    case 'committing': {
      const stage = isIdle(world, txn) ? undefined : currentStage(world, txn);
      if (stage) return stageNames(stage.kind, txn.pessimistic, keysWord(stage.keys))[0];
      if (locked.length > 0) return t('holds {keys}', { keys: keysWord(locked) });
      return written.length === 0
        ? t('reading')
        : t('will write {keys}', { keys: keysWord(written) });
    }
    case 'waiting':
      return t('waits for {holder}', { holder: txnName(world, waits?.lockTs ?? 0) });
    case 'deadlocked':
      return t('deadlock at {key}', { key: shown(txn.deadlock?.key ?? '') });
    case 'committed':
      return t('committed, {keys} {count, plural, one {follows} other {follow}}', {
        keys: keysWord(locked),
        count: locked.length,
      });
    case 'done':
      return commitTs === null
        ? t('done')
        : t('committed at {ts}', { ts: tsWord(world, commitTs) });
    case 'failed':
      return conflict === null
        ? t('failed')
        : t('failed: conflict on {key}', { key: shown(conflict.key) });
    case 'rolled-back':
      return t('rolled back');
    case 'undetermined':
      return t('outcome unknown');
    case 'abandoned':
      return locked.length === 0
        ? t('its client died')
        : t('left {keys} locked', { keys: keysWord(locked) });
  }
}

/** Explains in a clause why a store rejected a transaction's request, including TiKV's name for the error. */
export function txnErrorWords(world: World, error: PlainTxnError): string {
  switch (error.kind) {
    case 'KeyIsLocked':
      return t('{holder} holds the lock on {key} (KeyIsLocked)', {
        holder: txnName(world, error.lockVersion),
        key: shown(error.key),
      });
    case 'WriteConflict':
      return conflictWords(world, error);
    case 'CommitTsExpired':
      return t(
        'its lock allows a commit at {minCommitTs} or later, not at {commitTs} (CommitTsExpired)',
        { minCommitTs: tsWord(world, error.minCommitTs), commitTs: tsWord(world, error.commitTs) },
      );
    default:
      return refusalClause(error) ?? error.kind;
  }
}

function conflictWords(world: World, error: PlainConflict): string {
  const key = shown(error.key);
  const writer = txnName(world, error.conflictStartTs);
  const kind = conflictKind(error);
  if (kind === 'later-lock')
    return t('{writer} began later and locked {key} (WriteConflict)', { writer, key });
  if (kind !== 'later-commit' || isAfterStatement(error)) return refusalClause(error) ?? error.kind;
  return t('{writer} committed {key} at {commitTs}, after the start at {startTs} (WriteConflict)', {
    writer,
    key,
    commitTs: tsWord(world, error.conflictCommitTs),
    startTs: tsWord(world, error.startTs),
  });
}

type TxnContent = Extract<EntryContent, { type: 'txn' }>;

const OPERATIONS: Record<TxnContent['does'], (keys: string) => string> = {
  prewrite: (keys) => t('prewrite {keys}', { keys }),
  lock: (keys) => t('lock {keys}', { keys }),
  commit: (keys) => t('commit {keys}', { keys }),
  rollback: (keys) => t('roll back {keys}', { keys }),
  push: (keys) => t('push the commit of {keys}', { keys }),
  unlock: (keys) => t('unlock {keys}', { keys }),
  collect: (keys) => t('collect old versions of {keys}', { keys }),
};

/** Describes an entry, as in `prewrite ann and bob at 412` or `commit ann at 415, started at 412`. */
export function txnEntryWords(world: World, content: TxnContent): string {
  const operation = OPERATIONS[content.does](keysWord(content.keys));
  if (content.startTs === 0) return operation;
  const startTs = tsWord(world, content.startTs);
  return content.commitTs === null
    ? t('{operation} at {startTs}', { operation, startTs })
    : t('{operation} at {commitTs}, started at {startTs}', {
        operation,
        commitTs: tsWord(world, content.commitTs),
        startTs,
      });
}
