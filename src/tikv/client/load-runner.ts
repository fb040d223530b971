// Runs a client's workload, managing its timer, its rate, and the limit on unanswered operations.

import type { Rng } from '../../base/rng.ts';
import type { Plain } from '../../base/plain.ts';
import type { Micros, NodeId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import type { ClientEvent } from './event.ts';
import {
  beginLoad,
  endOf,
  isRequestsLoad,
  nextNames,
  nextRequest,
  turnAt,
  UNANSWERED_MAX,
  type Load,
  type RunningLoad,
} from './load.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import {
  learnBalances,
  nextCollection,
  nextKeyWrite,
  nextTransfer,
  sharedTurnAt,
  type RequestsMemory,
} from './requests-load.ts';
import { firstCounters, nextTraffic, type TrafficClient, type TrafficCounters } from './traffic.ts';

const LOAD_TIMER = 'load';
const GC_TIMER = 'load-gc';

/** Each client, and each restart of it, gets its own range of ids for load operations, far above the ids of user operations. */
const PER_CLIENT = 1_000_000_000_000;
const PER_RESTART = 100_000_000;

export const firstLoadOp = (client: number, incarnation: number): number =>
  client * PER_CLIENT + incarnation * PER_RESTART;

export const isLoadOp = (op: number): boolean => op >= PER_CLIENT;

export interface LoadRunnerParts {
  readonly client: NodeId;
  readonly sink: Sink<never, ClientEvent>;
  readonly rng: Rng;
  readonly firstOp: number;
  readonly begin: (op: number, request: ClientRequest) => void;
  /** The load operations that have not been answered yet. */
  readonly unanswered: () => readonly ClientRequest[];
  readonly regionOf: TrafficClient['regionOf'];
  /** Whether the client has no transaction open or waiting to begin. */
  readonly isFree: () => boolean;
}

interface Saved {
  readonly running: RunningLoad | null;
  /** The number of request slots (turns) that have come due so far, including skipped ones. */
  readonly turn: number;
  readonly nextOp: number;
  readonly counters: TrafficCounters | null;
  readonly memory: RequestsMemory;
  readonly isOverdue: boolean;
  readonly rng: Rng;
}

export class LoadRunner {
  readonly #parts: LoadRunnerParts;
  #running: RunningLoad | null;
  #turn: number;
  #nextOp: number;
  #counters: TrafficCounters | null;
  readonly #memory: RequestsMemory;
  /** Whether a transfer's turn came while the client was busy. It then starts as soon as the load's last one ends. */
  #isOverdue: boolean;

  constructor(parts: LoadRunnerParts, saved?: Plain) {
    const state = saved as unknown as Saved | undefined;
    this.#parts = parts;
    this.#running = state?.running ?? null;
    this.#turn = state?.turn ?? 0;
    this.#nextOp = state?.nextOp ?? parts.firstOp;
    this.#counters = state?.counters ? { ...state.counters } : null;
    this.#memory = { written: 0, transfers: 0, balances: [], ...state?.memory };
    this.#isOverdue = state?.isOverdue ?? false;
    if (state !== undefined) Object.assign(parts.rng, state.rng);
  }

  /** Starts a load, replacing any that is running. */
  start(load: Load): void {
    const { sink, rng } = this.#parts;
    this.stop('replaced');
    this.#running = beginLoad(load, sink.now, rng);
    this.#turn = 0;
    sink.emit({ type: 'client/load-started', load });
    this.#wait(this.#running);
    if (isRequestsLoad(load) && load.space === 'txn') this.#scheduleCollection(load);
  }

  /** Stops the load if it is one that clients share. */
  leave(): void {
    if (this.#running !== null && isRequestsLoad(this.#running.load)) this.stop('stopped');
  }

  stop(why: 'stopped' | 'replaced' | 'time'): void {
    if (this.#running === null) return;
    const { sink } = this.#parts;
    sink.timer(LOAD_TIMER, null);
    const { load, done } = this.#running;
    if (isRequestsLoad(load)) sink.timer(GC_TIMER, null);
    this.#running = null;
    this.#isOverdue = false;
    sink.emit({ type: 'client/load-ended', load, operations: done, why });
  }

  /** Returns whether the timer belongs to the load. */
  onTimer(name: string): boolean {
    if (name === LOAD_TIMER && this.#running !== null) this.#takeTurn(this.#running);
    if (name === GC_TIMER && this.#running !== null) this.#collect(this.#running.load);
    return name === LOAD_TIMER || name === GC_TIMER;
  }

  onEnded(op: number, { type }: ClientRequest, outcome: ClientOutcome): void {
    if (!isLoadOp(op) || type !== 'move') return;
    learnBalances(this.#memory, outcome);
    // Go through the timer, so that a request that the user has queued at this client comes first.
    if (this.#isOverdue) this.#parts.sink.timer(LOAD_TIMER, this.#parts.sink.now + 1);
  }

  #takeTurn(running: RunningLoad): void {
    const { sink, begin } = this.#parts;
    const end = endOf(running);
    if (end !== null && sink.now >= end) return this.stop('time');
    // An overdue transfer starts between two turns, and uses up neither.
    if (!this.#isOverdue || sink.now >= this.#turnAt(running)) this.#turn += 1;
    this.#wait(running);
    const { kind, space } = running.load;
    if (kind === 'names' && space === 'txn') return this.#transact(running);
    const request = this.#next(running);
    if (request === null) return;
    this.#running = { ...running, done: running.done + 1 };
    begin(this.#nextOp++, request);
  }

  /** Returns the load's next request, or null to skip this turn. */
  #next(running: RunningLoad): ClientRequest | null {
    const { client, sink, rng, regionOf } = this.#parts;
    const requests = this.#parts.unanswered();
    if (running.load.kind === 'keys')
      return nextKeyWrite(running.load, this.#memory, requests, rng);
    if (isRequestsLoad(running.load)) {
      this.#isOverdue = !this.#parts.isFree();
      return this.#isOverdue ? null : nextTransfer(running.load, client, this.#memory, rng);
    }
    if (running.load.kind === 'traffic') {
      const unanswered = requests.flatMap((each) => ('key' in each ? encodeRawKey(each.key) : []));
      this.#counters ??= firstCounters(sink.now);
      return nextTraffic(running.load, this.#counters, { regionOf, unanswered }, rng);
    }
    // Random numbers are drawn even for a skipped turn, so that a slow cluster does not change later keys.
    const request = nextRequest(running, rng);
    return requests.length < UNANSWERED_MAX ? request : null;
  }

  /** Starts one transaction per second. A client can have only one open, so it skips that second if it is still busy. */
  #transact(running: RunningLoad): void {
    const { begin, isFree } = this.#parts;
    const { rate } = running.load;
    if ((this.#turn - 1) % rate !== 0 || !isFree()) return;
    this.#running = { ...running, done: running.done + rate };
    for (const request of nextNames(running, rate)) begin(this.#nextOp++, request);
  }

  #collect(load: Load): void {
    const { begin, unanswered } = this.#parts;
    this.#scheduleCollection(load);
    if (!unanswered().some(({ type }) => type === 'gc'))
      begin(this.#nextOp++, { type: 'gc', safePoint: null });
  }

  #scheduleCollection(load: Load): void {
    const { sink, client } = this.#parts;
    sink.timer(GC_TIMER, nextCollection(load, client, sink.now));
  }

  #turnAt(running: RunningLoad): Micros {
    return isRequestsLoad(running.load)
      ? sharedTurnAt(running, this.#parts.client, this.#turn)
      : turnAt(running, this.#turn);
  }

  #wait(running: RunningLoad): void {
    const { sink } = this.#parts;
    const end = endOf(running);
    const at = Math.max(this.#turnAt(running), sink.now + 1);
    sink.timer(LOAD_TIMER, end === null ? at : Math.max(sink.now + 1, Math.min(at, end)));
  }

  save(): Plain {
    const saved: Saved = {
      running: this.#running,
      turn: this.#turn,
      nextOp: this.#nextOp,
      counters: this.#counters && { ...this.#counters },
      memory: { ...this.#memory },
      isOverdue: this.#isOverdue,
      rng: { ...this.#parts.rng },
    };
    return saved as unknown as Plain;
  }
}
