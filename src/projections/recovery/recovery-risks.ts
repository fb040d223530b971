// Whether a replica that a forecast counts on could still be deleted before its store hears of the recovery. No message
// from PD can prevent that for certain, because it may be the last one to arrive.

import { microsOf } from '../../tikv/config.ts';
import { PD_NODE, storeNode, type StoreId } from '../../tikv/ids.ts';
import {
  keepsLastCopy,
  leasesRemovals,
  removalLease,
} from '../../tikv/raftstore/recovery-rules.ts';
import { canElect } from '../../tikv/raftstore/recovery.ts';
import { peerById, regionsOverlap, type Region } from '../../tikv/raftstore/region.ts';
import type { Replica } from '../state/raft.ts';
import { isRecovering } from '../state/recovery.ts';
import type { World } from '../state/world.ts';
import type { Rescue } from './recovery-survivors.ts';

export function isAtRisk(
  world: World,
  { store, region }: Rescue,
  failed: readonly StoreId[],
): boolean {
  const replica = store === null ? undefined : world.replicas[store]?.[region.id];
  if (replica === undefined || isAcknowledged(world, failed)) return false;
  const newest = world.regions[region.id]?.region;
  const isRemoved = newest === undefined || peerById(newest, replica.peer) === undefined;
  const late = lateKinds(world, replica, failed);
  const isInstalling = replica.installing !== null;
  // A member keeps its replica, but a snapshot from after a split takes away the keys of the other half.
  if (!isRemoved)
    return (
      newest.epoch.version !== region.epoch.version && (isInstalling || late.includes('snapshot'))
    );
  const isBusy = isInstalling || replica.commit > replica.applied;
  return isBusy || late.length > 0 || !hasLeaseEnded(world, replica, region, failed);
}

/** Every survivor has reported to PD, and from then on ignores the failed stores and all news of removals. */
function isAcknowledged({ recovery }: World, failed: readonly StoreId[]): boolean {
  const { run } = recovery;
  if (run === null || !isRecovering(recovery) || run.stages[1]?.error !== null) return false;
  return failed.every((id) => run.failed.includes(id));
}

/** The kinds of the messages that the failed stores sent to this replica, and that have yet to arrive. */
function lateKinds(world: World, { store, region }: Replica, failed: readonly StoreId[]): string[] {
  const senders = new Set(failed.map(storeNode));
  return [...world.flights, ...(world.nodes[store]?.waiting ?? [])]
    .filter((flight) => flight.to === store && flight.region === region && senders.has(flight.from))
    .filter(({ message }) => message.type !== 'raft' || message.isTombstone !== true)
    .map(({ kind }) => kind);
}

/** Whether PD has stopped vouching for these keys, and what it told the store before has run out. */
function hasLeaseEnded(
  world: World,
  { store }: Replica,
  keys: Region,
  failed: readonly StoreId[],
): boolean {
  const { pd, nodes, settings, broken, at } = world;
  const leader = nodes[pd.group.last ?? PD_NODE];
  if (leader === undefined || !leasesRemovals(broken) || !keepsLastCopy(broken)) return false;
  const disconnect = microsOf(settings['pd.max-store-disconnect']);
  // A PD that has just started shows every store as Disconnected, without having waited.
  const hasWaited = at - Math.max(leader.bootedAt, pd.group.since) >= removalLease(settings);
  const isGivenUp = (id: StoreId): boolean => {
    const state = pd.stores[id]?.state;
    const isLongDead = at - (nodes[storeNode(id)]?.since ?? 0) >= disconnect;
    return state !== 'Up' && (isLongDead || (hasWaited && state !== 'Offline'));
  };
  const silent = failed.filter(isGivenUp);
  const routes = Object.values(pd.regions).filter(({ region }) => regionsOverlap(region, keys));
  const isSteady = [leader, nodes[store]].every(
    (node) => node?.clock.ppm === 0 && node.clock.offset === 0,
  );
  return (
    isSteady && (routes.length === 0 || routes.some(({ region }) => !canElect(region, silent)))
  );
}
