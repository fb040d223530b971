// Merges that are under way, and how far each store is. Each store merges its own two replicas, so for a while the
// picture needs both Regions, although the cluster has only one.

import type { NodeId, RegionId } from '../../tikv/ids.ts';
import { afterCommit } from '../../tikv/raftstore/merge.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { MergeMark } from '../state/timeline.ts';
import { untilChange } from '../state/until-change.ts';
import type { StableWorld } from '../state/world.ts';
import { isAlive } from '../cluster/questions.ts';
import { mapped, mapRegions, type MappedRegion } from '../cluster/region-map.ts';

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

/** The map, with a merged Region as its two parts while a running store still has them apart. */
export function regionsInSight(world: StableWorld): readonly MappedRegion[] {
  const map = mapRegions(world);
  const late = mergesInSight(world).filter(({ mergedAt }) => mergedAt !== null);
  if (late.length === 0) return map;
  return map.flatMap((each) => {
    const mark = late.find(({ target }) => target.id === each.id);
    return mark === undefined ? [each] : inKeyOrder(mark).map(mapped);
  });
}

export const regionInSight = (world: StableWorld, id: RegionId): Region | undefined =>
  world.regions[id]?.region ?? mergesInSight(world).find(({ source }) => source.id === id)?.source;

export const inKeyOrder = ({ source, target }: MergeMark): [left: Region, right: Region] =>
  source.startKey < target.startKey ? [source, target] : [target, source];
