// A write-ahead log for the nodes that share this thread. First, all pending writes go to the log in one transaction,
// called a group, which captures all disks at one instant. The cluster keeps running meanwhile, but the page sees nothing
// that is not yet in the log. Later the writes go to the disks in bulk. A reload applies the log to the disks again,
// which is harmless for writes that were already there. (determinism.md#disk-commits, #power-cuts)
//
// If the browser has no space left, time stops and the write is repeated until it fits. A node in its own worker has no
// such log, and crashes instead.

import { unwrap, type IDBPDatabase } from 'idb';
import { must } from '../../base/assert.ts';
import { compareKeys } from '../../sim/input-key.ts';
import type { DiskBackend } from '../../sim/host.ts';
import { MemoryDisk } from '../../sim/memory-disk.ts';
import type { DiskImage, DiskOp } from '../../tikv/node/node.ts';
import type { StoredCluster } from './cluster-list.ts';
import type { DatabaseWatch } from './database-watch.ts';
import { FinalWrites } from './final-writes.ts';
import { IdbDisk, type DiskWrites } from './idb-disk.ts';
import type { StoredClock } from './session-db.ts';
import { commitEarly, oneAtATime } from '../protocol/database-requests.ts';
import { isQuotaExceeded, openStored, reasonOf } from '../protocol/open-database.ts';

/** Writes by disk name. */
type Writes = Map<string, FinalWrites>;

interface Group {
  /** The time that all disks will have reached once this group of writes is applied. */
  readonly clock: StoredClock;
  readonly writes: DiskWrites;
}

const GROUPS = 'groups';
const relaxed = { durability: 'relaxed' } as const;
/** Writes are flushed to the disks when this many have accumulated, or after `PERIOD_MS` without a new one. */
const FLUSH_THRESHOLD = 20_000;
const PERIOD_MS = 500;
/** Under steady load, flush after this many periods. By then, most writes have been overwritten or compacted away. */
const PERIODS_MAX = 10;

const open = (
  { id, generation }: StoredCluster['entry'],
  create: boolean,
): Promise<IDBPDatabase | null> =>
  openStored(`loom/${id}/${generation}/log`, create, (fresh) => {
    fresh.createObjectStore(GROUPS);
  });

/** Thrown if the cluster was closed while the browser was rejecting writes. Its history ends where the log does. */
export class LogRefused extends Error {
  override readonly name = 'LogRefused';
}

export interface DiskLogOptions {
  /** Returns the simulation's current position in virtual time. */
  readonly position: () => StoredClock;
  /** Called with the error when the browser rejects writes and the cluster has to wait, and with null when it resumes. */
  readonly onStuck: (error: unknown) => void;
  readonly watch: DatabaseWatch;
  /** Whether the storage was lost. The cluster is then saved again from memory, so failed writes no longer matter. */
  readonly isLost: () => boolean;
}

const RETRY_MS = 500;

export class DiskLog {
  /** Caches the disks' contents while a cluster starts, because rereading a large disk would take seconds. */
  readonly known = new Map<string, DiskImage>();
  readonly #entry: StoredCluster['entry'];
  readonly #options: DiskLogOptions;
  #database: Promise<IDBPDatabase> | null = null;
  /** Keeps a flush's transaction from overlapping with a group's. */
  readonly #inTurn = oneAtATime();
  /** The disks of running nodes. */
  readonly #disks = new Map<string, IdbDisk>();
  /** In-memory copies of the disks, including pending writes. Each comes from `known` or from a checkpoint's read. */
  readonly #copies = new Map<string, MemoryDisk>();
  /** The writes collected for the next log transaction. */
  #pending: Writes = new Map();
  /** The writes that are in the log but not yet on the disks, and the last group among them. */
  #logged: Writes = new Map();
  #lastGroup: { readonly n: number; readonly clock: StoredClock } | null = null;
  /** The log transaction in progress, and the one queued behind it. */
  #currentWrite: Promise<void> | null = null;
  #queuedWrite: Promise<void> | null = null;
  #draining: Promise<void> | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #hasGivenUp = false;

  constructor(entry: StoredCluster['entry'], options: DiskLogOptions) {
    this.#entry = entry;
    this.#options = options;
  }

  /** Returns the disk backend for one incarnation of a node. Its writes go through the log. */
  attach(disk: IdbDisk): DiskBackend {
    this.#disks.set(disk.name, disk);
    const known = this.known.get(disk.name);
    if (known !== undefined) this.#copies.set(disk.name, new MemoryDisk(known));
    return {
      load: () => this.#copies.get(disk.name)?.load() ?? disk.load(),
      commit: (ops) => {
        addTo(this.#pending, disk.name, ops);
        this.#copies.get(disk.name)?.commit(ops);
      },
    };
  }

  /** Returns a disk's contents once all pending writes are stored, or null if it does not exist. No node may run until then. */
  async imageOf(name: string): Promise<DiskImage | null> {
    await this.settle();
    const copy = this.#copies.get(name);
    if (copy !== undefined) return copy.load();
    if (this.#disks.has(name)) await this.drain();
    const disk = await IdbDisk.openExisting(name);
    if (disk === null) return null;
    const image = await disk.load().finally(() => disk.close());
    if (this.#disks.has(name)) this.#copies.set(name, new MemoryDisk(image));
    return image;
  }

  /** Flushes all pending writes and closes the disk of a node that has stopped. */
  async detach(disk: IdbDisk): Promise<void> {
    try {
      await this.fillDisks();
    } finally {
      this.#disks.delete(disk.name);
      this.#copies.delete(disk.name);
      disk.close();
    }
  }

  /** Resolves once all writes so far are on the disks. */
  async fillDisks(): Promise<void> {
    await this.settle();
    await this.drain();
  }

  /** Stops retrying writes that the browser rejects. */
  giveUp(): void {
    this.#hasGivenUp = true;
  }

  /** Retries a write until the browser accepts it. Time is paused until then, so nothing is lost. */
  async #retry(work: () => Promise<unknown>): Promise<void> {
    const { onStuck, isLost } = this.#options;
    for (let tries = 0; ; tries++)
      try {
        await work();
        if (tries > 0) onStuck(null);
        return;
      } catch (error) {
        if (isLost()) return onStuck(null);
        if (this.#hasGivenUp) {
          onStuck(null);
          throw new LogRefused(reasonOf(error));
        }
        // Retry the first failure silently, because the browser may have closed the connection without reporting it yet.
        const isStuck = tries > 0 || isQuotaExceeded(error);
        if (isStuck) onStuck(error);
        await new Promise((again) => setTimeout(again, isStuck ? RETRY_MS : 0));
      }
  }

  /**
   * Resolves once all writes so far are in the log, or returns null if they already are. Groups are written one at a
   * time, so the log has no gaps. Rejects with LogRefused.
   */
  settle(): Promise<void> | null {
    if (this.#pending.size === 0) return this.#currentWrite;
    this.#queuedWrite ??= this.#writeNext();
    return this.#queuedWrite;
  }

  /** Resolves once the log transaction in progress has committed. Null if there is none. */
  get writing(): Promise<void> | null {
    return this.#currentWrite;
  }

  #writeNext(): Promise<void> {
    const next = (this.#currentWrite ?? Promise.resolve())
      .then(() => {
        this.#currentWrite = next;
        this.#queuedWrite = null;
        return this.#write();
      })
      .then(() => {
        if (this.#currentWrite === next) this.#currentWrite = null;
        this.#scheduleDrain();
      });
    // Avoid an unhandled rejection. Callers that await `next` still get the error.
    next.catch(() => undefined);
    return next;
  }

  async #write(): Promise<void> {
    const writes = [...this.#pending].map(([disk, each]) => [disk, each.ops()] as const);
    this.#pending = new Map();
    const n = (this.#lastGroup?.n ?? 0) + 1;
    const clock = this.#options.position();
    const put = (rows: IDBObjectStore): void => {
      // Clear the log on the first write, because entries from an earlier run are already on the disks.
      if (n === 1) rows.clear();
      rows.put({ clock, writes } satisfies Group, n);
    };
    await this.#retry(() => this.#updateLog(put));
    this.#lastGroup = { n, clock };
    for (const [disk, ops] of writes) addTo(this.#logged, disk, ops);
  }

  async #open(): Promise<IDBPDatabase> {
    const { watch, isLost } = this.#options;
    const database = must(await open(this.#entry, !isLost()), 'the log');
    await watch.add(database.name);
    return database;
  }

  async #writeTo(name: string, ops: readonly DiskOp[]): Promise<void> {
    const disk = this.#disks.get(name);
    await disk?.write(ops);
    if (disk?.isLost === true) this.#options.watch.report({ kind: 'lost', where: name });
  }

  async #updateLog(work: (rows: IDBObjectStore) => void): Promise<void> {
    const opening = (this.#database ??= this.#open());
    try {
      await this.#inTurn(async () => {
        const transaction = (await opening).transaction(GROUPS, 'readwrite', relaxed);
        work(unwrap(transaction.store));
        commitEarly(transaction);
        await transaction.done;
      });
    } catch (error) {
      // Drop the connection, so that the next attempt reopens the database.
      this.#database = null;
      opening.then((database) => database.close()).catch(() => undefined);
      throw error;
    }
  }

  #scheduleDrain(): void {
    // Ignore errors from a background flush. They surface when the cluster is closed.
    const drain = (): void => void this.drain().catch(() => undefined);
    const wait = (periodsLeft: number): void => {
      const groupAtStart = this.#lastGroup;
      this.#timer ??= setTimeout(() => {
        this.#timer = null;
        if (this.#lastGroup === groupAtStart || periodsLeft === 1) drain();
        else wait(periodsLeft - 1);
      }, PERIOD_MS);
    };
    const size = [...this.#logged.values()].reduce((sum, each) => sum + each.size, 0);
    if (size >= FLUSH_THRESHOLD) drain();
    else wait(PERIODS_MAX);
  }

  /** Resolves once the disks hold everything that is in the log. */
  async drain(): Promise<void> {
    while (this.#draining !== null) await this.#draining;
    if (this.#logged.size === 0 || this.#lastGroup === null) return;
    this.#draining = this.#drain(this.#lastGroup).finally(() => {
      this.#draining = null;
    });
    await this.#draining;
  }

  async #drain({ n, clock }: { readonly n: number; readonly clock: StoredClock }): Promise<void> {
    const writes = [...this.#logged].map(([disk, each]) => [disk, each.ops()] as const);
    this.#logged = new Map();
    await Promise.all(writes.map(([disk, ops]) => this.#retry(() => this.#writeTo(disk, ops))));
    await this.#retry(() =>
      this.#updateLog((rows) => {
        // Replace the groups that are now on the disks with an empty one, so that the log still records the clock.
        rows.delete(IDBKeyRange.upperBound(n));
        rows.put({ clock, writes: [] } satisfies Group, n);
      }),
    );
  }

  /** Flushes and closes the log. Other code may write to the disks afterward. */
  async close(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    try {
      await this.fillDisks();
    } finally {
      const database = await this.#database;
      this.#database = null;
      database?.close();
    }
  }
}

function addTo(writes: Writes, disk: string, ops: readonly DiskOp[]): void {
  const coalesced = writes.get(disk) ?? new FinalWrites();
  coalesced.add(ops);
  writes.set(disk, coalesced);
}

/** Reapplies the log to the disks after a reload, skipping missing disks. Returns the later of the log's time and `clock`. */
export async function redoLog(
  entry: StoredCluster['entry'],
  clock: StoredClock,
): Promise<StoredClock> {
  const database = await open(entry, false);
  if (database === null) return clock;
  try {
    const groups = (await database.getAll(GROUPS)) as Group[];
    const last = groups.at(-1)?.clock;
    if (last === undefined) return clock;
    const writes: Writes = new Map();
    for (const group of groups) for (const [disk, ops] of group.writes) addTo(writes, disk, ops);
    for (const [name, each] of writes) {
      const disk = await IdbDisk.openExisting(name);
      await disk?.write(each.ops()).finally(() => disk.close());
    }
    // Clear the writes, because applying them again later would overwrite newer data.
    if (writes.size > 0) await keepOnly(database, { clock: last, writes: [] });
    return isLater(last, clock) ? last : clock;
  } finally {
    database.close();
  }
}

/** Replaces a stopped cluster's log with a single group of writes, and returns the name of the log's database. */
export async function replaceLog(
  entry: StoredCluster['entry'],
  clock: StoredClock,
  writes: DiskWrites,
): Promise<string> {
  const database = must(await open(entry, true), 'the log');
  await keepOnly(database, { clock, writes }).finally(() => database.close());
  return database.name;
}

function keepOnly(database: IDBPDatabase, group: Group): Promise<void> {
  const { store, done } = database.transaction(GROUPS, 'readwrite', relaxed);
  unwrap(store).clear();
  unwrap(store).put(group, 1);
  return done;
}

const isLater = (a: StoredClock, b: StoredClock): boolean =>
  a.at > b.at ||
  (a.at === b.at && a.after !== null && (b.after === null || compareKeys(a.after, b.after) > 0));
