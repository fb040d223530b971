// Removes the operations that an unsafe recovery lost from the history used for the linearizability check.

import { boundsOf } from '../../tikv/raftstore/key-space.ts';
import { regionsOverlap } from '../../tikv/raftstore/region.ts';
import type { OperationEntry } from './operation-entry.ts';
import { isLostKey, type DataLoss } from './losses.ts';

/** Whether the operation touches a key in the Region that lost data. */
function touches(entry: OperationEntry, loss: DataLoss): boolean {
  const space = entry.space ?? 'raw';
  if (!('to' in entry)) return isLostKey(loss, space, entry.key);
  return regionsOverlap(loss.region, boundsOf(space, { from: entry.key, to: entry.to }));
}

/**
 * Adjusts the operation history for lost data. A confirmed write that falls entirely within the loss is removed, so no
 * later read may see it. Other overlapping writes become `unknown`, since they may have survived. Overlapping reads no
 * longer prove anything and are removed.
 */
export function withoutLost(
  operationHistory: readonly OperationEntry[],
  loss: DataLoss,
): OperationEntry[] {
  return operationHistory.flatMap((entry): OperationEntry[] => {
    const end = entry.return ?? Infinity;
    const isBefore = end <= (loss.firstLost ?? loss.since);
    if (isBefore || entry.call >= loss.until || !touches(entry, loss)) return [entry];
    if (entry.operation === 'get' || entry.operation === 'scan') return [];
    const isInside = loss.isExact && entry.call > loss.since && end < loss.until;
    // Keep failed writes as `unknown`, because the survivor's log may hold an entry that the lost leader had replaced.
    const isGone = isInside && entry.status === 'ok' && entry.operation !== 'delete-range';
    return isGone ? [] : [{ ...entry, status: 'unknown' }];
  });
}
