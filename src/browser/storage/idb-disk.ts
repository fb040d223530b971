// Stores a node's disk in IndexedDB, as one database with an object store per kind of key, so that it can be browsed in
// the developer tools. Each window (a slice of virtual time) is one transaction, which holds that window's writes and
// records its bounds (determinism.md#disk-commits, #power-cuts). Column family keys are stored as binary, which
// IndexedDB orders bytewise. Other keys and all values are stored as readable plain data. sim/memory-disk.ts is the
// in-memory equivalent.
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import { unwrap, type IDBPDatabase } from 'idb';
import { assert, must } from '../../base/assert.ts';
import { isPlain, type Plain } from '../../base/plain.ts';
import type { DiskBackend } from '../../sim/host.ts';
import type { InputKey } from '../../sim/input-key.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import type { NodeId } from '../../tikv/ids.ts';
import {
  DISK_STORES,
  type DiskImage,
  type DiskKey,
  type DiskOp,
  type DiskStore,
} from '../../tikv/node/node.ts';
import { commitEarly } from '../protocol/database-requests.ts';
import { DamagedData, isClosed, openWithFormat } from '../protocol/open-database.ts';

/** The last window (range of inputs) committed to this disk. `era` identifies the node incarnation that ran it. */
export interface StoredWindow {
  readonly from: InputKey;
  readonly to: InputKey;
  readonly era: number;
}

/** Counts a node's restarts in the recording, so that commits from an earlier incarnation can be recognized and ignored. */
export const diskEpochOf = (node: NodeId, commands: readonly TimedCommand[]): number =>
  commands.filter(
    ({ command }) =>
      command.type === 'power-cut' || (command.type === 'restart' && command.node === node),
  ).length;

export type DiskWrites = readonly (readonly [disk: string, ops: readonly DiskOp[]])[];

type StoredKey = Uint8Array<ArrayBuffer> | string | number | [number, number];

const LOOM = 'loom';
const WINDOW = 'window';

/** Returns the database name of a node's disk. `life` increases when the disk is destroyed, so names are never reused. */
export const diskName = (cluster: string, generation: number, node: NodeId, life = 1): string =>
  `loom/${cluster}/${life === 1 ? generation : `${generation}.${life}`}/${node}`;

export class IdbDisk implements DiskBackend {
  readonly name: string;
  /** Set if the browser closed the database and dropped a write. The writer reports this, so the cluster is saved again. */
  isLost = false;
  #isInUse = true;
  readonly #database: IDBPDatabase;
  readonly #era: number;

  private constructor(database: IDBPDatabase, era: number) {
    this.name = database.name;
    this.#database = database;
    this.#era = era;
  }

  /** Opens the disk for the given epoch, creating it if needed. Throws DamagedData if this version of Loom cannot read it. */
  static async open(name: string, era = 0): Promise<IdbDisk> {
    return new IdbDisk(must(await openWithFormat(name, DISK_STORES), name), era);
  }

  /** Opens an existing disk, or returns null if there is none. Throws DamagedData as `open` does. */
  static async openExisting(name: string, era = 0): Promise<IdbDisk | null> {
    const database = await openWithFormat(name, DISK_STORES, false);
    return database === null ? null : new IdbDisk(database, era);
  }

  /** Reads a consistent snapshot of all rows, in key order. Throws DamagedData if a row is not in Loom's format. */
  async load(): Promise<DiskImage> {
    const transaction = this.#database.transaction(DISK_STORES, 'readonly');
    const image: Partial<Record<DiskStore, (readonly [DiskKey, Plain])[]>> = {};
    await Promise.all(
      DISK_STORES.map(async (store) => {
        const rows = transaction.objectStore(store);
        const [keys, values] = await this.#read(store, () =>
          Promise.all([rows.getAllKeys(), rows.getAll()]),
        );
        if (keys.length === 0) return;
        image[store] = keys.map((key, i) => this.#row(store, key, values[i]));
      }),
    );
    return image;
  }

  /** Returns the input range of the last commit, or null if there was none. Throws DamagedData if it is unreadable. */
  async window(): Promise<StoredWindow | null> {
    const stored = await this.#read(LOOM, () => this.#database.get(LOOM, WINDOW));
    if (stored === undefined) return null;
    const { from, to, era } = (stored ?? {}) as Partial<StoredWindow>;
    if (isInputKey(from) && isInputKey(to) && isInteger(era)) return { from, to, era };
    throw new DamagedData(`${this.name}, loom`, 'The last window cannot be read.');
  }

  /** Commits the writes and their input range in one transaction. If the browser rejects it, nothing is written. */
  commit(
    ops: readonly DiskOp[],
    window: { readonly from: InputKey; readonly to: InputKey },
  ): Promise<void> {
    return this.#write(ops, { from: window.from, to: window.to, era: this.#era });
  }

  /** Like `commit`, but records no input range, because the shared log tracks the disk's progress (disk-log.ts). */
  write(ops: readonly DiskOp[]): Promise<void> {
    return this.#write(ops, null);
  }

  async #write(ops: readonly DiskOp[], window: StoredWindow | null): Promise<void> {
    try {
      await this.#transact(ops, window);
    } catch (error) {
      this.isLost = this.#isInUse && (await isClosed(this.#database));
      if (!this.isLost) throw error;
    }
  }

  async #transact(ops: readonly DiskOp[], window: StoredWindow | null): Promise<void> {
    const touched = new Set<string>(ops.map((op) => op.store)).add(LOOM);
    const transaction = this.#database.transaction([...touched], 'readwrite', {
      durability: 'relaxed',
    });
    const done = transaction.done;
    try {
      const raw = unwrap(transaction);
      for (const op of ops) apply(raw.objectStore(op.store), op);
      if (window !== null) raw.objectStore(LOOM).put(window, WINDOW);
      commitEarly(transaction);
    } catch (error) {
      done.catch(() => undefined);
      transaction.abort();
      throw error;
    }
    await done;
  }

  /** Replaces the disk's contents with this image, in one transaction. */
  async fill(image: DiskImage): Promise<void> {
    const transaction = this.#database.transaction([...DISK_STORES, LOOM], 'readwrite');
    for (const store of DISK_STORES) {
      const rows = unwrap(transaction.objectStore(store));
      rows.clear();
      for (const [key, value] of image[store] ?? []) rows.put(value, storedKey(store, key));
    }
    unwrap(transaction.objectStore(LOOM)).delete(WINDOW);
    await transaction.done;
  }

  /** Applies the writes that switch the disk to another history, and clears the old history's last-commit marker. */
  async change(ops: readonly DiskOp[]): Promise<void> {
    await this.#transact(ops, null);
    await this.#database.delete(LOOM, WINDOW);
  }

  close(): void {
    this.#isInUse = false;
    this.#database.close();
  }

  /** Reports any failed read as damage, because there is no other possible cause. */
  async #read<T>(store: string, read: () => Promise<T>): Promise<T> {
    try {
      return await read();
    } catch (error) {
      throw new DamagedData(`${this.name}, ${store}`, `It cannot be read back (${String(error)}).`);
    }
  }

  #row(store: DiskStore, stored: IDBValidKey, value: unknown): readonly [DiskKey, Plain] {
    const key = diskKey(store, stored);
    if (key === null)
      throw new DamagedData(`${this.name}, ${store}`, `A key does not have Loom’s format.`);
    if (!isPlain(value))
      throw new DamagedData(
        `${this.name}, ${store}, ${JSON.stringify(key)}`,
        `A value does not have Loom’s format.`,
      );
    return [key, value];
  }
}

/** Replaces a disk's contents with this image, and clears its last-commit marker. */
export async function fillDisk(name: string, image: DiskImage): Promise<void> {
  const disk = await IdbDisk.open(name);
  await disk.fill(image).finally(() => disk.close());
}

export async function changeDisk(name: string, ops: readonly DiskOp[]): Promise<void> {
  const disk = await IdbDisk.open(name);
  await disk.change(ops).finally(() => disk.close());
}

function apply(rows: IDBObjectStore, op: DiskOp): void {
  if (op.type === 'put') rows.put(op.value, storedKey(op.store, op.key));
  else if (op.type === 'delete') rows.delete(storedKey(op.store, op.key));
  else {
    const range = rangeOf(op.store, op.from, op.to);
    if (range === null) rows.clear();
    else if (range !== 'empty') rows.delete(range);
  }
}

/**
 * Converts `from` ≤ key < `to` to an IndexedDB range, or null for all keys. The empty string needs special handling,
 * because it sorts before every key but has no binary form.
 */
function rangeOf(
  store: DiskStore,
  from: DiskKey,
  to: DiskKey | null,
): IDBKeyRange | 'empty' | null {
  const low = from === '' ? null : storedKey(store, from);
  if (to === null) return low === null ? null : IDBKeyRange.lowerBound(low);
  if (to === '') return 'empty';
  const high = storedKey(store, to);
  if (low === null) return IDBKeyRange.upperBound(high, true);
  return indexedDB.cmp(low, high) < 0 ? IDBKeyRange.bound(low, high, false, true) : 'empty';
}

const isColumnFamily = (store: DiskStore) => store.startsWith('cf_');

function storedKey(store: DiskStore, key: DiskKey): StoredKey {
  if (typeof key === 'number') return key;
  if (typeof key !== 'string') return [key[0], key[1]];
  assert(key !== '', `${store}: a key is never empty`);
  if (!isColumnFamily(store)) return key;
  const bytes = new Uint8Array(key.length);
  for (let i = 0; i < key.length; i++) bytes[i] = key.charCodeAt(i);
  return bytes;
}

/** Converts a stored key back to the engine's format. Returns null if the key is malformed. */
function diskKey(store: DiskStore, stored: IDBValidKey): DiskKey | null {
  if (isColumnFamily(store)) {
    if (!(stored instanceof ArrayBuffer) || stored.byteLength === 0) return null;
    let bytes = '';
    for (const unit of new Uint8Array(stored)) bytes += String.fromCharCode(unit);
    return bytes;
  }
  if (store === 'raft_log') {
    if (!Array.isArray(stored) || stored.length !== 2) return null;
    const [region, index] = stored;
    return isInteger(region) && isInteger(index) ? [region, index] : null;
  }
  return typeof stored === 'string' || isInteger(stored) ? stored : null;
}

const isInteger = (value: unknown): value is number => Number.isSafeInteger(value);

export function isInputKey(value: unknown): value is InputKey {
  return Array.isArray(value) && value.length === 4 && value.every(isInteger);
}
