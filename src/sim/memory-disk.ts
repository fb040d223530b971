// A disk in memory: the durable image, apart from the node's memory. Node and fast forward use it in place of
// IndexedDB; `node/booted` carries the digest of the image that was read, so the hosts test proves that they agree.

import { u64Bytes } from '../base/bytes.ts';
import { digestOf } from '../base/hash.ts';
import { clonePlain, type Plain } from '../base/plain.ts';
import {
  DISK_STORES,
  type DiskImage,
  type DiskKey,
  type DiskOp,
  type DiskStore,
} from '../tikv/node/node.ts';
import type { DiskBackend } from './host.ts';

type Row = readonly [DiskKey, Plain];

/** A text that orders keys of one object store as IndexedDB does. */
export function orderOf(key: DiskKey): string {
  if (typeof key === 'string') return key;
  return typeof key === 'number' ? u64Bytes(key) : u64Bytes(key[0]) + u64Bytes(key[1]);
}

/** One object store. It is written all the time and read at a boot, so it is sorted only then. */
class Table {
  readonly #rows = new Map<string | number, Plain>();
  /** Rows whose key is a pair, by its first half: a Region's log. */
  readonly #groups = new Map<number, Map<number, Plain>>();

  put(key: DiskKey, value: Plain): void {
    if (typeof key !== 'object') return void this.#rows.set(key, value);
    const group = this.#groups.get(key[0]);
    if (group === undefined) this.#groups.set(key[0], new Map([[key[1], value]]));
    else group.set(key[1], value);
  }

  delete(key: DiskKey): void {
    if (typeof key === 'object') this.#groups.get(key[0])?.delete(key[1]);
    else this.#rows.delete(key);
  }

  deleteRange(from: DiskKey, to: DiskKey | null): void {
    if (typeof from === 'object' && typeof to === 'object' && from[0] === to?.[0]) {
      const group = this.#groups.get(from[0]);
      if (group === undefined) return;
      for (const n of group.keys()) if (n >= from[1] && n < to[1]) group.delete(n);
      return;
    }
    const [low, high] = [orderOf(from), to === null ? null : orderOf(to)];
    for (const { order, row } of this.#unsorted())
      if (order >= low && (high === null || order < high)) this.delete(row[0]);
  }

  #unsorted(): { readonly order: string; readonly row: Row }[] {
    const rows: Row[] = [...this.#rows];
    for (const [first, group] of this.#groups)
      for (const [second, value] of group) rows.push([[first, second], value]);
    return rows.map((row) => ({ order: orderOf(row[0]), row }));
  }

  sorted(): Row[] {
    return this.#unsorted()
      .toSorted((a, b) => (a.order < b.order ? -1 : 1))
      .map(({ row }) => row);
  }
}

export class MemoryDisk implements DiskBackend {
  readonly #stores = new Map(DISK_STORES.map((store) => [store, new Table()]));

  constructor(image: DiskImage = {}) {
    for (const [store, table] of this.#stores)
      for (const [key, value] of image[store] ?? []) table.put(key, clonePlain(value));
  }

  load(): DiskImage {
    const image: Partial<Record<DiskStore, Row[]>> = {};
    for (const [store, table] of this.#stores) {
      const rows = table.sorted();
      if (rows.length > 0) image[store] = clonePlain(rows);
    }
    return image;
  }

  /** Values are kept as they are: a node never changes what it has handed out. (rule 18) */
  commit(ops: readonly DiskOp[]): void {
    for (const op of ops) {
      const table = this.#stores.get(op.store) as Table;
      if (op.type === 'put') table.put(op.key, op.value);
      else if (op.type === 'delete') table.delete(op.key);
      else table.deleteRange(op.from, op.to);
    }
  }
}

/** The fingerprint of what a disk holds. */
export function imageDigest(image: DiskImage): string {
  return digestOf(image);
}
