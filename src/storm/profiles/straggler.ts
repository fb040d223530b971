// Draws faults for a store whose disk is so slow that its voter list is several changes out of date. Once some nodes form
// a majority of the old voters but only a minority of the current ones, they are partitioned off and the store is made to
// campaign.

import { between, chance, pick, type Rng } from '../../base/rng.ts';
import { leaderOf, storesOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { storeNode, type NodeId } from '../../tikv/ids.ts';

export function straggle(rng: Rng, world: World): Command {
  const stores = storesOf(world);
  const leader = leaderOf(world, 1)?.store;
  const slow = stores.find((id) => world.nodes[id]?.diskFault.type === 'slow');
  if (slow === undefined) {
    const by = between(rng, 5, 15) * 100_000;
    return { type: 'disk', node: pick(rng, stores), fault: { type: 'slow', by } };
  }
  if (Object.values(world.links).some(({ cut }) => cut)) {
    if (chance(rng, 60_000)) return { type: 'heal', node: null };
    if (world.replicas[slow]?.[1]?.role === 'follower')
      return { type: 'campaign', node: slow, region: 1 };
    // Make the candidate wait as long as possible for its votes.
    return { type: 'set-timer', region: 1, timers: [[slow, 1_900_000]] };
  }
  const oldVoters = votersOn(world, slow);
  if (leader === undefined || leader === slow || !oldVoters.includes(slow))
    return { type: 'disk', node: slow, fault: { type: 'none' } };
  const voters = votersOn(world, leader);
  const oldMajority = majorityOf(oldVoters);
  const oldFollowers = oldVoters.filter((id) => id !== slow && id !== leader);
  const slowSide = [slow, ...oldFollowers].slice(0, oldMajority);
  const leaderSide = stores.filter((id) => !slowSide.includes(id));
  const leaderVotes = leaderSide.filter((id) => voters.includes(id)).length;
  if (slowSide.length === oldMajority && leaderVotes >= majorityOf(voters))
    return { type: 'partition', groups: [slowSide, leaderSide], oneWay: false };
  const other = pick(rng, stores);
  const demotes = voters.includes(other) && voters.length > 3 && other !== slow;
  const changes = [
    { do: demotes ? 'demote' : 'promote', store: world.nodes[other]?.number ?? 0 },
  ] as const;
  return { type: 'admin', node: leader, region: 1, request: { type: 'change-peer', changes } };
}

const majorityOf = (voters: readonly NodeId[]): number => Math.floor(voters.length / 2) + 1;

/** Returns the voters of Region 1 according to the membership changes that this store has applied. */
const votersOn = (world: World, store: NodeId): NodeId[] =>
  (world.replicas[store]?.[1]?.described?.peers ?? [])
    .filter(({ role }) => role === 'Voter')
    .map(({ storeId }) => storeNode(storeId));
