// Collects the values that a transaction has read, from the responses that its client received.

import type { World } from '../../state/world.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { TrackedTxn } from '../../state/mvcc.ts';

/** Returns the values that the transaction's point reads have found. Scans are not included. */
export function valuesRead(
  world: World,
  { client, begunAt, lastOp, reads }: TrackedTxn,
): Map<Bytes, Bytes> {
  const values = new Map<Bytes, Bytes>();
  for (const { op, request, outcome, endedAt } of world.clients[client]?.ended ?? []) {
    if (op > lastOp || (endedAt ?? 0) <= begunAt) continue;
    if (request.type !== 'txn-get' || outcome?.status !== 'ok') continue;
    const value = outcome.result.type === 'get' ? outcome.result.value : null;
    if (value !== null && reads.some(({ key }) => key === request.key))
      values.set(request.key, value);
  }
  return values;
}
