// Checks that the outcome a client reports for a transaction is true. Raw writes are checked by `linearizable.ts`, which
// assumes that a failed write never takes effect.

import { phrase } from '../../base/phrase.ts';
import { printable } from '../../base/printable.ts';
import { tsOf } from '../../tikv/mvcc/timestamp.ts';
import { judgeOf, type Judge } from './judge.ts';
import { txnWords } from './txns.ts';

/** Checks that a transaction that is reported as failed never commits, either before or after the report. */
export const trueFailure = (): Judge =>
  judgeOf({
    id: 'inv:true-failure',
    name: 'true-failure',
    reads: ['client/txn-ended', 'client/autocommit-ended', 'mvcc/write-written'],
    find({ event }, past) {
      const startTs = tsOf(event.startTs);
      const txn = past.txns.txns.get(startTs);
      if (txn === undefined) return null;
      if (event.type !== 'mvcc/write-written') {
        if (event.status !== 'failed' || txn.commit === null) return null;
        return {
          says: phrase('{txn} is reported as failed, but it committed at {ts}.', {
            txn: txnWords(past, startTs),
            ts: txn.commit.ts,
          }),
          facts: { startTs, commitTs: txn.commit.ts },
          witnesses: [txn.commit.by],
        };
      }
      if (event.writeType === 'Rollback' || txn.failed === null) return null;
      return {
        says: phrase('{txn} commits on {key} after it was reported as failed.', {
          txn: txnWords(past, startTs),
          key: printable(event.key),
        }),
        facts: { startTs, commitTs: event.commitTs },
        witnesses: [txn.failed],
      };
    },
  });

/**
 * Checks that a reported commit_ts matches the transaction's first version, which an async commit writes only afterward.
 * Invariant M6 checks that the other versions match the first.
 */
export const trueCommit = (): Judge =>
  judgeOf({
    id: 'inv:true-commit',
    name: 'true-commit',
    reads: ['client/txn-ended', 'client/autocommit-ended', 'mvcc/write-written'],
    find({ event }, past) {
      const startTs = tsOf(event.startTs);
      const txn = past.txns.txns.get(startTs);
      if (txn === undefined) return null;
      const { commit, acknowledged } = txn;
      const mismatch = (reported: number, commitTs: number | null) => ({
        says:
          commitTs === null
            ? phrase('{txn} is reported as committed at {reported}, but it has no version.', {
                txn: txnWords(past, startTs),
                reported,
              })
            : phrase(
                '{txn} is reported as committed at {reported}, but its versions have {commitTs}.',
                { txn: txnWords(past, startTs), reported, commitTs },
              ),
        facts: { startTs, reported, commitTs },
        witnesses: [(commit ?? acknowledged)?.by],
      });
      if (event.type === 'mvcc/write-written') {
        if (event.writeType === 'Rollback' || commit !== null || acknowledged === null) return null;
        const commitTs = tsOf(event.commitTs);
        return commitTs === acknowledged.ts ? null : mismatch(acknowledged.ts, commitTs);
      }
      if (event.commitTs === null) return null;
      if (commit !== null)
        return commit.ts === event.commitTs ? null : mismatch(event.commitTs, commit.ts);
      // Skip async commits, which have no versions yet, and unnamed transactions, which may be from an earlier run.
      const isAsync = 'path' in event && event.path === 'async';
      return isAsync || txn.name === null ? null : mismatch(event.commitTs, null);
    },
  });
