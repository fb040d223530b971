// Selects and orders the transactions to show in diagrams and lists.

import type { Micros } from '../../../tikv/ids.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { isDeadlocked, lockedKeys, finishedAt } from './transaction.ts';

/** How long a finished transaction remains visible. */
const VISIBLE_FOR: Micros = 500_000;

/** Returns the transactions that are running or have just finished. Those that block or are blocked come first. */
export function visibleTransactions(world: World, now: Micros): TrackedTxn[] {
  const { list } = world.transactions;
  const blocking = new Set(list.flatMap(({ waits }) => (waits === null ? [] : [waits.lockTs])));
  // Lower ranks are listed first. Null hides the transaction.
  const rankOf = (txn: TrackedTxn): number | null => {
    const endedAt = finishedAt(txn);
    // A read-only transaction leaves nothing to show, so it disappears as soon as it ends.
    if (endedAt !== null) return txn.keys.length > 0 && endedAt + VISIBLE_FOR > now ? 4 : null;
    if (txn.waits !== null || blocking.has(txn.startTs) || isDeadlocked(txn)) return 0;
    if (lockedKeys(txn).length > 0) return 1;
    return txn.phase === 'open' ? 3 : 2;
  };
  return list
    .flatMap((txn) => {
      const rank = rankOf(txn);
      return rank === null ? [] : [{ txn, rank }];
    })
    .toSorted((a, b) => a.rank - b.rank || b.txn.startTs - a.txn.startTs)
    .map(({ txn }) => txn);
}

/** Sorts transactions by start timestamp, except that a waiting transaction follows the one that blocks it. */
export function besideBlockers<Row extends Waiting>(rows: readonly Row[]): Row[] {
  const unplaced = new Set(rows.toSorted((a, b) => a.startTs - b.startTs));
  const placed: Row[] = [];
  const place = (row: Row) => {
    if (!unplaced.delete(row)) return;
    placed.push(row);
    for (const other of [...unplaced]) if (other.waits?.lockTs === row.startTs) place(other);
  };
  const listed = new Set(rows.map(({ startTs }) => startTs));
  for (const row of [...unplaced])
    if (row.waits === null || !listed.has(row.waits.lockTs)) place(row);
  for (const row of [...unplaced]) place(row);
  return placed;
}

interface Waiting {
  readonly startTs: number;
  readonly waits: { readonly lockTs: number } | null;
}
