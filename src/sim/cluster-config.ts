// Defines a cluster's initial configuration and its size limits.

import type { Bytes, BytesRange } from '../base/bytes.ts';
import type { SettingChanges } from '../tikv/config.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { Geography } from './geography.ts';

/** The maximum number of stores at the start. More may join later. */
export const STORES_AT_START = 7;
/** The maximum number of stores at any one time, and the highest store number. */
export const STORES_AT_ONCE = 9;
export const STORE_NUMBER_MAX = 99;
export const CLIENTS_MAX = 4;
export const ALL_CLIENTS: readonly string[] = Array.from(
  { length: CLIENTS_MAX },
  (_, place) => `c${place + 1}`,
);

/** `pds 3` is short for the setting `pd.members`. One member is the default, which is never written out. */
export const withPds = <Settings extends SettingChanges>(
  settings: Settings,
  pds: number | undefined,
): Settings => (pds === undefined || pds === 1 ? settings : { ...settings, 'pd.members': pds });

/** With a replica on every store, PD would have nothing to spread, and one of three zones could hold half of them. */
export const ZONED_REPLICAS = 3;

export const withZones = (settings: SettingChanges, zones: number): SettingChanges =>
  zones === 1
    ? settings
    : { ...settings, 'network.zones': zones, 'replication.max-replicas': ZONED_REPLICAS };

export interface ClusterConfig {
  /** 1 to `STORES_AT_START`. */
  readonly stores: number;
  /** 1 to `CLIENTS_MAX`. */
  readonly clients: number;
  readonly settings: SettingChanges;
  /** The stores that joined during an earlier history whose disks this one reuses, sorted by number. */
  readonly joined?: readonly (readonly [NodeId, readonly StoreLabel[]])[];
  /** The zones inherited from an earlier history. They override `network.zones`. */
  readonly geography?: Geography;
  /** The start time, 0 by default. A continued history starts where the earlier one ended, so clocks never go back. */
  readonly begins?: Micros;
  /** Covers the ranges that earlier histories passed to UnsafeDestroyRange. The disks may differ there. */
  readonly destroyedKeys?: BytesRange;
  /** Rules broken on purpose from the start: mutations (`mut:M03`) or rules (`raft/vote-log`). */
  readonly broken?: readonly string[];
  /** Keys that hold account balances. An invariant check verifies that transactions never change their total. */
  readonly accounts?: readonly Bytes[];
  /**
   * In a playground, the client that represents all outside programs, and the Unix time in milliseconds of virtual time
   * 0, by which their timestamps are shifted. `firstReserved` is the first of the timestamps that PD issued at the end of
   * the previous segment and that no store saw.
   */
  readonly program?: {
    readonly client: NodeId;
    readonly origin: number;
    readonly firstReserved?: number;
  };
}
