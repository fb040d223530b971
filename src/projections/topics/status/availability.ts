// Which Regions can still commit a write, and which could if one more store were lost. It goes by the current voters: learners
// never count, and a joint configuration needs a majority of both of its sets.

import { PD_NODE, storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { decides, votersIn } from '../../state/membership.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { canTalk } from '../cluster/reach.ts';
import { leaderOf, membersIn, storesOf } from '../cluster/questions.ts';
import { mapRegions, type MappedRegion } from '../cluster/region-map.ts';
import { canServe } from '../cluster/store-status.ts';

export interface Availability {
  readonly region: MappedRegion;
  readonly voters: readonly NodeId[];
  /** The largest group of working voters that one of them can reach, itself included. */
  readonly working: readonly NodeId[];
  readonly hasMajority: boolean;
}

/** `lost` is a store to count out, in addition to those that are out already. */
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
  // Of two equal groups, the one that has also lost PD is the one to call cut off.
  const apart = (store: NodeId): number => Number(!canTalk(world, store, PD_NODE));
  for (const hub of running.toSorted((a, b) => apart(a) - apart(b))) {
    const working = running.filter((store) => canTalk(world, hub, store));
    const hasMajority = decides(members, (peer) => working.includes(storeOf.get(peer) ?? ''));
    const isBetter =
      hasMajority === best.hasMajority ? working.length > best.working.length : hasMajority;
    if (isBetter) best = { working, hasMajority };
    if (working.length === running.length) break;
  }
  return { region, voters, ...best };
}

/** The Regions that miss a voter, by how bad that is; each list is in the order of keys. */
export interface Shortfalls {
  readonly stopped: readonly Availability[];
  /** Losing one more store could stop them. */
  readonly noSpare: readonly Availability[];
  readonly reduced: readonly Availability[];
}

/** A Region's shortfall stays the same for as long as its voters and the faults do, which is thousands of records. */
const rated = new WeakMap<MappedRegion, readonly [given: string, Availability, keyof Shortfalls]>();

export const shortfallsOf = untilChange((world): Shortfalls => {
  const faults = [
    ...storesOf(world).filter((store) => !canServe(world, store)),
    ...Object.keys(world.links).filter((key) => world.links[key]?.cut),
  ].join();
  const found: Record<keyof Shortfalls, Availability[]> = { stopped: [], noSpare: [], reduced: [] };
  for (const region of faults === '' ? [] : mapRegions(world)) {
    const { incoming, outgoing } = membersIn(world, region.id);
    const given = `${faults}/${incoming.join()}/${outgoing.join()}`;
    let known = rated.get(region);
    if (known?.[0] !== given) {
      const now = availabilityOf(world, region);
      const hasSpare = now.working.every(
        (store) => availabilityOf(world, region, store).hasMajority,
      );
      known = [given, now, now.hasMajority ? (hasSpare ? 'reduced' : 'noSpare') : 'stopped'];
      rated.set(region, known);
    }
    const [, each, grade] = known;
    if (each.working.length < each.voters.length) found[grade].push(each);
  }
  return found;
});

/** What becomes of a Region if a store is lost. `stopped`: it has no majority even now. */
export type Fate = 'stops' | 'elects' | 'works' | 'stopped';

export interface RegionCost {
  readonly id: RegionId;
  readonly fate: Fate;
  readonly after: Availability;
  readonly isLeader: boolean;
}

/** Killing, pausing and cutting off a store all take it out of every majority. In the order of keys. */
export function costOfLosing(world: StableWorld, store: NodeId): RegionCost[] {
  return mapRegions(world).map((region) => {
    const after = availabilityOf(world, region, store);
    const leader = leaderOf(world, region.id)?.store;
    const isLeader = leader === store;
    const cost = { id: region.id, after, isLeader };
    if (after.hasMajority) {
      const isLed = leader !== undefined && after.working.includes(leader);
      return { ...cost, fate: isLed ? 'works' : 'elects' };
    }
    return { ...cost, fate: availabilityOf(world, region).hasMajority ? 'stops' : 'stopped' };
  });
}
