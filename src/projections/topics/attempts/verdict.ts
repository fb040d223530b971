// Checks whether overlapping transactions are serializable: could the committed ones have run one after another, with the
// same reads and the same result? An anomaly that a mode allows is not a failed safety check.
// (transactions.md#the-verdict)

import { isInRange, type Bytes } from '../../../base/bytes.ts';
import type { World } from '../../state/world.ts';
import { accessesOf, cancelsOut, type KeyAccess } from './accesses.ts';
import { anomalyOf, type Anomaly } from './anomalies.ts';
import type { TxnAttempt } from './attempt.ts';
import { txnHistoryOf } from './attempts.ts';
import { type HistoryVersion, fullHistory } from './key-histories.ts';
import { commitTsOf, newestOverlap, unitsOf, type WorkUnit } from './units.ts';

/** The maximum number of transactions to check together. The check may try every order, and six already have 720 orders. */
export const JUDGED_MAX = 6;

export type SerialVerdict = Readonly<
  { /** The number of the record that ended the last transaction. */ n: number } & (
    | { type: 'serial'; order: readonly string[]; aborted: readonly string[] }
    | { type: 'wrong'; anomaly: Anomaly }
    | { type: 'unjudged'; why: 'many' | 'unknown' | 'unseen' | 'plain' }
  )
>;

type Values = ReadonlyMap<Bytes, Bytes | null>;

/** Checks the latest transactions for serializability. Returns null unless they overlapped and have all ended. */
export function verdictOf(
  world: World,
  all: readonly WorkUnit[] = unitsOf(world),
): SerialVerdict | null {
  const units = newestOverlap(all);
  return units.filter(({ isSetup }) => !isSetup).length < 2 ? null : judgeUnits(world, units);
}

/** Checks these transactions for serializability, whether or not they overlapped. Returns null while any of them is open. */
export function judgeUnits(world: World, units: readonly WorkUnit[]): SerialVerdict | null {
  const n = Math.max(...units.map(({ endN }) => endN));
  if (n === Infinity) return null;
  if (units.length > JUDGED_MAX) return { n, type: 'unjudged', why: 'many' };
  if (units.some(({ status }) => status === 'unknown'))
    return { n, type: 'unjudged', why: 'unknown' };
  if (!isFullyKnown(world, units)) return { n, type: 'unjudged', why: 'unseen' };
  const attempts = units.flatMap((unit) => unit.attempts);
  const keys = [...new Set(attempts.flatMap(({ writes }) => writes.map(([key]) => key)))];
  const firstTs = Math.min(...attempts.map(({ startTs }) => startTs ?? Infinity));
  const plainWrites = plainWritesAfter(world, attempts, firstTs);
  if (plainWrites.some((write) => write.n < n)) return { n, type: 'unjudged', why: 'plain' };
  // A plain write that came after the last transaction is not part of their result.
  const lastTs = (key: Bytes): number =>
    (plainWrites.find((write) => write.key === key)?.commitTs ?? Infinity) - 1;
  const start = new Map(keys.map((key) => [key, valueAt(world, key, firstTs)]));
  const end = new Map(keys.map((key) => [key, valueAt(world, key, lastTs(key))]));
  const accesses = units.flatMap((unit) => accessesOf(world, unit, keys));
  const committed = units
    .filter(({ status }) => status === 'committed')
    .toSorted((a, b) => a.endN - b.endN);
  const order = serialOrder(committed, accesses, start, end);
  if (order === null) return { n, type: 'wrong', anomaly: anomalyOf(accesses) };
  const aborted = units.filter(({ status }) => status === 'aborted');
  return {
    n,
    type: 'serial',
    order: order.map(({ name }) => name),
    aborted: aborted.map(({ name }) => name),
  };
}

/** Returns the plain writes after timestamp `ts` on the keys that these transactions used, each key's oldest first. */
function plainWritesAfter(
  world: World,
  attempts: readonly TxnAttempt[],
  ts: number,
): (HistoryVersion & { readonly key: Bytes })[] {
  const steps = attempts.flatMap((attempt) => attempt.steps);
  const isUsed = (key: Bytes): boolean =>
    steps.some(({ keys, range }) => keys.includes(key) || (range && isInRange(key, range)));
  return [...txnHistoryOf(world).keys].flatMap(([key, { versions }]) =>
    versions
      .filter(({ writer, commitTs }) => writer !== undefined && commitTs > ts && isUsed(key))
      .map((version) => ({ ...version, key })),
  );
}

/** Checks that all relevant steps are known. External client libraries hide some, and the log drops old transactions. */
function isFullyKnown(world: World, units: readonly WorkUnit[]): boolean {
  const { attempts, erasedN = -1 } = txnHistoryOf(world);
  const judged = units.flatMap((unit) => unit.attempts);
  const from = judged[0]?.from ?? 0;
  const firstTs = Math.min(...judged.map(({ startTs }) => startTs ?? Infinity));
  // Detect another transaction that committed during this period, such as a dead client's delayed commit.
  const isLate = (other: TxnAttempt): boolean =>
    !judged.includes(other) && (commitTsOf(world, other) ?? 0) > firstTs;
  return (
    erasedN < (judged[0]?.n ?? 0) &&
    !attempts.some(isLate) &&
    judged.every(({ origin }) => origin !== 'program') &&
    world.transactions.list.every(
      (txn) =>
        (txn.endedAt ?? Infinity) <= from ||
        attempts.some(({ startTs }) => startTs === txn.startTs),
    )
  );
}

/** Returns a key's value at timestamp `ts`. A committed value counts even if its lock has not been resolved yet. */
export function valueAt(world: World, key: Bytes, ts: number): Bytes | null {
  const { attempts, keys } = txnHistoryOf(world);
  const written = attempts.flatMap((attempt) => {
    const write = attempt.writes.find(([each]) => each === key);
    const commitTs = write && !cancelsOut(attempt, key) && commitTsOf(world, attempt);
    return commitTs ? [{ commitTs, value: write[1] }] : [];
  });
  const visible = [...fullHistory(world, key, keys.get(key)).versions, ...written].filter(
    ({ commitTs }) => commitTs <= ts,
  );
  return visible.toSorted((a, b) => a.commitTs - b.commitTs).at(-1)?.value ?? null;
}

/** Finds an order in which running the transactions one at a time turns `values` into `end`, or returns null. */
function serialOrder(
  remaining: readonly WorkUnit[],
  accesses: readonly KeyAccess[],
  values: Values,
  end: Values,
): WorkUnit[] | null {
  if (remaining.length === 0)
    return [...end].every(([key, value]) => values.get(key) === value) ? [] : null;
  for (const first of remaining) {
    const firstAccesses = accesses.filter(({ unit }) => unit === first);
    const others = remaining.filter((unit) => unit !== first);
    const after = runAlone(firstAccesses, values);
    const rest = after && serialOrder(others, accesses, after, end);
    if (rest !== null) return [first, ...rest];
  }
  return null;
}

/** Replays one transaction and returns the new values, or null if a read would differ or an insert would fail. */
function runAlone(accesses: readonly KeyAccess[], before: Values): Values | null {
  const values = new Map(before);
  for (const { type, step, key, value } of accesses) {
    if (type === 'read' && values.get(key) !== value) return null;
    if (step.does === 'insert' && values.get(key) !== null) return null;
    values.set(key, value);
  }
  return values;
}
