// One member's time as the leader of a PD group. The member boots a placement driver from the replicated state, turns the
// driver's writes into Raft proposals, and discards the driver when it steps down. (PD: server/server.go campaignLeader)
//
// The leader checks its lease before every input, on a monotonic clock.

import type { DiskImage, DiskOp } from '../disk.ts';
import type { Micros, NodeId } from '../ids.ts';
import type { Broken } from '../rules/rule.ts';
import type { EtcdRequest } from './etcd.ts';
import type { PdRequest } from './message.ts';
import type { PdSink } from './operator-controller.ts';
import { PlacementDriver, type PdOptions } from './pd.ts';
import { syncOps } from './region-syncer.ts';

/**
 * How long a timestamp request may wait for a new leader to save its first timestamp bound. This matches the real PD,
 * which tries 10 times at intervals of 50 ms.
 */
const EARLY_WAIT: Micros = 500_000;
/** At most this many requests may wait for the first timestamp bound. Further requests are rejected. */
const EARLY_MAX = 1024;

export interface EarlyCall {
  readonly to: NodeId;
  readonly request: PdRequest;
  readonly at: Micros;
}

export interface LeadershipState {
  /** The Raft term in which the leadership began, and the revision of its leader key. */
  readonly term: number;
  readonly revision: number;
  /** The number of writes that the driver has made. */
  written: number;
  /** The names of the driver's timers, which must be canceled when the leadership ends. */
  timers: readonly string[];
  early: readonly EarlyCall[];
}

export class Leadership {
  readonly driver: PlacementDriver;
  readonly #out: PdSink;
  readonly #state: LeadershipState;
  /** The writes made during the current step. They go into one proposal, so that they are committed atomically. */
  #ops: DiskOp[] = [];

  constructor(
    out: PdSink,
    options: PdOptions,
    from: Pick<LeadershipState, 'term' | 'revision'> & {
      readonly driver?: ReturnType<PlacementDriver['save']>;
    },
  ) {
    const { driver, ...known } = from;
    const state: LeadershipState = { written: 0, timers: [], early: [], ...known };
    this.#out = out;
    this.#state = state;
    const sink: PdSink = {
      get now() {
        return out.now;
      },
      send: (to, message) => out.send(to, message),
      emit: (event) => {
        this.#ops.push(...syncOps(event));
        out.emit(event);
      },
      write: (_queue, _sync, ops) => {
        this.#ops.push(...ops);
        return ++state.written;
      },
      timer(name, at) {
        if (!state.timers.includes(name)) state.timers = [...state.timers, name];
        out.timer(name, at);
      },
    };
    this.driver = new PlacementDriver(sink, options, driver);
  }

  get term(): number {
    return this.#state.term;
  }

  get revision(): number {
    return this.#state.revision;
  }

  open(disk: DiskImage, broken: Broken): void {
    this.driver.boot(disk, broken);
    this.#out.emit(this.driver.loaded());
  }

  /**
   * Passes a request to the driver. A timestamp request is queued instead if the driver cannot issue timestamps yet.
   * Returns false if that queue is full.
   */
  onRequest(from: NodeId, request: PdRequest): boolean {
    const state = this.#state;
    if (request.call.type !== 'tso' || this.driver.isReady) this.driver.onRequest(from, request);
    else if (state.early.length >= EARLY_MAX) return false;
    else state.early = [...state.early, { to: from, request, at: this.#out.now }];
    return true;
  }

  /** Tells the driver that the group has committed all of its writes up to and including this one. */
  onCommitted(write: number): void {
    this.driver.onPersisted(write);
    if (!this.driver.isReady) return;
    for (const { to, request } of this.#takeEarly(Infinity)) this.driver.onRequest(to, request);
  }

  /** Removes and returns the timestamp requests that have waited too long. */
  takeOverdue(): { readonly to: NodeId; readonly id: number }[] {
    return this.#takeEarly(this.#out.now - EARLY_WAIT).map(callOf);
  }

  #takeEarly(until: Micros): readonly EarlyCall[] {
    const { early } = this.#state;
    this.#state.early = early.filter(({ at }) => at > until);
    return early.filter(({ at }) => at <= until);
  }

  takeProposal(): EtcdRequest | null {
    const ops = this.#ops.splice(0);
    const { revision, written: write } = this.#state;
    return ops.length === 0 ? null : { type: 'txn', revision, write, ops };
  }

  /** Stops the driver, and returns the calls that it leaves unanswered. */
  close(): { readonly to: NodeId; readonly id: number }[] {
    for (const name of this.#state.timers) this.#out.timer(name, null);
    return [...this.driver.unanswered(), ...this.#state.early.map(callOf)];
  }

  save() {
    return { ...this.#state, driver: this.driver.save() };
  }
}

const callOf = ({ to, request }: EarlyCall) => ({ to, id: request.id });
