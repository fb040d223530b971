// Saves periodic checkpoints of the whole cluster, so that a reload replays only the rest of the history and takes
// seconds. Checkpoints are a cache: if one is missing, unreadable or from another build, the reload is just slower.

import { unwrap, type IDBPDatabase } from 'idb';
import type { Plain } from '../../base/plain.ts';
import { sizeOf } from '../../base/size.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { spacingAfter } from '../../sim/savepoint-spacing.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { DiskImage } from '../../tikv/node/node.ts';
import type { StoredCluster } from './cluster-list.ts';
import { diskName } from './idb-disk.ts';
import { openStored } from '../protocol/open-database.ts';

/** The journal consumers whose state goes into checkpoints, because it cannot be rebuilt from recent records alone. */
export interface JournalReaders<Saved = unknown> {
  /** Returns their current state, which is immutable and survives a structured clone. */
  save(): Saved;
  /** Restores a saved state without modifying it. The next record must be the one that followed the save. */
  load(saved: Saved): void;
}

/** A snapshot of the cluster, taken between simulation steps. */
export interface Checkpoint {
  /** A hash of the engine's source code. Only the same code can resume from this state. */
  readonly engine: string;
  /** The number of journal records and of recorded commands before this checkpoint. */
  readonly records: number;
  readonly commands: number;
  readonly conductor: Plain;
  readonly disks: readonly (readonly [NodeId, DiskImage])[];
  /** The saved state of the `JournalReaders`. */
  readonly followers: unknown;
  /** The approximate size of the three parts above. */
  readonly bytes: number;
}

/** Completes a checkpoint's contents with their size. */
export const withSize = <Contents extends Pick<Checkpoint, 'conductor' | 'disks' | 'followers'>>(
  contents: Contents,
): Contents & Pick<Checkpoint, 'bytes'> => ({ ...contents, bytes: sizeOf(contents) });

/** The most records between a small cluster's checkpoints, except in a long wait. A reload may have to replay them. */
export const CHECKPOINT_EVERY = 50_000;
/**
 * At slow speeds, checkpoints are up to this many times more frequent, as long as they take at most `MAX_TIME_SHARE` of
 * real time.
 */
const SLOW_PACE_FACTOR = 25;
const MAX_TIME_SHARE = 0.01;
/** The delay before the first extra checkpoint, so that taking it does not slow down a page that has just loaded. */
const FIRST_AFTER_MS = 10_000;
/** Checkpoints are this many times farther apart during a long `wait`. The normal spacing applies again when it ends. */
const LONG_WAIT_FACTOR = 4;
/** If it is cheap, a reload replays at least this much virtual time, so that the page has some recent history to show. */
const RECENT: Micros = 2_000_000;
const FEW_RECORDS = 3000;
const MAX_STORED = 2;

const STORE = 'checkpoints';
/** A checkpoint's virtual time and record count. */
type CheckpointKey = readonly [at: Micros, records: number];

const open = (
  { id, generation }: StoredCluster['entry'],
  create: boolean,
): Promise<IDBPDatabase | null> =>
  openStored(`loom/${id}/${generation}/${STORE}`, create, (fresh) => {
    fresh.createObjectStore(STORE);
  });

export interface CheckpointTiming {
  /** The record count at the newest checkpoint, and the maximum number of records between two small ones. */
  readonly last: number;
  readonly every: number;
  /** The size of the newest checkpoint, if there is one. */
  readonly bytes?: number | undefined;
  readonly wallMs: () => number;
}

/** Decides when the next checkpoint is due. */
export class CheckpointSchedule {
  /** The record count at the last checkpoint that was taken or attempted. */
  #last: number;
  /** The size of the last checkpoint that was taken. */
  #bytes: number;
  readonly #timing: CheckpointTiming;
  /** The earliest wall-clock time for an extra checkpoint, chosen to keep their cost within `MAX_TIME_SHARE`. */
  #nextExtraMs: number;

  constructor(timing: CheckpointTiming) {
    this.#last = timing.last;
    this.#bytes = timing.bytes ?? 0;
    this.#timing = timing;
    this.#nextExtraMs = timing.last > 0 ? timing.wallMs() + FIRST_AFTER_MS : 0;
  }

  /** Calls `take`, which returns the size, if a checkpoint is due. Otherwise returns null. Call it only between steps. */
  note(
    conductor: Conductor,
    take: (conductor: Conductor) => Promise<number>,
    isLongWait = false,
  ): Promise<void> | null {
    const { wallMs } = this.#timing;
    const every = spacingAfter(this.#bytes, this.#timing.every);
    const since = conductor.records - this.#last;
    if (since < (isLongWait ? every * LONG_WAIT_FACTOR : every / SLOW_PACE_FACTOR)) return null;
    const began = wallMs();
    if (since < every && began < this.#nextExtraMs) return null;
    this.#last = conductor.records;
    return take(conductor).then((bytes) => {
      this.#bytes = bytes;
      const ended = wallMs();
      this.#nextExtraMs = ended + (ended - began) / MAX_TIME_SHARE;
    });
  }
}

export interface CheckpointOptions extends CheckpointTiming {
  readonly engine: string;
  /** Returns a disk's contents once all pending writes are stored, or null if there is no such disk. */
  readonly imageOf: (disk: string) => Promise<DiskImage | null>;
  readonly onTaken: (at: Micros, checkpoint: Checkpoint) => void;
}

export class Checkpoints {
  readonly #cluster: StoredCluster;
  readonly #readers: JournalReaders;
  readonly #options: CheckpointOptions;
  readonly #schedule: CheckpointSchedule;
  #hasEnded = false;
  #stopReading: ((disks: null) => void) | null = null;

  constructor(cluster: StoredCluster, readers: JournalReaders, options: CheckpointOptions) {
    this.#cluster = cluster;
    this.#readers = readers;
    this.#options = options;
    this.#schedule = new CheckpointSchedule(options);
  }

  /** Takes a checkpoint if one is due, and otherwise returns null. Call this only between simulation steps. */
  note(conductor: Conductor, isLongWait = false): Promise<void> | null {
    return this.#hasEnded ? null : this.#schedule.note(conductor, this.#tryToTake, isLongWait);
  }

  /** Stops checkpointing, even in mid-attempt. Disks cannot be read reliably after a storage loss or during an upgrade. */
  end(): void {
    this.#hasEnded = true;
    this.#stopReading?.(null);
  }

  /** Takes a checkpoint and ignores errors. Full storage or a dead node is reported by the next regular write anyway. */
  readonly #tryToTake = (conductor: Conductor): Promise<number> =>
    this.#take(conductor).catch(() => 0);

  async #images(conductor: Conductor): Promise<Checkpoint['disks']> {
    const { id, generation } = this.#cluster.entry;
    const images = conductor.generations().map(async ([node, diskGeneration]) => {
      const image = await this.#options.imageOf(diskName(id, generation, node, diskGeneration));
      return image === null ? [] : [[node, image] as const];
    });
    return (await Promise.all(images)).flat();
  }

  async #take(conductor: Conductor): Promise<number> {
    const { entry, session } = this.#cluster;
    const { commands, end } = conductor.recording();
    const disks = await new Promise<Checkpoint['disks'] | null>((resolve, reject) => {
      this.#stopReading = resolve;
      this.#images(conductor).then(resolve, reject);
    });
    if (disks === null) return 0;
    const saved = await conductor.save();
    // Store the clock first, so that no stored checkpoint is ever ahead of the stored clock.
    if (end !== null) await session.clock(entry.generation, end);
    const database = await open(entry, true);
    if (database === null) return 0;
    try {
      const checkpoint: Checkpoint = withSize({
        engine: this.#options.engine,
        records: conductor.records,
        commands: commands.length,
        conductor: saved,
        disks,
        followers: this.#readers.save(),
      });
      this.#options.onTaken(conductor.now, checkpoint);
      const transaction = database.transaction(STORE, 'readwrite', { durability: 'relaxed' });
      const key: CheckpointKey = [conductor.now, conductor.records];
      unwrap(transaction.store).put(checkpoint, [...key]);
      const keys = await transaction.store.getAllKeys();
      for (const old of keys.slice(0, -MAX_STORED)) unwrap(transaction.store).delete(old);
      await transaction.done;
      return checkpoint.bytes;
    } finally {
      database.close();
    }
  }
}

/** Returns the checkpoint to start from for a reload that ends at `at`, or null if none is usable. */
export async function checkpointBefore(
  entry: StoredCluster['entry'],
  at: Micros,
  engine: string,
): Promise<Checkpoint | null> {
  const database = await open(entry, false).catch(() => null);
  if (database === null) return null;
  try {
    const keys = (await database.getAllKeys(STORE)) as unknown as CheckpointKey[];
    const key = bestOf(keys, at);
    if (key === null) return null;
    const checkpoint = (await database.get(STORE, [...key])) as Checkpoint | undefined;
    if (checkpoint?.engine === engine) return checkpoint;
    // Delete checkpoints from another engine build, so that they are never chosen over new ones.
    await database.clear(STORE);
    return null;
  } catch {
    return null;
  } finally {
    database.close();
  }
}

/** Picks the newest checkpoint up to `at`, or the one before it if that adds recent history at little extra cost. */
function bestOf(keys: readonly CheckpointKey[], at: Micros): CheckpointKey | null {
  const usable = keys.filter(([time]) => time <= at);
  const newest = usable.at(-1);
  const older = usable.at(-2);
  if (newest === undefined) return null;
  const [newestAt, newestRecords] = newest;
  const isOlderCheap = older !== undefined && newestRecords - older[1] < FEW_RECORDS;
  return isOlderCheap && at - newestAt < RECENT ? older : newest;
}
