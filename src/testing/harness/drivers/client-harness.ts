// Runs real clients against real transaction commands, without Raft, nodes or a simulator, so it is fast enough to test
// every rule. Every call is logged, and a test can answer it, drop it or hold it back.

import { must } from '../../../base/assert.ts';
import { newRng } from '../../../base/rng.ts';
import { KvClient, type ClientMessage } from '../../../tikv/client/client.ts';
import type { ClientEvent } from '../../../tikv/client/event.ts';
import type { ClientOutcome, ClientRequest, TxnMode } from '../../../tikv/client/request.ts';
import { settingsFrom, type SettingChanges } from '../../../tikv/config.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import { decodeKey, encodeKey, TXN_RANGE } from '../../../tikv/mvcc/key.ts';
import { composeTs } from '../../../tikv/mvcc/timestamp.ts';
import { GcState } from '../../../tikv/pd/gc-state.ts';
import type { PdAnswer, PdCall } from '../../../tikv/pd/message.ts';
import type { RegionError } from '../../../tikv/raftstore/message.ts';
import { regionHolds, regionsOverlap, type Region } from '../../../tikv/raftstore/region.ts';
import type { TxnAnswer } from '../../../tikv/txn/message.ts';
import { plainOf } from '../../../tikv/txn/error.ts';
import { keysOf, type TxnRequest } from '../../../tikv/txn/request.ts';
import { schedulerDue } from '../../../tikv/txn/scheduler.ts';
import { ScheduledStore } from '../../model/scheduled-store.ts';

const LATENCY: Micros = 1000;

export interface ClientCall {
  readonly client: number;
  readonly request: TxnRequest;
  readonly region: Region;
  /** The store that receives the call. */
  readonly to: NodeId;
  readonly at: Micros;
}

/**
 * How a test intercepts a call: it supplies a response, drops the call (`lose`) or its response (`mute`), or holds it
 * until `letGo`.
 */
type Interception =
  | { readonly refuse: RegionError }
  | { readonly answer: TxnAnswer }
  | 'lose'
  | 'mute'
  | 'hold'
  | 'unreachable'
  | null;

/** Intercepts the calls of one type that contain `key`, or all calls of that type if `key` is null. */
export const intercept =
  (type: TxnRequest['type'], key: string | null, how: Interception) =>
  ({ request }: ClientCall): Interception =>
    request.type === type && (key === null || keysOf(request).includes(key)) ? how : null;

export const begin = (mode: TxnMode = {}): ClientRequest => ({
  type: 'begin',
  name: null,
  ...mode,
});
export const put = (key: string, value = '1'): ClientRequest => ({ type: 'txn-put', key, value });
export const get = (key: string): ClientRequest => ({ type: 'txn-get', key });
export const del = (key: string): ClientRequest => ({ type: 'txn-delete', key });
export const insert = (key: string, value = '1'): ClientRequest => ({ type: 'insert', key, value });
export const lock = (...keys: string[]): ClientRequest => ({ type: 'lock', keys, wait: null });
export const commit: ClientRequest = { type: 'commit', name: null };
export const rollback: ClientRequest = { type: 'rollback', name: null };

export class ClientHarness {
  readonly store = new ScheduledStore();
  readonly calls: ClientCall[] = [];
  readonly events: { readonly client: number; readonly event: ClientEvent }[] = [];
  readonly pdCalls: PdCall[] = [];
  readonly clients: KvClient[] = [];
  regions: Region[] = [];
  /** Tests set this hook to intercept calls. A null result lets the call through. */
  meddle: (call: ClientCall) => Interception = () => null;
  now: Micros = 1_000_000;
  /** The safety rules that are currently disabled for the clients. */
  readonly broken = { rules: [] as readonly string[] };
  readonly #gc = new GcState();
  readonly #outcomes = new Map<number, ClientOutcome>();
  readonly #timers = new Map<string, Micros>();
  /** The callback for each unanswered request, by the key (“cookie”) that `store.submit` returned. */
  readonly #waiting = new Map<number, (answer: TxnAnswer) => void>();
  #queue: { readonly at: Micros; readonly n: number; readonly run: () => void }[] = [];
  #held: (() => void)[] = [];
  #n = 0;
  #op = 0;
  #logical = 0;
  #regionId = 1;

  /** The Regions are split at the keys in `cuts`. */
  constructor(cuts: readonly string[] = [], settings: SettingChanges = {}, clients = 4) {
    this.#gc.start(new Map(), -60_000_000);
    const bounds = ['', ...cuts.map(encodeKey), ''];
    for (let i = 0; i + 1 < bounds.length; i++)
      this.regions.push(this.#region(bounds[i] as string, bounds[i + 1] as string, 1));
    for (let i = 1; i <= clients; i++) this.#addClient(i, settings);
  }

  #region(startKey: string, endKey: string, version: number): Region {
    const id = this.#regionId++;
    const peers = [1, 2, 3].map((storeId) => ({
      id: id * 10 + storeId,
      storeId,
      role: 'Voter' as const,
    }));
    return { id, startKey, endKey, epoch: { confVer: 1, version }, peers };
  }

  #addClient(client: number, settings: SettingChanges): void {
    const now = () => this.now;
    const sink = {
      get now() {
        return now();
      },
      emit: (event: ClientEvent) => this.#onEvent(client, event),
      send: (to: NodeId, message: ClientMessage) => this.#send(client, to, message),
      write: () => 0,
      timer: (name: string, at: Micros | null) => this.#setTimer(client, name, at),
      cutPower: () => undefined,
    };
    const rng = newRng(client, 'bench');
    const { broken } = this;
    const options = { sink, settings: settingsFrom(settings), rng, firstCall: 1, broken };
    this.clients[client] = new KvClient(options);
  }

  /** Splits the Region at `key`. The right half keeps the Region's id. */
  split(key: string): void {
    const at = this.regions.findIndex((region) => regionHolds(region, encodeKey(key)));
    const parent = must(this.regions[at], 'a Region');
    const version = parent.epoch.version + 1;
    const left = this.#region(parent.startKey, encodeKey(key), version);
    const right = { ...parent, startKey: encodeKey(key), epoch: { ...parent.epoch, version } };
    this.regions.splice(at, 1, left, right);
  }

  // ---- time ------------------------------------------------------------------------------------------------

  #schedule(at: Micros, run: () => void): void {
    this.#queue.push({ at, n: this.#n++, run });
    this.#queue.sort((a, b) => a.at - b.at || a.n - b.n);
  }

  #setTimer(client: number, name: string, at: Micros | null): void {
    const timer = `${client} ${name}`;
    if (at === null) return void this.#timers.delete(timer);
    this.#timers.set(timer, at);
    this.#schedule(at, () => {
      if (this.#timers.get(timer) !== at) return;
      this.#timers.delete(timer);
      this.#client(client).onTimer(name);
    });
  }

  #client(client: number): KvClient {
    return must(this.clients[client], `client ${client}`);
  }

  /** Runs the next scheduled event. Returns false if there is none before `until`. */
  #step(until: Micros): boolean {
    const next = this.#queue[0];
    const due = schedulerDue(this.store.scheduler);
    const at = Math.min(next?.at ?? Infinity, due === null ? Infinity : Math.max(due, this.now));
    if (at > until) return false;
    this.store.passTime(at - this.store.now);
    this.now = at;
    if (next !== undefined && next.at <= at) {
      this.#queue.shift();
      next.run();
    }
    this.#answerAll();
    return true;
  }

  /** Runs for `ms` milliseconds. */
  run(ms: number): void {
    const until = this.now + ms * 1000;
    while (this.#step(until));
    this.store.passTime(until - this.store.now);
    this.now = until;
  }

  // ---- requests --------------------------------------------------------------------------------------------

  #onEvent(client: number, event: ClientEvent): void {
    this.events.push({ client, event });
    if (event.type === 'client/op-ended') this.#outcomes.set(event.op, event.outcome);
  }

  /** Starts any request without waiting for it, and returns its operation id. */
  begin(client: number, request: ClientRequest): number {
    const op = ++this.#op;
    this.#client(client).request(op, request);
    this.#answerAll();
    return op;
  }

  outcome = (op: number): ClientOutcome | null => this.#outcomes.get(op) ?? null;

  /** Waits for an operation's outcome, and throws if there is none within an hour. */
  end(op: number): ClientOutcome {
    const until = this.now + 3_600_000_000;
    while (!this.#outcomes.has(op) && this.#step(until));
    return must(this.outcome(op), `the end of operation ${op}`);
  }

  /** Writes values in a transaction of their own. */
  write(values: Readonly<Record<string, string>>, client = 4): void {
    const puts = Object.entries(values).map(([key, value]) => put(key, value));
    const { status } = this.do(client, begin(), ...puts, commit);
    if (status !== 'ok') throw new Error(`the values are not written: ${status}`);
    this.run(50);
  }

  /** Runs the requests in order, and returns the outcome of the last one. */
  do(client: number, ...requests: readonly ClientRequest[]): ClientOutcome {
    const ops = requests.map((request) => this.begin(client, request));
    return this.end(must(ops.at(-1), 'a request'));
  }

  // ---- messages --------------------------------------------------------------------------------------------

  #send(client: number, to: NodeId, message: ClientMessage): void {
    if (message.type === 'health-check') return;
    const { id } = message;
    if (message.type === 'pd-request') {
      this.pdCalls.push(message.call);
      this.#schedule(this.now + LATENCY, () => {
        const answer = this.#askPd(message.call);
        this.#afterLatency(() =>
          this.#client(client).onPdResponse('pd1', { type: 'pd-response', id, answer }),
        );
      });
    } else if (message.type === 'txn-request') {
      const { request, context } = message;
      const region = this.regions.find((each) => each.id === context.regionId);
      const requested = { ...must(region, 'a Region'), epoch: context.regionEpoch };
      const call: ClientCall = { client, request, region: requested, to, at: this.now };
      this.calls.push(call);
      this.#dispatch(call, id);
    }
  }

  #afterLatency(run: () => void): void {
    this.#schedule(this.now + LATENCY, run);
  }

  #dispatch(call: ClientCall, id: number): void {
    const interception = this.meddle(call);
    const client = this.#client(call.client);
    const arrive = () => this.#arrive(call, id, interception === 'mute');
    if (interception === 'lose') return;
    if (interception === 'hold') this.#held.push(arrive);
    else if (interception === 'unreachable') this.#afterLatency(() => client.onSendFailed(id));
    else if (interception === null || interception === 'mute')
      this.#schedule(this.now + LATENCY, arrive);
    else if ('refuse' in interception)
      this.#schedule(this.now + LATENCY, () => this.#refuse(call, id, interception.refuse));
    else {
      const result = { ok: true, response: interception.answer } as const;
      const regionId = call.region.id;
      this.#afterLatency(() => client.onKvResponse({ type: 'txn-response', id, regionId, result }));
    }
  }

  /** Delivers the calls that were held back. */
  letGo(): void {
    this.meddle = () => null;
    for (const arrive of this.#held.splice(0)) this.#schedule(this.now, arrive);
  }

  #refuse(call: ClientCall, id: number, error: RegionError): void {
    const result = { ok: false, error } as const;
    const regionId = call.region.id;
    const client = this.#client(call.client);
    this.#afterLatency(() => client.onKvResponse({ type: 'txn-response', id, regionId, result }));
  }

  #arrive(call: ClientCall, id: number, isMuted: boolean): void {
    const { region } = call;
    const current = must(
      this.regions.find((each) => each.id === region.id),
      'a Region',
    );
    if (current.epoch.version !== region.epoch.version) {
      const currentRegions = this.regions.filter((each) => regionsOverlap(each, region));
      return isMuted
        ? undefined
        : this.#refuse(call, id, { type: 'EpochNotMatch', currentRegions });
    }
    const cookie = must(this.store.submit(clipped(call.request, current)), 'room for a command');
    this.#waiting.set(cookie, (response) => {
      if (isMuted) return;
      const result = { ok: true, response } as const;
      const client = this.#client(call.client);
      this.#afterLatency(() =>
        client.onKvResponse({ type: 'txn-response', id, regionId: region.id, result }),
      );
    });
  }

  #answerAll(): void {
    this.store.applyAll();
    for (const [cookie, answer] of this.#waiting) {
      const response = this.store.answers.get(cookie);
      if (response === undefined) continue;
      this.#waiting.delete(cookie);
      answer(plainOf(response) as TxnAnswer);
    }
  }

  #askPd(call: PdCall): PdAnswer {
    switch (call.type) {
      case 'tso':
        return {
          type: 'tso',
          timestamp: composeTs(Math.floor(this.now / 1000), ++this.#logical),
          count: 1,
        };
      case 'get-region': {
        const region = must(
          this.regions.find((each) => regionHolds(each, call.key)),
          'a Region',
        );
        return { type: 'get-region', region, leader: region.peers[0] ?? null };
      }
      case 'get-gc-state':
        return this.#gc.answer;
      case 'advance-txn-safe-point':
      case 'advance-gc-safe-point':
        this.#gc.advance(call, this.now);
        return this.#gc.answer;
      case 'report-min-start-ts':
        this.#gc.report('c1', call, this.now);
        return this.#gc.answer;
      default:
        throw new Error(`nobody here answers ${call.type}`);
    }
  }

  // ---- what a test looks at --------------------------------------------------------------------------------

  /** The calls so far in short form, such as `prewrite a b`. */
  get log(): string[] {
    return this.calls.map(({ request }) => [request.type, ...keysOf(request)].join(' '));
  }

  callsOf<T extends TxnRequest['type']>(type: T): Extract<TxnRequest, { type: T }>[] {
    return this.calls
      .filter(({ request }) => request.type === type)
      .map(({ request }) => request as Extract<TxnRequest, { type: T }>);
  }

  /** The keys that are currently locked, each with its lock's primary key. */
  locks(): Record<string, string> {
    const all = { type: 'scan-lock', maxTs: 'max', startKey: '', endKey: null, limit: 0 } as const;
    const response = this.store.ask(all);
    if (response.type !== 'scan-lock') throw new Error('a scan of locks was refused');
    return Object.fromEntries(response.locks.map(({ key, primary }) => [key, primary]));
  }

  /** The newest committed value. */
  value(key: string): string | null {
    const at = { version: 'max', isolation: 'RC', isReplicaRead: false } as const;
    const request = { type: 'get', key, ...at, resolvedLocks: [], committedLocks: [] } as const;
    const response = this.store.ask(request);
    if (response.type !== 'get') throw new Error('a read was refused');
    return response.value;
  }
}

/** Clips a scan so that it stops at the end of its Region. */
function clipped(request: TxnRequest, { endKey }: Region): TxnRequest {
  if (request.type !== 'scan' && request.type !== 'scan-lock') return request;
  if (endKey === '' || endKey >= TXN_RANGE.to) return request;
  const end = decodeKey(endKey, 'write');
  return request.endKey !== null && request.endKey < end ? request : { ...request, endKey: end };
}
