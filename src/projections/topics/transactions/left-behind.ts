// Detects a transaction whose locks were left for other clients to resolve.

import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { isAlive } from '../cluster/questions.ts';
import { overAt } from './transaction.ts';

/** Whether the client lost power before the last lock was removed, possibly after it had learned the outcome. */
export function isLeft(world: World, txn: Transaction): boolean {
  const { since = 0, bootedAt = 0 } = world.nodes[txn.client] ?? {};
  const lostAt = isAlive(world, txn.client) ? bootedAt : since;
  return txn.phase === 'abandoned' || (lostAt > txn.begunAt && lostAt < (overAt(txn) ?? Infinity));
}
