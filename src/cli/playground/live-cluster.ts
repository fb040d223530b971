// The playground's cluster. It runs at the speed of the wall clock, turns the programs' requests into commands, and
// rolls over into a new segment before its recording grows large.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Lab } from '../../lab/lab.ts';
import { linkKey } from '../../projections/state/world.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { Plan } from '../../sim/recording.ts';
import {
  OUTSIDE_TIMEOUT,
  type OutsideAnswer,
  type OutsideRequest,
} from '../../tikv/client/outside.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { getReady, nextSegment, startSegment, type Segment, type OnRecords } from './segment.ts';
import { SEGMENT_CHARACTERS_MAX, SEGMENT_RECORDS_MAX } from './limits.ts';
import { WallClock } from './wall-clock.ts';

/** The client that stands for all programs. `c1` stays Loom's own, for the console. */
export const PROGRAM: NodeId = 'c2';

/** The connection counts as broken: the request may or may not have happened. */
export class Unavailable extends Error {}

/** Whether the program still waits for its answer. */
export interface Caller {
  readonly cancelled: boolean;
}

export interface LiveOptions {
  /** Hears the records of each segment, after the lab has. */
  readonly onRecords: OnRecords;
  /** A segment is complete. The next record is the first of the next one. */
  readonly onSegmentEnd: (lab: Lab) => void;
  /** After every stretch of time, when the cluster stands still. */
  readonly onTick: () => Promise<void> | void;
  /** Characters of commands after which a segment ends. */
  readonly segmentSize?: number;
}

type Outcome = OutsideAnswer | 'unreachable' | 'timed-out';

interface Asked {
  readonly request: OutsideRequest;
  readonly caller: Caller;
  readonly end: (outcome: Outcome) => void;
}

/** How often time moves while no request is under way. */
const IDLE_TICK_MS = 100;
/** Sockets get a turn after this much virtual time, however far the cluster is behind. */
const SLICE: Micros = 200_000;
/** Before a rollover, requests under way get this long to end. */
const DRAIN: Micros = 100_000;
const RETRY_MS = 100;

export class LiveCluster {
  readonly #options: LiveOptions;
  #segment!: Segment;
  #clock!: WallClock;
  /** Requests that are not commands yet. */
  #queue: Asked[] = [];
  /** Requests under way, by their numbers. */
  readonly #open = new Map<number, Asked>();
  /** The request whose command is being given. Its number comes with the record. */
  #giving: Asked | null = null;
  #characters = 0;
  #timer: NodeJS.Timeout | undefined;
  #state: 'idle' | 'soon' | 'ticking' | 'closed' = 'idle';
  #isPaused = false;
  #turn: Promise<unknown> = Promise.resolve();

  private constructor(options: LiveOptions) {
    this.#options = options;
  }

  /** Time stands still until the first `wake`, and then catches up with the wall clock. */
  static async start(plan: Plan, options: LiveOptions): Promise<LiveCluster> {
    const live = new LiveCluster(options);
    live.#segment = await startSegment(plan, live.#take);
    await getReady(live.#segment);
    live.#clock = new WallClock((Date.now() - (plan.cluster.program?.origin ?? 0)) * 1000);
    return live;
  }

  get lab(): Lab {
    return this.#segment.lab;
  }

  get now(): Micros {
    return this.lab.conductor.now;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  setPaused(paused: boolean): void {
    if (this.#isPaused && !paused) this.#clock.restart(this.now);
    this.#isPaused = paused;
    this.wake();
  }

  /** Does work with the current lab, never with one whose segment has ended. */
  async inTurn<T>(work: (lab: Lab) => Promise<T>): Promise<T> {
    const turn = this.#turn.then(() => work(this.lab));
    this.#turn = turn.catch(() => undefined);
    return turn;
  }

  /** Stops time for good. */
  async close(): Promise<void> {
    this.#state = 'closed';
    clearTimeout(this.#timer);
    await this.#turn;
  }

  // ---- requests --------------------------------------------------------------------------------------------

  /**
   * Sends a request across the simulated network. Like TCP, it sends again what could not be delivered, and stays
   * silent meanwhile.
   * @throws Unavailable if no answer comes.
   */
  async ask(request: OutsideRequest, caller: Caller): Promise<OutsideAnswer> {
    const since = this.now;
    for (;;) {
      const outcome = await new Promise<Outcome>((end) => {
        this.#queue.push({ request, caller, end });
        this.wake();
      });
      if (typeof outcome !== 'string') return outcome;
      if (outcome === 'timed-out') throw silent(request.to);
      await sleep(RETRY_MS, null, { ref: false });
      await this.reach(request.to, caller, since);
    }
  }

  /**
   * Waits until a call could get to the node and back. Background calls use this in place of a command, so that they do
   * not fill the recording.
   * @throws Unavailable if that takes too long.
   */
  async reach(node: NodeId, caller: Caller, since = this.now): Promise<void> {
    while (!this.#isReachable(node)) {
      if (caller.cancelled || this.now - since >= OUTSIDE_TIMEOUT) throw silent(node);
      await sleep(RETRY_MS, null, { ref: false });
    }
  }

  #isReachable(node: NodeId): boolean {
    const { nodes, links } = this.lab.world;
    const isOpen = (from: NodeId, to: NodeId): boolean =>
      nodes[from]?.status === 'up' && links[linkKey(from, to)]?.cut !== true;
    return isOpen(PROGRAM, node) && isOpen(node, PROGRAM);
  }

  readonly #take = (records: readonly JournalRecord[]): void => {
    for (const { event } of records) {
      if (event.type === 'client/outside-sent' && this.#giving !== null)
        this.#open.set(event.op, this.#giving);
      else if (event.type === 'client/outside-answered') this.#end(event.op, event.answer);
      else if (event.type === 'client/outside-unanswered') this.#end(event.op, event.why);
      else if (event.type === 'node/killed' && event.node === PROGRAM)
        for (const op of this.#open.keys()) this.#end(op, 'timed-out');
    }
    this.#options.onRecords(records);
  };

  #end(op: number, outcome: Outcome): void {
    this.#open.get(op)?.end(outcome);
    this.#open.delete(op);
  }

  async #giveQueued(): Promise<void> {
    const queue = this.#queue;
    this.#queue = [];
    for (const asked of queue) {
      if (asked.caller.cancelled) {
        asked.end('timed-out');
        continue;
      }
      const command = { type: 'outside', client: PROGRAM, ...asked.request } as const;
      this.#giving = asked;
      const given = await this.lab.conductor.give(command);
      this.#giving = null;
      if (given.ok) this.#characters += JSON.stringify(command).length;
      else asked.end('unreachable');
    }
  }

  // ---- time ------------------------------------------------------------------------------------------------

  /** Something has to be done without waiting for the timer. */
  wake(): void {
    if (this.#state !== 'idle') return;
    clearTimeout(this.#timer);
    this.#state = 'soon';
    setImmediate(() => void this.#tick());
  }

  async #tick(): Promise<void> {
    if (this.#state === 'closed') return;
    this.#state = 'ticking';
    const isBehind = await this.inTurn(async (lab) => {
      const behind = !this.#isPaused && (await lab.serve(() => this.#move()));
      if (!this.#isPaused && this.#isFull()) await lab.serve(() => this.#rollOver());
      await this.#options.onTick();
      return behind;
    });
    if (this.#state !== 'ticking') return;
    this.#state = 'idle';
    if (isBehind || (this.#queue.length > 0 && !this.#isPaused)) return this.wake();
    const next = this.#open.size === 0 || this.#isPaused ? null : this.lab.conductor.nextAt();
    const ms = next === null ? IDLE_TICK_MS : Math.min(IDLE_TICK_MS, (next - this.now) / 1000);
    this.#timer = setTimeout(() => void this.#tick(), Math.ceil(ms));
  }

  /** Returns whether the cluster is still behind the wall clock. */
  async #move(): Promise<boolean> {
    const due = this.#clock.due(this.now);
    await this.lab.conductor.advance(Math.min(due, this.now + SLICE));
    await this.#giveQueued();
    return this.now < due;
  }

  /** A rollover copies the disks, so a cluster with much data gets longer segments. */
  #isFull(): boolean {
    const { conductor, world } = this.lab;
    const stored = Math.max(0, ...Object.values(world.pd.stats).map((each) => each.usedBytes));
    const size = this.#options.segmentSize ?? Math.max(SEGMENT_CHARACTERS_MAX, stored / 2);
    return this.#characters >= size || conductor.records >= SEGMENT_RECORDS_MAX;
  }

  async #rollOver(): Promise<void> {
    const open = this.#open;
    // A request that waits for a lock may wait for one that is held back here.
    const isDrained = (): boolean => [...open.values()].every(waitsForLock);
    if (!isDrained()) await this.lab.conductor.advance(this.now + DRAIN, isDrained, 'window');
    const left = [...open.values()];
    open.clear();
    this.#options.onSegmentEnd(this.lab);
    this.#segment = await nextSegment(this.#segment, this.#take);
    this.#characters = 0;
    this.#queue.unshift(...left.filter(waitsForLock));
    // Only a fault keeps a request this long, and it might have been lost to that fault anyway.
    for (const asked of left) if (!waitsForLock(asked)) asked.end('timed-out');
  }
}

const waitsForLock = ({ request: { message } }: Asked): boolean =>
  message.type === 'txn-request' && message.request.type === 'acquire-pessimistic-lock';

const silent = (node: NodeId): Unavailable =>
  new Unavailable(`${node.toUpperCase()} did not answer.`);
