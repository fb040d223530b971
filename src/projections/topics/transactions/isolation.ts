// What snapshot isolation prevents, and what it lets happen: found among the transactions that are known.

import type { Bytes } from '../../../base/bytes.ts';
import { tsOf } from '../../../tikv/mvcc/timestamp.ts';
import type { Transaction, TxnConflict } from '../../state/mvcc.ts';

/** It failed because another transaction had got to one of its keys first. */
export interface WriteConflict {
  readonly loser: Transaction;
  readonly over: TxnConflict;
}

export const writeConflicts = (list: readonly Transaction[]): WriteConflict[] =>
  list.flatMap((loser) =>
    loser.phase === 'failed' && loser.conflict !== null ? [{ loser, over: loser.conflict }] : [],
  );

/** One half of a write skew: a transaction that read what the other changed, and changed what the other read. */
export interface SkewHalf {
  readonly txn: Transaction;
  readonly commitTs: number;
  readonly read: Bytes;
  readonly wrote: Bytes;
}

/**
 * Two committed transactions, each of which read a key before the other changed it, and changed another key itself. One after
 * the other, the second would have seen what the first did.
 */
export function writeSkews(list: readonly Transaction[]): (readonly [SkewHalf, SkewHalf])[] {
  const done = list.filter(({ reads, commitTs, committedAt }) => {
    return reads.length > 0 && commitTs !== null && committedAt !== null;
  });
  return done.flatMap((txn, i) =>
    done.slice(i + 1).flatMap((other) => {
      const one = halfOf(txn, other);
      const two = halfOf(other, txn);
      return one === null || two === null ? [] : [[one, two] as const];
    }),
  );
}

function halfOf(txn: Transaction, other: Transaction): SkewHalf | null {
  const { commitTs, startTs } = txn;
  if (commitTs === null || other.commitTs === null) return null;
  if (other.startTs >= commitTs || startTs >= other.commitTs) return null;
  const read = readButChangedBy(txn, other);
  const wrote = readButChangedBy(other, txn);
  return read === null || wrote === null ? null : { txn, commitTs, read, wrote };
}

/** A key that one read in a version from before the other's change; null: there is none. */
function readButChangedBy(reader: Transaction, writer: Transaction): Bytes | null {
  const changed = (key: Bytes) => writer.buffer.some(([each]) => each === key);
  const found = reader.reads.find(
    ({ key, commitTs }) =>
      changed(key) && (commitTs === null || tsOf(commitTs) < (writer.commitTs ?? 0)),
  );
  return found?.key ?? null;
}
