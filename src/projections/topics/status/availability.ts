// Determines which Regions can still commit a write, and which still could if one more store were lost. Only current
// voters count, not learners. A joint configuration needs a majority of both the old and the new voters.

import { PD_NODE, storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { isQuorum, votersIn } from '../../state/membership.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { canTalk } from '../cluster/reach.ts';
import { leaderOf, membersIn, storesOf } from '../cluster/selectors.ts';
import { mapRegions, type MappedRegion } from '../cluster/region-map.ts';
import { canServe } from '../cluster/store-status.ts';

export interface Availability {
  readonly region: MappedRegion;
  readonly voters: readonly NodeId[];
  /** The largest group of running voters that a single voter can reach, including itself. */
  readonly working: readonly NodeId[];
  readonly hasMajority: boolean;
}

/** Checks whether the Region has a working majority. Pass `lost` to treat one more store as unavailable. */
export function availabilityOf(
  world: StableWorld,
  region: MappedRegion,
  lost: NodeId | null = null,
): Availability {
  const members = membersIn(world, region.id);
  const voting = votersIn(members);
  const peers = region.region.peers.filter(({ id }) => voting.includes(id));
  const storeOf = new Map(peers.map(({ id, storeId }) => [id, storeNode(storeId)]));
  const voters = [...storeOf.values()];
  const running = voters.filter((store) => store !== lost && canServe(world, store));
  let best = { working: [] as NodeId[], hasMajority: false };
  // If a partition leaves two equal groups, prefer the group that can still reach PD.
  const pdRank = (store: NodeId): number => Number(!canTalk(world, store, PD_NODE));
  for (const hub of running.toSorted((a, b) => pdRank(a) - pdRank(b))) {
    const working = running.filter((store) => canTalk(world, hub, store));
    const hasMajority = isQuorum(members, (peer) => working.includes(storeOf.get(peer) ?? ''));
    const isBetter =
      hasMajority === best.hasMajority ? working.length > best.working.length : hasMajority;
    if (isBetter) best = { working, hasMajority };
    if (working.length === running.length) break;
  }
  return { region, voters, ...best };
}

/** The Regions that are missing a voter, by severity. Each list is in key order. */
export interface Shortfalls {
  /** These Regions have no working majority. */
  readonly stopped: readonly Availability[];
  /** Losing one more store could stop these Regions. */
  readonly noSpare: readonly Availability[];
  /** These Regions can still lose one more store. */
  readonly reduced: readonly Availability[];
}

/** Caches each Region's availability. It rarely changes, since it depends only on the voters and the active faults. */
const cache = new WeakMap<MappedRegion, readonly [key: string, Availability, keyof Shortfalls]>();

export const shortfallsOf = untilChange((world): Shortfalls => {
  const faults = [
    ...storesOf(world).filter((store) => !canServe(world, store)),
    ...Object.keys(world.links).filter((key) => world.links[key]?.cut),
  ].join();
  const found: Record<keyof Shortfalls, Availability[]> = { stopped: [], noSpare: [], reduced: [] };
  for (const region of faults === '' ? [] : mapRegions(world)) {
    const { incoming, outgoing } = membersIn(world, region.id);
    const cacheKey = `${faults}/${incoming.join()}/${outgoing.join()}`;
    let cached = cache.get(region);
    if (cached?.[0] !== cacheKey) {
      const current = availabilityOf(world, region);
      const hasSpare = current.working.every(
        (store) => availabilityOf(world, region, store).hasMajority,
      );
      const severityWithMajority = hasSpare ? 'reduced' : 'noSpare';
      cached = [cacheKey, current, current.hasMajority ? severityWithMajority : 'stopped'];
      cache.set(region, cached);
    }
    const [, each, severity] = cached;
    if (each.working.length < each.voters.length) found[severity].push(each);
  }
  return found;
});

/** The effect of losing a store on a Region. `stopped` means that the Region has already lost its majority. */
export type LossImpact = 'stops' | 'elects' | 'works' | 'stopped';

export interface RegionCost {
  readonly id: RegionId;
  readonly impact: LossImpact;
  readonly after: Availability;
  readonly isLeader: boolean;
}

/** Returns how losing a store affects each Region, in key order. Killing, pausing and isolating it are equivalent. */
export function costOfLosing(world: StableWorld, store: NodeId): RegionCost[] {
  return mapRegions(world).map((region) => {
    const after = availabilityOf(world, region, store);
    const leader = leaderOf(world, region.id)?.store;
    const isLeader = leader === store;
    const cost = { id: region.id, after, isLeader };
    if (after.hasMajority) {
      const isLed = leader !== undefined && after.working.includes(leader);
      return { ...cost, impact: isLed ? 'works' : 'elects' };
    }
    return { ...cost, impact: availabilityOf(world, region).hasMajority ? 'stops' : 'stopped' };
  });
}
