// Defines how addresses, keys and sizes are written in PD's JSON, which differs between Loom's console and the HTTP API
// of a playground (a simulated cluster that serves real clients).

import type { Bytes } from '../../base/bytes.ts';
import { storeNode, type NodeId } from '../../tikv/ids.ts';
import type { StoreInfo } from '../../tikv/pd/message.ts';
import { CLUSTER_ID } from '../../tikv/raftstore/bootstrap.ts';

export interface PdNotation {
  readonly clusterId: number;
  readonly memberUrls: (member: NodeId) => { readonly peer: string; readonly client: string };
  /** A store's fields other than its id, labels and state name. */
  readonly storeFields: (store: StoreInfo) => object;
  /** Converts a Region's start or end key to the form that is printed. */
  readonly bound: (bound: Bytes) => Bytes;
  readonly diskSize: (bytes: number) => number | string;
  readonly regionSize: (bytes: number) => number;
  readonly flag: (isOn: boolean) => boolean | string;
}

/** The console's notation. Sizes are in bytes, because Loom's Regions are far smaller than PD's unit of 1 MiB. */
export const CONSOLE_NOTATION: PdNotation = {
  clusterId: CLUSTER_ID,
  memberUrls: (member) => ({ peer: `http://${member}:2380`, client: `http://${member}:2379` }),
  storeFields: ({ id }) => ({ address: storeNode(id) }),
  bound: (bound) => bound,
  diskSize: (bytes) => bytes,
  regionSize: (bytes) => bytes,
  flag: (isOn) => isOn,
};
