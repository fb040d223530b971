// Deletes data that no longer belongs to any Region on the store, or that a snapshot replaces. Another Region's data is
// never touched. (TiKV: fsm/store.rs clear_stale_data, peer_storage.rs clear_extra_data)

import type { RegionId } from '../ids.ts';
import { CFS } from '../kv/engine.ts';
import type { Engines } from './engines.ts';
import { partsOutside, type Bounds, type Region } from './region.ts';

/** Returns the store's Regions, except for tombstones and `except`. */
function livingRegions(engines: Engines, except: RegionId): Region[] {
  return engines
    .regionIds()
    .filter((id) => id !== except && engines.regionState(id)?.state !== 'Tombstone')
    .map((id) => engines.region(id));
}

/** Stages the deletion of the range's data for the next write, except where it belongs to another Region on this store. */
export function stageClear(engines: Engines, range: Bounds & { id: RegionId }): void {
  for (const gap of partsOutside(range, livingRegions(engines, range.id)))
    for (const cf of CFS)
      engines.stage({ type: 'delete-range', cf, from: gap.startKey, to: gap.endKey || null });
}

/** Like `stageClear`, but also issues the write. */
export function clearRange(engines: Engines, range: Bounds & { id: RegionId }): void {
  stageClear(engines, range);
  if (!engines.settled) engines.writeKv({}, false);
}

/** At startup, deletes data that lies outside all Regions. Such data remains if a power loss interrupted a split or removal. */
export function clearStaleData(engines: Engines): void {
  const everything = { id: 0, startKey: '', endKey: '' };
  const isEmpty = (gap: Bounds) =>
    CFS.every((cf) => engines.kv.range(cf, gap.startKey, gap.endKey || null).next().done === true);
  const left = partsOutside(everything, livingRegions(engines, everything.id)).filter(
    (gap) => !isEmpty(gap),
  );
  for (const gap of left) clearRange(engines, gap);
}
