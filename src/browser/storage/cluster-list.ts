// The list of stored clusters, kept in the IndexedDB database `loom/clusters` with one row per cluster. A row points to
// the cluster's current generation, which is one recording and its disks. Starting over creates a new generation before
// it updates the row, so the switch is atomic. Unreadable rows are ignored, and a missing row is rebuilt from the
// cluster's own databases.

import { type IDBPDatabase } from 'idb';
import { must } from '../../base/assert.ts';
import type { Opening } from '../../lab/sample-data/sample-writes.ts';
import { t } from '../../language/translate.ts';
import type { ClusterStart, Recording, TimedCommand } from '../../sim/recording.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { SessionDb, type RecordingHeader, type StoredClock } from './session-db.ts';
import type { ClusterInfo, ClusterPlan } from '../protocol/session-types.ts';
import { databasesUnder, isEmptyUnder } from './stored-rows.ts';
import { deleteDatabase } from '../protocol/database-requests.ts';
import { isClosed, openWithFormat, unlessDamaged } from '../protocol/open-database.ts';

/** Returns a default name for a cluster. The name is stored, so it does not change when the UI language does. */
const numberedName = (number: number): string => t('Cluster {number}', { number });

/** Where a cluster was when the page left it, so that it can resume without a power cut. */
export interface ParkedPosition {
  readonly generation: number;
  readonly commands: readonly TimedCommand[];
  /** The simulation's position in virtual time. */
  readonly stand: StoredClock;
  readonly hash: string;
}

export interface ClusterEntry extends Omit<ClusterInfo, 'canUndo'> {
  /** Identifies the cluster's current recording and disks. Starting over creates a new generation. */
  readonly generation: number;
  /** The highest generation number used so far. */
  readonly last: number;
  /** The generation to return to if the user undoes starting over, or null if there is none. */
  readonly aside: number | null;
  /** Set until the cluster first runs. If it fails to start, or its tab closes before that, it is discarded. */
  readonly starting?: true;
  /** Set if the cluster came from a link or file with a running traffic workload, which restarts after a reload. */
  readonly resumesTraffic?: true;
  /** Set if the cluster was opened behind another screen. Until it moves on from here, reopening it is not a power cut. */
  readonly unseenAt?: ParkedPosition;
}

/** Identifies a stored cluster's current databases, and holds the connection to its session database. */
export interface StoredCluster {
  readonly entry: Pick<ClusterEntry, 'id' | 'generation'>;
  readonly session: SessionDb;
}

/** Returns the initial configuration for a cluster that is created or started over. */
export const freshPlan = (
  { seed, stores, clients, settings }: ClusterEntry,
  edition = NEWEST_EDITION,
): ClusterStart => ({
  edition,
  seed,
  cluster: { stores, clients, settings },
});

export function openingOf({ isTraffic }: ClusterEntry, filled?: true): Opening {
  if (isTraffic) return 'traffic';
  return filled ? 'samples' : 'empty';
}

export async function newEntry(plan: ClusterPlan, list: ClusterList | null): Promise<ClusterEntry> {
  const { stores, clients, seed, settings, isTraffic } = plan;
  const name = plan.name?.trim() ?? '';
  return {
    id: newId(),
    name: name === '' ? ((await list?.freeName()) ?? numberedName(1)) : name,
    created: Date.now(),
    seed,
    stores,
    clients,
    settings,
    ...(isTraffic && { isTraffic }),
    generation: 1,
    last: 1,
    aside: null,
  };
}

/** Creates the list entry for a new cluster that replays a recording from a link or a file. */
export async function entryForRecording(
  { seed, cluster, commands }: Recording,
  name: string,
  list: ClusterList | null,
): Promise<ClusterEntry> {
  // A run of Traffic is known by its opening, which starts and stops a workload.
  const isTraffic = commands.some(
    ({ command, mark }) => command.type === 'load-stop' && mark?.isOpening,
  );
  const entry = await newEntry({ ...cluster, seed, name, ...(isTraffic && { isTraffic }) }, list);
  const hasTraffic = commands.some(
    ({ command }) => command.type === 'load' && command.load.kind === 'traffic',
  );
  return hasTraffic ? { ...entry, resumesTraffic: true } : entry;
}

/** Returns a copy of the entry with the next unused generation number. */
export const nextGeneration = (entry: ClusterEntry): ClusterEntry => ({
  ...entry,
  generation: entry.last + 1,
  last: entry.last + 1,
});

export function infoOf(entry: ClusterEntry): ClusterInfo {
  const { id, name, created, seed, stores, clients, settings, aside, isTraffic } = entry;
  // After an undo, the run that is set aside is the newer one, and returning to it would undo nothing.
  const canUndo = aside !== null && aside < entry.generation;
  const info = { id, name, created, seed, stores, clients, settings, canUndo };
  return isTraffic ? { ...info, isTraffic } : info;
}

/** Counts the stores that have a disk, including those that joined later. Returns null if none has one yet. */
export async function storesWithDisks({ id, generation }: ClusterEntry): Promise<number | null> {
  const disks = await databasesUnder(`loom/${id}/${generation}/s`);
  return disks.length === 0 ? null : disks.length;
}

/** Returns a random id of eight letters and digits. */
function newId(): string {
  const words = crypto.getRandomValues(new Uint32Array(2));
  return [...words].map((word) => word.toString(36).padStart(7, '0').slice(-4)).join('');
}

export const LIST_NAME = 'loom/clusters';
const RECENT = 'recent';
const DELETED = 'deleted';

export class ClusterList {
  readonly #database: IDBPDatabase;

  private constructor(database: IDBPDatabase) {
    this.#database = database;
  }

  static async open(): Promise<ClusterList> {
    return new ClusterList(must(await openWithFormat(LIST_NAME, ['clusters']), LIST_NAME));
  }

  /** Returns every cluster that has started successfully, oldest first. */
  async all(): Promise<ClusterEntry[]> {
    const started = (await this.#rows()).filter(({ starting }) => starting !== true);
    return started.toSorted((a, b) => a.created - b.created || (a.id < b.id ? -1 : 1));
  }

  /** Returns the ids of the clusters that have never run: they are still starting, or their tab closed too early. */
  async starting(): Promise<string[]> {
    return (await this.#rows()).flatMap(({ id, starting }) => (starting === true ? [id] : []));
  }

  async #rows(): Promise<ClusterEntry[]> {
    return ((await this.#database.getAll('clusters')) as unknown[]).filter(isEntry);
  }

  /** Returns null if the cluster does not exist or has never run. */
  async get(id: string): Promise<ClusterEntry | null> {
    return (await this.all()).find((entry) => entry.id === id) ?? null;
  }

  /** Returns an unused name such as `Cluster 3`. The last deleted cluster can be restored, so its name is taken too. */
  async freeName(): Promise<string> {
    const deleted = await this.deleted();
    const taken = [...(await this.all()), ...(deleted === null ? [] : [deleted])];
    const names = new Set(taken.map(({ name }) => name));
    let number = 1;
    while (names.has(numberedName(number))) number += 1;
    return numberedName(number);
  }

  /** Atomically adds or replaces a cluster's row. */
  async put(entry: ClusterEntry): Promise<void> {
    await this.#database.put('clusters', entry, entry.id);
  }

  /** Changes only the name, because the tab that owns the cluster may be changing the rest of its row. */
  rename({ id, name }: ClusterEntry): Promise<void> {
    return this.#change(id, (row) => row && { ...row, name });
  }

  /** Adds the row only if it is missing, because the tab that owns the cluster may have just stored it again. */
  add(entry: ClusterEntry): Promise<void> {
    return this.#change(entry.id, (row) => row ?? entry);
  }

  async #change(
    id: string,
    update: (row: ClusterEntry | null) => ClusterEntry | null,
  ): Promise<void> {
    const { store, done } = this.#database.transaction('clusters', 'readwrite');
    const change = store.get(id).then(async (row) => {
      const changed = update(isEntry(row) ? row : null);
      if (changed !== null) await store.put(changed, id);
    });
    await Promise.all([change, done]);
  }

  /** Whether `entry` is still up to date: the cluster has not been deleted or switched generations since it was read. */
  async isCurrent({ id, generation, last }: ClusterEntry): Promise<boolean> {
    const row = await this.get(id);
    return row?.generation === generation && row.last === last;
  }

  async remove(id: string): Promise<void> {
    await this.#database.delete('clusters', id);
  }

  /** Returns the most recently deleted cluster, or null. Its databases are kept so that the user can restore it. */
  async deleted(): Promise<ClusterEntry | null> {
    const row: unknown = await this.#database.get('loom', DELETED);
    return isEntry(row) ? row : null;
  }

  /** Atomically moves the cluster's row out of the list, and keeps it until `forgetDeleted`. */
  async putAside(entry: ClusterEntry): Promise<void> {
    const change = this.#database.transaction(['clusters', 'loom'], 'readwrite');
    await Promise.all([
      change.objectStore('clusters').delete(entry.id),
      change.objectStore('loom').put(entry, DELETED),
      change.done,
    ]);
  }

  /** Undoes `putAside` by moving the row back into the list. */
  async bringBack(entry: ClusterEntry): Promise<void> {
    const change = this.#database.transaction(['clusters', 'loom'], 'readwrite');
    await Promise.all([
      change.objectStore('clusters').put(entry, entry.id),
      change.objectStore('loom').delete(DELETED),
      change.done,
    ]);
  }

  async forgetDeleted(): Promise<void> {
    await this.#database.delete('loom', DELETED);
  }

  /** Returns the id of the cluster that was opened last in any tab, or null if it no longer exists. */
  async recent(): Promise<string | null> {
    const id: unknown = await this.#database.get('loom', RECENT);
    return typeof id === 'string' && (await this.get(id)) !== null ? id : null;
  }

  async setRecent(id: string): Promise<void> {
    await this.#database.put('loom', id, RECENT);
  }

  isClosed(): Promise<boolean> {
    return isClosed(this.#database);
  }

  close(): void {
    this.#database.close();
  }
}

/**
 * Opens the list, and recreates it if it is unreadable. A cluster that has databases but no row is added back, and
 * `found` counts those clusters. `running` is the row of this tab's cluster. Throws DamagedData if a newer
 * version of Loom wrote the list.
 */
export async function openRepairedList(
  running: ClusterEntry | null = null,
): Promise<{ list: ClusterList; found: number }> {
  let list = await unlessDamaged(ClusterList.open());
  if (list === null) {
    await deleteDatabase(LIST_NAME);
    list = await ClusterList.open();
  }
  try {
    if (running !== null) await list.put(running);
    return { list, found: await findClusters(list) };
  } catch (error) {
    list.close();
    throw error;
  }
}

async function findClusters(list: ClusterList): Promise<number> {
  // Read the database names before the rows. A new cluster gets its row before its databases, so one that another tab
  // creates in the meantime is not mistaken for a cluster that lost its row.
  const names = await databasesUnder('loom/');
  const ids = new Set(names.flatMap((name) => /^loom\/([^/]+)\//.exec(name)?.[1] ?? []));
  for (const { id } of await list.all()) ids.delete(id);
  for (const id of await list.starting()) ids.delete(id);
  ids.delete((await list.deleted())?.id ?? '');
  let found = 0;
  for (const id of ids) {
    const entry = await entryFrom(id, await list.freeName());
    if (entry === null) continue;
    await list.add(entry);
    found += 1;
  }
  return found;
}

/** Rebuilds a cluster's row from its databases. Null if nothing is left in them. */
async function entryFrom(id: string, name: string): Promise<ClusterEntry | null> {
  const disks = (await databasesUnder(`loom/${id}/`)).flatMap((database) => {
    const [, generation, node] = /\/(\d+)\/([^/]+)$/.exec(database) ?? [];
    return node === undefined ? [] : [{ generation: Number(generation), node }];
  });
  const heads = await headsOf(id);
  const generations = [...new Set(disks.map((disk) => disk.generation))].toSorted((a, b) => b - a);
  // Prefer a generation that has both disks and a recording. Disks are optional, because a replay recreates them.
  const generation =
    generations.find((number) => heads.has(number)) ?? generations[0] ?? [...heads.keys()].at(-1);
  if (generation === undefined) return null;
  // Ignore empty databases, which are left behind if the browser clears its storage while a cluster is opening.
  if (heads.size === 0 && (await isEmptyUnder(`loom/${id}/`))) return null;
  const recording = heads.get(generation)?.recording;
  const countDisks = (kind: RegExp) =>
    disks.filter((disk) => disk.generation === generation && kind.test(disk.node)).length;
  const { stores, clients, settings } = recording?.cluster ?? {
    stores: Math.max(1, countDisks(/^s[1-7]$/)),
    clients: Math.max(1, countDisks(/^c\d/)),
    settings: {},
  };
  // Find the generation that undoing “start over” would return to. If the recording has a `base`, this generation came
  // from recovering the disks, not from starting over, so there is nothing to undo.
  const undoGeneration =
    recording?.base === undefined ? generations[generations.indexOf(generation) + 1] : null;
  return {
    id,
    name,
    created: 0,
    seed: recording?.seed ?? 0,
    stores,
    clients,
    settings,
    generation,
    last: Math.max(...generations, ...heads.keys()),
    aside: undoGeneration ?? null,
  };
}

/** Returns the header of each recording, keyed by generation, or an empty map if the database cannot be opened. */
async function headsOf(id: string): Promise<ReadonlyMap<number, RecordingHeader>> {
  const session = await SessionDb.open(id).catch(() => null);
  if (session === null) return new Map();
  return session.heads().finally(() => session.close());
}

const INTEGER_FIELDS = ['created', 'seed', 'stores', 'clients', 'generation', 'last'] as const;

function isEntry(row: unknown): row is ClusterEntry {
  const entry = row as Partial<ClusterEntry> | null | undefined;
  return (
    typeof entry?.id === 'string' &&
    typeof entry.name === 'string' &&
    typeof entry.settings === 'object' &&
    INTEGER_FIELDS.every((field) => Number.isSafeInteger(entry[field])) &&
    (entry.aside === null || Number.isSafeInteger(entry.aside))
  );
}

/** Returns the last-opened cluster, or else the newest one, ignoring those that belong to the Traffic view. */
export async function recentOutsideTraffic(list: ClusterList | null): Promise<ClusterEntry | null> {
  if (list === null) return null;
  const id = await list.recent();
  const entries = (await list.all()).filter(({ isTraffic }) => !isTraffic);
  return entries.find((entry) => entry.id === id) ?? entries.at(-1) ?? null;
}
