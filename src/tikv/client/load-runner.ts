// Runs a client's workload, managing its timer, its rate, and the limit on unanswered operations.

import type { Rng } from '../../base/rng.ts';
import type { Plain } from '../../base/plain.ts';
import type { Sink } from '../outbox.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import type { ClientEvent } from './event.ts';
import {
  beginLoad,
  endOf,
  nextNames,
  nextRequest,
  turnAt,
  UNANSWERED_MAX,
  type Load,
  type RunningLoad,
} from './load.ts';
import type { ClientRequest } from './request.ts';
import { firstCounters, nextTraffic, type TrafficClient, type TrafficCounters } from './traffic.ts';

export const LOAD_TIMER = 'load';

/** Each client, and each restart of it, gets its own range of ids for load operations, far above the ids of user operations. */
const PER_CLIENT = 1_000_000_000_000;
const PER_RESTART = 100_000_000;

export const firstLoadOp = (client: number, incarnation: number): number =>
  client * PER_CLIENT + incarnation * PER_RESTART;

export const isLoadOp = (op: number): boolean => op >= PER_CLIENT;

export interface LoadRunnerParts {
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
  readonly rng: Rng;
}

export class LoadRunner {
  readonly #parts: LoadRunnerParts;
  #running: RunningLoad | null;
  #turn: number;
  #nextOp: number;
  #counters: TrafficCounters | null;

  constructor(parts: LoadRunnerParts, saved?: Plain) {
    const state = saved as unknown as Saved | undefined;
    this.#parts = parts;
    this.#running = state?.running ?? null;
    this.#turn = state?.turn ?? 0;
    this.#nextOp = state?.nextOp ?? parts.firstOp;
    this.#counters = state?.counters ? { ...state.counters } : null;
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
  }

  stop(why: 'stopped' | 'replaced' | 'time'): void {
    if (this.#running === null) return;
    const { sink } = this.#parts;
    sink.timer(LOAD_TIMER, null);
    const { load, done } = this.#running;
    this.#running = null;
    sink.emit({ type: 'client/load-ended', load, operations: done, why });
  }

  onTimer(): void {
    const running = this.#running;
    if (running === null) return;
    const { sink, begin } = this.#parts;
    const end = endOf(running);
    if (end !== null && sink.now >= end) return this.stop('time');
    this.#turn += 1;
    this.#wait(running);
    if (running.load.space === 'txn') return this.#transact(running);
    const request = this.#next(running);
    if (request === null) return;
    this.#running = { ...running, done: running.done + 1 };
    begin(this.#nextOp++, request);
  }

  /** Returns the load's next request, or null to skip this turn. */
  #next(running: RunningLoad): ClientRequest | null {
    const { sink, rng, regionOf } = this.#parts;
    const requests = this.#parts.unanswered();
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

  #wait(running: RunningLoad): void {
    const { sink } = this.#parts;
    const end = endOf(running);
    const at = Math.max(turnAt(running, this.#turn), sink.now + 1);
    sink.timer(LOAD_TIMER, end === null ? at : Math.max(sink.now + 1, Math.min(at, end)));
  }

  save(): Plain {
    const saved: Saved = {
      running: this.#running,
      turn: this.#turn,
      nextOp: this.#nextOp,
      counters: this.#counters && { ...this.#counters },
      rng: { ...this.#parts.rng },
    };
    return saved as unknown as Plain;
  }
}
