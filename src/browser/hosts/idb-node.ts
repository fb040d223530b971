// Runs one node with its disk in IndexedDB, in its own worker or in the simulation thread. The node holds the lock on the
// disk's database while it runs, so there is never a second writer. (determinism.md#crashed-workers, #one-owner)
// Untranslated file: its descriptions of damaged data are stored, and are meant for bug reports.

import type { Plain } from '../../base/plain.ts';
import type { Boot, RunRequest, RunResult } from '../../sim/host.ts';
import { compareKeys, type InputKey } from '../../sim/input-key.ts';
import { NodeLoop } from '../../sim/node-loop.ts';
import { IdbDisk } from '../storage/idb-disk.ts';
import type { Locks, Release } from '../storage/locks.ts';
import { DamagedData, isQuotaExceeded, reasonOf } from '../protocol/open-database.ts';

/** The outcome of a run request. On failure (a rejected disk commit or a bug in the node's loop), the node is dead. */
export type NodeAnswer =
  | { readonly ok: true; readonly result: RunResult; readonly isDiskLost: boolean }
  | { readonly ok: false; readonly reason: string; readonly storageFull: boolean };

/** The name of a node's database, and the epoch of the node's current incarnation (idb-disk.ts). */
export interface DiskLocation {
  readonly name: string;
  readonly era: number;
  /** Whether the disk existed before. A lost disk is not recreated, because a store must not forget its votes. */
  readonly exists: boolean;
}

export class IdbNode {
  readonly #release: Release;
  readonly #disk: IdbDisk;
  readonly #loop: NodeLoop;

  private constructor(release: Release, disk: IdbDisk, loop: NodeLoop) {
    this.#release = release;
    this.#disk = disk;
    this.#loop = loop;
  }

  /** Waits for the disk's lock. Throws DamagedData if the disk cannot be opened. */
  static async start(
    boot: Boot,
    place: DiskLocation & { readonly locks: Locks },
    saved?: Plain,
  ): Promise<IdbNode> {
    const release = await place.locks.hold(place.name);
    let disk: IdbDisk | null = null;
    try {
      disk = await openDisk(place);
      const loop =
        saved === undefined ? new NodeLoop(boot, disk) : NodeLoop.resumeFrom(boot, disk, saved);
      return new IdbNode(release, disk, loop);
    } catch (error) {
      // Close the connection, because an open connection would block deletion of the database.
      disk?.close();
      release();
      throw error;
    }
  }

  async run(request: RunRequest): Promise<NodeAnswer> {
    try {
      return { ok: true, result: await this.#loop.run(request), isDiskLost: this.#disk.isLost };
    } catch (error) {
      return { ok: false, reason: reasonOf(error), storageFull: isQuotaExceeded(error) };
    }
  }

  /** Stops the node as a power loss would. This happens between simulation steps, so no writes are in flight. */
  stop(): void {
    this.#disk.close();
    this.#release();
  }
}

/** Opens the disk of a node that is starting. Throws DamagedData if it cannot be opened. */
export async function openDisk({ name, era, exists }: DiskLocation): Promise<IdbDisk> {
  if (!exists) return IdbDisk.open(name, era);
  const disk = await IdbDisk.openExisting(name, era);
  if (disk === null) throw new DamagedData(name, 'The database is gone.');
  return disk;
}

/**
 * Finds out whether a crashed node committed the window (batch of inputs) that it was running. Waits for its last
 * transaction to finish, then returns the window's end if the write reached the disk, or null otherwise.
 */
export async function committedUpTo(
  place: DiskLocation,
  from: InputKey | null,
): Promise<InputKey | null> {
  if (from === null) return null;
  const disk = await IdbDisk.openExisting(place.name);
  if (disk === null) return null;
  try {
    const window = await disk.window();
    if (window === null || window.era !== place.era) return null;
    return compareKeys(window.from, from) === 0 ? window.to : null;
  } finally {
    disk.close();
  }
}
