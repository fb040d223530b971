// A reference model of Percolator as the paper describes it (Peng and Dabek, OSDI 2010, figure 6), written independently
// of the engine. Each key has one lock, and a list of writes by commit timestamp. It adds two things that the paper
// leaves to the client: late requests from a rolled-back transaction are rejected, and a younger transaction's rollback
// counts as a newer write.

import { lettersOf } from './plan.ts';

/** The state of one key. */
interface Cell {
  lock: { startTs: number; primary: string; value: string } | null;
  readonly writes: { commitTs: number; startTs: number; value: string }[];
  /** The start timestamps of the transactions that were rolled back on this key. */
  readonly closed: number[];
}

export type Naive = Record<string, Cell>;

export function newNaive(keys: string): Naive {
  return Object.fromEntries(
    lettersOf(keys).map((key) => [key, { lock: null, writes: [], closed: [] }]),
  );
}

const cellOf = (naive: Naive, key: string) => naive[key] as Cell;

/** Returns the latest write at or before the timestamp, unless a lock from at or before that time must be resolved first. */
export function naiveGet(naive: Naive, key: string, ts: number): string {
  const { lock, writes } = cellOf(naive, key);
  if (lock !== null && lock.startTs <= ts) return `locked by ${lock.startTs}`;
  const visible = writes.filter(({ commitTs }) => commitTs <= ts);
  const newest = visible.toSorted((a, b) => b.commitTs - a.commitTs)[0];
  return newest === undefined ? 'none' : `value ${newest.value}`;
}

/** Fails if there is a write after the start timestamp, or a lock at any timestamp. */
export function naivePrewrite(
  naive: Naive,
  key: string,
  txn: { readonly startTs: number; readonly primary: string; readonly value: string },
): string {
  const cell = cellOf(naive, key);
  if (cell.lock !== null) {
    return cell.lock.startTs === txn.startTs ? 'ok' : `locked by ${cell.lock.startTs}`;
  }
  // Accept a delayed prewrite that finds its own commit. The paper omits this case, because its client never retries
  // after committing.
  if (cell.writes.some(({ startTs }) => startTs === txn.startTs)) return 'ok';
  const isNewer = cell.writes.some(({ commitTs }) => commitTs > txn.startTs);
  if (isNewer || cell.closed.some((ts) => ts >= txn.startTs)) return 'conflict';
  cell.lock = { ...txn };
  return 'ok';
}

/** Turns the lock into a write. If the lock is missing, the transaction was aborted. */
export function naiveCommit(naive: Naive, key: string, startTs: number, commitTs: number): string {
  const cell = cellOf(naive, key);
  if (cell.lock?.startTs === startTs) {
    cell.writes.push({ commitTs, startTs, value: cell.lock.value });
    cell.lock = null;
    return 'ok';
  }
  return cell.writes.some((write) => write.startTs === startTs) ? 'ok' : 'no lock';
}

/** Rolls back one key: removes the lock, and rejects any later request from the transaction. */
export function naiveRollback(naive: Naive, key: string, startTs: number): string {
  const cell = cellOf(naive, key);
  if (cell.writes.some((write) => write.startTs === startTs)) return 'committed';
  if (cell.lock?.startTs === startTs) cell.lock = null;
  if (!cell.closed.includes(startTs)) cell.closed.push(startTs);
  return 'ok';
}

/** Checks the primary. The transaction is committed if it has a write, and aborted if it has no lock or its client is dead. */
export function naiveStatus(
  naive: Naive,
  primary: string,
  startTs: number,
  isDead: boolean,
): string {
  const cell = cellOf(naive, primary);
  const write = cell.writes.find((one) => one.startTs === startTs);
  if (write !== undefined) return `committed ${write.commitTs}`;
  if (cell.closed.includes(startTs)) return 'rolled back';
  if (!isDead) return cell.lock?.startTs === startTs ? 'alive' : 'not found';
  naiveRollback(naive, primary, startTs);
  return 'rolled back';
}

/** Resolves a secondary cell to match the primary's outcome. */
export function naiveResolve(naive: Naive, key: string, startTs: number, commitTs: number): string {
  return commitTs === 0
    ? naiveRollback(naive, key, startTs)
    : naiveCommit(naive, key, startTs, commitTs);
}
