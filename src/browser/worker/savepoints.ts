// Savepoints are in-memory checkpoints of the running history, so that going back in time needs only a short replay.
// Inactive histories have no savepoints, so they only use memory for their commands.

import { copyReusing } from '../../base/plain.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { MemoryHosts } from '../../sim/memory-hosts.ts';
import { newestWithin } from '../../sim/savepoint-spacing.ts';
import type { Micros } from '../../tikv/ids.ts';
import { withSize, type Checkpoint, type JournalReaders } from '../storage/checkpoints.ts';

export interface Savepoint extends Omit<Checkpoint, 'engine'> {
  readonly at: Micros;
}

/** The total size of a history's savepoints, and of those near the moment that the user is viewing. */
export const SAVEPOINT_BYTES_MAX = 64 * 2 ** 20;
const NEAR_BYTES_MAX = SAVEPOINT_BYTES_MAX / 4;
/** A small savepoint counts as this large, because more of them would not shorten any wait noticeably. */
const LEAST_BYTES = SAVEPOINT_BYTES_MAX / 48;
/** The two newest, which cover the past that the page shows, the first and one in between stay whatever their size. */
const POINTS_MIN = 4;

const countedSize = ({ bytes }: Savepoint): number => Math.max(bytes, LEAST_BYTES);
const totalSize = (points: readonly Savepoint[]): number =>
  points.reduce((sum, point) => sum + countedSize(point), 0);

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
    this.#near = newestWithin(replayed.#points, NEAR_BYTES_MAX, countedSize);
  }

  /** Adds a copy of a checkpoint, which the running cluster may still be using. Unchanged parts are shared with the last. */
  add(at: Micros, checkpoint: Omit<Savepoint, 'at'>): void {
    const { records, commands, disks, conductor, followers, bytes } = checkpoint;
    const points = this.#points;
    if (records <= (this.newest?.records ?? -1)) return;
    points.push({
      at,
      records,
      commands,
      disks: copyReusing(disks, this.newest?.disks),
      conductor: copyReusing(conductor, this.newest?.conductor),
      followers,
      bytes,
    });
    while (points.length > POINTS_MIN && totalSize(points) > SAVEPOINT_BYTES_MAX)
      points.splice(this.#leastNeeded(), 1);
  }

  /**
   * Picks the savepoint to evict: the one that leaves the smallest gap relative to its age, since users mostly go back
   * only a short way. The first and the last two are never picked.
   */
  #leastNeeded(): number {
    const records = this.#points.map((point) => point.records);
    const newest = records.at(-1)!;
    const gaps = records
      .slice(0, -3)
      .map((before, i) => (records[i + 2]! - before) / Math.sqrt(newest - before));
    return gaps.indexOf(Math.min(...gaps)) + 1;
  }

  /** Takes a savepoint of a cluster whose disks are in memory, and returns its size. Call this only between steps. */
  async take(conductor: Conductor, hosts: MemoryHosts, followers: JournalReaders): Promise<number> {
    const point = withSize({
      records: conductor.records,
      commands: conductor.commands.length,
      conductor: await conductor.save(),
      disks: hosts.images(),
      followers: followers.save(),
    });
    this.add(conductor.now, point);
    return point.bytes;
  }
}
