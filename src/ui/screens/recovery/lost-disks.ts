// Finds the last contents of destroyed disks, so that the recovery screen can show lost writes beside surviving data.

import type { World } from '../../../projections/state/world.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { NodeId } from '../../../tikv/ids.ts';

/** For each destroyed store, the cluster's state just before it was destroyed. */
type LostDisks = ReadonlyMap<NodeId, World>;

/** Finds the last state of each destroyed store. A store is omitted if the journal no longer goes back that far. */
export function lostDisksOf(
  world: World,
  journal: readonly JournalRecord[],
  worldAfter: (records: number) => World | null,
): LostDisks {
  const disks = new Map<NodeId, World>();
  for (const { id, kind, status } of Object.values(world.nodes)) {
    if (kind !== 'store' || status !== 'destroyed') continue;
    const end = journal.findLast(
      ({ n, event }) => n < world.records && event.type === 'node/destroyed' && event.node === id,
    );
    const before = end && worldAfter(end.n);
    if (before) disks.set(id, before);
  }
  return disks;
}

/** Restores the replicas and keys of destroyed stores, for drawing only. The stores stay destroyed. */
export function withLostDisks(world: World, disks: LostDisks): World {
  const restored = <T>(part: (state: World) => Readonly<Record<NodeId, T>>): Record<NodeId, T> => {
    const all = { ...part(world) };
    for (const [store, before] of disks) {
      const old = part(before)[store];
      if (old !== undefined && world.nodes[store]?.status === 'destroyed') all[store] = old;
    }
    return all;
  };
  return {
    ...world,
    replicas: restored(({ replicas }) => replicas),
    stored: restored(({ stored }) => stored),
    transactions: {
      ...world.transactions,
      versions: restored((each) => each.transactions.versions),
    },
  };
}
