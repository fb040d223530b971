// One leadership of a PD group: a placement driver that was booted from the group's rows, and whose writes become
// proposals. Nothing of it outlives the leadership. (PD: server/server.go campaignLeader)

import type { DiskImage, DiskOp } from '../disk.ts';
import type { Micros, NodeId } from '../ids.ts';
import type { Broken } from '../rules/rule.ts';
import type { EtcdRequest } from './etcd.ts';
import type { PdRequest } from './message.ts';
import type { PdSink } from './operator-controller.ts';
import { PlacementDriver, type PdOptions } from './pd.ts';
import { syncOps } from './region-syncer.ts';

/** How long a call for timestamps waits for the first bound. (PD: 10 tries, 50 ms apart) */
const EARLY_WAIT: Micros = 500_000;
/** Calls that wait for it; more are turned away. */
const EARLY_MAX = 1024;

export interface EarlyCall {
  readonly to: NodeId;
  readonly request: PdRequest;
  readonly at: Micros;
}

export interface OfficeState {
  /** The Raft term in which it began, and the revision of its key. */
  readonly term: number;
  readonly revision: number;
  /** The driver's writes so far. */
  written: number;
  /** The names of the driver's timers. */
  timers: readonly string[];
  early: readonly EarlyCall[];
}

export class Office {
  readonly driver: PlacementDriver;
  readonly #out: PdSink;
  readonly #state: OfficeState;
  /** The writes of this step. They make one proposal, so that the group has all of them or none. */
  #ops: DiskOp[] = [];

  constructor(
    out: PdSink,
    options: PdOptions,
    from: Pick<OfficeState, 'term' | 'revision'> & {
      readonly driver?: ReturnType<PlacementDriver['save']>;
    },
  ) {
    const { driver, ...known } = from;
    const state: OfficeState = { written: 0, timers: [], early: [], ...known };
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

  /** False: too many calls wait. */
  onRequest(from: NodeId, request: PdRequest): boolean {
    const state = this.#state;
    if (request.call.type !== 'tso' || this.driver.isReady) this.driver.onRequest(from, request);
    else if (state.early.length >= EARLY_MAX) return false;
    else state.early = [...state.early, { to: from, request, at: this.#out.now }];
    return true;
  }

  /** The group has committed the driver's writes up to this one. */
  onCommitted(write: number): void {
    this.driver.onPersisted(write);
    if (!this.driver.isReady) return;
    for (const { to, request } of this.#takeEarly(Infinity)) this.driver.onRequest(to, request);
  }

  /** The calls for timestamps that have waited too long. */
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
