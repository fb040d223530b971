// Defines a cluster's initial configuration and its size limits.

import type { Bytes, BytesRange } from '../base/bytes.ts';
import type { SettingChanges } from '../tikv/config.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { Geography } from './geography.ts';

/** The maximum initial number of stores. More may join later. */
export const STORES_AT_START = 7;
/** The maximum number of stores at any one time, and the highest store number. */
export const STORES_AT_ONCE = 9;
export const STORE_NUMBER_MAX = 99;
export const CLIENTS_MAX = 4;
export const ALL_CLIENTS: readonly string[] = Array.from(
  { length: CLIENTS_MAX },
  (_, index) => `c${index + 1}`,
);

/** Adds the `pd.members` setting for `pds` PD members, unless that is the default of one. */
export const withPds = <Settings extends SettingChanges>(
  settings: Settings,
  pds: number | undefined,
): Settings => (pds === undefined || pds === 1 ? settings : { ...settings, 'pd.members': pds });

/**
 * The replica count when zones are used. With a replica on every store, PD would have no placement choice, and one zone
 * could hold half of the replicas.
 */
export const ZONED_REPLICAS = 3;

export const withZones = (settings: SettingChanges, zones: number): SettingChanges =>
  zones === 1
    ? settings
    : { ...settings, 'network.zones': zones, 'replication.max-replicas': ZONED_REPLICAS };

export interface ClusterConfig {
  /** The initial number of stores, from 1 to `STORES_AT_START`. */
  readonly stores: number;
  /** The number of clients, from 1 to `CLIENTS_MAX`. */
  readonly clients: number;
  readonly settings: SettingChanges;
  /** The stores that joined during the earlier run whose disks this cluster reuses, sorted by store number. */
  readonly joined?: readonly (readonly [NodeId, readonly StoreLabel[]])[];
  /** The zones inherited from an earlier run on the same disks. They override `network.zones`. */
  readonly geography?: Geography;
  /** The start time, 0 by default. A cluster that reuses disks starts where the last run ended, so clocks never go back. */
  readonly begins?: Micros;
  /** A range covering all keys that earlier runs passed to UnsafeDestroyRange. Replicas may legitimately differ there. */
  readonly destroyedKeys?: BytesRange;
  /** Rules broken on purpose from the start: mutations (`mut:M03`) or rules (`raft/vote-log`). */
  readonly broken?: readonly string[];
  /** Keys that hold account balances. An invariant check verifies that transactions never change their total. */
  readonly accounts?: readonly Bytes[];
  /**
   * Set in a playground (a cluster that real programs connect to). `client` represents those programs. `origin` is the
   * Unix time in ms at virtual time 0, and is used to shift their timestamps. `firstReserved` is the first of the
   * timestamps that PD issued at the end of the previous run on these disks, but that no store saw.
   */
  readonly program?: {
    readonly client: NodeId;
    readonly origin: number;
    readonly firstReserved?: number;
  };
}
