// Deletes data that no Region of the store holds anymore, or that a snapshot replaces. Another Region's data is never
// touched. (TiKV: fsm/store.rs clear_stale_data, peer_storage.rs clear_extra_data)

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

/** Takes the data of the range away, as far as it belongs to no other Region here. Part of the next write. */
export function stageClear(engines: Engines, range: Bounds & { id: RegionId }): void {
  for (const gap of partsOutside(range, livingRegions(engines, range.id)))
    for (const cf of CFS)
      engines.stage({ type: 'delete-range', cf, from: gap.startKey, to: gap.endKey || null });
}

/** The same, as a write of its own. */
export function clearRange(engines: Engines, range: Bounds & { id: RegionId }): void {
  stageClear(engines, range);
  if (!engines.settled) engines.writeKv({}, false);
}

/** At the start: data between the Regions were left by a split or a removal that a power loss interrupted. */
export function clearStaleData(engines: Engines): void {
  const everything = { id: 0, startKey: '', endKey: '' };
  const isEmpty = (gap: Bounds) =>
    CFS.every((cf) => engines.kv.range(cf, gap.startKey, gap.endKey || null).next().done === true);
  const left = partsOutside(everything, livingRegions(engines, everything.id)).filter(
    (gap) => !isEmpty(gap),
  );
  for (const gap of left) clearRange(engines, gap);
}
