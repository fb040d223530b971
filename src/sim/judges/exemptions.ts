// Exempts transactions that the invariant checks cannot verify: those from an earlier history, and those torn by unsafe
// recovery or UnsafeDestroyRange. Lost locks and versions are forgotten as if never written, but everything that survived
// must still be there.

import type { BytesRange } from '../../base/bytes.ts';
import { deleteKey, keysInRange } from '../../base/key-ranges.ts';
import type { Plain } from '../../base/plain.ts';
import { isLostKey, type DataLoss } from './losses.ts';
import type { TxnsPast, WritePast } from './txn-past.ts';

/** A transaction that lost a lock or record may end differently on each key, so it is no longer checked. */
export function forgetVersions(past: TxnsPast, loss: DataLoss): void {
  for (const [key, known] of past.keys) {
    if (!isLostKey(loss, 'txn', key)) continue;
    known.writes = known.writes.flatMap((write) => survivorOf(write, past, loss));
    if (known.lock !== null && known.lock.n > loss.since) {
      past.torn.add(known.lock.startTs);
      known.lock = null;
    }
    // The survivor's log may hold a commit that the lost majority never had, and that its reads therefore missed.
    known.reads = known.reads.filter(
      ({ n, startTs }) => n <= loss.since && startTs !== null && !past.torn.has(startTs),
    );
  }
}

/** Each store destroys a range at a different time, so from now on its contents may or may not be visible. */
export function forgetDestroyed(past: TxnsPast, range: BytesRange): void {
  for (const key of keysInRange(past.keys, range.from, range.to || null)) {
    const { lock, writes } = past.keys.get(key)!;
    if (lock !== null) past.torn.add(lock.startTs);
    for (const { startTs } of writes) past.torn.add(startTs);
    deleteKey(past.keys, key);
  }
}

/** A rollback whose start_ts is another transaction's commit_ts only marks that commit's record, which survives without it. */
function survivorOf(write: WritePast, past: TxnsPast, loss: DataLoss): WritePast[] {
  const { n, ts, startTs, replaced } = write;
  if (n <= loss.since) return [write];
  past.torn.add(replaced?.startTs === startTs ? ts : startTs);
  return replaced === undefined ? [] : survivorOf(replaced, past, loss);
}

/** Whether a finding is about a torn transaction, or one from an earlier history. */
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
