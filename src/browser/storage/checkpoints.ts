// Checkpoints store the whole cluster from time to time, so that a reload replays only what came after and takes
// seconds, however long the history is. They are a cache: one that is missing, unreadable or from another engine only
// makes the reload slower.

import { unwrap, type IDBPDatabase } from 'idb';
import type { Plain } from '../../base/plain.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { DiskImage } from '../../tikv/node/node.ts';
import type { Home } from './cluster-list.ts';
import { diskName } from './idb-disk.ts';
import { openStored } from '../protocol/stored.ts';

/** Follows the journal, and knows more than its newest records say. */
export interface JournalReaders<Saved = unknown> {
  /** What they know now. It never changes, and survives a structured clone. */
  save(): Saved;
  /** They go on from that, and leave it as it is. The next record is the one that came after it. */
  load(saved: Saved): void;
}

/** The cluster between two windows. */
export interface Checkpoint {
  /** The fingerprint of the engine's sources. Only the same code can go on from this state. */
  readonly engine: string;
  /** How many records, and how many commands of the recording, came before it. */
  readonly records: number;
  readonly commands: number;
  readonly conductor: Plain;
  readonly disks: readonly (readonly [NodeId, DiskImage])[];
  readonly followers: unknown;
}

/** The most records between two checkpoints, except in a long wait. A reload runs them again, with code that is not compiled yet. */
export const CHECKPOINT_EVERY = 50_000;
/**
 * While time passes slowly, checkpoints come up to this many times as often, but take at most this share of the wall
 * time.
 */
const OFTENER = 25;
const SHARE = 0.01;
/** Whoever has just gone on from a checkpoint does not wait for an extra one. */
const FIRST_AFTER_MS = 10_000;
/** In the middle of a long wait they are so many times as far apart. Its end makes up for that. */
const RARER = 4;
/** If it is cheap, a reload starts this far back, so that the page has something to look back at. */
const RECENT: Micros = 2_000_000;
const FEW_RECORDS = 3000;
const KEPT = 2;

const STORE = 'checkpoints';
/** When it was taken, and after how many records. */
type Place = readonly [at: Micros, records: number];

const open = ({ id, generation }: Home['entry'], create: boolean): Promise<IDBPDatabase | null> =>
  openStored(`loom/${id}/${generation}/${STORE}`, create, (fresh) => {
    fresh.createObjectStore(STORE);
  });

export interface Timing {
  /** Records up to the newest one that there is, and the most between two. */
  readonly last: number;
  readonly every: number;
  readonly wallMs: () => number;
}

/** Decides when the next checkpoint is due. */
export class CheckpointSchedule {
  /** Records up to the last one, taken or tried. */
  #last: number;
  readonly #timing: Timing;
  /** When the time that the last one took is a small share of the time since. */
  #cheapAtMs: number;

  constructor(timing: Timing) {
    this.#last = timing.last;
    this.#timing = timing;
    this.#cheapAtMs = timing.last > 0 ? timing.wallMs() + FIRST_AFTER_MS : 0;
  }

  /** Calls `take` if one is due, and otherwise returns null. Call it between two windows. */
  note(
    conductor: Conductor,
    take: (conductor: Conductor) => Promise<void>,
    rushes = false,
  ): Promise<void> | null {
    const { every, wallMs } = this.#timing;
    const since = conductor.records - this.#last;
    if (since < (rushes ? every * RARER : every / OFTENER)) return null;
    const began = wallMs();
    if (since < every && began < this.#cheapAtMs) return null;
    this.#last = conductor.records;
    return take(conductor).finally(() => {
      const ended = wallMs();
      this.#cheapAtMs = ended + (ended - began) / SHARE;
    });
  }
}

export interface CheckpointOptions extends Timing {
  readonly engine: string;
  /** What a disk holds, once everything that is due is stored. Null if there is no such disk. */
  readonly imageOf: (disk: string) => Promise<DiskImage | null>;
  readonly onTaken: (at: Micros, checkpoint: Checkpoint) => void;
}

export class Checkpoints {
  readonly #home: Home;
  readonly #followers: JournalReaders;
  readonly #options: CheckpointOptions;
  readonly #schedule: CheckpointSchedule;
  #hasEnded = false;
  #stopReading: ((disks: null) => void) | null = null;

  constructor(home: Home, followers: JournalReaders, options: CheckpointOptions) {
    this.#home = home;
    this.#followers = followers;
    this.#options = options;
    this.#schedule = new CheckpointSchedule(options);
  }

  /** Takes a checkpoint if one is due, and otherwise returns null. Call it between two windows. */
  note(conductor: Conductor, rushes = false): Promise<void> | null {
    return this.#hasEnded ? null : this.#schedule.note(conductor, this.#try, rushes);
  }

  /** Takes no more, not even the one under way. A lost disk lacks writes, and one that awaits an upgrade does not open. */
  end(): void {
    this.#hasEnded = true;
    this.#stopReading?.(null);
  }

  /** A storage that is full, or a node that died just now, is reported by the next write that fails. */
  readonly #try = (conductor: Conductor): Promise<void> =>
    this.#take(conductor).catch(() => undefined);

  async #images(conductor: Conductor): Promise<Checkpoint['disks']> {
    const { id, generation } = this.#home.entry;
    const images = conductor.generations().map(async ([node, life]) => {
      const image = await this.#options.imageOf(diskName(id, generation, node, life));
      return image === null ? [] : [[node, image] as const];
    });
    return (await Promise.all(images)).flat();
  }

  async #take(conductor: Conductor): Promise<void> {
    const { entry, session } = this.#home;
    const { commands, end } = conductor.recording();
    const disks = await new Promise<Checkpoint['disks'] | null>((resolve, reject) => {
      this.#stopReading = resolve;
      this.#images(conductor).then(resolve, reject);
    });
    if (disks === null) return;
    const saved = await conductor.save();
    // A reload never ends before a checkpoint that it finds.
    if (end !== null) await session.clock(entry.generation, end);
    const database = await open(entry, true);
    if (database === null) return;
    try {
      const checkpoint: Checkpoint = {
        engine: this.#options.engine,
        records: conductor.records,
        commands: commands.length,
        conductor: saved,
        disks,
        followers: this.#followers.save(),
      };
      this.#options.onTaken(conductor.now, checkpoint);
      const transaction = database.transaction(STORE, 'readwrite', { durability: 'relaxed' });
      const place: Place = [conductor.now, conductor.records];
      unwrap(transaction.store).put(checkpoint, [...place]);
      const places = await transaction.store.getAllKeys();
      for (const old of places.slice(0, -KEPT)) unwrap(transaction.store).delete(old);
      await transaction.done;
    } finally {
      database.close();
    }
  }
}

/** The checkpoint from which a reload that ends at `at` begins; null: there is none that can be used. */
export async function checkpointBefore(
  entry: Home['entry'],
  at: Micros,
  engine: string,
): Promise<Checkpoint | null> {
  const database = await open(entry, false).catch(() => null);
  if (database === null) return null;
  try {
    const places = (await database.getAllKeys(STORE)) as unknown as Place[];
    const place = bestOf(
      places.filter((each) => each[0] <= at),
      at,
    );
    if (place === null) return null;
    const checkpoint = (await database.get(STORE, [...place])) as Checkpoint | undefined;
    if (checkpoint?.engine === engine) return checkpoint;
    // Otherwise a stale one could be chosen again over the next one that is taken.
    await database.clear(STORE);
    return null;
  } catch {
    return null;
  } finally {
    database.close();
  }
}

/** The newest checkpoint, or the one before it if that leaves something to look back at and costs little more. */
function bestOf(places: readonly Place[], at: Micros): Place | null {
  const newest = places.at(-1);
  const older = places.at(-2);
  if (newest === undefined) return null;
  const isNear = older !== undefined && newest[1] - older[1] < FEW_RECORDS;
  return isNear && at - newest[0] < RECENT ? older : newest;
}
