// An in-memory disk that holds the durable image separately from the node's state. It replaces IndexedDB in Node.js and
// in replays. `node/booted` includes a digest of the image that was read, so matching journals prove that this disk and
// IndexedDB held the same data. (determinism.md#memory-disks)

import { u64Bytes } from '../base/bytes.ts';
import { digestOf } from '../base/hash.ts';
import { deleteKey, deleteKeyRange, setKey } from '../base/key-ranges.ts';
import { newList } from '../base/lists.ts';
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

/** Returns a string that sorts an object store's keys as IndexedDB does. */
export function sortKeyOf(key: DiskKey): string {
  if (typeof key === 'string') return key;
  return typeof key === 'number' ? u64Bytes(key) : u64Bytes(key[0]) + u64Bytes(key[1]);
}

/** A Region's log, by index. It grows at the end and can be truncated at either end. */
class Log {
  #first = 0;
  #values = newList<Plain | undefined>();
  /** Rows that are not contiguous with the others. */
  readonly #strays = new Map<number, Plain>();

  put(index: number, value: Plain): void {
    if (this.#values.length === 0) this.#first = index;
    const offset = index - this.#first;
    if (offset < 0 || offset > this.#values.length) return void this.#strays.set(index, value);
    if (this.#strays.size > 0) this.#strays.delete(index);
    this.#values[offset] = value;
  }

  deleteRange(from: number, to: number): void {
    for (const index of this.#strays.keys())
      if (index >= from && index < to) this.#strays.delete(index);
    const end = Math.max(0, to - this.#first);
    if (from > this.#first) return void this.#values.fill(undefined, from - this.#first, end);
    this.#values = this.#values.slice(end);
    this.#first += end;
  }

  *rows(): Generator<readonly [number, Plain]> {
    yield* this.#strays;
    for (const [offset, value] of this.#values.entries())
      if (value !== undefined) yield [this.#first + offset, value];
  }
}

/** The equivalent of one IndexedDB object store. It is sorted only when read at boot, because writes are far more frequent. */
class Table {
  readonly #named = new Map<string, Plain>();
  readonly #numbered = new Map<number, Plain>();
  /** Rows whose key is a pair, grouped by the pair's first element. Each group is a Region's log. */
  readonly #groups = new Map<number, Log>();

  put(key: DiskKey, value: Plain): void {
    if (typeof key === 'string') return setKey(this.#named, key, value);
    if (typeof key === 'number') return void this.#numbered.set(key, value);
    let group = this.#groups.get(key[0]);
    if (group === undefined) this.#groups.set(key[0], (group = new Log()));
    group.put(key[1], value);
  }

  delete(key: DiskKey): void {
    if (typeof key === 'object') this.#groups.get(key[0])?.deleteRange(key[1], key[1] + 1);
    else if (typeof key === 'string') deleteKey(this.#named, key);
    else this.#numbered.delete(key);
  }

  deleteRange(from: DiskKey, to: DiskKey | null): void {
    if (typeof from === 'object' && typeof to === 'object' && from[0] === to?.[0])
      return this.#groups.get(from[0])?.deleteRange(from[1], to[1]);
    const low = sortKeyOf(from);
    const high = to === null ? null : sortKeyOf(to);
    deleteKeyRange(this.#named, low, high);
    for (const { order, row } of this.#unnamed())
      if (order >= low && (high === null || order < high)) this.delete(row[0]);
  }

  #unnamed(): { readonly order: string; readonly row: Row }[] {
    const rows: Row[] = [...this.#numbered];
    for (const [first, group] of this.#groups)
      for (const [second, value] of group.rows()) rows.push([[first, second], value]);
    return rows.map((row) => ({ order: sortKeyOf(row[0]), row }));
  }

  sorted(): Row[] {
    const named: Row[] = [...this.#named].toSorted((a, b) => (a[0] < b[0] ? -1 : 1));
    return this.#unnamed()
      .toSorted((a, b) => (a.order < b.order ? -1 : 1))
      .map(({ row }) => row)
      .concat(named);
  }
}

/** Copies a row so that the caller cannot mutate the disk. Rows that hold a string are immutable and are not copied. */
const copyRow = (row: Row): Row => (typeof row[1] === 'string' ? row : clonePlain(row));

export class MemoryDisk implements DiskBackend {
  /** Tables are created on first write, because most nodes use only a few of them. */
  readonly #tables = new Map<DiskStore, Table>();

  constructor(image: DiskImage = {}) {
    for (const store of Object.keys(image) as DiskStore[])
      for (const [key, value] of image[store] ?? []) this.#table(store).put(key, value);
  }

  load(): DiskImage {
    const image: Partial<Record<DiskStore, Row[]>> = {};
    for (const store of DISK_STORES) {
      const rows = this.#tables.get(store)?.sorted() ?? [];
      if (rows.length > 0) image[store] = rows.map(copyRow);
    }
    return image;
  }

  #table(store: DiskStore): Table {
    let table = this.#tables.get(store);
    if (table === undefined) this.#tables.set(store, (table = new Table()));
    return table;
  }

  /** Values are stored without copying, because a node never mutates its outputs. (determinism.md#immutable-outputs) */
  commit(ops: readonly DiskOp[]): void {
    for (let i = 0; i < ops.length; i++) {
      const op = ops[i]!;
      const table = this.#table(op.store);
      if (op.type === 'put') table.put(op.key, op.value);
      else if (op.type === 'delete') table.delete(op.key);
      else table.deleteRange(op.from, op.to);
    }
  }
}

export function imageDigest(image: DiskImage): string {
  return digestOf(image);
}
