// Decides which threads a cluster's nodes run in. Normally each node has its own worker, just as each TiKV server has its
// own machine. At high speed or under heavy load, messaging between threads would dominate, so the nodes and their disks
// move into this thread. The move happens between windows (slices of virtual time) and leaves no trace in the event
// journal.

import { yieldThread } from '../protocol/yield-thread.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { DiskLog } from '../storage/disk-log.ts';
import type { BrowserHosts } from './hosts.ts';

/** The interval between checks of the engine's load. */
const CHECK_MS = 300;
/**
 * Thresholds for the share of wall-clock time spent simulating. Nodes move into this thread at BUSY or above, and may
 * return to their workers below CALM.
 */
const BUSY = 0.6;
const CALM = 0.3;
/** The nodes move back to their workers after this many consecutive checks with low load. */
const CALM_CHECKS = 6;
/**
 * The maximum time before this thread yields to other tasks. It also limits how far the simulation gets ahead of its disk
 * writes.
 */
const TURN_MS = 30;

export interface HostPlacementOptions {
  readonly hosts: BrowserHosts;
  readonly log: DiskLog;
  /** Whether nodes may move into this thread. False if the browser refused to open the disk log. */
  readonly mayGather: boolean;
  /** Whether nodes may move back to their own workers. False if workers are unavailable. */
  readonly mayPart: boolean;
  readonly isHeavy: () => boolean;
  readonly wallMs: () => number;
}

export class HostPlacement {
  readonly #options: HostPlacementOptions;
  /** The wall-clock time of the last load check. */
  #lookedMs: number;
  /**
   * The time spent simulating since the last check, when that total was last updated, and how many callers are advancing
   * time.
   */
  #movedMs = 0;
  #sinceMs = 0;
  #movers = 0;
  /** When the current call or frame started advancing time. */
  #begunMs = 0;
  /** The number of consecutive checks with low load. */
  #calm = 0;
  /** Whether the workers are starting or ready. */
  #workers: 'none' | 'starting' | 'up' = 'none';
  /** The wall-clock time at which this thread last resumed after yielding. */
  #turnMs: number;
  /** The disk log write that was in flight when this thread last resumed after yielding. */
  #behind: Promise<void> | null = null;

  constructor(options: HostPlacementOptions) {
    this.#options = options;
    this.#lookedMs = options.wallMs();
    this.#turnMs = this.#lookedMs;
    if (options.mayGather) options.hosts.log = options.log;
  }

  /** Records that a caller has started or stopped advancing time. */
  moves(isAdvancing: boolean): void {
    this.#count();
    if (this.#movers === 0) this.#begunMs = this.#sinceMs;
    this.#movers += isAdvancing ? 1 : -1;
  }

  #count(): void {
    const now = this.#options.wallMs();
    if (this.#movers > 0) this.#movedMs += now - this.#sinceMs;
    this.#sinceMs = now;
  }

  /** Rechecks the load between simulation steps. Returns a promise to await, or null to continue immediately. */
  note(conductor: Conductor): Promise<void> | null {
    const { hosts, wallMs } = this.#options;
    const now = wallMs();
    if (now - this.#lookedMs >= CHECK_MS) {
      const moving = this.#look(conductor, now);
      if (moving !== null) return moving;
    }
    return hosts.log !== null && now - this.#turnMs >= TURN_MS ? this.#giveWay(now) : null;
  }

  #look(conductor: Conductor, now: number): Promise<void> | null {
    const { hosts, log, mayGather, mayPart, isHeavy } = this.#options;
    this.#count();
    const share = isHeavy() ? 1 : this.#movedMs / (now - this.#lookedMs);
    this.#movedMs = 0;
    this.#lookedMs = now;
    if (hosts.log === null) {
      if (!mayGather || share < BUSY) return null;
      hosts.log = log;
      return conductor.moveNodes();
    }
    this.#calm = share < CALM ? this.#calm + 1 : 0;
    if (!mayPart || this.#calm < CALM_CHECKS) return null;
    if (this.#workers === 'none') this.#bringUp(conductor);
    return this.#workers === 'up' ? this.part(conductor) : null;
  }

  #bringUp(conductor: Conductor): void {
    const running = [...conductor.nodes.values()].filter((status) => status !== 'down').length;
    this.#workers = 'starting';
    void this.#options.hosts.prepare(running).then(() => (this.#workers = 'up'));
  }

  /** Moves every node back to its own worker. */
  async part(conductor: Conductor): Promise<void> {
    const { hosts, mayPart } = this.#options;
    if (hosts.log === null || !mayPart) return;
    hosts.log = null;
    this.#workers = 'none';
    this.#calm = 0;
    await conductor.moveNodes();
  }

  /** Yields to other tasks. It first waits until all writes from before the previous yield are in the disk log. */
  async #giveWay(now: number): Promise<void> {
    const { log, wallMs } = this.#options;
    await this.#behind;
    await yieldThread();
    // Writes are flushed at the end of each frame, so force an extra flush only during a long frame.
    this.#behind = now - this.#begunMs < TURN_MS ? log.writing : log.settle();
    this.#turnMs = wallMs();
  }
}
