// Counts a Region's voters for the Majority figure: how many are working, how many more failures they can tolerate, and
// which replicas disagree about the membership.

import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import { canDecide, leaderOf, membersIn, replicasOf } from '../../../topics/cluster/selectors.ts';
import { storeOfPeer } from '../../../topics/cluster/region.ts';
import { mapped, mapRegions, type MappedRegion } from '../../../topics/cluster/region-map.ts';
import { canServe } from '../../../topics/cluster/store-status.ts';
import { majoritiesOf } from '../../../state/membership.ts';
import { untilChange } from '../../../state/until-change.ts';
import type { StableWorld, World } from '../../../state/world.ts';
import { availabilityOf } from '../../../topics/status/availability.ts';
import { zoneOf } from '../../../topics/cluster/zone.ts';

export interface VoterCount {
  readonly voters: readonly NodeId[];
  /** The old and new voter sets during a membership change, and a single set otherwise. */
  readonly sets: readonly { readonly stores: readonly NodeId[]; readonly needed: number }[];
  readonly working: number;
  /** Some voters are running but cannot be reached by the others. */
  readonly isTorn: boolean;
  /** How many more voter failures the Region can tolerate. Negative if there is no majority. */
  readonly spare: number;
  /** The zone whose loss would stop all writes, and how many voters it has. */
  readonly weakZone: { readonly zone: string; readonly voters: number } | null;
}

/** Uses the leader's member list for the Region. After a manual recovery, replicas at the same epoch can disagree. */
function withLeadersMembers(world: StableWorld, region: MappedRegion): MappedRegion {
  const led = leaderOf(world, region.id)?.described ?? null;
  return led?.epoch.confVer === region.region.epoch.confVer ? mapped(led) : region;
}

export function voterCountOf(world: StableWorld, newest: MappedRegion): VoterCount {
  const region = withLeadersMembers(world, newest);
  const { voters, working, hasMajority } = availabilityOf(world, region);
  const sets = majoritiesOf(membersIn(world, region.id)).map(({ voters: peers, needed }) => ({
    stores: peers.flatMap((peer) => storeOfPeer(region.region, peer) ?? []).toSorted(),
    needed,
  }));
  const margins = sets.map(
    ({ stores, needed }) => stores.filter((store) => working.includes(store)).length - needed,
  );
  // With cut links, the majority may depend on a single store that reaches all the others.
  const dependsOnOne = working.some((store) => !availabilityOf(world, region, store).hasMajority);
  const zones = voters.map((store) => zoneOf(world, store));
  const zone = zones.find(
    (each) => each !== null && !canDecide(world, region.id, (at) => zoneOf(world, at) !== each),
  );
  const inZone = zones.filter((each) => each === zone).length;
  return {
    voters: voters.toSorted(),
    sets,
    working: working.length,
    isTorn: voters.filter((store) => canServe(world, store)).length > working.length,
    spare: hasMajority ? Math.min(...margins, dependsOnOne ? 0 : Infinity) : -1,
    weakZone: typeof zone === 'string' ? { zone, voters: inZone } : null,
  };
}

/** Sorts Regions by how many voters they can spare, fewest first. On a tie, one that depends on a zone comes first. */
export const regionsByRisk = untilChange((world): MappedRegion[] =>
  mapRegions(world)
    .map((region) => {
      const { spare, weakZone } = voterCountOf(world, region);
      return { region, spare, isWeak: weakZone !== null };
    })
    .toSorted((a, b) => a.spare - b.spare || Number(b.isWeak) - Number(a.isWeak))
    .map(({ region }) => region),
);

export interface MemberList {
  readonly voters: readonly NodeId[];
  /** The stores whose replicas have this list. */
  readonly holders: readonly NodeId[];
}

/** Returns the distinct voter lists among the replicas, newest first. */
export function listsOf(world: World, region: RegionId): MemberList[] {
  const known = replicasOf(world, region)
    .filter(({ store }) => world.nodes[store]?.status !== 'destroyed')
    .flatMap(({ store, described }) => {
      if (described === null) return [];
      const voters = mapped(described).voters.toSorted();
      return voters.length > 0 ? { store, voters, confVer: described.epoch.confVer } : [];
    })
    .toSorted((a, b) => b.confVer - a.confVer);
  const lists = new Map<string, MemberList>();
  for (const { store, voters } of known) {
    const holders = [...(lists.get(voters.join())?.holders ?? []), store].toSorted();
    lists.set(voters.join(), { voters, holders });
  }
  return [...lists.values()];
}
