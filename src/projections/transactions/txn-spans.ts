// What a transaction did when, as stretches of time that follow each other: for the timeline, and for the picture of
// transactions by time.

import type { Bytes } from '../../base/bytes.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Transaction } from '../state/mvcc.ts';
import { lockedKeys } from './transaction.ts';

export interface TxnSpan {
  /**
   * `holds`: it has the locks that it asked for, and asks for nothing; `follows`: it is committed, and its other keys are
   * not yet; `left`: its client is dead, and its locks are still there; `undoes`: its locks are being removed.
   */
  readonly does: 'begins' | 'locks' | 'holds' | 'waits' | 'commits' | 'follows' | 'left' | 'undoes';
  readonly from: Micros;
  /** Null: it goes on. */
  readonly to: Micros | null;
  readonly keys: readonly Bytes[];
  /** Whom it waits for. */
  readonly lockTs: number | null;
}

/** The oldest first. Only what took time. */
export function txnSpans(txn: Transaction): TxnSpan[] {
  const { begunAt, asked, committingAt, committedAt, endedAt, primary } = txn;
  const decided = committedAt ?? endedAt;
  const read = [...new Set(txn.reads.map(({ key }) => key))];
  const spans = [
    span('begins', [begunAt, asked[0]?.at ?? decided], read),
    ...asked.flatMap(({ at, keys }, i) => {
      const until = asked[i + 1]?.at ?? committingAt ?? decided;
      return askedSpans(txn, keys, [at, until]);
    }),
    ...(committingAt === null
      ? []
      : [span('commits', [committingAt, decided], primary === null ? [] : [primary])]),
    ...(decided === null ? [] : endSpans(txn, decided)),
  ];
  return spans.filter(({ from, to }) => to === null || to > from);
}

type Stretch = readonly [from: Micros, to: Micros | null];

const span = (does: TxnSpan['does'], [from, to]: Stretch, keys: readonly Bytes[]): TxnSpan => ({
  does,
  from,
  to,
  keys,
  lockTs: null,
});

/** It asks for locks, waits for some, has them all. */
function askedSpans(txn: Transaction, keys: readonly Bytes[], [at, until]: Stretch): TxnSpan[] {
  const spans: TxnSpan[] = [];
  let from = at;
  for (const wait of waitsWithin(txn, at, until)) {
    spans.push(span('locks', [from, wait.since], keys));
    const waits = span('waits', [wait.since, wait.until], [wait.key]);
    spans.push({ ...waits, lockTs: wait.lockTs });
    if (wait.until === null) return spans;
    from = wait.until;
  }
  const refusedAt = txn.deadlock?.at ?? 0;
  const got =
    // It was refused one of the locks, and keeps those that it had.
    refusedAt >= from && (until === null || refusedAt < until)
      ? refusedAt
      : lockedBy(txn, keys, from);
  const whole = got === null || (until !== null && got > until) ? until : got;
  spans.push(span('locks', [from, whole], keys));
  if (whole !== null) spans.push(span('holds', [whole, until], lockedUntil(txn, whole)));
  return spans;
}

/** What is left to do once it is decided. */
function endSpans(txn: Transaction, decided: Micros): TxnSpan[] {
  const { keys, committedAt, phase } = txn;
  const later = keys.filter(({ endedAt }) => endedAt === null || endedAt > decided);
  if (later.length === 0) return [];
  const last =
    lockedKeys(txn).length > 0 ? null : Math.max(...later.map((row) => row.endedAt ?? 0));
  const does = committedAt !== null ? 'follows' : phase === 'abandoned' ? 'left' : 'undoes';
  return [
    span(
      does,
      [decided, last],
      later.map(({ key }) => key),
    ),
  ];
}

/** When the last of these keys was locked; null: one is not. */
function lockedBy(
  { keys: rows }: Transaction,
  keys: readonly Bytes[],
  since: Micros,
): Micros | null {
  let last = since;
  for (const key of keys) {
    const lockedAt = rows.find((row) => row.key === key)?.lockedAt ?? null;
    if (lockedAt === null) return null;
    last = Math.max(last, lockedAt);
  }
  return last;
}

const lockedUntil = ({ keys }: Transaction, at: Micros): Bytes[] =>
  keys.filter(({ lockedAt }) => lockedAt !== null && lockedAt <= at).map(({ key }) => key);

function waitsWithin({ waited, waits }: Transaction, from: Micros, to: Micros | null) {
  const all = [...waited, ...(waits === null ? [] : [{ ...waits, until: null }])];
  return all.filter(({ since }) => since >= from && (to === null || since < to));
}
