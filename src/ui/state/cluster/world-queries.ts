// Small queries on the world (the cluster state) that only views need. Queries that the narrator and conditions also use
// are in `projections/topics/cluster`.

import { isUserIssuable } from '../../../sim/command.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import { linkKey, type StableWorld, type World } from '../../../projections/state/world.ts';
import { nodeRank, type NodeId, type RegionId } from '../../../tikv/ids.ts';

export const nodesOf = (world: StableWorld, kind: NodeState['kind']): NodeState[] =>
  Object.values(world.nodes)
    .filter((node) => node.kind === kind)
    .toSorted((a, b) => nodeRank(a.id) - nodeRank(b.id));

/** The Region that all views focus on: the chosen one, or else the lowest id. It is 1 before any Region exists. */
export function regionShown(world: World, chosen: RegionId | null): RegionId {
  if (chosen !== null && world.regions[chosen] !== undefined) return chosen;
  // Every model calls this, so avoid listing hundreds of Regions. Integer keys are iterated in ascending order.
  return 1 in world.regions ? 1 : Number(Object.keys(world.regions)[0] ?? 1);
}

export const nodeStatusOf = (world: StableWorld, node: NodeId): NodeState['status'] =>
  world.nodes[node]?.status ?? 'down';

export const isCut = (world: StableWorld, from: NodeId, to: NodeId): boolean =>
  world.links[linkKey(from, to)]?.cut ?? false;

/** Whether a node is cut off from every other store in both directions. */
export function isIsolated(world: StableWorld, node: NodeId): boolean {
  const others = nodesOf(world, 'store').filter((other) => other.id !== node);
  const isCutFrom = ({ id }: NodeState): boolean =>
    isCut(world, node, id) && isCut(world, id, node);
  return others.length > 0 && others.every(isCutFrom);
}

/** Counts the stores, excluding any whose disk was destroyed. */
export const storeCount = (world: World): number =>
  nodesOf(world, 'store').filter(({ status }) => status !== 'destroyed').length;

/** Whether the user has issued a command in this run. Loom's setup commands do not count. */
export const hasActions = ({ deeds: actions }: World): boolean =>
  actions.list.some(({ command }) => isUserIssuable(command));
