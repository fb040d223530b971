// Decides where a cluster's nodes run. While the visitor watches, each has its own worker, as each TiKV server has its
// own machine. At high speed or under a heavy load, messages between threads would be most of the work, so the nodes and
// their disks move into this thread. The switch happens between two windows and leaves no trace in the journal.

import { breath } from '../protocol/breath.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { DiskLog } from '../storage/disk-log.ts';
import type { BrowserHosts } from './hosts.ts';

/** How often it is looked at how busy the engine is. */
const LOOK_MS = 300;
/** The share of the wall's time that it moves, from which on the nodes run together, and below which they may part. */
const BUSY = 0.6;
const CALM = 0.3;
/** They part after so many calm looks in a row. */
const PATIENCE = 6;
/** So long nobody else in this thread has a turn, and so far the cluster runs ahead of its disks. */
const TURN_MS = 30;

export interface HostPlacementOptions {
  readonly hosts: BrowserHosts;
  readonly log: DiskLog;
  /** False: every node stays alone, because the browser refused the log. */
  readonly mayGather: boolean;
  /** False: there can be no workers. */
  readonly mayPart: boolean;
  readonly isHeavy: () => boolean;
  readonly wallMs: () => number;
}

export class HostPlacement {
  readonly #options: HostPlacementOptions;
  #lookedMs: number;
  /** For how long time was moved since then; since when it is; how many do so now. */
  #movedMs = 0;
  #sinceMs = 0;
  #movers = 0;
  /** When the call or frame that moves time began. */
  #begunMs = 0;
  #calm = 0;
  /** Workers are being brought up, or are. */
  #workers: 'none' | 'starting' | 'up' = 'none';
  #turnMs: number;
  /** What was on its way to the log when the turn began. */
  #behind: Promise<void> | null = null;

  constructor(options: HostPlacementOptions) {
    this.#options = options;
    this.#lookedMs = options.wallMs();
    this.#turnMs = this.#lookedMs;
    if (options.mayGather) options.hosts.log = options.log;
  }

  /** Time is moved from now on, or no more. */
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

  /** Between two windows; null: time goes on at once. */
  note(conductor: Conductor): Promise<void> | null {
    const { hosts, wallMs } = this.#options;
    const now = wallMs();
    if (now - this.#lookedMs >= LOOK_MS) {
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
    if (!mayPart || this.#calm < PATIENCE) return null;
    if (this.#workers === 'none') this.#bringUp(conductor);
    return this.#workers === 'up' ? this.part(conductor) : null;
  }

  #bringUp(conductor: Conductor): void {
    const running = [...conductor.nodes.values()].filter((status) => status !== 'down').length;
    this.#workers = 'starting';
    void this.#options.hosts.prepare(running).then(() => (this.#workers = 'up'));
  }

  /** Every node gets its worker. */
  async part(conductor: Conductor): Promise<void> {
    const { hosts, mayPart } = this.#options;
    if (hosts.log === null || !mayPart) return;
    hosts.log = null;
    this.#workers = 'none';
    this.#calm = 0;
    await conductor.moveNodes();
  }

  /** Others have their turn, and what was due at the last turn is in the log. */
  async #giveWay(now: number): Promise<void> {
    const { log, wallMs } = this.#options;
    await this.#behind;
    await breath();
    // A frame stores its writes when it ends, so a short one needs no group in its middle.
    this.#behind = now - this.#begunMs < TURN_MS ? log.writing : log.settle();
    this.#turnMs = wallMs();
  }
}
