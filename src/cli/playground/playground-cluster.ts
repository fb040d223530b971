// Runs the playground's cluster in real time, and turns requests from real TiKV client programs into simulation commands.
// Before its recording grows too large, it rolls over: it restarts from its disks and begins a new recording, called a
// segment.

import type { Dialect } from '../../projections/state/dialect.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterLab } from '../../lab/lab.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { linkKey } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClusterStart } from '../../sim/recording.ts';
import {
  OUTSIDE_TIMEOUT,
  type OutsideAnswer,
  type OutsideRequest,
} from '../../tikv/client/outside.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import { NO_SIZE, sizeOf, sumOfSizes } from './command-size.ts';
import {
  getReady,
  nextSegment,
  startSegment,
  type PlaygroundSegment,
  type OnRecords,
} from './segment.ts';
import { LargeCommit } from './large-commit.ts';
import {
  LAG_MS_MAX,
  LAG_MS_REPORTED,
  SEGMENT_BYTES_MAX,
  SEGMENT_CHARACTERS_MAX,
  SEGMENT_RECORDS_MAX,
  SEGMENT_STRETCH_MAX,
} from './limits.ts';
import { OutdatedRoutes, routeOf } from './outdated-routes.ts';
import { isLarge, RequestQueue, type QueuedRequest } from './request-queue.ts';
import { reserveRequest, TimestampReserve, requestedTimestampCount } from './timestamp-reserve.ts';
import { advanceOneTurn, BREAK_MS, nextTurn } from './turns.ts';
import { WallClock } from './wall-clock.ts';

/** The simulated client node that represents all external programs. `c1` is reserved for Loom's console. */
export const PROGRAM: NodeId = 'c2';

export const outsideCommand = ({ to, rpc, message }: OutsideRequest): Command => ({
  type: 'outside',
  client: PROGRAM,
  to,
  rpc,
  message,
});

/** Thrown to report a broken connection, in which case the request may or may not have taken effect. */
export class Unavailable extends Error {}

/** Whether the program is still waiting for its response. */
export interface CallerStatus {
  readonly cancelled: boolean;
}

export interface PlaygroundClusterOptions {
  /** What the console's lines mean. Defaults to the edition's dialect in the library. */
  readonly dialect?: Dialect;
  /** Receives each segment's journal records, after they have been applied to the cluster state. */
  readonly onRecords: OnRecords;
  /** Called when a recording segment is complete, before the first record of the next one. */
  readonly onSegmentEnd: (lab: ClusterLab) => Promise<void> | void;
  /** Called with the lag when the cluster falls behind the wall clock, and with null when it has caught up. */
  readonly onLag?: (lag: Micros | null) => void;
  /** Called each time the simulation has advanced, before it runs again. */
  readonly onTick: () => Promise<void> | void;
  /** A new recording segment starts when the current one's commands reach this many bytes. */
  readonly segmentSize?: number;
}

type Outcome = OutsideAnswer | 'unreachable' | 'timed-out';

interface PendingRequest extends QueuedRequest {
  readonly caller: CallerStatus;
  readonly end: (outcome: Outcome) => void;
}

/** The tick interval while no request is in flight. */
const IDLE_TICK_MS = 100;
/**
 * The maximum virtual time per catch-up round. Stores get new requests only between rounds, so an overload delays
 * requests instead of slowing the clock.
 */
const ROUND_MAX: Micros = 1_000_000;
/** A lagging cluster counts as caught up once its lag is no more than this. */
const CAUGHT_UP: Micros = 100_000;
/** How long in-flight requests get to finish before a new recording segment starts. */
const DRAIN: Micros = 100_000;
const RETRY_MS = 100;

export class PlaygroundCluster {
  readonly #options: PlaygroundClusterOptions;
  #segment!: PlaygroundSegment;
  #clock!: WallClock;
  /** Requests that are waiting to enter the simulation. */
  readonly #queue = new RequestQueue<PendingRequest>();
  /** The requests in flight, by operation number. */
  readonly #inFlight = new Map<number, PendingRequest>();
  /** The request that is being issued. Its operation number is not known until its journal record arrives. */
  #issuing: PendingRequest | null = null;
  /** The total size of the requests in the current recording segment. */
  #size = NO_SIZE;
  /** The virtual time at which the current catch-up round ends, or null between rounds. */
  #roundEnd: Micros | null = null;
  #isLagging = false;
  readonly #staleRoutes = new OutdatedRoutes();
  readonly #largeCommit = new LargeCommit();
  #hasAskedTimestamps = false;
  #reserve: TimestampReserve | null = null;
  #timer: NodeJS.Timeout | undefined;
  #state: 'idle' | 'soon' | 'ticking' | 'closed' = 'idle';
  #isPaused = false;
  #lastTask: Promise<unknown> = Promise.resolve();

  private constructor(options: PlaygroundClusterOptions) {
    this.#options = options;
  }

  /** Creates the cluster. Its time stays paused until the first `wake`, and then catches up with the wall clock. */
  static async start(
    plan: ClusterStart,
    options: PlaygroundClusterOptions,
  ): Promise<PlaygroundCluster> {
    const live = new PlaygroundCluster(options);
    live.#segment = await startSegment(plan, live.#handleRecords);
    if (options.dialect !== undefined) live.#segment.lab.dialect = options.dialect;
    await getReady(live.#segment);
    live.#clock = new WallClock((Date.now() - (plan.cluster.program?.origin ?? 0)) * 1000);
    return live;
  }

  get lab(): ClusterLab {
    return this.#segment.lab;
  }

  get now(): Micros {
    return this.lab.conductor.now;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Time resumes where it stopped, so after a pause PD’s timestamps stay behind the time of day. */
  setPaused(paused: boolean): void {
    if (this.#isPaused && !paused) this.#clock = new WallClock(this.now);
    this.#isPaused = paused;
    this.wake();
  }

  /** Queues `work` between ticks, so that it never runs on a recording segment that has already ended. */
  async inTurn<T>(work: (lab: ClusterLab) => Promise<T>): Promise<T> {
    const turn = this.#lastTask.then(() => work(this.lab));
    this.#lastTask = turn.catch(() => undefined);
    return turn;
  }

  async close(): Promise<void> {
    this.#state = 'closed';
    clearTimeout(this.#timer);
    await this.#lastTask;
  }

  // ---- requests --------------------------------------------------------------------------------------------

  /**
   * Sends a request across the simulated network. Like TCP, it silently resends what could not be delivered.
   * @throws Unavailable if no answer comes.
   */
  async ask(request: OutsideRequest, caller: CallerStatus): Promise<OutsideAnswer> {
    const since = this.now;
    const size = sizeOf(outsideCommand(request));
    this.#hasAskedTimestamps ||= requestedTimestampCount(request) > 0;
    for (;;) {
      const outcome = await new Promise<Outcome>((end) => {
        this.#enqueue({ request, size, caller, end });
        this.wake();
      });
      if (typeof outcome !== 'string') return outcome;
      if (outcome === 'timed-out') throw noAnswerError(request.to);
      await sleep(RETRY_MS, null, { ref: false });
      await this.reach(request.to, caller, since);
    }
  }

  /**
   * Waits until the node is reachable. Calls that clients poll use this instead of a simulation command, so that they do
   * not bloat the recording. @throws Unavailable on timeout.
   */
  async reach(node: NodeId, caller: CallerStatus, since = this.now): Promise<void> {
    while (!this.isReachable(node)) {
      if (caller.cancelled || this.now - since >= OUTSIDE_TIMEOUT) throw noAnswerError(node);
      await sleep(RETRY_MS, null, { ref: false });
    }
  }

  /** Checks whether the node is up and connected to the client in both directions. */
  isReachable(node: NodeId): boolean {
    const { nodes, links } = this.lab.world;
    const isOpen = (from: NodeId, to: NodeId): boolean =>
      nodes[from]?.status === 'up' && links[linkKey(from, to)]?.cut !== true;
    return isOpen(PROGRAM, node) && isOpen(node, PROGRAM);
  }

  readonly #handleRecords = (records: readonly JournalRecord[]): void => {
    for (const { event } of records) {
      if (event.type === 'client/outside-sent' && this.#issuing !== null)
        this.#inFlight.set(event.op, this.#issuing);
      else if (event.type === 'client/outside-answered') this.#respond(event.op, event.answer);
      else if (event.type === 'client/outside-unanswered') this.#respond(event.op, event.why);
      else if (event.type === 'node/killed' && event.node === PROGRAM)
        for (const op of this.#inFlight.keys()) this.#respond(op, 'timed-out');
    }
    this.#options.onRecords(records);
  };

  #respond(op: number, outcome: Outcome): void {
    const pending = this.#inFlight.get(op);
    if (pending === undefined) return;
    this.#inFlight.delete(op);
    pending.end(outcome);
    // If the store reports a stale route, fail the queued large requests on that route without sending them.
    if (typeof outcome === 'string' || !this.#staleRoutes.note(pending.request, outcome)) return;
    const route = routeOf(pending.request);
    for (const other of this.#queue.takeLarge(({ request }) => routeOf(request) === route))
      other.end(outcome);
  }

  #enqueue(pending: PendingRequest): void {
    const answer = this.#knownAnswer(pending);
    if (answer === null) this.#queue.add(pending);
    else pending.end(answer);
  }

  #knownAnswer(pending: PendingRequest): OutsideAnswer | null {
    const { request } = pending;
    if (!isLarge(pending)) return this.#reserve?.answer(request) ?? null;
    return this.isReachable(request.to) ? this.#staleRoutes.answer(request) : null;
  }

  async #issue(requests: readonly PendingRequest[]): Promise<void> {
    for (const pending of requests) {
      if (pending.caller.cancelled) {
        pending.end('timed-out');
        continue;
      }
      this.#largeCommit.note(pending, this.now);
      this.#issuing = pending;
      const result = await this.lab.conductor.give(outsideCommand(pending.request));
      this.#issuing = null;
      if (result.ok) this.#size = sumOfSizes(this.#size, pending.size);
      else pending.end('unreachable');
    }
  }

  // ---- time ------------------------------------------------------------------------------------------------

  /** Schedules a tick immediately, without waiting for the timer. */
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
      const behind = !this.#isPaused && (await lab.serve(() => this.#runSlice()));
      await this.#options.onTick();
      return behind;
    });
    if (this.#state !== 'ticking') return;
    this.#state = 'idle';
    this.#timer = setTimeout(() => void this.#tick(), isBehind ? BREAK_MS : this.#idleMs());
  }

  #idleMs(): number {
    if (this.#isPaused) return IDLE_TICK_MS;
    if (!this.#queue.isEmpty) return BREAK_MS;
    const next = this.#inFlight.size === 0 ? null : this.lab.conductor.nextAt();
    return next === null
      ? IDLE_TICK_MS
      : Math.min(IDLE_TICK_MS, Math.ceil((next - this.now) / 1000));
  }

  /** Runs one slice of the simulation. Returns true if the cluster is still behind the wall clock. */
  async #runSlice(): Promise<boolean> {
    const due = this.#clock.due(this.now);
    this.#reportLag(due - this.now);
    const isTooLate = due - this.now > 1000 * LAG_MS_MAX;
    if (isTooLate || this.#isFull()) {
      await this.#rollOver(isTooLate ? due : 0);
      return true;
    }
    // Requests to PD enter even in mid-round, so that timestamps are not delayed. Store requests wait for its end.
    if (this.#roundEnd !== null) await this.#issue(this.#queue.takeForPd());
    this.#roundEnd ??= Math.min(due, this.now + ROUND_MAX);
    const hasRoundEnded = await advanceOneTurn(this.lab.conductor, this.#roundEnd);
    await this.#issue(this.#queue.takeForPd());
    if (!hasRoundEnded) return true;
    this.#roundEnd = null;
    const nextEnd = Math.min(this.#clock.read(), this.now + ROUND_MAX);
    await this.#issue(this.#queue.takeForStores(this.now, nextEnd));
    return this.now < due;
  }

  #reportLag(lag: Micros): void {
    const isLagging = lag > (this.#isLagging ? CAUGHT_UP : 1000 * LAG_MS_REPORTED);
    if (isLagging !== this.#isLagging) this.#options.onLag?.(isLagging ? lag : null);
    this.#isLagging = isLagging;
  }

  // ---- rollovers -------------------------------------------------------------------------------------------

  /** Checks whether to start a new recording segment. Starting one copies the disks, so the limits grow with the data. */
  #isFull(): boolean {
    if (this.#size.characters >= SEGMENT_CHARACTERS_MAX) return true;
    const { conductor, world } = this.lab;
    const stored = Math.max(0, ...Object.values(world.pd.stats).map((each) => each.usedBytes));
    const limit = this.#options.segmentSize ?? Math.max(SEGMENT_BYTES_MAX, stored / 2);
    const share = Math.max(this.#size.bytes / limit, conductor.records / SEGMENT_RECORDS_MAX);
    return share >= (this.#largeCommit.isUnderWay(this.now) ? SEGMENT_STRETCH_MAX : 1);
  }

  async #rollOver(notBefore: Micros): Promise<void> {
    await this.#drain();
    this.#reserve = await this.#reserveTimestamps();
    // Retry once, because a resolved-ts round may have taken a later timestamp and invalidated the reservation.
    this.#reserve ??= await this.#reserveTimestamps();
    for (const pending of this.#queue.takeForPd()) this.#enqueue(pending);
    const unfinished = [...this.#inFlight.values()];
    this.#inFlight.clear();
    await this.#options.onSegmentEnd(this.lab);
    const handover = { begins: Math.max(this.now, notBefore), firstReserved: this.#reserve?.first };
    this.#segment = await nextSegment(this.#segment, this.#handleRecords, handover);
    this.#reserve = null;
    this.#roundEnd = null;
    this.#size = NO_SIZE;
    for (const pending of unfinished) {
      if (waitsForLock(pending)) this.#queue.add(pending);
      // Only a fault delays a request this long, and the fault might have lost it anyway.
      else pending.end('timed-out');
    }
  }

  /** Lets in-flight requests finish, except those waiting for a lock, which may depend on a request that is still queued. */
  async #drain(): Promise<void> {
    const isDrained = (): boolean => [...this.#inFlight.values()].every(waitsForLock);
    const end = this.now + DRAIN;
    while (!isDrained() && !(await advanceOneTurn(this.lab.conductor, end, isDrained))) {
      await nextTurn();
      if (this.now < end - DRAIN / 2) await this.#issue(this.#queue.takeForPd());
    }
  }

  /**
   * Reserves timestamps to serve while the cluster restarts. Returns null if no client uses timestamps, or if PD did not
   * grant them or has since issued a later one.
   */
  async #reserveTimestamps(): Promise<TimestampReserve | null> {
    const { conductor, world } = this.lab;
    const pd = pdLeader(world);
    if (pd === null || !this.#hasAskedTimestamps) return null;
    const outcomes: Outcome[] = [];
    const end = (outcome: Outcome): void => void outcomes.push(outcome);
    await this.#issue([
      { request: reserveRequest(pd), size: NO_SIZE, caller: { cancelled: false }, end },
    ]);
    await conductor.advance(this.now + DRAIN, () => outcomes.length > 0, 'window');
    const [outcome] = outcomes;
    if (typeof outcome !== 'object' || outcome.type !== 'pd-response') return null;
    const { answer } = outcome;
    const isLast = answer.type === 'tso' && answer.timestamp === world.pd.timestamp;
    return isLast ? new TimestampReserve(pd, answer.timestamp) : null;
  }
}

const waitsForLock = ({ request: { message } }: PendingRequest): boolean =>
  message.type === 'txn-request' && message.request.type === 'acquire-pessimistic-lock';

const noAnswerError = (node: NodeId): Unavailable =>
  new Unavailable(`${node.toUpperCase()} did not answer.`);
