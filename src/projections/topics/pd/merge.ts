// Merges that are under way, and how far each store is. Each store merges its own two replicas, so for a while
// some stores have both Regions, although the cluster has only one.

import type { NodeId } from '../../../tikv/ids.ts';
import { afterCommit } from '../../../tikv/raftstore/merge.ts';
import type { MergeMark } from '../../state/timeline.ts';
import { untilChange } from '../../state/until-change.ts';
import type { StableWorld } from '../../state/world.ts';
import { isAlive } from '../cluster/questions.ts';
import { mapped, mapRegions } from '../cluster/region-map.ts';

/** With more Regions than this, columns are too narrow to show a merge store by store. */
const FEW = 12;

/** The stores of the target that have applied CommitMerge, or a snapshot that contains it. */
export function mergedOn({ replicas }: StableWorld, mark: MergeMark): NodeId[] {
  if (mark.mergedAt === null) return [];
  const { source, target } = mark;
  return mapped(target).stores.filter((store) => replicas[store]?.[source.id] === undefined);
}

function isInSight(world: StableWorld, mark: MergeMark): boolean {
  const { source, target, mergedAt, endedAt } = mark;
  const now = world.regions[target.id]?.region;
  if (endedAt !== null || now === undefined) return false;
  if (mergedAt === null) return world.regions[source.id] !== undefined;
  const isLate = (store: NodeId) =>
    isAlive(world, store) && world.replicas[store]?.[source.id] !== undefined;
  return (
    now.epoch.version === afterCommit(target, source).epoch.version &&
    mapped(target).stores.some(isLate)
  );
}

/** Oldest first. One that only stores that are down have yet to finish is over. */
export const mergesInSight = untilChange((world): readonly MergeMark[] =>
  world.timeline.merges.length === 0 || mapRegions(world).length > FEW
    ? []
    : world.timeline.merges.filter((mark) => isInSight(world, mark)),
);
