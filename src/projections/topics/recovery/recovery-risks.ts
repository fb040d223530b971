// Loom predicts which data an unsafe recovery will save. This file finds what could still make that prediction wrong,
// such as a message that reaches a surviving store before PD's announcement of the recovery does.

import { microsOf } from '../../../tikv/config.ts';
import { PD_NODE, storeNode, type NodeId, type RegionId, type StoreId } from '../../../tikv/ids.ts';
import { keepLastCopy } from '../../../tikv/pd/recovery-rules.ts';
import { removalLease } from '../../../tikv/raftstore/recovery-rules.ts';
import { canElect } from '../../../tikv/raftstore/recovery.ts';
import { peerById, regionsOverlap, type Region } from '../../../tikv/raftstore/region.ts';
import { removalLeaseOf } from '../../../tikv/raftstore/removal-lease.ts';
import { isOn } from '../../../tikv/rules/decide.ts';
import type { Replica } from '../../state/raft.ts';
import { isRecovering } from '../../state/recovery.ts';
import type { World } from '../../state/world.ts';
import { startsFromDisk, type RecoveredRange } from './recovery-survivors.ts';

/** Returns the store that could still delete the last copy of the keys in `range`, or null if there is no such risk. */
export function storeAtRisk(
  world: World,
  range: RecoveredRange,
  failed: readonly StoreId[],
): NodeId | null {
  const { store, holder = store } = range;
  // If `holder` differs from `store`, it has the only copy of these keys and has yet to apply a split. A surviving
  // leader may send it a snapshot from after the split, which lacks the keys. That can happen even during the recovery.
  return holder !== store || isAtRisk(world, range, failed) ? holder : null;
}

function isAtRisk(
  world: World,
  { store, region }: RecoveredRange,
  failed: readonly StoreId[],
): boolean {
  const replica = store === null ? undefined : world.replicas[store]?.[region.id];
  if (replica === undefined || isAcknowledged(world, failed)) return false;
  const newest = world.regions[region.id]?.region;
  const isRemoved = newest === undefined || peerById(newest, replica.peer) === undefined;
  const late = lateKinds(world, replica, failed);
  const isInstalling = replica.installing !== null;
  // A replica that is still a member is not deleted. But if it installs a snapshot taken after a split, it loses the
  // keys that went to the other Region.
  if (!isRemoved)
    return (
      newest.epoch.version !== region.epoch.version && (isInstalling || late.includes('snapshot'))
    );
  const isBusy = isInstalling || replica.commit > replica.applied;
  return (
    isBusy || late.length > 0 || !hasLeaseEnded(world, replica, replica.described ?? region, failed)
  );
}

/**
 * Whether a surviving store may end up with newer data for these keys than its log shows. Entries or a snapshot may be
 * on their way from a failed store, the survivor may be installing a snapshot, or it may restart having applied more
 * entries than its log on disk has.
 */
export function isCatchingUp(world: World, range: Region, failed: readonly StoreId[]): boolean {
  const gone = new Set(failed.map(storeNode));
  const survivesWithKeys = (store: NodeId, id: RegionId | null): boolean => {
    const region = id === null ? undefined : world.regions[id]?.region;
    return !gone.has(store) && region !== undefined && regionsOverlap(region, range);
  };
  const isArriving = world.flights
    .filter(({ kind, from }) => gone.has(from) && (kind === 'append' || kind === 'snapshot'))
    .some(
      ({ to, region, heldAt, doomed }) =>
        heldAt === null && doomed === null && survivesWithKeys(to, region),
    );
  const isLoading = Object.values(world.replicas)
    .flatMap((byRegion) => Object.values(byRegion))
    .filter(({ store, region }) => survivesWithKeys(store, region))
    .some(
      (replica) =>
        replica.installing !== null ||
        (startsFromDisk(world, replica) && replica.applied > replica.disk.lastIndex),
    );
  return (isArriving || isLoading) && !isAcknowledged(world, failed);
}

/**
 * Checks whether every surviving store has sent PD its report for this recovery. From then on, the stores ignore messages
 * from the failed stores, and any message saying that one of their replicas was removed.
 */
function isAcknowledged({ recovery }: World, failed: readonly StoreId[]): boolean {
  const { run } = recovery;
  if (run === null || !isRecovering(recovery) || run.stages[1]?.error !== null) return false;
  return failed.every((id) => run.failed.includes(id));
}

/** Returns the kinds of messages that are still in flight from the failed stores to this replica. */
function lateKinds(world: World, { store, region }: Replica, failed: readonly StoreId[]): string[] {
  const senders = new Set(failed.map(storeNode));
  return [...world.flights, ...(world.nodes[store]?.waiting ?? [])]
    .filter((flight) => flight.to === store && flight.region === region && senders.has(flight.from))
    .filter(({ message }) => message.type !== 'raft' || message.isTombstone !== true)
    .map(({ kind }) => kind);
}

/**
 * Whether the store's removal lease for these keys has ended. The lease is PD's permission to delete a replica. It has
 * ended once PD has stopped renewing it and the last renewal has expired.
 */
function hasLeaseEnded(
  world: World,
  { store }: Replica,
  range: Region,
  failed: readonly StoreId[],
): boolean {
  const { pd, nodes, settings, broken, at } = world;
  const pdLeader = nodes[pd.group.last ?? PD_NODE];
  if (pdLeader === undefined || !isOn(removalLease, broken) || !isOn(keepLastCopy, broken))
    return false;
  const disconnect = microsOf(settings['pd.max-store-disconnect']);
  // A newly started PD shows every store as Disconnected, so trust that state only after one full lease period.
  const hasWaited = at - Math.max(pdLeader.bootedAt, pd.group.since) >= removalLeaseOf(settings);
  const isGivenUp = (id: StoreId): boolean => {
    const state = pd.stores[id]?.state;
    const isLongDead = at - (nodes[storeNode(id)]?.since ?? 0) >= disconnect;
    return state !== 'Up' && (isLongDead || (hasWaited && state !== 'Offline'));
  };
  const silent = failed.filter(isGivenUp);
  const routes = Object.values(pd.regions).filter(({ region }) => regionsOverlap(region, range));
  const isSteady = [pdLeader, nodes[store]].every(
    (node) => node?.clock.ppm === 0 && node.clock.offset === 0,
  );
  return (
    isSteady && (routes.length === 0 || routes.some(({ region }) => !canElect(region, silent)))
  );
}
