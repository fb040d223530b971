// Detects a transaction whose locks were left for other clients to resolve.

import type { TrackedTxn } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { isAlive } from '../cluster/selectors.ts';
import { finishedAt } from './transaction.ts';

/** Checks whether the client was killed before all its locks were removed, even if it already knew the outcome. */
export function hasLeftLocks(world: World, txn: TrackedTxn): boolean {
  const { since = 0, bootedAt = 0 } = world.nodes[txn.client] ?? {};
  const lostAt = isAlive(world, txn.client) ? bootedAt : since;
  return (
    txn.phase === 'abandoned' || (lostAt > txn.begunAt && lostAt < (finishedAt(txn) ?? Infinity))
  );
}
