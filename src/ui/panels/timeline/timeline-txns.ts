// The timeline of a chosen transaction: a row for it, and for those that it waits for or that wait for it, or were under way
// with it. Plain data, made from a world.

import { besideBlockers, txnOf } from '../../../projections/transactions/transaction.ts';
import { txnSpans, type TxnSpan } from '../../../projections/transactions/txn-spans.ts';
import type { Transaction } from '../../../projections/state/mvcc.ts';
import { txnSpanWords } from '../../../projections/transactions/txn-span-words.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';

export interface TimelineTxn {
  readonly startTs: number;
  readonly name: string;
  readonly spans: readonly (Pick<TxnSpan, 'does' | 'from' | 'to'> & { readonly words: string })[];
  readonly committedAt: Micros | null;
}

const SECOND: Micros = 1_000_000;
/** Where a transaction has long begun, the timeline is of all again. */
const STRETCHES: readonly Micros[] = [SECOND, 2 * SECOND, 4 * SECOND, 8 * SECOND];
const ROWS = 3;

/** Null: it is unknown, or began too long ago. */
export function timelineTxns(
  world: World,
  now: Micros,
  chosen: number | null,
): { txns: readonly TimelineTxn[]; stretch: Micros } | null {
  const txn = chosen === null ? null : txnOf(world, chosen);
  if (txn === null) return null;
  const stretch = STRETCHES.find((each) => now - txn.begunAt < each * 0.8);
  if (stretch === undefined) return null;
  const isTied = (other: Transaction) =>
    [other.waits, ...other.waited].some((wait) => wait?.lockTs === txn.startTs) ||
    [txn.waits, ...txn.waited].some((wait) => wait?.lockTs === other.startTs);
  const overlaps = (other: Transaction) =>
    other.begunAt <= (txn.endedAt ?? now) && (other.endedAt ?? now) >= txn.begunAt;
  const others = world.transactions.list
    .filter((other) => other !== txn && other.asked.length > 0 && overlaps(other))
    .toSorted((a, b) => Number(isTied(b)) - Number(isTied(a)) || b.startTs - a.startTs);
  const rows = besideBlockers([txn, ...others.slice(0, ROWS - 1)]);
  return { txns: rows.map((each) => rowOf(world, each)), stretch };
}

const rowOf = (world: World, txn: Transaction): TimelineTxn => ({
  startTs: txn.startTs,
  name: txn.name,
  spans: txnSpans(txn).map((span) => {
    const { does, from, to } = span;
    return { does, from, to, words: txnSpanWords(world, span) };
  }),
  committedAt: txn.committedAt,
});
