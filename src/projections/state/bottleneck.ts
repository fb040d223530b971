// What limits the loads, as data, and what the narrator keeps of it from one second to the next.

import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';

/** A store whose processor is busy for this share of the time is at its limit. */
export const FULL = 0.9;

export type Limit = Readonly<
  /** No load runs, too little time has passed since the last change, or nothing limits the loads. */
  | { type: 'stopped' | 'measuring' | 'keeps-up' }
  /** Requests wait for these Regions, which have no working leader that the client reaches, or at these silent stores. */
  | { type: 'outage'; regions: readonly RegionId[]; silent: readonly NodeId[] }
  /** PD is moving replicas or leaders of busy Regions, or has only just finished. */
  | { type: 'moving' }
  /** Nearly all requests go to one Region. Its leader is full, or with `latch` takes the writes to one key in turn. */
  | { type: 'one-leader' | 'last-region' | 'one-key' | 'latch'; store: NodeId; region: RegionId }
  /** Nearly all requests go to one Region, whose followers answer reads too. */
  | { type: 'replicas-full'; region: RegionId }
  /** All working stores are full or nearly so. With `copying`, each of them also has every write. */
  | { type: 'copying' | 'all-full' }
  /** The busiest store is full, and the least busy one has room. */
  | { type: 'uneven'; most: StoreShare; least: StoreShare }
  /** The counts show no cause. Slow links and disks hold a load back without filling a processor. */
  | { type: 'unexplained' }
>;

/** How many of the busy Regions a store leads, and of how many it has a replica. */
export interface StoreShare {
  readonly store: NodeId;
  readonly leads: number;
  readonly holds: number;
}

/** The rates are per second, over the `seconds` whole seconds before `at`. */
export interface Reading {
  readonly at: Micros;
  readonly seconds: number;
  readonly wanted: number;
  readonly done: number;
  readonly failed: number;
  /** Requests that got `ServerIsBusy`. */
  readonly refused: number;
  readonly median: Micros | null;
  /** The Regions that answered requests. */
  readonly regions: readonly RegionId[];
  /** The stores that work, those of them that are at their limit, and those with no replica of a busy Region. */
  readonly stores: readonly NodeId[];
  readonly full: readonly NodeId[];
  readonly idle: readonly NodeId[];
}

export interface Bottleneck extends Reading {
  readonly limit: Limit;
}

/** It is replaced, never changed in place. */
export interface LoadVerdict {
  /** The diagnosis on the screen. It stays while newer ones say much the same. */
  readonly held: Bottleneck;
  /** For this many seconds in a row, they have said something else. */
  readonly doubts: number;
  /** When the diagnosis was last an outage. */
  readonly outageAt: Micros;
  /** The last conclusive diagnosis, and the last one at the same rate before the visitor's last change. */
  readonly last: Bottleneck | null;
  readonly before: Bottleneck | null;
}
