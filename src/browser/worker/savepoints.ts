// Savepoints are checkpoints of the live history that stay in memory, so that going back replays only a short interval.
// Other histories have none, and cost no more memory than their commands.

import { clonePlain } from '../../base/plain.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { MemoryHosts } from '../../sim/memory-hosts.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { Checkpoint, JournalReaders } from '../storage/checkpoints.ts';
import { countRows } from '../storage/fill-disks.ts';

export interface Savepoint extends Omit<Checkpoint, 'engine'> {
  readonly at: Micros;
}

/** Past either limit, savepoints are thinned out. The number of disk rows is a proxy for a savepoint's size. */
const POINTS_MAX = 48;
const ROWS_MAX = 1_000_000;
const NEAR = 4;

export class Savepoints {
  /** Oldest first. Nothing in them is ever changed, so histories can share them. */
  readonly #points: Savepoint[];

  /** A few extra savepoints just before the moment that the user is viewing. They are not thinned out. */
  #near: readonly Savepoint[] = [];

  constructor(points: Savepoint[] = []) {
    this.#points = points;
  }

  get newest(): Savepoint | null {
    return this.#points.at(-1) ?? null;
  }

  /** Returns the savepoints that are shared with a history that branches off at this instant. */
  before(instant: Micros): Savepoints {
    const all = [...new Set([...this.#points, ...this.#near])].filter(({ at }) => at < instant);
    return new Savepoints(all.toSorted((a, b) => a.records - b.records));
  }

  /** Keeps the newest savepoints from a background replay of this same history. */
  keepNear(replayed: Savepoints): void {
    this.#near = replayed.#points.slice(-NEAR);
  }

  /** Keeps a checkpoint. Its conductor may still belong to the running cluster. */
  add(at: Micros, { records, commands, disks, conductor, followers }: Omit<Savepoint, 'at'>): void {
    const points = this.#points;
    if (records <= (this.newest?.records ?? -1)) return;
    points.push({ at, records, commands, disks, conductor: clonePlain(conductor), followers });
    const isFull = (): boolean =>
      points.length > POINTS_MAX || countRows(points.flatMap((point) => point.disks)) > ROWS_MAX;
    while (points.length > 2 && isFull()) points.splice(this.#leastNeeded(), 1);
  }

  /**
   * Finds the savepoint whose neighbors are closest relative to its age, since users mostly go back a short way. The
   * first and last are kept.
   */
  #leastNeeded(): number {
    const records = this.#points.map((point) => point.records);
    const newest = records.at(-1)!;
    const gaps = records
      .slice(0, -2)
      .map((before, i) => (records[i + 2]! - before) / Math.sqrt(newest - before));
    return gaps.indexOf(Math.min(...gaps)) + 1;
  }

  /** Takes a savepoint of a conductor whose disks are in memory. Call it between two windows. */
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
