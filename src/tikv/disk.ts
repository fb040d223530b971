// Defines a node's disk contents and write requests as plain data, for both stores and PD. The simulator decides when a
// write is durable, and notifies the node.

import type { Bytes } from '../base/bytes.ts';
import type { Plain } from '../base/plain.ts';

/** TiKV has two engines, each with its own write queue. */
export type DiskQueue = 'raft' | 'kv';

/** The object stores of a node's disk, one per kind of key. (engine.md#a-store-on-disk) */
export const DISK_STORES = [
  'meta',
  'raft_log',
  'raft_state',
  'apply_state',
  'snap_raft_state',
  'region_state',
  'cf_default',
  'cf_lock',
  'cf_write',
] as const;
export type DiskStore = (typeof DISK_STORES)[number];

/** A key on disk: bytes in the column families, a name in `meta`, [Region id, index] in `raft_log`, and a Region id elsewhere. */
export type DiskKey = string | number | readonly [number, number];

export type DiskOp =
  | {
      readonly type: 'put';
      readonly store: DiskStore;
      readonly key: DiskKey;
      readonly value: Plain;
    }
  | { readonly type: 'delete'; readonly store: DiskStore; readonly key: DiskKey }
  /** Deletes `from` ≤ key < `to`. A null `to` means no upper bound. */
  | {
      readonly type: 'delete-range';
      readonly store: DiskStore;
      readonly from: DiskKey;
      readonly to: DiskKey | null;
    };

/**
 * `true` syncs the write. `false` does not, and nothing waits for it. `later` does not sync it either, but notifies the
 * node once it is durable.
 */
export type Sync = boolean | 'later';

/** An atomic write. `n` numbers the node's writes since boot, and identifies the write in the `persisted` input. */
export interface DiskWrite {
  readonly n: number;
  readonly queue: DiskQueue;
  /** An unsynced write becomes durable with the next synced write in its queue, or after half a second. */
  readonly sync: boolean;
  /** If true, the node gets a `persisted` input for this write. */
  readonly awaited: boolean;
  readonly ops: readonly DiskOp[];
}

/** A disk's contents: the entries of each object store, in key order. Empty object stores are omitted. */
export type DiskImage = Readonly<
  Partial<Record<DiskStore, readonly (readonly [DiskKey, Plain])[]>>
>;

/** Builds a put. The value is assumed to be plain data and is not copied, so it must not be changed afterward. */
export function putOp(store: DiskStore, key: DiskKey, value: object | Plain): DiskOp {
  return { type: 'put', store, key, value: value as Plain };
}

/**
 * Returns a column family's rows, for code that inspects a disk without booting from it. Damaged rows that are not byte
 * strings are skipped.
 */
export const bytesOn = (
  disk: DiskImage,
  store: 'cf_default' | 'cf_lock' | 'cf_write',
): (readonly [Bytes, Bytes])[] =>
  (disk[store] ?? []).filter(
    (row): row is readonly [Bytes, Bytes] =>
      typeof row[0] === 'string' && typeof row[1] === 'string',
  );
