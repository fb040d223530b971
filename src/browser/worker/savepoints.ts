// Savepoints are in-memory checkpoints of the running history, so that going back in time needs only a short replay.
// Inactive histories have no savepoints, so they only use memory for their commands.

import { clonePlain } from '../../base/plain.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { MemoryHosts } from '../../sim/memory-hosts.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Checkpoint, JournalReaders } from '../storage/checkpoints.ts';
import { countRows } from '../storage/fill-disks.ts';

export interface Savepoint extends Omit<Checkpoint, 'engine'> {
  readonly at: Micros;
}

/** Savepoints are evicted once either limit is exceeded. The number of disk rows is a proxy for a savepoint's size. */
const POINTS_MAX = 48;
const ROWS_MAX = 1_000_000;
const NEAR_POINTS = 4;

export class Savepoints {
  /** The savepoints, oldest first. They are immutable, so histories can share them. */
  readonly #points: Savepoint[];

  /** A few extra savepoints just before the moment that the user is viewing. These are exempt from eviction. */
  #near: readonly Savepoint[] = [];

  constructor(points: Savepoint[] = []) {
    this.#points = points;
  }

  get newest(): Savepoint | null {
    return this.#points.at(-1) ?? null;
  }

  /** Returns the savepoints that remain valid for a history that branches off at this instant. */
  before(instant: Micros): Savepoints {
    const all = [...new Set([...this.#points, ...this.#near])].filter(({ at }) => at < instant);
    return new Savepoints(all.toSorted((a, b) => a.records - b.records));
  }

  /** Keeps the newest savepoints from a background replay of this same history. */
  keepNear(replayed: Savepoints): void {
    this.#near = replayed.#points.slice(-NEAR_POINTS);
  }

  /** Adds a checkpoint. Its conductor state is cloned, because the running cluster may still be using it. */
  add(at: Micros, { records, commands, disks, conductor, followers }: Omit<Savepoint, 'at'>): void {
    const points = this.#points;
    if (records <= (this.newest?.records ?? -1)) return;
    points.push({ at, records, commands, disks, conductor: clonePlain(conductor), followers });
    const isFull = (): boolean =>
      points.length > POINTS_MAX || countRows(points.flatMap((point) => point.disks)) > ROWS_MAX;
    while (points.length > 2 && isFull()) points.splice(this.#leastNeeded(), 1);
  }

  /**
   * Picks the savepoint to evict: the one that leaves the smallest gap relative to its age, since users mostly go back
   * only a short way. The first and last are never picked.
   */
  #leastNeeded(): number {
    const records = this.#points.map((point) => point.records);
    const newest = records.at(-1)!;
    const gaps = records
      .slice(0, -2)
      .map((before, i) => (records[i + 2]! - before) / Math.sqrt(newest - before));
    return gaps.indexOf(Math.min(...gaps)) + 1;
  }

  /** Takes a savepoint of a cluster whose disks are in memory. Call this only between simulation steps. */
  async take(conductor: Conductor, hosts: MemoryHosts, followers: JournalReaders): Promise<void> {
    this.add(conductor.now, {
      records: conductor.records,
      commands: conductor.commands.length,
      conductor: await conductor.save(),
      disks: hosts.images(),
      followers: followers.save(),
    });
  }
}
