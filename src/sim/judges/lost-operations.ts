// Applies a recovery's loss to the operation history that clients saw.

import { isInRange } from '../../base/bytes.ts';
import { decodeRawKey, encodeRawKey } from '../../tikv/raftstore/raw-codec.ts';
import type { OperationEntry } from './operation-entry.ts';
import { isLostKey, type Loss } from './losses.ts';

/** Whether the operation names a key of the Region. */
function touches(entry: OperationEntry, loss: Loss): boolean {
  if (!('to' in entry)) return isLostKey(loss, 'raw', entry.key);
  const first = loss.region.startKey < encodeRawKey('') ? '' : decodeRawKey(loss.region.startKey);
  if (isLostKey(loss, 'raw', entry.key)) return true;
  return first !== null && isInRange(first, { from: entry.key, to: entry.to });
}

/**
 * The operation history as it stands after a loss. A confirmed write that began and ended inside the loss is taken out, so
 * nobody may see it later. A write that only overlaps it may have survived, and a read there proves nothing anymore.
 */
export function withoutLost(
  operationHistory: readonly OperationEntry[],
  loss: Loss,
): OperationEntry[] {
  return operationHistory.flatMap((entry): OperationEntry[] => {
    const end = entry.return ?? Infinity;
    const isBefore = end <= (loss.firstLost ?? loss.since);
    if (isBefore || entry.call >= loss.until || !touches(entry, loss)) return [entry];
    if (entry.operation === 'get' || entry.operation === 'scan') return [];
    const isInside = loss.isExact && entry.call > loss.since && end < loss.until;
    // The survivor's log may hold an entry that the lost leader had already replaced, and reported as failed.
    const isGone = isInside && entry.status === 'ok' && entry.operation !== 'delete-range';
    return isGone ? [] : [{ ...entry, status: 'unknown' }];
  });
}
