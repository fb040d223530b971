// Decides where a cluster's nodes run. While the user watches, each has its own worker, as each TiKV server has its own
// machine. At high speed or under a heavy load, messages between threads would be most of the work, so the nodes and
// their disks move into this thread. The switch happens between two windows and leaves no trace in the journal.

import { yieldThread } from '../protocol/yield-thread.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { DiskLog } from '../storage/disk-log.ts';
import type { BrowserHosts } from './hosts.ts';

/** The interval between checks of the engine's load. */
const CHECK_MS = 300;
/** The share of wall-clock time spent simulating. From BUSY up, nodes move into this thread; below CALM, they may move back. */
const BUSY = 0.6;
const CALM = 0.3;
/** The nodes move back to their workers after this many consecutive checks with low load. */
const CALM_CHECKS = 6;
/** The longest time between yields to other tasks in this thread. It also limits how far the cluster runs ahead of its disks. */
const TURN_MS = 30;

export interface HostPlacementOptions {
  readonly hosts: BrowserHosts;
  readonly log: DiskLog;
  /** False if the browser refused to open the log, in which case every node stays in its own worker. */
  readonly mayGather: boolean;
  /** False if workers are unavailable. */
  readonly mayPart: boolean;
  readonly isHeavy: () => boolean;
  readonly wallMs: () => number;
}

export class HostPlacement {
  readonly #options: HostPlacementOptions;
  #lookedMs: number;
  /** The time spent simulating since the last check, when it was last updated, and how many callers are advancing time. */
  #movedMs = 0;
  #sinceMs = 0;
  #movers = 0;
  /** When the current call or frame started advancing time. */
  #begunMs = 0;
  #calm = 0;
  /** Whether the workers are starting or ready. */
  #workers: 'none' | 'starting' | 'up' = 'none';
  #turnMs: number;
  /** The log write that was in flight when this turn began. */
  #behind: Promise<void> | null = null;

  constructor(options: HostPlacementOptions) {
    this.#options = options;
    this.#lookedMs = options.wallMs();
    this.#turnMs = this.#lookedMs;
    if (options.mayGather) options.hosts.log = options.log;
  }

  /** Records that a caller has started or stopped advancing time. */
  moves(does: boolean): void {
    this.#count();
    if (this.#movers === 0) this.#begunMs = this.#sinceMs;
    this.#movers += does ? 1 : -1;
  }

  #count(): void {
    const now = this.#options.wallMs();
    if (this.#movers > 0) this.#movedMs += now - this.#sinceMs;
    this.#sinceMs = now;
  }

  /** Called between two windows. Returns a promise to wait for, or null if the simulation can continue immediately. */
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

  /** Yields to other tasks, after waiting for the previous turn's writes to reach the log. */
  async #giveWay(now: number): Promise<void> {
    const { log, wallMs } = this.#options;
    await this.#behind;
    await yieldThread();
    // A frame stores its writes when it ends, so a short frame needs no extra flush in the middle.
    this.#behind = now - this.#begunMs < TURN_MS ? log.writing : log.settle();
    this.#turnMs = wallMs();
  }
}
