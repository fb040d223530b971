// Tracks each store's progress in a merge. Every store merges its own two replicas, so for a while some still have both
// Regions although the cluster has only one.

import type { NodeId } from '../../../tikv/ids.ts';
import type { MergeMark } from '../../state/timeline.ts';
import type { StableWorld } from '../../state/world.ts';
import { mapped } from '../cluster/region-map.ts';

/** Returns the target Region's stores that have applied CommitMerge, or a snapshot that includes it. */
export function mergedOn({ replicas }: StableWorld, mark: MergeMark): NodeId[] {
  if (mark.mergedAt === null) return [];
  const { source, target } = mark;
  return mapped(target).stores.filter((store) => replicas[store]?.[source.id] === undefined);
}
