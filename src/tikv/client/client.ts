// A client of the cluster. Each operation is a generator (see operation.ts) that yields whatever it needs next, such as
// a Region lookup, a call to a store or a backoff. The client does that work and resumes the generator with the answer,
// so many operations can run at once. (client-go: internal/locate, internal/client; rawkv/rawkv.go)

import { assertNever } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Rng } from '../../base/rng.ts';
import type { Plain } from '../../base/plain.ts';
import { microsOf, type Settings } from '../config.ts';
import { storeNode, type Micros, type NodeId, type StoreId } from '../ids.ts';
import type { Broken } from '../rules/rule.ts';
import type { Sink } from '../outbox.ts';
import {
  ROUTINE_CALL,
  type PdAnswer,
  type PdCall,
  type PdRequest,
  type PdResponse,
  type RegionAndLeader,
  type StoreLabel,
} from '../pd/message.ts';
import { PdClient, type SavedPdClient } from '../pd/pd-client.ts';
import {
  isRawWrite,
  type KvRequest,
  type KvResponse,
  type RequestContext,
} from '../raftstore/message.ts';
import type { Region } from '../raftstore/region.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { TxnKvRequest, TxnKvResponse } from '../txn/message.ts';
import { waitMs } from './backoff.ts';
import { ClientMemory } from './client-memory.ts';
import type { CommitStep } from './commit-step.ts';
import type { ClientEvent } from './event.ts';
import type { Failure } from './failure.ts';
import { PdCache, REFRESH_TIMER } from './pd-cache.ts';
import { RegionCache } from './region-cache.ts';
import { isAutocommit, isPlain, type ClientOutcome, type ClientRequest } from './request.ts';
import { leaveSilentLeader, tryEveryReplica } from './rules.ts';
import { RunningOperation, type SavedOperation } from './running.ts';
import { ClientSession, type SavedSession } from './session.ts';
import { HEALTH_TIMER, StoreHealth, type HealthCheck } from './store-health.ts';
import { timeoutOf } from './timeouts.ts';
import type { OpenTxn } from './transaction.ts';
import {
  type WaitResult,
  type TxnOutcome,
  type Reach,
  type StoreRequest,
  type Wait,
} from './wait.ts';

/** The maximum number of concurrent operations. Any more fail immediately. */
const OPERATIONS_MAX = 1024;

export type ClientMessage = KvRequest | TxnKvRequest | PdRequest | HealthCheck;

export interface ClientSink extends Sink<ClientMessage, ClientEvent> {
  /** Cuts the client's power in the middle of a step. Anything that it sends later in that step is discarded. */
  cutPower(): void;
}

export interface ClientOptions {
  readonly sink: ClientSink;
  readonly settings: Settings;
  readonly rng: Rng;
  readonly labels?: readonly StoreLabel[];
  readonly firstCall: number;
  /** The rules that are currently switched off. */
  readonly broken: { readonly rules: Broken };
  readonly onEnded?: (op: number, request: ClientRequest, outcome: ClientOutcome) => void;
}

interface Saved {
  readonly nextCall: number;
  readonly cache: readonly RegionAndLeader[];
  readonly memory: readonly TxnOutcome[];
  readonly pdCache: ReturnType<PdCache['save']>;
  readonly labels: readonly StoreLabel[];
  readonly unreachable: readonly StoreId[];
  readonly timeouts: readonly (readonly [NodeId, number])[];
  readonly operations: readonly SavedOperation[];
  readonly session: SavedSession;
  readonly pd: SavedPdClient;
  readonly trap: CommitStep | null;
}

/** Identifies which of an operation's concurrent parts (fibers) is waiting for an answer. */
interface WaitingPart {
  readonly running: RunningOperation;
  readonly part: number;
}

const callTimer = (call: number) => `call/${call}`;
const sleepTimer = ({ running, part }: WaitingPart) => `sleep/${running.op}/${part}`;

export class KvClient {
  readonly #options: ClientOptions;
  readonly #cache: RegionCache;
  readonly #memory: ClientMemory;
  readonly #running = new Map<number, RunningOperation>();
  readonly #session: ClientSession;
  readonly #pd: PdClient;
  readonly #pdCache: PdCache;
  readonly #health: StoreHealth;
  /** For each store, how many raw writes have timed out since the client last heard from it. */
  readonly #timeouts: Map<NodeId, number>;
  /** The client's location labels. It prefers replicas on stores with matching labels. */
  labels: readonly StoreLabel[];
  #nextCall: number;
  /** A failpoint: the commit step at which the client will be killed, or null if none is set. */
  #trap: CommitStep | null;

  constructor(options: ClientOptions, saved?: Plain) {
    const state = saved as unknown as Saved | undefined;
    this.#options = options;
    this.#cache = new RegionCache(state?.cache);
    this.#memory = new ClientMemory(state?.memory);
    this.#session = new ClientSession(state?.session);
    const patience = () => microsOf(options.settings['client.rpc-timeout']);
    this.#pd = new PdClient({ patience, ...options }, state?.pd);
    this.#pdCache = new PdCache(options.sink, (call) => this.#askRoutinely(call), state?.pdCache);
    this.#health = new StoreHealth(options.sink, state?.unreachable);
    this.#timeouts = new Map(state?.timeouts);
    this.labels = state?.labels ?? options.labels ?? [];
    this.#nextCall = state?.nextCall ?? options.firstCall;
    this.#trap = state?.trap ?? null;
    for (const operation of state?.operations ?? [])
      this.#running.set(operation.op, new RunningOperation(operation, operation));
  }

  // ---- starting an operation ------------------------------------------------------------------------------

  /** Starts an operation, or queues it if it must wait for an earlier operation of the session. */
  request(op: number, original: ClientRequest): void {
    const { sink } = this.#options;
    const request = this.#session.meant({ op, request: original });
    sink.emit({ type: 'client/op-started', op, request });
    if (this.#running.size >= OPERATIONS_MAX)
      return this.#refuse(op, request, { type: 'too-many-operations', limit: OPERATIONS_MAX });
    if (!this.#session.waits({ op, request })) this.#begin(op, request);
  }

  #begin(op: number, request: ClientRequest): void {
    const refusal = this.#session.begin({ op, request }, this.#options.sink.now);
    if (refusal !== null) return this.#refuse(op, request, refusal);
    this.#run(op, request, this.#session.txnOf({ op, request }));
  }

  #run(op: number, request: ClientRequest, txn: OpenTxn | null): void {
    const maxBackoffMs = this.#options.settings['client.max-backoff'];
    const broken = this.#options.broken.rules;
    const running = new RunningOperation({ op, request, txn, maxBackoffMs, broken });
    this.#running.set(op, running);
    this.#advance(running);
  }

  /** Runs an operation until it ends, or until all of its parts are waiting for a message or a timer. */
  #advance(running: RunningOperation): void {
    const { op } = running;
    for (;;) {
      this.#clearCanceled(running);
      if (running.outcome !== null && !running.isReported) this.#report(running, running.outcome);
      const next = running.take();
      if (next === null) break;
      const answer = this.#carryOut({ running, part: next.fiber }, next.wait);
      if (answer !== null) running.feed(next.fiber, answer);
    }
    if (running.isOver) this.#running.delete(op);
  }

  /** Performs the request that an operation yielded. Returns the result, or null if it will arrive later by message or timer. */
  #carryOut(waiter: WaitingPart, wait: Wait): WaitResult | null {
    const done = { type: 'done' } as const;
    const { now } = this.#options.sink;
    switch (wait.type) {
      case 'locate':
        return this.#locate(waiter, wait);
      case 'call':
        return this.#callStore(waiter, wait);
      case 'timestamp':
        return this.#callPd(waiter, { type: 'tso', count: 1 });
      case 'load-stores':
        return this.#callPd(waiter, { type: 'get-all-stores' });
      case 'ask-pd':
        return this.#callPd(waiter, wait.call, wait.atMostMs);
      case 'back-off':
        return this.#backOff(waiter, wait);
      case 'rest':
        return this.#sleep(waiter, wait.ms);
      case 'tell':
        this.#emit({ ...wait.event, op: waiter.running.op });
        return done;
      case 'clock':
        return { type: 'clock', now };
      case 'is-kept':
        return { type: 'kept', isKept: this.#session.isKept(wait.startTs, wait.heartbeat) };
      case 'note':
        this.#session.note(wait.startTs, wait.change);
        return done;
      case 'reach':
        return this.#reach(waiter, wait);
      case 'did': {
        const { op } = waiter.running;
        const changed = this.#session.did({ op, request: wait.request }, wait.outcome, now);
        if (changed !== null) this.#emit(changed);
        return { type: 'open-txn', txn: this.#session.txn };
      }
      case 'recall-outcome':
        return { type: 'txn-outcome', outcome: this.#memory.outcomeOf(wait.startTs) };
      case 'learn-outcome':
        this.#memory.learnOutcome(wait.outcome);
        return done;
      case 'forget-outcome':
        this.#memory.forgetOutcome(wait.startTs);
        return done;
      case 'avoid-store':
        if (this.#tracksHealth(waiter.running.request)) this.#health.onFailure(wait.store);
        return done;
      case 'recall': {
        const { unreachable } = this.#health;
        return { type: 'recalled', heard: this.#pdCache.heard, labels: this.labels, unreachable };
      }
      case 'learn-safe-point':
        this.#pdCache.learnSafePoint(wait.safePoint, wait.heardAt);
        return done;
      case 'invalidate':
        if (this.#cache.remove(wait.regionId))
          this.#emit({ ...wait, type: 'client/region-invalidated' });
        return done;
      case 'set-leader': {
        const cached = this.#cache.setLeader(wait.regionId, wait.leader);
        if (cached !== null) this.#emit({ type: 'client/region-cached', ...cached });
        return done;
      }
      case 'insert':
        for (const region of wait.regions) {
          const leader = region.peers.find(({ storeId }) => storeId === wait.leaderStore) ?? null;
          this.#insert({ region, leader });
        }
        return done;
      default:
        return assertNever(wait);
    }
  }

  // ---- sending requests -----------------------------------------------------------------------------------

  /** Finds a key's Region in the cache. PD is asked only on a miss or a reload, so most requests never involve it. */
  #locate(waiter: WaitingPart, wait: Extract<Wait, { type: 'locate' }>): WaitResult | null {
    const cached = this.#cache.locate(wait.key);
    if (cached !== null && !wait.reloads)
      return { type: 'located', region: cached.region, leader: cached.leader, cached: true };
    return this.#callPd(waiter, { type: 'get-region', key: wait.key });
  }

  /** Sends a request to one replica. It carries the Region's epoch, so that the store can detect an outdated route. */
  #callStore(waiter: WaitingPart, wait: Extract<Wait, { type: 'call' }>): null {
    const { running } = waiter;
    const { region, peer, request, attempt, cached } = wait;
    const { settings, broken } = this.#options;
    // Request a lease read for everything but raw writes, because even a transactional write first reads a snapshot.
    const usesLease = settings['client.lease-reads'] && !isRawWrite(request);
    const to = storeNode(peer.storeId);
    const context: RequestContext = {
      regionId: region.id,
      regionEpoch: region.epoch,
      peer,
      term: 0,
      ...(usesLease && { read: 'lease' }),
      ...wait.how,
    };
    const { op } = running;
    this.#emit({ type: 'client/routed', op, regionId: region.id, to, attempt, cached });
    const id = this.#beginCall(waiter, timeoutOf(request, settings, broken.rules));
    this.#options.sink.send(to, messageOf(id, context, request));
    return null;
  }

  #callPd(waiter: WaitingPart, call: PdCall, atMostMs = Infinity): null {
    const timeoutMs = Math.min(atMostMs, this.#options.settings['client.rpc-timeout']);
    this.#pd.send(this.#beginCall(waiter, microsOf(timeoutMs)), call);
    return null;
  }

  #beginCall({ running, part }: WaitingPart, timeout: Micros): number {
    const { sink } = this.#options;
    const call = this.#nextCall++;
    running.calls.set(part, call);
    sink.timer(callTimer(call), sink.now + timeout);
    return call;
  }

  // ---- receiving responses --------------------------------------------------------------------------------

  /** Passes a store's response to the operation that is waiting for it. */
  onKvResponse(response: KvResponse | TxnKvResponse): void {
    const { result } = response;
    this.#endCall(
      response.id,
      result.ok
        ? { type: 'response', response: result.response }
        : { type: 'region-error', error: result.error },
    );
  }

  onPdResponse(from: NodeId, response: PdResponse): void {
    this.#pdCache.learn(response);
    if (!this.#pd.onResponse(from, response)) this.#endCall(response.id, response.answer);
  }

  /** Resumes the fiber that is waiting for this call. A response that arrives after the timeout is ignored. */
  #endCall(call: number, answer: WaitResult | PdAnswer): void {
    for (const running of this.#running.values())
      for (const part of running.calls.keys()) {
        if (running.calls.get(part) !== call) continue;
        running.calls.delete(part);
        this.#options.sink.timer(callTimer(call), null);
        return this.#resume({ running, part }, this.#toAnswer(answer));
      }
  }

  /** Converts an answer from PD into the form that operations expect, and caches the Region if it contains one. */
  #toAnswer(answer: WaitResult | PdAnswer): WaitResult {
    if (answer.type === 'tso') return { type: 'timestamp', timestamp: answer.timestamp };
    if (answer.type === 'gc-state') return { type: 'pd-answer', answer };
    if (answer.type === 'get-all-stores') return { type: 'done' };
    if (answer.type !== 'get-region') return answer as WaitResult;
    const { region, leader } = answer;
    if (region === null) return { type: 'refused', reason: 'it knows no Region for the key' };
    this.#insert({ region, leader });
    return { type: 'located', region, leader, cached: false };
  }

  #insert(cached: RegionAndLeader): void {
    if (this.#cache.insert(cached)) this.#emit({ type: 'client/region-cached', ...cached });
  }

  #resume({ running, part }: WaitingPart, answer: WaitResult): void {
    running.feed(part, answer);
    this.#advance(running);
  }

  /** Reports the outcome, and starts the session's next queued operation. */
  #report(running: RunningOperation, outcome: ClientOutcome): void {
    const { op, request } = running;
    running.isReported = true;
    running.heldAt = null;
    const { sink } = this.#options;
    const changed = this.#session.end(op, outcome, sink.now);
    if (changed !== null) sink.emit(changed);
    sink.emit({ type: 'client/op-ended', op, request, outcome });
    this.#options.onEnded?.(op, request, outcome);
    const isRawCommand = isPlain(request) && !isAutocommit(request);
    if (outcome.status === 'undetermined' && outcome.why.type === 'timed-out' && isRawCommand)
      this.#onWriteTimedOut(outcome.why.node);
    for (const [part, wait] of running.held) this.#reach({ running, part }, wait);
    for (let next = this.#session.next(); next !== null; next = this.#session.next())
      this.#begin(next.op, next.request);
  }

  #emit(event: ClientEvent): void {
    this.#options.sink.emit(event);
  }

  // ---- failures and retries -------------------------------------------------------------------------------

  onTimer(name: string): void {
    if (this.#pd.onTimer(name)) return;
    if (name === REFRESH_TIMER) return this.refresh();
    const [kind, ...numbers] = name.split('/');
    const [id = 0, part = 0] = numbers.map(Number);
    if (kind === 'call') this.#endCall(id, { type: 'timed-out' });
    if (kind === HEALTH_TIMER) this.#checkHealth(id);
    if (kind !== 'sleep') return;
    const running = this.#running.get(id);
    const ms = running?.sleeps.get(part);
    if (running === undefined || ms === undefined) return;
    running.sleeps.delete(part);
    this.#resume({ running, part }, { type: 'waited', ms });
  }

  /** Handles a call that could not be delivered, and therefore was not executed. */
  onSendFailed(call: number): void {
    this.#endCall(call, { type: 'unreachable' });
  }

  onPdUnreachable(to: NodeId, call: number): void {
    if (!this.#pd.onUnreachable(to, call)) this.onSendFailed(call);
  }

  #backOff(waiter: WaitingPart, wait: Extract<Wait, { type: 'back-off' }>): null {
    const { kind, attempt, error } = wait;
    const delay = waitMs(kind, attempt, this.#options.rng);
    const ms = Math.max(1, Math.min(delay, wait.atMostMs ?? Infinity));
    const { op } = waiter.running;
    this.#emit({ type: 'client/backed-off', op, error, kind, waitMs: ms });
    return this.#sleep(waiter, ms);
  }

  #sleep(waiter: WaitingPart, ms: number): null {
    const { sink } = this.#options;
    waiter.running.sleeps.set(waiter.part, ms);
    sink.timer(sleepTimer(waiter), sink.now + microsOf(ms));
    return null;
  }

  #refuse(op: number, request: ClientRequest, why: Failure): void {
    this.#emit({ type: 'client/op-ended', op, request, outcome: { status: 'failed', why } });
  }

  /** Clears the pending calls and timers of an operation's canceled fibers. */
  #clearCanceled(running: RunningOperation): void {
    const { sink } = this.#options;
    for (const part of running.takeDropped()) {
      const call = running.calls.get(part);
      if (running.calls.delete(part)) sink.timer(callTimer(call ?? 0), null);
      if (running.sleeps.delete(part)) sink.timer(sleepTimer({ running, part }), null);
      running.held.delete(part);
    }
  }

  /**
   * Counts a raw write that timed out. After repeated timeouts, drops the cached Regions that this store leads, so that
   * the next write asks PD for the leader. (client-go calls invalidateReplicaStore after a failed health check.)
   */
  #onWriteTimedOut(store: NodeId): void {
    const count = (this.#timeouts.get(store) ?? 0) + 1;
    this.#timeouts.set(store, count);
    if (!holds(leaveSilentLeader, { timeouts: count }, this.#options.broken.rules)) return;
    for (const regionId of this.#cache.ledBy(store)) {
      this.#cache.remove(regionId);
      this.#emit({ type: 'client/region-invalidated', regionId, reason: 'its leader is silent' });
    }
  }

  /** Marks a store as reachable, because a message has arrived from it. */
  onHeardFrom(node: NodeId): void {
    this.#timeouts.delete(node);
    for (const store of this.#health.unreachable)
      if (storeNode(store) === node) this.#health.onAnswer(store);
  }

  /**
   * Returns whether the client should remember unreachable stores and probe them. That helps only stale reads and
   * follower reads, because all other requests must go to the leader anyway.
   */
  #tracksHealth(request: ClientRequest): boolean {
    const { settings, broken } = this.#options;
    const isFollowerRead = 'read' in request && request.read?.type === 'replica';
    return (
      isOn(tryEveryReplica, broken.rules) && (settings['resolved-ts.enable'] || isFollowerRead)
    );
  }

  /** Probes an unreachable store, unless it is a tombstone and so will never come back. */
  #checkHealth(store: StoreId): void {
    const known = this.#pdCache.heard.stores.find(({ id }) => id === store);
    if (known?.state !== 'Tombstone') this.#health.check(store);
  }

  // ---- background work ------------------------------------------------------------------------------------

  refresh(): void {
    this.#pdCache.refresh(this.#options.settings);
  }

  #askRoutinely(call: PdCall): number {
    const id = ROUTINE_CALL + this.#nextCall++;
    this.#pd.send(id, call);
    return id;
  }

  /** Starts an operation for a generated workload. A plain request or GC stays outside the client's session. */
  work(op: number, request: ClientRequest): void {
    if (!isPlain(request) && request.type !== 'gc') return this.request(op, request);
    this.#options.sink.emit({ type: 'client/op-started', op, request });
    if (this.#running.size >= OPERATIONS_MAX)
      return this.#refuse(op, request, { type: 'too-many-operations', limit: OPERATIONS_MAX });
    this.#run(op, request, null);
  }

  get isFree(): boolean {
    return this.#session.isFree;
  }

  /** Returns the requests of all running operations whose number is at least `from`. */
  underWay(from: number): ClientRequest[] {
    const requests: ClientRequest[] = [];
    for (const { op, request } of this.#running.values()) if (op >= from) requests.push(request);
    return requests;
  }

  cachedRegion(key: Bytes): Region | null {
    return this.#cache.locate(key)?.region ?? null;
  }

  // ---- traps, held commits and checkpoints ----------------------------------------------------------------

  setTrap(step: CommitStep | null): void {
    this.#trap = step;
    this.#emit({ type: 'client/trap-set', step });
    for (const running of this.#running.values()) {
      const trapped = [...running.held].filter(([, wait]) => !running.stopsAt(wait));
      for (const [part] of trapped) running.held.delete(part);
      for (const [part] of trapped) this.#resume({ running, part }, { type: 'done' });
    }
  }

  /** Lets the held commit run to its next step, or to its end. It does nothing if no commit is held. */
  continueCommit(toEnd: boolean): void {
    const running = [...this.#running.values()].find(({ heldAt }) => heldAt !== null);
    if (running === undefined || running.heldAt === null) return;
    const { step, startTs } = running.heldAt;
    running.heldAt = null;
    running.stops = toEnd ? [] : running.stops.slice(running.stops.indexOf(step) + 1);
    // If a kill was scheduled for this step while the commit was paused, it fires now, before the commit continues.
    if (this.#trap === step) return this.#die(running.op, startTs, step);
    this.#emit({ type: 'client/commit-continued', op: running.op, startTs });
    const parts = [...running.held].filter(([, wait]) => wait.step === step);
    for (const [part] of parts)
      if (running.held.delete(part)) this.#resume({ running, part }, { type: 'done' });
  }

  /**
   * Called when one of a commit's fibers reaches a step. Kills the client if a failpoint is set there, or pauses a
   * single-stepped commit. A fiber that arrives early (before the primary is locked or the outcome is reported) just
   * waits for the others.
   */
  #reach({ running, part }: WaitingPart, wait: Reach): WaitResult | null {
    const { step, startTs, follows = false } = wait;
    if (this.#trap !== step && !running.stopsAt(wait)) return { type: 'done' };
    const isEarly = follows || (step === 'before-secondary-commit' && !running.isReported);
    if (!isEarly && this.#trap === step) this.#die(running.op, startTs, step);
    else {
      running.held.set(part, wait);
      if (!isEarly && running.heldAt === null) this.#hold(running, wait);
    }
    return null;
  }

  #hold(running: RunningOperation, wait: Reach): void {
    // Finish any earlier commit that is still paused before its secondaries, so that `continue` is never ambiguous.
    this.continueCommit(true);
    running.heldAt = wait;
    const { step, startTs } = wait;
    this.#emit({ type: 'client/commit-held', op: running.op, startTs, step });
  }

  #die(op: number, startTs: number, step: CommitStep): void {
    this.#emit({ type: 'client/trap-met', op, startTs, step });
    this.#options.sink.cutPower();
  }

  save(): Plain {
    const saved: Saved = {
      nextCall: this.#nextCall,
      cache: this.#cache.save(),
      memory: this.#memory.save(),
      pdCache: this.#pdCache.save(),
      labels: this.labels,
      unreachable: this.#health.unreachable,
      timeouts: [...this.#timeouts],
      operations: [...this.#running.values()].map((running) => running.save()),
      session: this.#session.save(),
      pd: this.#pd.save(),
      trap: this.#trap,
    };
    return saved as unknown as Plain;
  }
}

function messageOf(
  id: number,
  context: RequestContext,
  request: StoreRequest,
): KvRequest | TxnKvRequest {
  return isRawCall(request)
    ? { type: 'kv-request', id, context, request }
    : { type: 'txn-request', id, context, request };
}

const isRawCall = (request: StoreRequest): request is KvRequest['request'] =>
  request.type.startsWith('raw-');
