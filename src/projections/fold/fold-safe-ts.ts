// Each replica's safe-ts, and what its last round as a leader came to.

import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import type { ResolvedTsEvent } from '../../tikv/resolved-ts/event.ts';
import { own, ownEntry } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';

export function foldSafeTs(
  world: World,
  at: Micros,
  { node }: { readonly node: NodeId },
  event: ResolvedTsEvent | Extract<RaftstoreEvent, { type: 'raftstore/safe-ts-changed' }>,
): void {
  const replicas = ownEntry(world, own(world, world, 'replicas'), node);
  const replica = replicas && ownEntry(world, replicas, event.region);
  if (replica === undefined) return;
  if (event.type === 'raftstore/safe-ts-changed') replica.safeTs = event.safeTs;
  else replica.round = { at, outcome: event };
}
