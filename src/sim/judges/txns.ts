// Checks invariants M3 to M6 and M12: a transaction has the same outcome on all its keys.

import { phrase, type Phrase } from '../../base/phrase.ts';
import type { Bytes } from '../../base/bytes.ts';
import { printable } from '../../base/printable.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import type { EventOfType } from '../record.ts';
import type { RaftPast } from './raft-past.ts';
import { judgeOf, type Finding, type Judge } from './judge.ts';
import type { KeyPast, TxnPast, WritePast } from './txn-past.ts';

/** A record in the `write` column family as first applied, with what was known about its key and transaction. */
export interface AppliedWriteRecord extends Pick<
  WritePast,
  'ts' | 'startTs' | 'type' | 'hasRollback' | 'by'
> {
  readonly key: Bytes;
  /** The key's earlier lock, write records and reads. */
  readonly on: KeyPast | undefined;
  readonly txn: TxnPast | undefined;
}

/** Whether a rollback is being merged into an existing commit record. Only such a record gets a GC fence. */
export const isRewrite = (
  event: EventOfType<'mvcc/write-written'>,
  known: KeyPast | undefined,
): boolean => {
  if (!event.overlappedRollback) return false;
  const existing = known?.writes.find(({ ts }) => ts === tsOf(event.commitTs));
  return existing === undefined ? event.gcFence !== null : existing.startTs === tsOf(event.startTs);
};

/** Builds a judge (invariant checker) for writes to the `write` column family. */
export const judgeOfWrites = (
  parts: Pick<Judge, 'id' | 'name'> & {
    /** If set, the checker also sees commit records that are rewritten to add a rollback flag, which are not new commits. */
    readonly judgesRollbacks?: true;
    readonly find: (write: AppliedWriteRecord, past: RaftPast) => Finding | null;
  },
): Judge =>
  judgeOf({
    ...parts,
    reads: ['mvcc/write-written'],
    find({ event, id }, past) {
      if (!past.isFirst(event.region, id.node)) return null;
      const { key, writeType: type, overlappedRollback: hasRollback } = event;
      const ts = tsOf(event.commitTs);
      const startTs = tsOf(event.startTs);
      const { keys, txns } = past.txns;
      const on = keys.get(key);
      const txn = txns.get(startTs);
      if (parts.judgesRollbacks !== true && isRewrite(event, on)) return null;
      return parts.find({ key, ts, startTs, type, hasRollback, by: id, on, txn }, past);
    },
  });

/** Returns a name such as `c1’s transaction t5`, or `T` plus the start_ts if no client has named the transaction. */
export const txnWords = (past: RaftPast, startTs: Ts): Phrase | string =>
  past.txns.txns.get(startTs)?.name ?? `T${startTs}`;

/** Returns the start_ts that a Rollback record or a commit's rollback flag rolls back, or null for any other record. */
const rolledBackBy = ({ type, ts, hasRollback }: AppliedWriteRecord): Ts | null =>
  type === 'Rollback' || hasRollback ? ts : null;

export const oneOutcome = (): Judge =>
  judgeOfWrites({
    id: 'inv:M3',
    name: 'one-outcome',
    judgesRollbacks: true,
    find(write, past) {
      const { key, startTs, on, type } = write;
      const rolledBack = rolledBackBy(write);
      const other =
        rolledBack === null
          ? undefined
          : on?.writes.find(
              (record) => record.startTs === rolledBack && record.type !== 'Rollback',
            );
      if (rolledBack !== null && other !== undefined)
        return {
          says: phrase('{txn} is rolled back on {key}, where it has committed.', {
            txn: txnWords(past, rolledBack),
            key: printable(key),
          }),
          facts: { key, startTs: rolledBack, commitTs: other.ts },
          witnesses: [other.by],
        };
      if (type === 'Rollback') return null;
      const rollback = on?.writes.find(
        (record) => record.ts === startTs && (record.type === 'Rollback' || record.hasRollback),
      );
      if (rollback === undefined) return null;
      return {
        says: phrase('{txn} commits on {key}, where it was rolled back.', {
          txn: txnWords(past, startTs),
          key: printable(key),
        }),
        facts: { key, startTs, commitTs: write.ts },
        witnesses: [rollback.by],
      };
    },
  });

/**
 * Checks that no secondary key is committed before the primary, except in the same log entry. Async and one-phase commits
 * are exempt, because their primary does not decide the outcome.
 */
export function primaryDecides(): Judge {
  const memory = { early: null as (Finding & { readonly startTs: Ts }) | null };
  return judgeOf({
    id: 'inv:M4',
    name: 'primary-first',
    reads: ['mvcc/write-written', 'raftstore/applied'],
    memory,
    find({ event, id }, past) {
      const { keys, txns } = past.txns;
      if (event.type === 'raftstore/applied') {
        const { early } = memory;
        memory.early = null;
        return early === null || txns.get(early.startTs)?.decided ? null : early;
      }
      const { key, writeType, region } = event;
      if (writeType === 'Rollback' || memory.early !== null) return null;
      const startTs = tsOf(event.startTs);
      const txn = txns.get(startTs);
      const lock = keys.get(key)?.lock;
      if (lock?.startTs !== startTs || lock.type === 'Pessimistic') return null;
      if (txn === undefined || txn.primary === null || key === txn.primary) return null;
      if (txn.decided !== null || !txn.hasPlainLock || !past.isFirst(region, id.node)) return null;
      const { primary } = txn;
      memory.early = {
        startTs,
        says: phrase('{txn} commits on {key} before it has committed on its primary {primary}.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          primary: printable(primary),
        }),
        facts: { key, startTs, commitTs: event.commitTs, primary },
        witnesses: [id, lock.by],
      };
      return null;
    },
  });
}

/** Checks that no transaction is committed (or acknowledged) on one key and rolled back on another. M3 covers the same key. */
export const allOrNothing = (): Judge =>
  judgeOfWrites({
    id: 'inv:M5',
    name: 'all-or-nothing',
    judgesRollbacks: true,
    find(write, past) {
      const { key, startTs, on, txn } = write;
      const rolledBack = rolledBackBy(write);
      const rolledBackTxn = rolledBack === null ? undefined : past.txns.txns.get(rolledBack);
      const commit = rolledBackTxn?.commit ?? rolledBackTxn?.acknowledged;
      const hasRecordOnKey = on?.writes.some((record) => record.startTs === rolledBack) ?? false;
      if (rolledBack !== null && commit && !hasRecordOnKey)
        return {
          says: phrase('{txn} is rolled back on {key}, and has committed.', {
            txn: txnWords(past, rolledBack),
            key: printable(key),
          }),
          facts: { key, startTs: rolledBack, commitTs: commit.ts },
          witnesses: [commit.by],
        };
      const rollback = txn?.rollback;
      if (write.type === 'Rollback' || !rollback || rollback.key === key) return null;
      return {
        says: phrase('{txn} commits on {key}, and was rolled back on {otherKey}.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          otherKey: printable(rollback.key),
        }),
        facts: { key, startTs, commitTs: write.ts, rolledBack: rollback.key },
        witnesses: [rollback.by],
      };
    },
  });

export const oneCommitTs = (): Judge =>
  judgeOfWrites({
    id: 'inv:M6',
    name: 'one-commit-ts',
    find({ key, ts, startTs, type, txn }, past) {
      if (type === 'Rollback') return null;
      const other = [txn?.commit, txn?.acknowledged].find((record) => record && record.ts !== ts);
      if (!other) return null;
      return {
        says: phrase('{txn} commits on {key} at {ts}, and elsewhere at {otherTs}.', {
          txn: txnWords(past, startTs),
          key: printable(key),
          ts,
          otherTs: other.ts,
        }),
        facts: { key, startTs, commitTs: ts, other: other.ts },
        witnesses: [other.by],
      };
    },
  });

export const asyncCommit = (): Judge =>
  judgeOfWrites({
    id: 'inv:M12',
    name: 'async-commit',
    find({ key, ts, startTs, type, on, txn }, past) {
      if (type === 'Rollback' || txn === undefined || txn.commit !== null) return null;
      const { primary, secondaries, prewritten, hasPlainLock } = txn;
      if (on?.lock?.startTs !== startTs || !on.lock.isAsync || hasPlainLock) return null;
      if (primary === null || secondaries === null) return null;
      const keys = [primary, ...secondaries];
      const missing = keys.find((each) => !prewritten.has(each));
      const least = keys.reduce((max, each) => Math.max(max, prewritten.get(each) ?? 0), 0);
      if (missing === undefined && ts === least) return null;
      const txnName = txnWords(past, startTs);
      return {
        says:
          missing === undefined
            ? phrase('{txn} commits on {key} at {ts}. The locks on its keys say {least}.', {
                txn: txnName,
                key: printable(key),
                ts,
                least,
              })
            : phrase('{txn} commits on {key}, and has never locked {missing}.', {
                txn: txnName,
                key: printable(key),
                missing: printable(missing),
              }),
        facts: { key, startTs, commitTs: ts, least, missing: missing ?? null },
        witnesses: [on.lock.by],
      };
    },
  });
