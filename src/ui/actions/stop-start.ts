// Chooses the command for the R key, which kills the leader and then restarts it, like R in RaftScope.

import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { nodeStatusOf } from '../state/cluster/world-queries.ts';

/**
 * Returns the command for the R key. It kills the selected node, or restarts it if it is down. Without a selection, it
 * restarts the Region's store that went down last, or else kills the leader. Returns null if there is no leader either.
 */
export function stopOrStart(
  world: World,
  region: RegionId,
  selected: NodeId | null,
): Command | null {
  if (selected !== null)
    return { type: isDown(world, selected) ? 'restart' : 'kill', node: selected };
  const down = replicasOf(world, region)
    .map(({ store }) => store)
    .filter((store) => nodeStatusOf(world, store) === 'down')
    .toSorted((a, b) => (world.nodes[b]?.since ?? 0) - (world.nodes[a]?.since ?? 0))[0];
  if (down !== undefined) return { type: 'restart', node: down };
  const leader = leaderOf(world, region);
  return leader === null ? null : { type: 'kill', node: leader.store };
}

const isDown = (world: World, node: NodeId): boolean =>
  nodeStatusOf(world, node) === 'down' || nodeStatusOf(world, node) === 'destroyed';
