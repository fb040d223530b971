// A store's transaction layer, on top of its Raft groups. A command takes its latches, gets a snapshot, runs, proposes
// its batch as one log entry, and is answered once that entry is applied. Events for rejections and reads are emitted
// immediately, and the rest when this store applies the batch. Before it proposes a batch, the store raises max_ts and
// publishes the command's in-memory locks. Once the batch is applied, it withdraws those locks, wakes the waiters and
// answers the client. (TiKV: src/storage/mod.rs, src/storage/txn/scheduler.rs)

import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { clonePlain, type Plain } from '../../base/plain.ts';
import type { Micros, NodeId, RegionId } from '../ids.ts';
import type { WriteBatch } from '../kv/engine.ts';
import { encodeKey } from '../mvcc/key.ts';
import { tsOf } from '../mvcc/timestamp.ts';
import type { Sink } from '../outbox.ts';
import type { Admission } from '../raftstore/admission.ts';
import { EXPIRED_AT_LATCH, isExpiredAt, type Deadline } from '../raftstore/deadline.ts';
import type { RaftstoreEvent } from '../raftstore/event.ts';
import { admitsKey } from '../raftstore/key-check.ts';
import type { RegionError, RequestContext } from '../raftstore/message.ts';
import type { PeerResult } from '../raftstore/peer-context.ts';
import { regionHolds, type Region } from '../raftstore/region.ts';
import { writeInTermOfRead } from '../raftstore/rules.ts';
import type { Store } from '../raftstore/store.ts';
import { holds } from '../rules/decide.ts';
import {
  loadConcurrencyManager,
  newConcurrencyManager,
  raisedMaxTs,
  saveConcurrencyManager,
  type ConcurrencyManager,
  type SavedConcurrencyManager,
} from './concurrency.ts';
import { plainOf, type Deadlock } from './error.ts';
import {
  DeadlockDetection,
  type DeadlockRequest,
  type DeadlockResponse,
  type SavedDetection,
} from './deadlock-detection.ts';
import { WAIT_FOR_LOCK_TIMEOUT } from './lock-wait-timeout.ts';
import { GcWorker, type GcTask } from './gc-worker.ts';
import { MaxTsSync, type SavedMaxTsSync } from './max-ts-sync.ts';
import type { RegionTxnEvent, TxnAnswer, TxnKvRequest, TxnKvResponse } from './message.ts';
import { answerLockCheck, lockCheckOf, withLeaderLocks } from './replica-read.ts';
import { keysOf, type TxnRequest } from './request.ts';
import {
  cancelWaits,
  commandOf,
  finishCommand,
  giveUpCommand,
  loadScheduler,
  newScheduler,
  passTime,
  refuseWait,
  runCommand,
  saveScheduler,
  schedulerDue,
  submit,
  type Scheduler,
  type SchedulerConfig,
  type SchedulerStep,
  type StoreMemory,
} from './scheduler.ts';
import { admitStaleRead, storeSafeTs } from './stale-read.ts';

const WAIT_TIMER = 'txn-lock-wait';

/**
 * These correspond to TiKV's scheduler-concurrency, wait-for-lock-timeout and wake-up-delay-duration, with values
 * chosen for teaching.
 */
const SCHEDULER: Omit<SchedulerConfig, 'pendingWritesMax'> = {
  latchSlots: 64,
  waitForLockTimeout: WAIT_FOR_LOCK_TIMEOUT,
  wakeUpDelay: 20_000,
};
/** The limit on a store's open requests, as a multiple of `pendingCommandsMax`. Reads and lock waiters count too. */
const OPEN_REQUESTS_FACTOR = 8;

export type TxnSink = Sink<
  TxnKvResponse | DeadlockRequest | DeadlockResponse,
  RegionTxnEvent | RaftstoreEvent
>;

export interface TxnStorageOptions {
  readonly sink: TxnSink;
  readonly store: Store;
  /** A fresh id for a call to PD. */
  readonly nextCall: () => number;
  /** Asks PD for a timestamp. The answer arrives through `onTimestamp`, unless it is lost. */
  readonly askTimestamp: (call: number) => void;
  /** Asks PD for the leader of the first Region. The answer arrives through `onFirstRegion`, unless it is lost. */
  readonly askFirstRegion: (call: number) => void;
  /** The rules that are currently switched off or replaced. */
  readonly broken: { readonly rules: readonly string[] };
  /** How long to wait for PD's answer before asking again. */
  readonly pdRetry: () => Micros;
}

/** The client call that a command belongs to. */
interface Owner {
  readonly client: NodeId;
  readonly call: number;
  readonly context: RequestContext;
  readonly deadline: Deadline;
}

/** A command that is waiting for the raftstore to provide a snapshot or to apply a write. */
interface Pending {
  readonly task: number;
  readonly cookie: number;
  /** These events are held back until the write is applied. */
  readonly events: readonly RegionTxnEvent[];
}

interface Saved {
  readonly next: number;
  readonly owners: readonly (readonly [number, Owner])[];
  readonly pending: readonly (readonly [number, Pending])[];
  readonly scheduler: Scheduler;
  readonly concurrency: SavedConcurrencyManager;
  readonly led: readonly RegionId[];
  readonly maxTs: SavedMaxTsSync;
  readonly deadlocks: SavedDetection;
  readonly gcTasks: readonly GcTask[];
}

type Outcome = TxnKvResponse['result'];

export class TxnStorage {
  readonly #sink: TxnSink;
  readonly #store: Store;
  readonly #broken: TxnStorageOptions['broken'];
  readonly #scheduler: Scheduler;
  readonly concurrency: ConcurrencyManager;
  /** The Regions that this store leads, or split off as their parent's leader. The wait timer's events name the first. */
  readonly #led: Set<RegionId>;
  readonly #maxTs: MaxTsSync;
  /** Sends this store's lock waits to the deadlock detector, or acts as the detector itself. */
  readonly deadlocks: DeadlockDetection;
  readonly #gcWorker: GcWorker;
  readonly #owners: Map<number, Owner>;
  readonly #pending: Map<number, Pending>;
  #next: number;

  constructor(options: TxnStorageOptions, saved?: Plain) {
    const state = saved as unknown as Saved | undefined;
    this.#sink = options.sink;
    this.#store = options.store;
    this.#broken = options.broken;
    this.#next = state?.next ?? 1;
    this.#owners = new Map(state?.owners);
    this.#pending = new Map(state?.pending);
    const config = { pendingWritesMax: options.store.pendingCommandsMax, ...SCHEDULER };
    this.#scheduler = state === undefined ? newScheduler(config) : loadScheduler(state.scheduler);
    this.concurrency =
      state === undefined ? newConcurrencyManager() : loadConcurrencyManager(state.concurrency);
    this.#led = new Set(state?.led);
    this.#maxTs = new MaxTsSync({ concurrency: this.concurrency, ...options }, state?.maxTs);
    const ttl = SCHEDULER.waitForLockTimeout;
    const refuse = (token: number, deadlock: Deadlock) => this.#refuseWait(token, deadlock);
    this.deadlocks = new DeadlockDetection({ ttl, refuse, ...options }, state?.deadlocks);
    this.#gcWorker = new GcWorker(options.sink, options.store, state?.gcTasks);
  }

  // ---- inputs ----------------------------------------------------------------------------------------------

  /** Checks that this store can serve the request, and submits it to the scheduler. */
  onRequest(
    client: NodeId,
    { id: call, context, request }: TxnKvRequest,
    deadline: Deadline,
  ): void {
    const owner: Owner = { client, call, context, deadline };
    if (request.type === 'unsafe-destroy-range') {
      const isTaken = this.#gcWorker.unsafeDestroyRange(client, call, request);
      if (!isTaken) this.#send(owner, refused(BUSY));
      return;
    }
    if (request.type === 'get-store-safe-ts') {
      const response = { type: request.type, safeTs: storeSafeTs(this.#store, request) };
      return this.#send(owner, { ok: true, response });
    }
    const admission = this.#admitStale(context, request) ?? this.#store.admit(context);
    if (!admission.ok) return this.#send(owner, admission);
    const cookie = this.#next++;
    this.#owners.set(cookie, owner);
    const isFull = this.#owners.size > OPEN_REQUESTS_FACTOR * this.#store.pendingCommandsMax;
    const step = isFull ? null : submit(this.#scheduler, request, cookie);
    if (step === null) return this.#answer(cookie, refused(BUSY));
    this.#carryOut(step, context.regionId);
  }

  /**
   * Admits or rejects a stale read. Returns null if the request must go through ordinary admission, because it is not a
   * stale read or because the leader will serve it under its lease.
   */
  #admitStale(context: RequestContext, request: TxnRequest): Admission | null {
    if (context.read !== 'stale' || !('version' in request)) return null;
    return admitStaleRead(this.#store, context, request.version, this.#broken);
  }

  /** Returns whether a transactional command is waiting for the raftstore result with this tag. */
  owns(tag: number): boolean {
    return this.#pending.has(tag);
  }

  /** Continues a command when the raftstore has its snapshot ready, has applied its write, or reports an error. */
  onResult(result: PeerResult): void {
    const pending = must(this.#pending.get(result.tag), `the command behind ${result.tag}`);
    this.#pending.delete(result.tag);
    if (result.type === 'readable') this.#run(pending, result);
    else if (result.type === 'applied') this.#applied(pending);
    else if (this.#isWriting(pending)) this.#writeFailed(pending, result.error);
    else this.#giveUp(pending, result.error);
  }

  onKvPersisted(write: number): void {
    this.#gcWorker.onKvPersisted(write);
  }

  /** Handles a transaction layer timer. Returns false if the timer belongs to another layer. */
  onTimer(name: string): boolean {
    if (this.#maxTs.onTimer(name)) return true;
    if (name !== WAIT_TIMER) return false;
    const [region] = this.#led;
    this.#carryOut(passTime(this.#scheduler, this.#sink.now), region ?? 0);
    return true;
  }

  /** Handles a leadership change. `term` is the term in which this store leads the Region, or null if it does not. */
  onLeadership(regionId: RegionId, term: number | null): void {
    const change = this.#maxTs.onLeadership(regionId, term);
    const isFirst = this.#store.region(regionId)?.startKey === '';
    this.deadlocks.onLeadership(regionId, term !== null && isFirst);
    if (change === 'lost') this.#stepDown(regionId);
    else if (change === 'won') this.#led.add(regionId);
    if (change !== 'same') this.#setTimer();
  }

  onSplit(parent: RegionId, regions: readonly Region[]): void {
    if (this.#led.has(parent)) for (const { id } of regions) this.#led.add(id);
  }

  /** After a merge, max_ts must be synced again, because another store may have served reads of the new keys. */
  onMerge(regionId: RegionId): void {
    this.#maxTs.syncAgain(regionId);
  }

  #refuseWait(token: number, deadlock: Deadlock): void {
    const { lockKey } = deadlock;
    const regions = this.#store.leaders().map(({ region }) => region);
    const region = regions.find((each) => regionHolds(each, encodeKey(lockKey)));
    this.#carryOut(refuseWait(this.#scheduler, token, deadlock), region?.id ?? 0);
  }

  onTimestamp(call: number, timestamp: number): void {
    const raised = this.#maxTs.onTimestamp(call, timestamp);
    for (const event of raised) this.#sink.emit(event);
  }

  /** Checks the leader's in-memory locks for a follower that wants to serve a transactional read. */
  checkLocks(region: RegionId, check: Bytes): Bytes {
    const from = this.concurrency.maxTs;
    const answer = answerLockCheck(this.concurrency, check, this.#broken.rules);
    const to = this.concurrency.maxTs;
    if (to > from) this.#sink.emit({ type: 'txn/max-ts-raised', from, to, region });
    return answer;
  }

  // ---- running a command -----------------------------------------------------------------------------------

  /** Emits the events of a scheduler step, sends its responses, and starts the commands that are ready. */
  #carryOut(step: SchedulerStep, region: RegionId): void {
    for (const event of step.events) this.#sink.emit({ region, ...event });
    this.#followUp(step);
  }

  #followUp(step: SchedulerStep): void {
    for (const { cookie, response } of step.answers)
      this.#answer(cookie, { ok: true, response: plainOf(response) as TxnAnswer });
    for (const task of step.run) this.#requestSnapshot(task);
    for (const request of step.detect) this.deadlocks.detect(request);
    this.#setTimer();
  }

  #setTimer(): void {
    const due = schedulerDue(this.#scheduler);
    if (due !== null) this.#sink.timer(WAIT_TIMER, Math.max(due, this.#sink.now + 1));
  }

  /** Requests a snapshot for a command that holds its latches, unless its deadline passed while it waited for them. */
  #requestSnapshot(task: number): void {
    const { cookie, request, hasWaited } = commandOf(this.#scheduler, task);
    const { context, deadline } = this.#owner(cookie);
    const pending: Pending = { task, cookie, events: [] };
    if (hasWaited && isExpiredAt(this.#sink.now, deadline, this.#broken.rules))
      return this.#giveUp(pending, EXPIRED_AT_LATCH);
    const lockCheck = context.read === 'replica' ? lockCheckOf(request) : '';
    const tag = this.#store.nextTag();
    const stale = this.#admitStale(context, request);
    if (stale?.ok === true) {
      const { applied: readIndex, term } = stale.peer;
      return this.#run(pending, { type: 'readable', tag, readIndex, term, path: 'stale' });
    }
    this.#pending.set(tag, pending);
    const error = this.#store.asyncSnapshot(context, tag, lockCheck);
    if (error === null) return;
    this.#pending.delete(tag);
    this.#giveUp(pending, error);
  }

  /** Executes the command on its snapshot, and proposes whatever it writes. */
  #run(pending: Pending, read: PeerResult & { readonly type: 'readable' }): void {
    const { task, cookie } = pending;
    const { client, call, context } = this.#owner(cookie);
    const { regionId } = context;
    const region = must(this.#store.region(regionId), 'the Region of a confirmed read');
    const { request } = commandOf(this.#scheduler, task);
    const outside = requestedKeys(request).find((key) => !admitsKey(region, encodeKey(key)));
    if (outside !== undefined)
      return this.#giveUp(pending, { type: 'KeyNotInRegion', key: outside, region });
    const { readIndex, path } = read;
    const served = { region: regionId, path, readIndex, client };
    this.#sink.emit({ type: 'raftstore/read-served', ...served, request: call });
    const snapshot = this.#store.data;
    let local = this.concurrency;
    // A stale read need not raise the store's max_ts, because no new commit can fall at or below the safe-ts. The
    // command gets a copy with max_ts already raised, so it neither changes the real value nor reports a change.
    if (path === 'stale' && 'version' in request)
      local = { ...local, maxTs: raisedMaxTs(local.maxTs, tsOf(request.version)) };
    const concurrency = read.lockCheck ? withLeaderLocks(local, read.lockCheck) : local;
    const memory = { ...this.#memory(region, read.term), concurrency, snapshot };
    const step = runCommand(this.#scheduler, task, memory);
    const writes = step.propose.find(({ id }) => id === task);
    const events = step.events.map((event) => ({ region: regionId, ...event }));
    const isDeferred = (event: RegionTxnEvent) =>
      writes !== undefined && EMITTED_ON_APPLY.has(event.type);
    for (const event of events) if (!isDeferred(event)) this.#sink.emit(event);
    if (writes !== undefined)
      this.#write({ ...pending, events: events.filter(isDeferred) }, writes.batch, read.term);
    this.#followUp(step);
  }

  #memory(region: Region, term: number): Omit<StoreMemory, 'snapshot'> {
    return {
      concurrency: this.concurrency,
      context: {
        range: { from: region.startKey, to: region.endKey === '' ? null : region.endKey },
        isMaxTsSynced: this.#maxTs.isSynced(region.id, term),
        now: this.#sink.now,
        broken: this.#broken.rules,
      },
    };
  }

  /**
   * Proposes the batch, but only in the term in which the command read its snapshot. Latches are local to this store,
   * so another leader could have changed the keys in between.
   */
  #write(pending: Pending, batch: WriteBatch, readTerm: number): void {
    const { client, call, context } = this.#owner(pending.cookie);
    const admission = this.#store.admit(context);
    if (!admission.ok) return this.#writeFailed(pending, admission.error);
    if (!holds(writeInTermOfRead, { readTerm, term: admission.peer.term }, this.#broken.rules))
      return this.#writeFailed(pending, { type: 'StaleCommand' });
    const tag = this.#store.nextTag();
    this.#pending.set(tag, pending);
    const { type } = commandOf(this.#scheduler, pending.task).request;
    const diskFullOpt = TAKES_NEW_LOCKS.has(type) ? 'NotAllowedOnFull' : 'AllowedOnAlmostFull';
    const proposed = this.#store.asyncWrite(context, batch, { tag, diskFullOpt });
    if (!proposed.ok) {
      this.#pending.delete(tag);
      return this.#writeFailed(pending, proposed.error);
    }
    if (proposed.place === null) return;
    const region = context.regionId;
    const fields = { region, client, request: call, ...proposed.place };
    this.#sink.emit({ type: 'raftstore/proposed', ...fields });
  }

  #isWriting({ task }: Pending): boolean {
    return this.#scheduler.tasks.some(({ id, writing }) => id === task && writing !== null);
  }

  #applied({ task, cookie, events }: Pending): void {
    const { regionId } = this.#owner(cookie).context;
    for (const event of events) this.#sink.emit(event);
    this.#carryOut(this.#finish(task, regionId, true), regionId);
  }

  #writeFailed({ task, cookie }: Pending, error: RegionError): void {
    const { regionId } = this.#owner(cookie).context;
    const step = this.#finish(task, regionId, false);
    this.#answer(cookie, refused(error));
    this.#carryOut(step, regionId);
  }

  #finish(task: number, regionId: RegionId, isApplied: boolean): SchedulerStep {
    const region = must(this.#store.region(regionId), 'the Region of a command');
    return finishCommand(this.#scheduler, task, { isApplied, memory: this.#memory(region, 0) });
  }

  /** Refuses a command that has not run, and releases its latches. */
  #giveUp({ task, cookie }: Pending, error: RegionError): void {
    const { regionId } = this.#owner(cookie).context;
    const step = giveUpCommand(this.#scheduler, task);
    this.#answer(cookie, refused(error));
    this.#carryOut(step, regionId);
  }

  /**
   * Cleans up after this store stops leading a Region. It answers requests that are waiting for a lock with NotLeader,
   * so that their clients look for the new leader.
   */
  #stepDown(regionId: RegionId): void {
    this.#led.delete(regionId);
    const region = this.#store.region(regionId);
    if (region === null) return;
    const isOfRegion = (key: string) => regionHolds(region, encodeKey(key));
    const { cookies, step } = cancelWaits(this.#scheduler, isOfRegion);
    for (const cookie of cookies)
      this.#answer(cookie, refused({ type: 'NotLeader', regionId, leader: null }));
    this.#carryOut(step, regionId);
  }

  // ---- answers ---------------------------------------------------------------------------------------------

  #owner(cookie: number): Owner {
    return must(this.#owners.get(cookie), `who asked for command ${cookie}`);
  }

  #answer(cookie: number, result: Outcome): void {
    const owner = this.#owner(cookie);
    this.#owners.delete(cookie);
    this.#send(owner, result);
  }

  #send({ client, call, context }: Owner, result: Outcome): void {
    const { regionId } = context;
    if (!result.ok) {
      const { error } = result;
      const fields = { region: regionId, client, request: call, error };
      this.#sink.emit({ type: 'raftstore/request-refused', ...fields });
    }
    this.#sink.send(client, { type: 'txn-response', id: call, regionId, result });
  }

  save(): Plain {
    const saved: Saved = {
      next: this.#next,
      owners: [...this.#owners],
      pending: [...this.#pending],
      scheduler: saveScheduler(this.#scheduler),
      concurrency: saveConcurrencyManager(this.concurrency),
      led: [...this.#led],
      maxTs: this.#maxTs.save(),
      deadlocks: this.deadlocks.save(),
      gcTasks: this.#gcWorker.save(),
    };
    return clonePlain(saved) as unknown as Plain;
  }
}

const BUSY: RegionError = {
  type: 'ServerIsBusy',
  reason: 'too many commands are under way',
  backoffMs: 0,
};

/**
 * These requests take new locks, so a nearly full disk refuses them. Other requests are still allowed, so that running
 * transactions can finish.
 */
const TAKES_NEW_LOCKS: ReadonlySet<TxnRequest['type']> = new Set([
  'prewrite',
  'acquire-pessimistic-lock',
] as const);

const refused = (error: RegionError): Outcome => ({ ok: false, error });

/** These events describe the effect of a write, so they are emitted only after its batch is applied. */
const EMITTED_ON_APPLY: ReadonlySet<string> = new Set<RegionTxnEvent['type']>([
  'txn/prewritten',
  'txn/committed',
  'txn/rolled-back',
  'txn/status-checked',
  'txn/secondaries-checked',
  'txn/locks-resolved',
  'txn/keys-locked',
  'txn/keys-unlocked',
  'txn/ttl-extended',
  'txn/versions-collected',
]);

/** Returns the keys that must belong to the Region. A scan has none, because it stops at the Region's boundary. */
function requestedKeys(request: TxnRequest): readonly string[] {
  if (request.type === 'get' || request.type === 'mvcc-get-by-key') return [request.key];
  return request.type === 'batch-get' ? request.keys : keysOf(request);
}
