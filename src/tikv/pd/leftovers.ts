// Decides whether a store may delete its replica of a Region that PD does not know. The Region may have been merged
// away, or replaced by a recovery, but it may also come from a split that PD has not heard of yet.
// (TiKV assumes the split, and keeps the replica: worker/pd.rs handle_validate_peer)

import type { RegionId } from '../ids.ts';
import { canElect } from '../raftstore/recovery.ts';
import { partsOutside, peerOn, type Region } from '../raftstore/region.ts';
import type { PdCall } from './message.ts';
import type { KnownRegion, RegionTree } from './regions.ts';
import { isUnheard, type StepPlace } from './stuck-step.ts';

type Question = Extract<PdCall, { type: 'check-leftover' }>;
type LeftoverContext = StepPlace & { readonly regions: RegionTree };

/** Returns the Regions that supersede the replica, or an empty list if it has to stay. */
export function successorsOf(
  { store, region, others }: Question,
  context: LeftoverContext,
): RegionId[] {
  const { regions } = context;
  if (regions.byId(region.id) !== null) return [];
  // A lagging replica may still have a CommitMerge to apply, which needs the source Region's replica on the same store.
  const lags = (local: Region): boolean => {
    const known = regions.byId(local.id)?.region;
    if (known === undefined || known.epoch.version <= local.epoch.version) return false;
    return peerOn(known, store)?.id === peerOn(local, store)?.id;
  };
  if (others.some(lags)) return [];
  const found = regions.scan(region.startKey, region.endKey, Infinity);
  const isSuccessor = (known: KnownRegion): boolean =>
    known.region.epoch.version > region.epoch.version && isAlive(known, context);
  const successors = found.map((known) => known.region);
  return found.every(isSuccessor) && partsOutside(region, successors).length === 0
    ? successors.map(({ id }) => id)
    : [];
}

/** Whether a Region has a live leader and majority. If not, a recovery may need the old replica of its keys. */
function isAlive(known: KnownRegion, context: LeftoverContext): boolean {
  const { region, leader } = known;
  const silent = region.peers
    .map(({ storeId }) => storeId)
    .filter((id) => context.stores.get(id)?.liveness !== 'Connected');
  if (leader === null || silent.includes(leader.storeId)) return false;
  return canElect(region, silent) && !isUnheard(known, context);
}
