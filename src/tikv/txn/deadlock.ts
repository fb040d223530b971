// Detects deadlocks in the cluster's wait-for graph, which is kept by the first Region's leader. The graph never has a
// cycle, because a wait that would close one is refused. (TiKV: src/server/lock_manager/deadlock.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import type { Deadlock, WaitForEntry } from './error.ts';
import { keyHash } from './latch.ts';
import { deadlock } from './rules.ts';

/** The transaction `waiter` waits for the lock that `holder` has on `key`. */
interface Wait {
  readonly waiter: Ts;
  readonly holder: Ts;
  readonly key: Bytes;
}

export interface WaitEdge extends Wait {
  /** When the wait was last reported. */
  at: number;
}

const isSameWait = (a: Wait, b: Wait): boolean =>
  a.waiter === b.waiter && a.holder === b.holder && a.key === b.key;

export interface DeadlockDetector {
  readonly edges: WaitEdge[];
  /** An edge expires after this many microseconds, unless the wait is reported again. */
  readonly ttl: number;
}

export function newDeadlockDetector(ttl: number): DeadlockDetector {
  return { edges: [], ttl };
}

/** Adds the wait to the graph, or returns a deadlock error if it would close a cycle. */
export function detect(detector: DeadlockDetector, wait: Wait, now: number): Deadlock | null {
  forget(detector, ({ at }) => at + detector.ttl <= now);
  const path = findCycle(detector, wait.holder, wait.waiter);
  if (path !== null) return deadlockOf(wait, path);
  const known = detector.edges.find((edge) => isSameWait(edge, wait));
  if (known === undefined) detector.edges.push({ ...wait, at: now });
  else known.at = now;
  return null;
}

/** Removes a wait that has ended. */
export function cleanUpWaitFor(detector: DeadlockDetector, wait: Wait): void {
  forget(detector, (edge) => isSameWait(edge, wait));
}

function forget(detector: DeadlockDetector, matches: (edge: WaitEdge) => boolean): void {
  const staying = detector.edges.filter((edge) => !matches(edge));
  detector.edges.splice(0, detector.edges.length, ...staying);
}

/** Searches depth first for a chain of waits from the holder back to the waiter. Returns null if there is none. */
function findCycle(detector: DeadlockDetector, holder: Ts, waiter: Ts): WaitEdge[] | null {
  const closesCycle = (waitsFor: Ts): boolean => deadlock.holds({ waiter, waitsFor });
  if (closesCycle(holder)) return [];
  const reachedBy = new Map<Ts, WaitEdge | null>([[holder, null]]);
  const stack = [holder];
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    for (const edge of detector.edges) {
      if (edge.waiter !== at || reachedBy.has(edge.holder)) continue;
      reachedBy.set(edge.holder, edge);
      if (closesCycle(edge.holder)) return pathTo(reachedBy, edge.holder);
      stack.push(edge.holder);
    }
  }
  return null;
}

function pathTo(reachedBy: ReadonlyMap<Ts, WaitEdge | null>, to: Ts): WaitEdge[] {
  const path: WaitEdge[] = [];
  for (let edge = reachedBy.get(to); edge; edge = reachedBy.get(edge.waiter)) path.unshift(edge);
  return path;
}

function deadlockOf(wait: Wait, path: readonly WaitEdge[]): Deadlock {
  const waitChain = [...path, wait].map(entryOf);
  const closing = path.at(-1);
  return {
    kind: 'Deadlock',
    startTs: wait.waiter,
    lockTs: wait.holder,
    lockKey: wait.key,
    deadlockKeyHash: keyHash(closing?.key ?? wait.key),
    waitChain,
  };
}

function entryOf({ waiter, holder, key }: Wait): WaitForEntry {
  return { txn: waiter, waitForTxn: holder, keyHash: keyHash(key), key };
}
