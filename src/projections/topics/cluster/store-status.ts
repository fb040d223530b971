// Classifies the status of a store. Views word it differently, but all of them derive it here.

import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { StableWorld } from '../../state/world.ts';
import { storesOf } from './selectors.ts';
import { canTalk } from './reach.ts';

/** A store's status. If several of these apply, the first one wins. */
export type StoreStatus =
  /** The store is down, and its disk is gone. */
  | { readonly kind: 'destroyed'; readonly since: Micros }
  /** The store is down. `panic` is the message of the bug that stopped it, or null after a power loss. */
  | { readonly kind: 'down'; readonly since: Micros; readonly panic: string | null }
  | { readonly kind: 'paused'; readonly since: Micros }
  /** The store is running, but its disk accepts no new entries. */
  | { readonly kind: 'disk-trouble'; readonly fault: 'stuck' | 'full' }
  /** The store is running, but cannot exchange messages with any other store. */
  | { readonly kind: 'cut-off' }
  /** PD is moving the store's replicas away. */
  | { readonly kind: 'retiring' }
  /** PD has removed the store from the cluster, but it is still running. */
  | { readonly kind: 'retired' }
  | { readonly kind: 'running' };

export const storeStatus = (world: StableWorld, store: NodeId): StoreStatus =>
  failureOf(world, store) ?? statusInCluster(world, store);

/** Returns the store's status in the network and in PD, ignoring any failure of the store itself. */
export function statusInCluster(world: StableWorld, store: NodeId): StoreStatus {
  const others = storesOf(world).filter((other) => other !== store);
  if (others.length > 0 && !others.some((other) => canTalk(world, store, other)))
    return { kind: 'cut-off' };
  const state = Object.values(world.pd.stores).find(({ node }) => node === store)?.state;
  if (state === 'Offline') return { kind: 'retiring' };
  return { kind: state === 'Tombstone' ? 'retired' : 'running' };
}

/** Checks whether a store can count toward a majority: it is running, and its disk accepts new entries. */
export const canServe = (world: StableWorld, store: NodeId): boolean =>
  failureOf(world, store) === null;

/** Returns the failure of the store itself, ignoring the network and PD. */
function failureOf(world: StableWorld, store: NodeId): StoreStatus | null {
  const node = world.nodes[store];
  if (node === undefined) return { kind: 'down', since: 0, panic: null };
  const { status, since, panic, diskFault } = node;
  if (status === 'down') return { kind: status, since, panic };
  if (status !== 'up') return { kind: status, since };
  const fault = diskFault.type;
  return fault === 'stuck' || fault === 'full' ? { kind: 'disk-trouble', fault } : null;
}
