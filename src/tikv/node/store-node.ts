// A TiKV server, which routes each input to the component that handles it. On its first start, a store writes its
// identity and the first Region, offers that Region to PD, registers, and only then starts its peers. After a restart,
// it only has to register again. (TiKV: src/server/raft_server.rs: check_store, check_or_prepare_bootstrap_cluster,
// bootstrap_cluster, put_store, start_store)

import type { Rng } from '../../base/rng.ts';
import { clonePlain, type Plain } from '../../base/plain.ts';
import { must } from '../../base/assert.ts';
import { maxExecutionDuration } from '../client/timeouts.ts';
import { microsOf, type SettingChanges } from '../config.ts';
import {
  Processor,
  PROCESSOR_TIMER,
  type SavedProcessor,
  type StoreCall,
} from '../cpu/processor.ts';
import type { DiskImage, DiskQueue } from '../disk.ts';
import { parseNodeId, type Micros, type NodeId, type RegionId, type StoreId } from '../ids.ts';
import { Outbox } from '../outbox.ts';
import {
  isRoutineCall,
  NOT_BOOTSTRAPPED,
  ROUTINE_CALL,
  type PdAnswer,
  type PdCall,
  type StoreLabel,
} from '../pd/message.ts';
import { PdClient, type SavedPdClient } from '../pd/pd-client.ts';
import {
  CLUSTER_ID,
  firstRegion,
  INITIAL_APPLY_STATE,
  INITIAL_RAFT_STATE,
} from '../raftstore/bootstrap.ts';
import type { Deadline } from '../raftstore/deadline.ts';
import { DiskUsage } from '../raftstore/disk-usage.ts';
import { Engines } from '../raftstore/engines.ts';
import type { DiskFullness } from '../raftstore/message.ts';
import { RawCommands } from '../raftstore/raw.ts';
import { Store } from '../raftstore/store.ts';
import { ADVANCE_TIMER, AdvanceTsWorker, type Round } from '../resolved-ts/advance.ts';
import type { CheckLeaderMessage } from '../resolved-ts/message.ts';
import { txnObserver } from '../txn/apply-observer.ts';
import { TxnStorage } from '../txn/storage.ts';
import { firstCall } from './call-ids.ts';
import type { NodeCommand } from './command.ts';
import type { TikvEvent } from './event.ts';
import type { NodeMessage } from './message.ts';
import type { CommonNodeOptions, Node, NodeInput, NodeOutput } from './node.ts';
import { RegionWatch, type SavedWatch } from './region-watch.ts';
import { SlowScore, type SavedSlowScore } from './slow-score.ts';
import { recordRead, type Recorders } from './split-controller.ts';
import { StorePd, type SavedStorePd } from './store-pd.ts';

const RETRY_TIMER = 'pd-retry';
/** A starting store repeats its request if PD has not answered after this many ticks. TiKV waits 3 seconds. */
const PD_RETRY_TICKS = 3;
/** A call to PD is retried for this long while PD has no leader. */
const PD_CALL_TIMEOUT: Micros = 10_000_000;

/** The stages of a store's startup. */
type Stage =
  | 'down'
  /** The store is asking PD whether its id is already in use. */
  | 'asking'
  | 'writing-region'
  | 'writing-raft-state'
  /** The store is offering the first Region to PD. */
  | 'offering'
  | 'registering'
  | 'running'
  | 'refused';

interface Saved {
  readonly rng: Rng;
  readonly written: number;
  readonly now: Micros;
  readonly progress: Progress;
  readonly pd: SavedStorePd;
  readonly pdClient: SavedPdClient;
  readonly watch: SavedWatch;
  readonly recorders: Recorders;
  readonly slowness?: SavedSlowScore;
  readonly disk: DiskImage;
  readonly usage: ReturnType<DiskUsage['save']>;
  readonly store: ReturnType<Store['save']>;
  readonly raw: ReturnType<RawCommands['save']>;
  readonly txn: Plain;
  readonly processor: SavedProcessor;
  readonly round: Round | null;
}

interface Progress {
  stage: Stage;
  bootedAt: Micros;
  /** The id of the PD call that startup is waiting for, or 0 if there is none. */
  call: number;
  /** The disk write that startup is waiting for, or 0 if there is none. */
  write: number;
  nextCall: number;
  /** Election timeouts, in ticks, that were set by commands during startup. They take effect when the peers start. */
  timeouts: readonly (readonly [RegionId, number])[];
}

export interface StoreNodeOptions extends CommonNodeOptions {
  readonly incarnation: number;
  readonly stores: number;
  readonly labels: readonly StoreLabel[];
  /** How full the disk is when the store starts. */
  readonly diskUsage: DiskFullness;
}

export class StoreNode implements Node {
  readonly id: NodeId;
  readonly #options: StoreNodeOptions;
  readonly #storeId: StoreId;
  readonly #out = new Outbox<NodeMessage, TikvEvent>();
  readonly #progress: Progress;
  readonly #broken: { rules: readonly string[] };
  readonly #usage: DiskUsage;
  readonly #pdClient: PdClient;
  readonly #slowness: SlowScore;
  // These components need the disk, so `#open` creates them when the store boots.
  #engines!: Engines;
  #store!: Store;
  #raw!: RawCommands;
  #txn!: TxnStorage;
  #processor!: Processor;
  #advance!: AdvanceTsWorker;
  #watch!: RegionWatch;
  #recorders!: Recorders;
  #pd!: StorePd;

  constructor(options: StoreNodeOptions, saved?: Plain) {
    this.id = options.id;
    this.#options = options;
    this.#storeId = must(parseNodeId(options.id), 'the number of the store').number;
    const nextCall = firstCall(options.incarnation);
    this.#broken = { rules: options.broken };
    this.#progress = { stage: 'down', bootedAt: 0, call: 0, write: 0, nextCall, timeouts: [] };
    const state = saved as unknown as Saved | undefined;
    const onNewLeader = () => {
      if (this.#progress.stage === 'running') this.#pd.begin();
    };
    const pdClientOptions = {
      sink: this.#out,
      settings: options.settings,
      patience: () => PD_CALL_TIMEOUT,
    };
    this.#pdClient = new PdClient({ onNewLeader, ...pdClientOptions }, state?.pdClient);
    this.#slowness = new SlowScore(this.#out, state?.slowness);
    const usage = state?.usage ?? { usage: options.diskUsage, others: [] };
    this.#usage = new DiskUsage(this.#storeId, this.#broken, usage);
    if (state === undefined) return;
    this.#open(state.disk, state);
    Object.assign(this.#progress, state.progress);
    Object.assign(options.rng, state.rng);
    this.#out.written = state.written;
    this.#out.now = state.now;
  }

  get #tickInterval(): Micros {
    return microsOf(this.#options.settings['raftstore.raft-base-tick-interval']);
  }

  /** Handles one input, and returns the messages, disk writes, timers and events that it caused. */
  step(input: NodeInput): NodeOutput {
    this.#out.now = input.now;
    this.#dispatch(input);
    if (this.#store.recovery.isActive) this.#pd.recover();
    if (this.#store.hasNews) this.#reportChanges();
    if (this.#options.settings['cpu.request-time'] > 0)
      for (const event of this.#out.events)
        if (event.type === 'raftstore/entries-taken')
          this.#processor.onEntries(event.region, event.entries);
    const output = this.#out.take();
    this.#watch.onOutput(output, this.#store);
    this.#slowness.onWrites(output.writes);
    return output;
  }

  #dispatch(input: NodeInput): void {
    switch (input.type) {
      case 'boot':
        return this.#boot(input.disk);
      case 'command':
        return this.#onCommand(input.command);
      case 'message':
        return this.#onMessage(input.from, input.message);
      case 'timer':
        return this.#onTimer(input.name);
      case 'persisted':
        return this.#onPersisted(input.queue, input.n);
      case 'send-failed':
        return this.#onSendFailed(input.to, input.message);
    }
  }

  #onMessage(from: NodeId, message: NodeMessage): void {
    if (message.type === 'kv-request' || message.type === 'txn-request')
      this.#processor.onRequest(from, message, this.#deadlineOf(message));
    else if (message.type === 'pd-response') this.#onPdResponse(from, message);
    else if (this.#progress.stage !== 'running') return;
    else if (message.type === 'raft') this.#store.onRaftMessage(message);
    else this.#onOtherMessage(from, message);
  }

  #deadlineOf(call: StoreCall): Deadline {
    const limit = maxExecutionDuration(call, this.#options.settings, this.#broken.rules);
    return { arrivedAt: this.#out.now, maxExecutionDuration: limit };
  }

  /** Passes a client's request to the raw or the transactional layer, once the simulated CPU gets to it. */
  #serve(client: NodeId, call: StoreCall, deadline: Deadline): void {
    const { settings, rng } = this.#options;
    if (settings['split.qps-threshold'] > 0)
      recordRead(this.#recorders, call, { store: this.#store, settings, rng, now: this.#out.now });
    this.#watch.onRequest(client, call);
    if (call.type === 'kv-request') this.#raw.onRequest(client, call, deadline);
    else this.#txn.onRequest(client, call, deadline);
  }

  /** Resumes the work that was waiting for write number `n` to become durable. */
  #onPersisted(queue: DiskQueue, n: number): void {
    this.#slowness.onPersisted(queue, n);
    if (queue === 'raft') this.#store.onRaftPersisted(n);
    else {
      this.#store.onKvPersisted(n);
      this.#txn.onKvPersisted(n);
    }
    if (this.#progress.stage !== 'running') this.#continueBootstrap(queue, n);
  }

  /**
   * Passes each result to the command that is waiting for it. A command may produce further results when it resumes, so
   * this continues until none are left.
   */
  #deliverResults(): void {
    for (let result = this.#store.takeResult(); result; result = this.#store.takeResult())
      (this.#txn.owns(result.tag) ? this.#txn : this.#raw).onResult(result);
  }

  /** Delivers this step's results, and reports splits, merges and leader changes to the transaction layer and to PD. */
  #reportChanges(): void {
    this.#deliverResults();
    for (const { parent, regions, leads } of this.#store.takeSplits()) {
      if (!leads) continue;
      this.#txn.onSplit(parent, regions);
      this.#pd.reportSplit(regions);
    }
    for (const regionId of this.#store.merges.takeGrown()) this.#txn.onMerge(regionId);
    const touched = this.#store.takeTouched();
    this.#pd.follow(touched);
    for (const regionId of touched) {
      const peer = this.#store.peer(regionId);
      this.#txn.onLeadership(regionId, peer?.isLeader === true ? peer.term : null);
    }
    this.#deliverResults();
  }

  #onCommand(command: NodeCommand): void {
    switch (command.type) {
      case 'campaign':
        return this.#store.campaign(command.regionId);
      case 'admin':
        if (this.#progress.stage !== 'running') return;
        return this.#pd.administer(command.regionId, command.request);
      case 'set-timer': {
        const ticks = Math.max(1, Math.round(command.timeout / this.#tickInterval));
        if (this.#progress.stage !== 'running') {
          this.#progress.timeouts = [...this.#progress.timeouts, [command.regionId, ticks]];
          return;
        }
        return this.#store.setElectionTimeout(command.regionId, ticks);
      }
      case 'break-rules':
        return this.#store.breakRules(command.rules);
      case 'configure':
        return this.#configure(command.changes);
      case 'disk-usage':
        return void (this.#usage.usage = command.usage);
      case 'request':
      case 'pd':
      case 'load':
      case 'load-stop':
      case 'load-leave':
      case 'outside':
      case 'kill-at':
      case 'continue-commit':
      case 'set-labels':
        return;
    }
  }

  #configure(changes: SettingChanges): void {
    const oldTick = this.#tickInterval;
    Object.assign(this.#options.settings, changes);
    if (this.#progress.stage !== 'running') return;
    if (this.#tickInterval !== oldTick) this.#store.onTickChanged();
    if (Object.keys(changes).some((name) => name.startsWith('resolved-ts.'))) this.#advance.tick();
  }

  #onPdResponse(from: NodeId, message: Extract<NodeMessage, { type: 'pd-response' }>): void {
    if (this.#pdClient.onResponse(from, message)) return;
    const { id, answer } = message;
    if (answer.type === 'tso')
      return isRoutineCall(id)
        ? this.#advance.onTimestamp(answer.timestamp)
        : this.#txn.onTimestamp(id, answer.timestamp);
    if (answer.type === 'get-region')
      return void this.#txn.deadlocks.onFirstRegion(id, answer.leader);
    if (this.#pd.onAnswer(id, answer) || id !== this.#progress.call) return;
    this.#progress.call = 0;
    this.#out.timer(RETRY_TIMER, null);
    this.#onPdAnswer(answer);
  }

  #onOtherMessage(from: NodeId, message: NodeMessage): void {
    if (message.type === 'snapshot-chunk' || message.type === 'snapshot-answer')
      this.#store.onSnapshotMessage(from, message);
    else if (message.type === 'health-check')
      this.#out.send(from, { type: 'health-check-response' });
    else if (message.type === 'pd-order') this.#pd.onOrder(message);
    else if (message.type === 'deadlock-request') this.#txn.deadlocks.onRequest(from, message);
    else if (message.type === 'deadlock-response') this.#txn.deadlocks.onResponse(message);
    else if (message.type === 'check-leader' || message.type === 'check-leader-response')
      this.#onCheckLeader(from, message);
  }

  /**
   * Handles a CheckLeader request or response, unless an unsafe recovery has declared its sender failed. The recovery
   * continued without that store's logs, so what the store says about its Regions can no longer be trusted.
   */
  #onCheckLeader(from: NodeId, message: CheckLeaderMessage): void {
    const sender = must(parseNodeId(from), 'the sender of a CheckLeader').number;
    if (!this.#engines.failedStores.includes(sender)) this.#advance.onMessage(sender, message);
  }

  #onSendFailed(to: NodeId, message: NodeMessage): void {
    if (message.type === 'snapshot-chunk') return this.#store.onSnapshotMessage(null, message);
    if (message.type === 'deadlock-request') return this.#txn.deadlocks.onUnreachable();
    if (message.type === 'pd-request') return void this.#pdClient.onUnreachable(to, message.id);
    const receiver = parseNodeId(to);
    if (message.type === 'raft' && receiver?.kind === 'store')
      this.#store.onUnreachable(receiver.number);
  }

  // ---- startup --------------------------------------------------------------------------------------------

  #boot(disk: DiskImage): void {
    this.#progress.bootedAt = this.#out.now;
    this.#open(disk);
    if (this.#engines.prepareBootstrap !== null) this.#enter('offering');
    else if (this.#engines.regionIds().length === 0) this.#enter('asking');
    else this.#enter('registering');
  }

  #open(disk: DiskImage, state?: Saved): void {
    this.#engines = new Engines(this.#out, disk);
    this.#store = new Store(this.#storeOptions(), state?.store);
    this.#raw = new RawCommands(this.#out, this.#store, this.#broken, state?.raw);
    this.#txn = this.#newTxnStorage(state?.txn);
    this.#processor = this.#newProcessor(state?.processor);
    this.#advance = this.#newAdvanceWorker(state?.round);
    this.#watch = new RegionWatch(this.#broken, state?.watch);
    this.#recorders = clonePlain(state?.recorders ?? {});
    this.#pd = this.#newStorePd(state?.pd);
  }

  #storeOptions() {
    const { settings, incarnation, rng } = this.#options;
    const sink = this.#out;
    const engines = this.#engines;
    const storeId = this.#storeId;
    const checkLocks = (region: number, check: string) => this.#txn.checkLocks(region, check);
    const observer = { checkLocks, ...txnObserver((event) => sink.emit(event)) };
    const broken = this.#broken;
    const disk = this.#usage;
    return { sink, engines, storeId, incarnation, settings, rng, observer, broken, disk };
  }

  #newTxnStorage(saved?: Plain): TxnStorage {
    const pdRetry = () => PD_RETRY_TICKS * this.#tickInterval;
    const nextCall = () => this.#progress.nextCall++;
    const askTimestamp = (id: number) => this.#pdClient.send(id, { type: 'tso', count: 1 });
    const askFirstRegion = (id: number) => this.#pdClient.send(id, { type: 'get-region', key: '' });
    const sink = this.#out;
    const store = this.#store;
    const broken = this.#broken;
    const calls = { nextCall, askTimestamp, askFirstRegion };
    return new TxnStorage({ sink, store, pdRetry, broken, ...calls }, saved);
  }

  #newProcessor(saved?: SavedProcessor): Processor {
    const { settings } = this.#options;
    const handle = (client: NodeId, call: StoreCall, deadline: Deadline): void =>
      this.#serve(client, call, deadline);
    const options = { sink: this.#out, store: this.#store, broken: this.#broken, settings, handle };
    return new Processor(options, saved);
  }

  #newAdvanceWorker(saved?: Round | null): AdvanceTsWorker {
    const options = {
      sink: this.#out,
      store: this.#store,
      storeId: this.#storeId,
      settings: this.#options.settings,
      broken: this.#broken,
      concurrency: this.#txn.concurrency,
      askTimestamp: () =>
        this.#pdClient.send(ROUTINE_CALL + this.#progress.nextCall++, { type: 'tso', count: 1 }),
    };
    return new AdvanceTsWorker(options, saved);
  }

  #newStorePd(saved?: SavedStorePd): StorePd {
    const { settings } = this.#options;
    const out = this.#out;
    const store = this.#store;
    const storeId = this.#storeId;
    const nextCall = () => this.#progress.nextCall++;
    const parts = { watch: this.#watch, client: this.#pdClient, slowness: this.#slowness };
    return new StorePd({ out, store, storeId, settings, nextCall, ...parts }, saved);
  }

  #enter(stage: Stage): void {
    this.#progress.stage = stage;
    this.#progress.call = this.#callOf(stage) === null ? 0 : this.#progress.nextCall++;
    this.#askPd();
  }

  /** Sends the current stage's call to PD. A retry keeps the same id, so an answer to any attempt is accepted. */
  #askPd(): void {
    const { stage, call: id } = this.#progress;
    const call = this.#callOf(stage);
    if (call === null) return;
    this.#pdClient.send(id, call);
    this.#scheduleRetry();
  }

  /** Returns the call to PD for this startup stage, or null if there is none. */
  #callOf(stage: Stage): PdCall | null {
    const store = this.#storeId;
    if (stage === 'asking') return { type: 'get-all-stores' };
    if (stage === 'registering') return { type: 'put-store', store, labels: this.#options.labels };
    if (stage !== 'offering') return null;
    const region = must(this.#engines.prepareBootstrap, 'the Region that is offered');
    return { type: 'bootstrap', store, region };
  }

  #retryWithNewId(): void {
    this.#progress.call = this.#progress.nextCall++;
    this.#scheduleRetry();
  }

  #scheduleRetry(): void {
    this.#out.timer(RETRY_TIMER, this.#out.now + PD_RETRY_TICKS * this.#tickInterval);
  }

  #onPdAnswer(answer: PdAnswer): void {
    const { stage } = this.#progress;
    if (answer.type === 'refused') {
      // A store without a replica of the first Region waits until the others have bootstrapped the cluster.
      if (stage === 'registering' && answer.reason === NOT_BOOTSTRAPPED)
        return this.#retryWithNewId();
      return this.#refuse(answer.reason);
    }
    if (stage === 'asking' && answer.type === 'get-all-stores') {
      const known = answer.stores.some(({ id }) => id === this.#storeId);
      if (known && this.#engines.ident === null)
        return this.#refuse(`PD knows a store ${this.#storeId}, but this disk is empty`);
      return known ? this.#enter('registering') : this.#writeFirstRegion();
    }
    if (stage === 'offering' && answer.type === 'bootstrap') {
      this.#engines.writeKv({ prepareBootstrap: null }, true);
      return this.#enter('registering');
    }
    if (stage === 'registering' && answer.type === 'put-store') this.#run();
  }

  /**
   * Aborts startup. A store that has lost its disk must not rejoin under its old id, because it has forgotten its votes
   * and the entries that it acknowledged.
   */
  #refuse(reason: string): void {
    this.#enter('refused');
    this.#out.emit({ type: 'raftstore/start-refused', store: this.#storeId, reason });
  }

  /**
   * Writes the store's identity to the kv engine, along with the first Region if this store has a replica of it. The
   * Region's Raft state is written later, once these writes are durable.
   */
  #writeFirstRegion(): void {
    const storeId = this.#storeId;
    this.#progress.write = this.#engines.writeKv(
      { ident: { clusterId: CLUSTER_ID, storeId } },
      true,
    );
    this.#out.emit({ type: 'raftstore/store-bootstrapped', store: storeId });
    const voters = Math.min(
      this.#options.stores,
      this.#options.settings['replication.max-replicas'],
    );
    if (storeId <= voters) {
      const region = firstRegion(voters);
      this.#progress.write = this.#engines.writeKv(
        {
          prepareBootstrap: region,
          regionState: [region.id, { state: 'Normal', region }],
          applyState: [region.id, INITIAL_APPLY_STATE],
        },
        true,
      );
    }
    this.#enter('writing-region');
  }

  #continueBootstrap(queue: DiskQueue, n: number): void {
    const { stage, write } = this.#progress;
    if (stage === 'writing-region' && queue === 'kv' && n >= write) {
      const region = this.#engines.prepareBootstrap;
      if (region === null) return this.#enter('registering');
      const state = { regionId: region.id, entries: [], state: INITIAL_RAFT_STATE };
      this.#progress.write = this.#engines.writeRaft(state, true);
      this.#enter('writing-raft-state');
    } else if (stage === 'writing-raft-state' && queue === 'raft' && n >= write) {
      this.#enter('offering');
    }
  }

  #run(): void {
    this.#enter('running');
    this.#store.start(this.#progress.bootedAt);
    for (const [regionId, ticks] of this.#progress.timeouts)
      this.#store.setElectionTimeout(regionId, ticks);
    this.#progress.timeouts = [];
    this.#pd.begin();
    this.#advance.tick();
  }

  // ---- timers ---------------------------------------------------------------------------------------------

  #onTimer(name: string): void {
    if (this.#pdClient.onTimer(name)) return;
    if (name === RETRY_TIMER) this.#askPd();
    else if (name === PROCESSOR_TIMER) this.#processor.onTimer();
    else if (name === ADVANCE_TIMER) this.#advance.tick();
    else if (!this.#pd.onTimer(name) && !this.#store.onTimer(name)) this.#txn.onTimer(name);
  }

  idleTicks(timer: string): number {
    return this.#store.idleTicks(timer);
  }

  skipTicks(count: number): void {
    this.#store.skipTicks(count);
  }

  save(): Plain {
    const saved: Saved = {
      rng: { ...this.#options.rng },
      written: this.#out.written,
      now: this.#out.now,
      progress: { ...this.#progress },
      pd: this.#pd.save(),
      pdClient: this.#pdClient.save(),
      watch: this.#watch.save(),
      recorders: this.#recorders,
      slowness: this.#slowness.save(),
      disk: this.#engines.image(),
      usage: this.#usage.save(),
      store: this.#store.save(),
      raw: this.#raw.save(),
      txn: this.#txn.save(),
      processor: this.#processor.save(),
      round: this.#advance.save(),
    };
    return clonePlain(saved) as unknown as Plain;
  }
}
