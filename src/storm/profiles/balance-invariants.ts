// Checks what must hold once PD is idle: each key has one owner, PD and the stores agree on it, and the stores are as
// balanced as the schedulers guarantee.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import { SETTINGS } from '../../tikv/config.ts';
import { storeNode, type RegionId, type StoreId } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { tilingProblem, type StormViolation } from '../run/storm-run.ts';

const SIZE_MIN = SETTINGS['pd.min-region-size'].teach;
const LEADER_TOLERANCE = SETTINGS['schedule.leader-tolerance'].teach;

/**
 * Checks that PD's Regions cover the key space exactly once, that each has identical voting replicas on exactly the
 * stores it lists, and that PD knows each leader.
 */
export function ownersProblems(world: World): StormViolation[] {
  const known = Object.values(world.pd.regions);
  const gap = tilingProblem(known.map(({ region }) => region));
  const problems: StormViolation[] = gap === null ? [] : [`PD: ${gap}`];
  const replicasByRegion = new Map<RegionId, Region[]>();
  for (const store of storesOf(world))
    for (const { region, described } of Object.values(world.replicas[store] ?? {})) {
      if (described === null) problems.push(`${store} has a replica of ${region} without a range`);
      else replicasByRegion.set(region, [...(replicasByRegion.get(region) ?? []), described]);
    }
  for (const { region, leader } of known) {
    const replicas = replicasByRegion.get(region.id) ?? [];
    replicasByRegion.delete(region.id);
    if (region.peers.some(({ role }) => role !== 'Voter') || region.peers.length !== 3)
      problems.push(`Region ${region.id} has the peers ${JSON.stringify(region.peers)}`);
    if (replicas.length !== 3 || replicas.some((each) => !isSame(each, region)))
      problems.push(`Region ${region.id} is not on the stores as PD knows it`);
    if (region.peers.some(({ storeId }) => !hasReplica(world, storeId, region.id)))
      problems.push(`Region ${region.id} is missing on a store`);
    if (leaderOf(world, region.id)?.store !== storeNode(leader.storeId))
      problems.push(`PD takes a store for the leader of Region ${region.id} that is not`);
  }
  for (const id of replicasByRegion.keys()) problems.push(`PD does not know Region ${id}`);
  return problems;
}

const hasReplica = (world: World, store: StoreId, region: RegionId): boolean =>
  world.replicas[storeNode(store)]?.[region] !== undefined;

const isSame = (a: Region, b: Region): boolean => JSON.stringify(a) === JSON.stringify(b);

/** The properties of a Region that matter for balancing. */
export interface RegionWeight {
  readonly size: number;
  readonly leader: StoreId;
  readonly stores: readonly StoreId[];
}

/** What PD knows of each Region. */
export const regionWeights = ({ pd }: World): RegionWeight[] =>
  Object.values(pd.regions).map(({ region, leader }) => ({
    size: pd.flow[region.id]?.approximateSize ?? 0,
    leader: leader.storeId,
    stores: region.peers.map(({ storeId }) => storeId),
  }));

/**
 * Checks that PD's balance schedulers have nothing left to do.
 * balance-leader is done when no Region's leader store has more than `LEADER_TOLERANCE` leaders above another of the
 * Region's stores. balance-region is done when no replica could move to a store that lacks its Region and holds less
 * data, by a margin of more than the Region's size or the average size, whichever is larger. Neither guarantees anything
 * for stores that share no Region. PD does not move hot Regions, but there are none here because writes have stopped.
 */
export function evennessProblems(
  regions: readonly RegionWeight[],
  serving: readonly StoreId[],
): StormViolation[] {
  const sizeOf = ({ size }: RegionWeight) => Math.max(SIZE_MIN, size);
  const sum = (subset: readonly RegionWeight[]) =>
    subset.reduce((bytes, each) => bytes + sizeOf(each), 0);
  const average = Math.floor(sum(regions) / regions.length);
  const leaderCount = (store: StoreId) => regions.filter(({ leader }) => leader === store).length;
  const bytesOn = (store: StoreId) => sum(regions.filter(({ stores }) => stores.includes(store)));
  const problems: StormViolation[] = [];
  for (const region of regions) {
    const { leader, stores } = region;
    const tolerance = Math.max(average, sizeOf(region));
    const lightest = Math.min(...serving.filter((id) => !stores.includes(id)).map(bytesOn));
    for (const store of stores) {
      const more = leaderCount(leader) - leaderCount(store);
      if (more > LEADER_TOLERANCE)
        problems.push(`s${leader} leads ${more} Regions more than s${store}`);
      const over = bytesOn(store) - lightest;
      if (over > tolerance)
        problems.push(`s${store} holds ${over} bytes more than another, ${tolerance} are allowed`);
    }
  }
  return problems;
}
