// Moves an outdated replica's data into new Regions during unsafe recovery, for keys that no newer Region holds. The
// unapplied writes in its log are included, as they would be under a forced leader, because a power loss can leave even
// writes that were acknowledged long ago unapplied.

import type { KvOp } from '../kv/engine.ts';
import type { Entry } from '../raft/entry.ts';
import { isMergeCommand } from './merge.ts';
import { INITIAL_APPLY_STATE } from './bootstrap.ts';
import { commandOf } from './command.ts';
import type { Engines } from './engines.ts';
import type { Salvage } from './recovery.ts';
import { regionHolds, type Region } from './region.ts';

/**
 * Returns the changes that applying these entries would make. A write is skipped if a preceding split or merge has made
 * its epoch stale.
 */
function opsIn(entries: readonly Entry[], { epoch: first }: Region): KvOp[] {
  let minVersion = first.version;
  return entries
    .filter(({ data }) => data !== '')
    .flatMap((entry) => {
      const { epoch, ops, admin } = commandOf(entry);
      if (epoch.version < minVersion) return [];
      if (admin !== undefined && (admin.type === 'batch-split' || isMergeCommand(admin)))
        minVersion = epoch.version + 1;
      return ops;
    });
}

/** Clips a write operation to the Region. Returns null if no part of it lies inside. */
function within(op: KvOp, region: Region): KvOp | null {
  if (op.type !== 'delete-range') return regionHolds(region, op.key) ? op : null;
  const { startKey, endKey } = region;
  const from = op.from > startKey ? op.from : startKey;
  const to = endKey !== '' && (op.to === null || op.to > endKey) ? endKey : op.to;
  return to === null || from < to ? { ...op, from, to } : null;
}

/** Destroys the replica and creates the Regions in one synced write. Returns the write's sequence number. */
export function writeSalvage(
  engines: Engines,
  { from, regions }: Salvage,
  tail: readonly Entry[],
): number {
  for (const op of opsIn(tail, from))
    for (const region of regions) {
      const part = within(op, region);
      if (part !== null) engines.stage(part);
    }
  const children = regions.map((region) => ({ region, applyState: INITIAL_APPLY_STATE }));
  return engines.writeKv({ tombstones: [{ state: 'Tombstone', region: from }], children }, true);
}
