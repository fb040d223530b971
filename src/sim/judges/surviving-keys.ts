// Tracks the keys that the surviving stores had when an unsafe recovery began. If an empty Region replaces them, the
// recovery discarded that data, and the judges (invariant checkers) do not excuse the loss.
//
// The judges excuse a lost key in three cases:
// - No survivor had it when the command was issued.
// - A committed removal or a snapshot deleted it before the survivors reported.
// - A survivor deleted it on learning of its removal, and PD had restarted and never saw the failed stores fall silent.

import { storeNode, type NodeId, type RegionId, type StoreId } from '../../tikv/ids.ts';
import { partsOutside, type Region } from '../../tikv/raftstore/region.ts';
import type { JournalRecord } from '../record.ts';

/** Tracks which keys the surviving stores hold. It is plain data, so `structuredClone` can copy it. */
export interface SurvivingKeys {
  /** The replicas with data, by store. */
  readonly replicas: Map<NodeId, Map<RegionId, Region>>;
  /** The replicas on the stores that survived the newest recovery, as they were when it began. */
  survived: readonly (Region & { readonly store: NodeId })[];
  /** True while PD is collecting the survivors' reports, during which they may still apply changes from their lost leaders. */
  isCollecting: boolean;
  /** The stores that PD has not seen go silent. */
  readonly heard: Set<StoreId>;
  /**
   * True if a restarted PD declared a store failed without seeing it go silent. The survivors may then still rely on PD's
   * earlier assurance that their Regions have a majority.
   */
  isEarly: boolean;
}

export const newSurvivingKeys = (): SurvivingKeys => ({
  replicas: new Map(),
  survived: [],
  isCollecting: false,
  heard: new Set(),
  isEarly: false,
});

export function noteReplicas(keys: SurvivingKeys, { event, id }: JournalRecord): void {
  const { replicas } = keys;
  const trackReplica = (region: Region | undefined): void => {
    if (region === undefined || region.peers.length === 0) return;
    const held = replicas.get(id.node) ?? new Map<RegionId, Region>();
    replicas.set(id.node, held.set(region.id, region));
  };
  if (keys.isCollecting) noteLateRemovals(keys, id.node, event);
  switch (event.type) {
    case 'raftstore/peer-started':
      return trackReplica(event.region);
    case 'raftstore/snapshot-installed':
    case 'raftstore/region-merged':
      return trackReplica(event.to);
    case 'raftstore/region-split':
      return trackReplica(event.regions.find((part) => part.id === event.region));
    case 'raftstore/peer-destroyed':
      return void replicas.get(id.node)?.delete(event.region);
    case 'raftstore/store-started':
      for (const region of replicas.get(id.node)?.keys() ?? [])
        if (!event.regions.includes(region)) replicas.get(id.node)?.delete(region);
      return;
    case 'node/destroyed':
      return void replicas.delete(event.node);
    case 'pd/store-changed':
      if (event.store.state === 'Up') keys.heard.add(event.store.id);
      else if (event.store.state !== 'Tombstone') keys.heard.delete(event.store.id);
      return;
    case 'pd/recovery-stage':
      keys.isCollecting = event.stage === 'CollectReport';
      if (!keys.isCollecting) return;
      keys.isEarly = event.failed.some((store) => keys.heard.has(store));
      for (const store of event.failed) {
        replicas.delete(storeNode(store));
        keys.heard.delete(store);
      }
      keys.survived = [...replicas].flatMap(([store, held]) =>
        [...held.values()].map((region) => ({ ...region, store })),
      );
      return;
    default:
  }
}

/**
 * Updates `survived` when a store legitimately deletes keys before it reports to PD. The cause can be a committed
 * removal, a leader's snapshot, or a removal notice that the store may still trust.
 */
function noteLateRemovals(keys: SurvivingKeys, store: NodeId, event: JournalRecord['event']): void {
  const isRemoval =
    event.type === 'raftstore/peer-destroyed' &&
    (event.reason === 'removed' || (keys.isEarly && event.reason === 'told'));
  if (!isRemoval && event.type !== 'raftstore/snapshot-installed') return;
  const before = keys.replicas.get(store)?.get(event.region);
  if (before === undefined) return;
  const deleted = partsOutside(before, 'to' in event ? [event.to] : []);
  keys.survived = keys.survived.flatMap((held) =>
    held.store === store ? partsOutside(held, deleted) : [held],
  );
}
