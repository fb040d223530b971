// Exempts transactions that the invariant checks cannot verify: those from an earlier run, and those torn (partly lost)
// by unsafe recovery or UnsafeDestroyRange. Lost locks and versions are forgotten as if they had never been written, but
// everything that survived must still be there.
//
// Two leftovers of an unsafe recovery are expected. A replica whose removal the survivor missed may come back as an
// empty learner. A client that remembers a lost commit may try to resolve its lock until that client is restarted.

import type { BytesRange } from '../../base/bytes.ts';
import { deleteKey, keysInRange } from '../../base/key-ranges.ts';
import type { Plain } from '../../base/plain.ts';
import { isLostKey, type DataLoss } from './losses.ts';
import type { TxnsPast, WritePast } from './txn-past.ts';

/** Forgets the locks and versions lost in an unsafe recovery. Their transactions are marked as torn and no longer checked. */
export function forgetVersions(past: TxnsPast, loss: DataLoss): void {
  for (const [key, known] of past.keys) {
    if (!isLostKey(loss, 'txn', key)) continue;
    known.writes = known.writes.flatMap((write) => survivorOf(write, past, loss));
    if (known.lock !== null && known.lock.n > loss.since) {
      past.torn.add(known.lock.startTs);
      known.lock = null;
    }
    // Also forget the affected reads, because the survivor's log may hold a commit that they could not have seen.
    known.reads = known.reads.filter(
      ({ n, startTs }) => n <= loss.since && startTs !== null && !past.torn.has(startTs),
    );
  }
}

/** Stops checking keys in a range passed to UnsafeDestroyRange. Each store deletes them at a different time. */
export function forgetDestroyed(past: TxnsPast, range: BytesRange): void {
  for (const key of keysInRange(past.keys, range.from, range.to || null)) {
    const { lock, writes } = past.keys.get(key)!;
    if (lock !== null) past.torn.add(lock.startTs);
    for (const { startTs } of writes) past.torn.add(startTs);
    deleteKey(past.keys, key);
  }
}

/**
 * Returns what is left of a write record after data loss. If a lost rollback only flagged another transaction's commit
 * record (an overlapped rollback), that commit record survives.
 */
function survivorOf(write: WritePast, past: TxnsPast, loss: DataLoss): WritePast[] {
  const { n, ts, startTs, replaced } = write;
  if (n <= loss.since) return [write];
  past.torn.add(replaced?.startTs === startTs ? ts : startTs);
  return replaced === undefined ? [] : survivorOf(replaced, past, loss);
}

/** Checks whether a violation should be ignored because its transaction was partly lost (torn) or predates this run. */
export function isExempt(
  { facts }: { readonly facts: Readonly<Record<string, Plain>> },
  { torn, firstIssued }: TxnsPast,
): boolean {
  const timestamps = (...fields: string[]): number[] =>
    fields.map((field) => facts[field]).filter((ts) => typeof ts === 'number');
  return (
    timestamps('startTs', 'returned', 'visible').some((ts) => torn.has(ts)) ||
    timestamps('startTs', 'commitTs').some((ts) => ts < firstIssued)
  );
}
