// Transactions that the judges cannot judge: those that began in an earlier history, and those that a recovery tore.
// Lost locks and versions are forgotten, as if they had never been written. Everything that survived must still be there.

import type { Plain } from '../../base/plain.ts';
import { isLostKey, type Loss } from './losses.ts';
import type { TxnsPast } from './txn-past.ts';

/** A transaction that lost a lock or a record may end differently on each key, so it is no longer judged. */
export function forgetVersions(past: TxnsPast, loss: Loss): void {
  for (const [key, known] of past.keys) {
    if (!isLostKey(loss, 'txn', key)) continue;
    for (const { n, startTs } of known.lock === null ? known.writes : [...known.writes, known.lock])
      if (n > loss.since) past.torn.add(startTs);
    known.writes = known.writes.filter(({ n }) => n <= loss.since);
    if (known.lock !== null && known.lock.n > loss.since) known.lock = null;
    // The survivor's log may hold a commit that the lost majority never had, and that its reads therefore missed.
    known.reads = known.reads.filter(
      ({ n, startTs }) => n <= loss.since && startTs !== null && !past.torn.has(startTs),
    );
  }
}

/** Whether a finding is about a torn transaction, or one from an earlier history. */
export function isExcused(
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
