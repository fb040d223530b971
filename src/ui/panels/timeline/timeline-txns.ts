// Builds the timeline rows for the selected transaction and for concurrent ones, preferring any that it blocked or
// waited for. The rows are rebuilt after every journal record, so they read only `World` and never search the journal.

import { t } from '../../../language/translate.ts';
import type { TrackedTxn } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import { besideBlockers } from '../../../projections/topics/transactions/visible-txns.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import { txnName } from '../../../projections/topics/transactions/txn-words.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { txnStateWords } from '../../../projections/topics/transactions/progress-words.ts';

export interface TxnBar {
  readonly from: Micros;
  /** The end of the bar, or null if it has not ended yet. */
  readonly to: Micros | null;
  readonly words: string;
  readonly isWait: boolean;
}

export interface TimelineTxn extends Pick<TrackedTxn, 'startTs' | 'name' | 'committedAt'> {
  /** The transaction's lifetime, split at each wait for a lock. The last bar is labeled with its current state. */
  readonly bars: readonly TxnBar[];
}

/** The time spans that the timeline can show. Once a transaction is too old for the longest, the usual rows return. */
const SPANS: readonly Micros[] = [SECOND, 2 * SECOND, 4 * SECOND, 8 * SECOND];
const ROWS = 3;

/** The rows and time span to show for the transaction whose start timestamp is `chosen`. Null if unknown or too old. */
export function timelineTxns(
  world: World,
  now: Micros,
  chosen: number | null,
): { txns: readonly TimelineTxn[]; span: Micros } | null {
  const txn = chosen === null ? null : txnOf(world, chosen);
  if (txn === null) return null;
  const span = SPANS.find((each) => now - txn.begunAt < each * 0.8);
  if (span === undefined) return null;
  const isRelated = (other: TrackedTxn) =>
    [other.waits, ...other.waited].some((wait) => wait?.lockTs === txn.startTs) ||
    [txn.waits, ...txn.waited].some((wait) => wait?.lockTs === other.startTs);
  const overlaps = (other: TrackedTxn) =>
    other.begunAt <= (txn.endedAt ?? now) && (other.endedAt ?? now) >= txn.begunAt;
  const others = world.transactions.list
    .filter((other) => other !== txn && other.asked.length > 0 && overlaps(other))
    .toSorted((a, b) => Number(isRelated(b)) - Number(isRelated(a)) || b.startTs - a.startTs);
  const rows = besideBlockers([txn, ...others.slice(0, ROWS - 1)]);
  return { txns: rows.map((each) => rowOf(world, each)), span };
}

function rowOf(world: World, txn: TrackedTxn): TimelineTxn {
  const { startTs, name, committedAt, waited, waits, endedAt } = txn;
  const bars: TxnBar[] = [];
  const add = (to: Micros | null, words = '', isWait = false): void =>
    void bars.push({ from: bars.at(-1)?.to ?? txn.begunAt, to, words, isWait });
  for (const { since, until, lockTs } of waited) {
    add(since);
    add(until, t('waits for {holder}', { holder: txnName(world, lockTs) }), true);
  }
  if (waits !== null) add(waits.since);
  add(endedAt, txnStateWords(world, txn), waits !== null);
  return { startTs, name, committedAt, bars };
}
