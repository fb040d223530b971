// Tracks ranges removed by UnsafeDestroyRange, which bypasses the Raft log and so is not replayed after a power loss.
// The removed rows are kept until the deletion is on disk, so that they can be restored.

import { isInRange, type BytesRange } from '../../base/bytes.ts';
import { UNSYNCED_AFTER } from '../../sim/disk.ts';
import type { EventOfType } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { own } from '../state/copy-on-write.ts';
import type { DestroyedRows } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { foldRangeGone, restoreRows } from './fold-mvcc.ts';

type DiskEvent = EventOfType<`disk/${string}`>;

function setDestroyed(world: World, destroyed: DestroyedRows[]): void {
  own(world, world, 'transactions').destroyed = destroyed;
}

const isUnsynced = ({ durableAt }: DestroyedRows, at: Micros): boolean =>
  durableAt === null || durableAt > at;

export function foldRangeDestroyed(
  world: World,
  at: Micros,
  store: NodeId,
  range: BytesRange,
): void {
  const { versions, destroyed } = world.transactions;
  const rows = (versions[store] ?? []).filter(({ key }) => isInRange(key, range));
  if (rows.length > 0)
    setDestroyed(world, [...destroyed, { store, rows, write: null, durableAt: null }]);
  foldRangeGone(world, at, store, range);
}

/** Tracks when a range deletion becomes durable. The deletion is part of the next synced write to the kv queue. */
export function foldDestroyWrite(world: World, at: Micros, store: NodeId, event: DiskEvent): void {
  const { destroyed } = world.transactions;
  if (destroyed.length === 0 || event.type === 'disk/fault-set' || event.queue !== 'kv') return;
  const delay = world.nodes[store]?.diskFault.type === 'lying' ? UNSYNCED_AFTER : 0;
  const afterEvent = (each: DestroyedRows): DestroyedRows => {
    if (each.store !== store || each.durableAt !== null) return each;
    if (event.type === 'disk/write-started') return { ...each, write: each.write ?? event.write };
    return each.write === event.write ? { ...each, durableAt: at + delay } : each;
  };
  const unsynced = destroyed.map(afterEvent).filter((each) => isUnsynced(each, at));
  setDestroyed(world, unsynced);
}

/**
 * Restores the rows of unsynced range deletions after a power loss. If two deletions cover the same key, the earlier
 * one has the row that is actually on disk.
 */
export function foldDestroyLost(world: World, at: Micros, store: NodeId): void {
  const { destroyed } = world.transactions;
  if (destroyed.length === 0) return;
  for (const each of destroyed.toReversed())
    if (each.store === store && isUnsynced(each, at)) restoreRows(world, store, each.rows);
  const others = destroyed.filter((each) => each.store !== store);
  setDestroyed(world, others);
}
