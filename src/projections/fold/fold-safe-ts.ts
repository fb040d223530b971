// Tracks each replica's safe-ts and, for a leader, the result of its last attempt to advance the resolved-ts.

import type { EventOfType } from '../../sim/record.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { ResolvedTsEvent } from '../../tikv/resolved-ts/event.ts';
import { ownReplica } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';

export function foldSafeTs(
  world: World,
  at: Micros,
  node: NodeId,
  event: ResolvedTsEvent | EventOfType<'raftstore/safe-ts-changed'>,
): void {
  const replica = ownReplica(world, node, event.region);
  if (replica === undefined) return;
  if (event.type === 'raftstore/safe-ts-changed') replica.safeTs = event.safeTs;
  else replica.round = { at, outcome: event };
}
