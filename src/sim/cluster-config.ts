// What a cluster begins with, and how large it can grow.

import type { Bytes, BytesRange } from '../base/bytes.ts';
import type { SettingChanges } from '../tikv/config.ts';
import type { Micros, NodeId } from '../tikv/ids.ts';
import type { StoreLabel } from '../tikv/pd/message.ts';
import type { Geography } from './geography.ts';

/** The most stores that a cluster begins with; others may join later. */
export const STORES_AT_START = 7;
/** The most stores that a cluster has at a time, and the largest number that a store can have. */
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
  /** Stores that had joined an earlier history, from whose disks this one begins; by number. */
  readonly joined?: readonly (readonly [NodeId, readonly StoreLabel[]])[];
  /** The zones that an earlier history left. They take the place of `network.zones`. */
  readonly geography?: Geography;
  /** When it starts, if an earlier history ended there: clocks never go back. Else at 0. */
  readonly begins?: Micros;
  /** Covers the ranges that earlier histories gave to UnsafeDestroyRange. The disks may differ there. */
  readonly destroyedKeys?: BytesRange;
  /** Rules broken on purpose from the start: mutations (`mut:M03`) or rules (`raft/vote-log`). */
  readonly broken?: readonly string[];
  /** Keys whose values are amounts: a judge watches that transactions never change their total. */
  readonly accounts?: readonly Bytes[];
  /**
   * In a playground: the client that stands for all outside programs, and the Unix time in milliseconds at which virtual
   * time was 0. Programs see every timestamp later by that much. `firstReserved` begins the timestamps that PD issued at the
   * end of the previous segment, and that no store saw there.
   */
  readonly program?: {
    readonly client: NodeId;
    readonly origin: number;
    readonly firstReserved?: number;
  };
}
