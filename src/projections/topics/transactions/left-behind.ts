// Whether a transaction's locks were left for others to resolve.

import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { isAlive } from '../cluster/questions.ts';
import { overAt } from './transaction.ts';

/** Its client lost power before the last lock was gone, perhaps after it had its answer. */
export function isLeft(world: World, txn: Transaction): boolean {
  const { since = 0, bootedAt = 0 } = world.nodes[txn.client] ?? {};
  const lostAt = isAlive(world, txn.client) ? bootedAt : since;
  return txn.phase === 'abandoned' || (lostAt > txn.begunAt && lostAt < (overAt(txn) ?? Infinity));
}
