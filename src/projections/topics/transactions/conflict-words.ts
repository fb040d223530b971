// Explains what caused a write conflict. The error contains only timestamps, so the rest comes from the key's records.

import { t } from '../../../language/translate.ts';
import { shown } from '../../state/format.ts';
import { isVersion } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { conflictKind, type PlainConflict } from './conflict-kind.ts';
import { versionsOfKey } from './key-lookup.ts';
import { txnOf } from './transaction.ts';
import { tsWord, txnName } from './txn-words.ts';
import type { Operation } from '../../state/clients.ts';

export type ConflictCause =
  | 'written'
  /** The other transaction committed a Lock record on the key without changing its value. */
  | 'only-locked'
  /** Either `written` or `only-locked`. The commit record that would tell which is no longer available. */
  | 'committed'
  | 'rolled-back'
  /** The other transaction had locked the key, and had not committed it. */
  | 'locked'
  /** The transaction conflicted with its own rollback or commit record. */
  | 'own-rollback'
  | 'own-commit';

export function conflictCause(world: World, error: PlainConflict): ConflictCause {
  const { key, conflictStartTs } = error;
  const kind = conflictKind(error);
  if (kind === 'own-rollback' || kind === 'own-commit') return kind;
  if (kind === 'release' || kind === 'later-lock') return 'locked';
  if (kind === 'rollback') return 'rolled-back';
  const record = versionsOfKey(world, key)?.writes.find((row) => row.startTs === conflictStartTs);
  if (record !== undefined) return isVersion(record) ? 'written' : 'only-locked';
  const isBuffered = txnOf(world, conflictStartTs)?.buffer.some(([each]) => each === key);
  return isBuffered ? 'written' : 'committed';
}

/** Returns the write conflict that made the operation fail, or null if there was none. */
export function conflictOf({ outcome }: Operation): PlainConflict | null {
  if (outcome?.status !== 'failed' || outcome.why.type !== 'txn-refused') return null;
  return outcome.why.error.kind === 'WriteConflict' ? outcome.why.error : null;
}

/** Returns a sentence such as `T2 started at 5, and T1 changed ann at 6.`, or null if no other transaction was involved. */
export function conflictReason(world: World, error: PlainConflict | null): string | null {
  if (error === null) return null;
  const cause = conflictCause(world, error);
  if (cause === 'own-rollback' || cause === 'own-commit') return null;
  return t(
    '{txn} started at {startTs}, and {cause, select, written {{other} changed {key} at {ts}} unchanged {{other} committed at {ts}. It had only locked {key}, but that counts as a write} undone {{other} was rolled back, which left a record on {key} at {ts}} locked {{other}, which started at {ts}, had locked {key}} other {{other} committed {key} at {ts}}}.',
    {
      txn: txnName(world, error.startTs),
      startTs: tsWord(world, error.startTs),
      cause: cause === 'only-locked' ? 'unchanged' : cause === 'rolled-back' ? 'undone' : cause,
      other: txnName(world, error.conflictStartTs),
      key: shown(error.key),
      ts: tsWord(world, error.conflictCommitTs || error.conflictStartTs),
    },
  );
}
