// Decides which threads a cluster's nodes run in. Normally each node has its own worker, just as each TiKV server has
// its own machine. At high speed or under heavy load, messaging between threads would dominate, so the nodes and their
// disks move into this thread. The move happens between slices of virtual time and leaves no trace in the journal.

import { yieldThread } from '../protocol/yield-thread.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { DiskLog } from '../storage/disk-log.ts';
import type { BrowserHosts } from './hosts.ts';

/** The interval between checks of the engine's load. */
const CHECK_MS = 300;
/** Shares of wall-clock time spent simulating. Nodes move into this thread at BUSY, and may move back below CALM. */
const BUSY = 0.6;
const CALM = 0.3;
/** The nodes move back to their workers after this many consecutive checks with low load. */
const CALM_CHECKS = 6;
/** The longest this thread runs without yielding. It also limits how far the simulation gets ahead of its disk writes. */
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
  #lastCheckMs: number;
  /** The time spent simulating since the last check, counted up to `#sinceMs`. */
  #busyMs = 0;
  #sinceMs = 0;
  /** How many callers are advancing time. */
  #activeCallers = 0;
  /** When the current call or frame started advancing time. */
  #begunMs = 0;
  /** The number of consecutive checks with low load. */
  #calmChecks = 0;
  #workers: 'none' | 'starting' | 'up' = 'none';
  /** The wall-clock time at which this thread last resumed after yielding. */
  #resumedMs: number;
  /** The disk log write that was in flight when this thread last resumed after yielding. */
  #earlierWrite: Promise<void> | null = null;

  constructor(options: HostPlacementOptions) {
    this.#options = options;
    this.#lastCheckMs = options.wallMs();
    this.#resumedMs = this.#lastCheckMs;
    if (options.mayGather) options.hosts.log = options.log;
  }

  /** Records that a caller has started or stopped advancing time. */
  setAdvancing(isAdvancing: boolean): void {
    this.#addBusyTime();
    if (this.#activeCallers === 0) this.#begunMs = this.#sinceMs;
    this.#activeCallers += isAdvancing ? 1 : -1;
  }

  #addBusyTime(): void {
    const now = this.#options.wallMs();
    if (this.#activeCallers > 0) this.#busyMs += now - this.#sinceMs;
    this.#sinceMs = now;
  }

  /** Rechecks the load between simulation steps. Returns a promise to await, or null to continue immediately. */
  note(conductor: Conductor): Promise<void> | null {
    const { hosts, wallMs } = this.#options;
    const now = wallMs();
    if (now - this.#lastCheckMs >= CHECK_MS) {
      const moving = this.#checkLoad(conductor, now);
      if (moving !== null) return moving;
    }
    return hosts.log !== null && now - this.#resumedMs >= TURN_MS ? this.#yieldToTasks(now) : null;
  }

  #checkLoad(conductor: Conductor, now: number): Promise<void> | null {
    const { hosts, log, mayGather, mayPart, isHeavy } = this.#options;
    this.#addBusyTime();
    const share = isHeavy() ? 1 : this.#busyMs / (now - this.#lastCheckMs);
    this.#busyMs = 0;
    this.#lastCheckMs = now;
    if (hosts.log === null) {
      if (!mayGather || share < BUSY) return null;
      hosts.log = log;
      return conductor.moveNodes();
    }
    this.#calmChecks = share < CALM ? this.#calmChecks + 1 : 0;
    if (!mayPart || this.#calmChecks < CALM_CHECKS) return null;
    if (this.#workers === 'none') this.#startWorkers(conductor);
    return this.#workers === 'up' ? this.moveToWorkers(conductor) : null;
  }

  #startWorkers(conductor: Conductor): void {
    const running = [...conductor.nodes.values()].filter((status) => status !== 'down').length;
    this.#workers = 'starting';
    void this.#options.hosts.prepare(running).then(() => (this.#workers = 'up'));
  }

  /** Moves every node back to its own worker. */
  async moveToWorkers(conductor: Conductor): Promise<void> {
    const { hosts, mayPart } = this.#options;
    if (hosts.log === null || !mayPart) return;
    hosts.log = null;
    this.#workers = 'none';
    this.#calmChecks = 0;
    await conductor.moveNodes();
  }

  /** Yields to other tasks. It first waits until all writes from before the previous yield are in the disk log. */
  async #yieldToTasks(now: number): Promise<void> {
    const { log, wallMs } = this.#options;
    await this.#earlierWrite;
    await yieldThread();
    // Writes are flushed at the end of each frame, so force an extra flush only during a long frame.
    this.#earlierWrite = now - this.#begunMs < TURN_MS ? log.writing : log.settle();
    this.#resumedMs = wallMs();
  }
}
