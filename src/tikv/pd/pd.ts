// The placement driver. It hands out timestamps and ids, and tells clients which Region holds a key. An answer that
// depends on a write is sent only once that write is durable. In a group, only the leader runs a driver, and its writes
// go through the group's Raft log (see leadership.ts). (PD: server/grpc_service.go)

import { newRng, type Rng } from '../../base/rng.ts';
import { microsOf, type SettingChanges, type Settings } from '../config.ts';
import { putOp, type DiskImage, type DiskOp } from '../disk.ts';
import { PD_NODE, type Micros, type NodeId } from '../ids.ts';
import { LAST_FIXED_ID } from '../raftstore/bootstrap.ts';
import { removalLease } from '../raftstore/recovery-rules.ts';
import type { Region } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { RaftCluster } from './cluster.ts';
import type { PdCommand } from './command.ts';
import type { PdEvent } from './event.ts';
import { GcState } from './gc-state.ts';
import { IdAllocator } from './id-allocator.ts';
import { successorsOf } from './leftovers.ts';
import {
  isRoutineCall,
  NOT_BOOTSTRAPPED,
  type PdAnswer,
  type PdCall,
  type PdRequest,
  type PdResponse,
} from './message.ts';
import { MinResolvedTs } from './min-resolved-ts.ts';
import { noteVersion } from './possible-versions.ts';
import type { PdSink } from './operator-controller.ts';
import { hasRoomFor, regionLimitReason, REGIONS_MAX } from './region-limit.ts';
import { awaitReaders } from './rules.ts';
import { infoOf } from './stores.ts';
import { newTsoState, Tso, type TsoState } from './tso.ts';

const TSO_TIMER = 'tso-update';
/** At most this many calls may wait for the disk, and as many again for a timestamp. PD refuses further calls. */
const WAITING_MAX = 4096;
const CROWDED = 'too many calls wait';
/** The maximum number of new Regions in one split. */
const SPLIT_MAX = 64;
/** The maximum number of Regions that one scan returns. */
const SCAN_MAX = 1024;

/** A response that is held back until a write is durable. */
export interface Waiting {
  readonly write: number;
  readonly to: NodeId;
  readonly response: PdResponse;
}

export interface WaitingTso {
  readonly to: NodeId;
  readonly id: number;
  readonly count: number;
  readonly tries: number;
}

type Saved = ReturnType<PlacementDriver['save']>;

/** The result of a call. `write` is the write that must be durable before PD answers, or 0 if it can answer at once. */
interface CallResult {
  /** The answer, or null if the caller does not expect one. */
  readonly answer: PdAnswer | null;
  readonly write: number;
}

const answerNow = (answer: PdAnswer | null): CallResult => ({ answer, write: 0 });
const refused = (reason: string): CallResult => answerNow({ type: 'refused', reason });

export interface PdOptions {
  readonly settings: Settings;
  readonly rng?: Rng;
  /** The rules that are currently switched off. */
  readonly broken?: { readonly rules: readonly string[] };
  /** The time of day, for timestamps. The default is the sink's clock. */
  readonly wall?: () => Micros;
}

export class PlacementDriver {
  readonly #sink: PdSink;
  readonly #settings: Settings;
  readonly #rng: Rng;
  readonly #broken: { readonly rules: readonly string[] };
  readonly #wall: () => Micros;
  readonly #tsoState: TsoState;
  readonly #tso: Tso;
  readonly #ids: IdAllocator;
  readonly #cluster: RaftCluster;
  readonly #gc: GcState;
  readonly #resolved: MinResolvedTs;
  #bootstrapped: boolean;
  /** The sequence number of the write that is saving a timestamp bound, or 0 if none is in progress. */
  #tsoWrite: number;
  /** The sequence number of the latest write, or 0 if all writes are durable. */
  #lastWrite: number;
  #waiting: Waiting[];
  #waitingTso: WaitingTso[];

  constructor(sink: PdSink, options: PdOptions, state?: Saved) {
    const { settings, rng = newRng(0, 'pd'), broken = { rules: [] } } = options;
    this.#sink = sink;
    this.#settings = settings;
    this.#rng = rng;
    this.#broken = broken;
    this.#wall = options.wall ?? (() => sink.now);
    if (state !== undefined) Object.assign(rng, state.rng);
    this.#tsoState = state === undefined ? newTsoState() : { ...state.tso };
    this.#tso = new Tso(this.#tsoState, settings['pd.lease']);
    this.#bootstrapped = state?.bootstrapped ?? false;
    this.#tsoWrite = state?.tsoWrite ?? 0;
    this.#lastWrite = state?.lastWrite ?? 0;
    this.#waiting = [...(state?.waiting ?? [])];
    this.#waitingTso = [...(state?.waitingTso ?? [])];
    const saveIdBound = (bound: number) => void this.#write([putOp('meta', 'alloc-id', bound)]);
    this.#ids = new IdAllocator(saveIdBound, state?.ids);
    const write = (ops: readonly DiskOp[]) => void this.#write(ops);
    const newPeerId = () => this.#ids.takeDurable();
    const parts = { sink, settings, rng, broken, newPeerId, write };
    this.#cluster = new RaftCluster(parts, state?.cluster);
    this.#gc = new GcState(state?.gc);
    this.#resolved = new MinResolvedTs(state?.resolved);
  }

  // ---- timestamps and routes ------------------------------------------------------------------------------

  /** Handles a call from a client or a store. An answer that depends on a write waits until the write is durable. */
  onRequest(from: NodeId, request: PdRequest): void {
    const { id, call } = request;
    this.#detectOutage();
    if (call.type === 'tso')
      return this.#giveTimestamps({ to: from, id, count: call.count, tries: 0 });
    const { answer, write } = this.#execute(from, call);
    if (answer === null) return;
    const response: PdResponse = { type: 'pd-response', id, answer };
    if (write === 0) this.#sink.send(from, response);
    else if (this.#waiting.length < WAITING_MAX) this.#waiting.push({ write, to: from, response });
    else this.#sink.send(from, { ...response, answer: { type: 'refused', reason: CROWDED } });
  }

  /** Answers a request for timestamps from memory, or queues it if the oracle has none available yet. */
  #giveTimestamps(call: WaitingTso): void {
    const grant = this.#tso.give(call.count, call.tries);
    const { to, id, count } = call;
    if (grant.type === 'given') {
      const { timestamp } = grant;
      const given = { type: 'pd/tso-given', to, timestamp, count } as const;
      this.#sink.emit(isRoutineCall(id) ? { ...given, isRoutine: true } : given);
      this.#sink.send(to, { type: 'pd-response', id, answer: { type: 'tso', timestamp, count } });
    } else if (grant.type === 'wait' && this.#waitingTso.length < WAITING_MAX) {
      this.#waitingTso.push({ ...call, tries: call.tries + 1 });
    } else {
      const reason = grant.type === 'refused' ? grant.reason : CROWDED;
      this.#sink.send(to, { type: 'pd-response', id, answer: { type: 'refused', reason } });
    }
  }

  #execute(from: NodeId, call: Exclude<PdCall, { type: 'tso' }>): CallResult {
    switch (call.type) {
      case 'get-region':
        return answerNow(this.#answerRegion(from, call));
      case 'get-region-by-id':
        return this.#cluster.recovery.mayNeedReplica(from, call.regionId)
          ? refused('an unsafe recovery may need this replica')
          : answerNow(this.#answerRegion(from, call));
      case 'bootstrap':
        return this.#bootstrap(call.store, call.region);
      case 'is-bootstrapped':
        return answerNow({ type: call.type, bootstrapped: this.#bootstrapped });
      case 'get-members':
        return answerNow({ type: call.type, leader: PD_NODE, revision: 1 });
      case 'put-store':
        return this.#putStore(call);
      case 'get-all-stores':
        return answerNow({ type: call.type, stores: this.#cluster.stores.all().map(infoOf) });
      case 'check-leftover':
        return answerNow(this.#checkLeftover(call));
      case 'scan-regions':
        return answerNow(this.#scanRegions(call));
      case 'alloc-id': {
        const [id = 0] = this.#ids.take(1);
        return { answer: { type: call.type, id }, write: this.#lastWrite };
      }
      case 'ask-batch-split':
        return this.#askBatchSplit(call.region, call.count);
      case 'report-batch-split': {
        const regions = call.regions.map(({ id }) => id);
        this.#sink.emit({ type: 'pd/split-reported', regions });
        return answerNow({ type: call.type });
      }
      case 'store-heartbeat':
        return this.#storeHeartbeat(call);
      // An accepted heartbeat gets no response. If PD wants to change the Region, it sends a separate order.
      case 'region-heartbeat': {
        const reason = this.#cluster.onRegionHeartbeat(call);
        return reason === null ? answerNow(null) : refused(reason);
      }
      case 'get-gc-state':
        return answerNow(this.#gc.answer);
      case 'advance-txn-safe-point':
      case 'advance-gc-safe-point':
        return this.#advanceSafePoint(call);
      case 'report-min-start-ts':
        this.#gc.report(from, call, this.#sink.now);
        return answerNow(this.#gc.answer);
    }
  }

  /**
   * Looks up a Region and its leader. The answer comes from the last heartbeat and may be outdated, which is safe
   * because a store checks the leader and epoch of each request.
   */
  #answerRegion(
    from: NodeId,
    call: PdCall & { type: 'get-region' | 'get-region-by-id' },
  ): PdAnswer {
    const { regions } = this.#cluster;
    const known =
      call.type === 'get-region' ? regions.byKey(call.key) : regions.byId(call.regionId);
    const region = known?.region ?? null;
    const leader = known?.leader ?? null;
    this.#sink.emit({ type: 'pd/region-answered', to: from, region, leader });
    return { type: call.type, region, leader };
  }

  #scanRegions({ startKey, endKey, limit }: PdCall & { type: 'scan-regions' }): PdAnswer {
    const found = this.#cluster.regions.scan(startKey, endKey, Math.min(limit, SCAN_MAX));
    const regions = found.map(({ region, leader }) => ({ region, leader }));
    return { type: 'scan-regions', regions };
  }

  // ---- other calls ----------------------------------------------------------------------------------------

  #storeHeartbeat(call: PdCall & { type: 'store-heartbeat' }): CallResult {
    const { type, store, stats, report, peerStats, heldUpBy, minResolvedTs } = call;
    const reason = this.#cluster.onStoreHeartbeat(store, stats, peerStats);
    if (reason !== null)
      return isOn(removalLease, this.#broken.rules)
        ? answerNow({ type: 'refused', reason, isBuried: true })
        : refused(reason);
    if (minResolvedTs !== undefined) {
      const event = this.#resolved.report(store, minResolvedTs, this.#cluster.regions.all());
      if (event !== null) this.#sink.emit(event);
    }
    const { schedulers } = this.#cluster.coordinator;
    const slowness = schedulers.isFor('evict-slow-store-scheduler', store) ? 'evicted' : 'watched';
    const stranded = this.#cluster.recovery.strandedFor(store);
    const answer = {
      type,
      ...(schedulers.wantsSlowScores && ({ slowness } as const)),
      ...(stranded.length > 0 && { stranded }),
      ...(call.awaitsRoom && this.#regionRoom()),
    };
    const recovery = this.#cluster.recovery.onHeartbeat(store, report, heldUpBy);
    // PD sends a recovery plan only after it has durably marked the failed stores as tombstones. Otherwise a store
    // could act on the plan, and a power loss could then make PD accept the failed stores again.
    return recovery === null
      ? answerNow(answer)
      : { answer: { ...answer, recovery }, write: this.#lastWrite };
  }

  /** Says how many more Regions fit, or nothing if even the largest split does. */
  #regionRoom(): { readonly regionRoom?: number } {
    const regions = this.#cluster.coordinator.pendingSplits.expectedRegions(null);
    if (hasRoomFor(SPLIT_MAX, regions, this.#broken.rules)) return {};
    return { regionRoom: Math.max(0, REGIONS_MAX - regions) };
  }

  #bootstrap(store: number, region: Region): CallResult {
    const alreadyBootstrapped = this.#bootstrapped;
    if (!alreadyBootstrapped) {
      this.#bootstrapped = true;
      this.#write([putOp('meta', 'bootstrapped', true), ...this.#cluster.bootstrap(region)]);
      this.#ids.prepare();
      this.#sink.emit({ type: 'pd/bootstrapped', region, by: store });
    }
    // Even an "already bootstrapped" answer waits for the write, because a power loss could still undo the bootstrap.
    return { answer: { type: 'bootstrap', alreadyBootstrapped }, write: this.#lastWrite };
  }

  #putStore({ store, labels }: PdCall & { type: 'put-store' }): CallResult {
    if (!this.#bootstrapped) return refused(NOT_BOOTSTRAPPED);
    const reason = this.#cluster.putStore(store, labels);
    if (reason !== null) return refused(reason);
    return { answer: { type: 'put-store' }, write: this.#lastWrite };
  }

  /**
   * Tells a store whether it may delete a leftover replica. During a recovery it may not, because the plan relies on
   * the replicas that the stores have reported.
   */
  #checkLeftover(call: PdCall & { type: 'check-leftover' }): PdAnswer {
    const { regions, stores, recovery } = this.#cluster;
    const context = { regions, stores, now: this.#sink.now, settings: this.#settings };
    const successors = recovery.isRunning ? [] : successorsOf(call, context);
    return { type: call.type, region: call.region, successors };
  }

  #askBatchSplit(region: Region, count: number): CallResult {
    if (!Number.isSafeInteger(count) || count < 1 || count > SPLIT_MAX)
      return refused(`a split makes 1 to ${SPLIT_MAX} Regions, not ${count}`);
    const problem = this.#cluster.splitProblem(region);
    if (problem !== null) return refused(problem);
    const { coordinator } = this.#cluster;
    if (!hasRoomFor(count, coordinator.pendingSplits.expectedRegions(region), this.#broken.rules)) {
      const reason = regionLimitReason(region.id);
      coordinator.cancelSplit(region.id, reason);
      return answerNow({ type: 'refused', reason, isAtRegionLimit: true });
    }
    const ids = Array.from({ length: count }, () => {
      const [regionId = 0, ...peerIds] = this.#ids.take(1 + region.peers.length);
      return { regionId, peerIds };
    });
    noteVersion(this.#cluster.recovery.versions, region, count);
    const newIds = ids.map(({ regionId }) => regionId);
    coordinator.noteSplit(region, newIds);
    this.#sink.emit({ type: 'pd/split-ids-given', regionId: region.id, ids });
    return { answer: { type: 'ask-batch-split', ids }, write: this.#lastWrite };
  }

  #advanceSafePoint(
    call: Extract<PdCall, { type: 'advance-txn-safe-point' | 'advance-gc-safe-point' }>,
  ): CallResult {
    const ops = this.#gc.advance(call, this.#sink.now);
    const { answer } = this.#gc;
    if (ops.length > 0) {
      this.#write(ops);
      const { txnSafePoint, gcSafePoint } = answer;
      this.#sink.emit({ type: 'pd/safe-point-moved', txnSafePoint, gcSafePoint });
    }
    return { answer, write: this.#lastWrite };
  }

  /**
   * Watches for a long gap between calls. Such a gap suggests that PD was unreachable, so it may have missed the
   * reports of open transactions that hold back the safe point.
   */
  #detectOutage(): void {
    if (this.isReady && isOn(awaitReaders, this.#broken.rules)) {
      const gap = microsOf(this.#settings['pd.max-store-disconnect']);
      this.#gc.noteCall(this.#sink.now, microsOf(this.#tsoState.physical), gap);
    }
  }

  // ---- clock and disk -------------------------------------------------------------------------------------

  onTimer(name: string): void {
    if (name !== TSO_TIMER) {
      this.#cluster.onTimer(name);
      return;
    }
    const bound = this.#tso.update(this.#nowMs());
    if (bound !== null) this.#saveBound(bound);
    else if (this.#tsoWrite === 0) this.#retryTimestamps();
    this.#sink.timer(TSO_TIMER, this.#sink.now + this.#tsoInterval());
  }

  #nowMs = (): number => Math.floor(this.#wall() / 1000);
  #tsoInterval = (): Micros => microsOf(this.#settings['pd.tso-update-physical-interval']);

  #saveBound(bound: number): void {
    this.#tsoWrite = this.#write([putOp('meta', 'timestamp', bound)]);
    this.#sink.emit({ type: 'pd/tso-bound-saved', boundMs: bound });
  }

  #retryTimestamps(): void {
    const calls = this.#waitingTso;
    this.#waitingTso = [];
    for (const call of calls) this.#giveTimestamps(call);
  }

  #write(ops: readonly DiskOp[]): number {
    this.#lastWrite = this.#sink.write('kv', true, ops);
    return this.#lastWrite;
  }

  /** Called when all writes up to `n` are durable. Sends the responses that were waiting for them. */
  onPersisted(n: number): void {
    if (n >= this.#lastWrite) {
      this.#lastWrite = 0;
      this.#ids.allDurable();
    }
    if (this.#tsoWrite !== 0 && n >= this.#tsoWrite) {
      this.#tsoWrite = 0;
      this.#tso.saved();
      this.#retryTimestamps();
    }
    const ready = this.#waiting.filter(({ write }) => write <= n);
    this.#waiting = this.#waiting.filter(({ write }) => write > n);
    for (const { to, response } of ready) this.#sink.send(to, response);
  }

  // ---- startup and administration -------------------------------------------------------------------------

  /**
   * Loads PD's state from disk. Only a PD group passes `brokenInGroup`, the list of rules that are switched off. A
   * standalone PD always resumes its timestamps above the saved bound.
   */
  boot(disk: DiskImage, brokenInGroup: Broken = []): void {
    const rows = new Map(disk.meta ?? []);
    this.#bootstrapped = rows.has('bootstrapped');
    this.#ids.begin((rows.get('alloc-id') as number | undefined) ?? LAST_FIXED_ID + 1);
    const savedBound = (rows.get('timestamp') as number | undefined) ?? 0;
    this.#saveBound(this.#tso.begin(savedBound, this.#nowMs(), brokenInGroup));
    this.#sink.timer(TSO_TIMER, this.#sink.now + this.#tsoInterval());
    this.#cluster.start(rows);
    this.#gc.start(rows, this.#sink.now);
    if (this.#bootstrapped) this.#ids.prepare();
  }

  /** Reacts to changed settings. Most settings need no action, because they are read each time they are used. */
  configured(changes: SettingChanges): void {
    if ('replication.max-replicas' in changes)
      this.#cluster.setMaxReplicas(this.#settings['replication.max-replicas']);
  }

  command(command: PdCommand): void {
    this.#cluster.command(command);
  }

  loaded(): PdEvent {
    return this.#cluster.loaded();
  }

  /** Whether PD has saved its first timestamp bound, and so can hand out timestamps. */
  get isReady(): boolean {
    return this.#tsoState.bound > 0;
  }

  /** Returns the calls that are still waiting for an answer. */
  unanswered(): { readonly to: NodeId; readonly id: number }[] {
    return [
      ...this.#waiting.map(({ to, response }) => ({ to, id: response.id })),
      ...this.#waitingTso,
    ];
  }

  save() {
    return {
      bootstrapped: this.#bootstrapped,
      ids: this.#ids.save(),
      tso: { ...this.#tsoState },
      tsoWrite: this.#tsoWrite,
      lastWrite: this.#lastWrite,
      waiting: this.#waiting,
      waitingTso: this.#waitingTso,
      cluster: this.#cluster.save(),
      gc: this.#gc.save(),
      resolved: this.#resolved.save(),
      rng: { ...this.#rng },
    };
  }
}
