// The cluster as PD knows it: the stores and Regions that heartbeats report, the desired number and placement of
// replicas, and the coordinator that acts on them. Anything that must survive a restart is written to PD's disk. (PD:
// server/cluster/cluster.go)

import type { Rng } from '../../base/rng.ts';
import { equalPlain, type Plain } from '../../base/plain.ts';
import { microsOf, type Settings } from '../config.ts';
import { putOp, type DiskKey, type DiskOp } from '../disk.ts';
import type { PeerId, RegionId, StoreId } from '../ids.ts';
import { ignoreFailedStores } from '../raftstore/recovery-rules.ts';
import { partsOutside, type Region } from '../raftstore/region.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { ConfigCommand, PdCommand, SchedulerCommand } from './command.ts';
import { Coordinator } from './coordinator.ts';
import type { PdEvent } from './event.ts';
import { flowOf, newFlow, nextFlow, withReplicaReads } from './flow.ts';
import { isOperatorCommand } from './handler.ts';
import type { PeerStat, RegionHeartbeat, StoreLabel, StoreStats } from './message.ts';
import type { PdSink } from './operator-controller.ts';
import { PdConfig, type StoredPlacement } from './pd-config.ts';
import { buryWithWholeMap } from './recovery-rules.ts';
import { syncedLeader } from './region-syncer.ts';
import { RegionTree, type KnownRegion } from './regions.ts';
import { livenessByHeartbeat } from './rules.ts';
import type { StoredScheduler } from './schedulers.ts';
import {
  infoOf,
  isMember,
  rowOf,
  stateName,
  storeFromRow,
  StoreList,
  type KnownStore,
} from './stores.ts';
import type { MergeStep } from './operator.ts';
import { noteMerge } from './possible-versions.ts';
import { ALL_KEYS } from './recovery-remnants.ts';
import { RECOVERY_TIMER, UnsafeRecovery } from './unsafe-recovery.ts';

const STORES_TIMER = 'stores';

/** PD's own settings, as stored on its disk. */
interface StoredConfig extends StoredPlacement {
  readonly schedulers: readonly StoredScheduler[];
}

export interface ClusterParts {
  readonly sink: PdSink;
  readonly settings: Settings;
  readonly rng: Rng;
  /** The rules that are currently switched off. */
  readonly broken: { readonly rules: readonly string[] };
  readonly newPeerId: () => PeerId | null;
  /** Writes to PD's disk. */
  readonly write: (ops: readonly DiskOp[]) => void;
}

export type SavedCluster = ReturnType<RaftCluster['save']>;

export class RaftCluster {
  readonly #parts: ClusterParts;
  readonly coordinator: Coordinator;
  readonly recovery: UnsafeRecovery;
  stores: StoreList;
  regions: RegionTree;
  #config: PdConfig;

  constructor(parts: ClusterParts, saved?: SavedCluster) {
    this.#parts = parts;
    const { sink, settings, rng, broken, newPeerId } = parts;
    this.stores = this.#storeList(saved?.stores ?? []);
    this.regions = new RegionTree(saved?.regions ?? []);
    const maxReplicas = settings['replication.max-replicas'];
    this.#config =
      saved === undefined ? PdConfig.from({ maxReplicas }, sink.now) : new PdConfig(saved.config);
    const stores = () => this.stores;
    const regions = () => this.regions;
    const accessors = { stores, regions, config: () => this.#config };
    const isHalted = () => this.recovery.isRunning;
    const onMerge = (step: MergeStep) => noteMerge(this.recovery.versions, step);
    this.recovery = new UnsafeRecovery(
      {
        sink,
        settings,
        broken,
        stores: () => this.stores.all(),
        regions: () => this.regions.all(),
        makeTombstone: (store) => this.#putStore({ ...store, membership: 'Removed' }),
        forget: (ids) => this.#forget(ids),
        newId: newPeerId,
      },
      saved?.recovery,
    );
    this.coordinator = new Coordinator(
      { sink, settings, rng, broken, newPeerId, isHalted, onMerge, ...accessors },
      saved?.coordinator,
    );
  }

  #storeList(stores: readonly KnownStore[]): StoreList {
    const { settings } = this.#parts;
    const timeouts = () => ({
      disconnect: microsOf(settings['pd.max-store-disconnect']),
      down: microsOf(settings['pd.max-store-down-time']),
    });
    return new StoreList(timeouts, stores);
  }

  /** Loads the stores, Regions and configuration from disk, and starts scheduling. */
  start(rows: ReadonlyMap<DiskKey, Plain>): void {
    const { sink, settings } = this.#parts;
    const stores: KnownStore[] = [];
    const regions: KnownRegion[] = [];
    for (const [name, row] of rows) {
      if (typeof name !== 'string') continue;
      if (name.startsWith('store/')) stores.push(storeFromRow(row, sink.now));
      else if (name.startsWith('region/')) {
        const region = row as unknown as Region;
        const led = syncedLeader(rows, region.id);
        regions.push({ region, ...led, pending: [], down: [], flow: newFlow() });
      }
    }
    this.stores = this.#storeList(stores);
    this.regions = new RegionTree(regions);
    const config = rows.get('config') as unknown as StoredConfig | undefined;
    const initialReplicas = regions[0]?.region.peers.length ?? settings['replication.max-replicas'];
    const maxReplicas = Math.min(settings['replication.max-replicas'], initialReplicas);
    this.#config = PdConfig.from({ maxReplicas, ...config }, sink.now);
    if (rows.has('bootstrapped')) this.recovery.forgottenIds = Number(rows.get('alloc-id') ?? 0);
    this.coordinator.start(config?.schedulers ?? null);
    this.#watchStores();
  }

  /** Builds the event that a new PD leader emits to record the stores, Regions and configuration that it loaded. */
  loaded(): PdEvent {
    const { placement, limits } = this.#config;
    return {
      type: 'pd/state-loaded',
      stores: this.stores.all().map(infoOf),
      regions: this.regions.all().map(({ region, leader, term }) => ({ region, leader, term })),
      config: { ...placement, limits: limits.stored() },
    };
  }

  /** Registers the first Region. Its replica count, capped at `replication.max-replicas`, becomes the target for every Region. */
  bootstrap(region: Region): DiskOp[] {
    this.regions.learn({ region, leader: null, term: 0 });
    const { settings } = this.#parts;
    this.#config.setMaxReplicas(
      Math.min(settings['replication.max-replicas'], region.peers.length),
    );
    this.#parts.sink.emit(this.#config.event);
    return [saveRegion(region), this.#configRow()];
  }

  // ---- stores ----------------------------------------------------------------------------------------------

  /** Registers a store. Returns the reason if the store is refused, and null otherwise. */
  putStore(id: StoreId, labels: readonly StoreLabel[]): string | null {
    const known = this.stores.get(id);
    if (known?.membership === 'Removed') return tombstoneReason(id);
    this.#onHeardFrom(id, null);
    const store = this.stores.get(id);
    if (store === undefined) return null;
    // A store that registers without labels keeps the ones that PD already has for it.
    const labelled = { ...store, labels: labels.length === 0 ? store.labels : labels };
    if (known === undefined || !equalPlain(rowOf(known), rowOf(labelled))) this.#putStore(labelled);
    this.coordinator.hurry();
    return null;
  }

  #putStore(store: KnownStore): void {
    const before = this.stores.get(store.id);
    this.stores.set(store);
    this.#parts.write([putOp('meta', `store/${store.id}`, rowOf(store))]);
    if (before === undefined || !equalPlain(infoOf(before), infoOf(store)))
      this.#parts.sink.emit({ type: 'pd/store-changed', store: infoOf(store) });
  }

  onStoreHeartbeat(
    id: StoreId,
    stats: StoreStats,
    peerStats: readonly PeerStat[] = [],
  ): string | null {
    const known = this.stores.get(id);
    if (known === undefined) return `store ${id} is not registered`;
    if (known.membership === 'Removed') return tombstoneReason(id);
    this.#onHeardFrom(id, stats);
    for (const stat of peerStats) this.#countReplicaReads(id, stat);
    if (!equalPlain(known.stats, stats))
      this.#parts.sink.emit({ type: 'pd/store-measured', store: id, stats });
    if (this.coordinator.judgeSlowness()) this.#parts.write([this.#configRow()]);
    return null;
  }

  #countReplicaReads(store: StoreId, stat: PeerStat): void {
    const known = this.regions.byId(stat.regionId);
    if (known !== null)
      this.regions.measure(stat.regionId, {
        ...known,
        flow: withReplicaReads(known.flow, store, stat),
      });
  }

  #onHeardFrom(id: StoreId, stats: StoreStats | null): void {
    const changed = this.stores.recordContact(id, this.#parts.sink.now, stats);
    if (changed !== null) {
      this.#parts.sink.emit({ type: 'pd/store-changed', store: infoOf(changed) });
      this.coordinator.hurry();
    }
    this.#watchStores();
  }

  /** Updates the liveness of all stores, and sets a timer for the next moment at which it could change. */
  #watchStores(): void {
    const { sink } = this.#parts;
    for (const store of this.stores.updateLiveness(sink.now))
      sink.emit({ type: 'pd/store-changed', store: infoOf(store) });
    sink.timer(STORES_TIMER, this.stores.nextLivenessChange(sink.now));
  }

  /** Turns deleted stores into tombstones once they hold no replicas. (PD: checkStores, BuryStore) */
  #tombstoneEmptyStores(): void {
    for (const store of this.stores.all())
      if (store.membership === 'Removing' && this.#mayBecomeTombstone(store.id))
        this.#putStore({ ...store, membership: 'Removed' });
  }

  #mayBecomeTombstone(store: StoreId): boolean {
    if (this.regions.on(store).length > 0) return false;
    const known = this.regions.all().map(({ region }) => region);
    const facts = {
      unknownRanges: partsOutside(ALL_KEYS, known).length,
      isRecovering: this.recovery.isRunning,
    };
    return holds(buryWithWholeMap, facts, this.#parts.broken.rules);
  }

  // ---- Regions ---------------------------------------------------------------------------------------------

  /**
   * Updates PD's map from a Region's heartbeat, and lets the coordinator act on it. Returns the reason if the heartbeat
   * is refused, and null otherwise.
   */
  onRegionHeartbeat(beat: RegionHeartbeat): string | null {
    const { region, leader, term } = beat;
    const { sink, broken } = this.#parts;
    // An unsafe recovery turns failed stores into tombstones. A delayed heartbeat from such a store is refused, because
    // it could restore a Region that the recovery has discarded.
    const isTombstone = this.stores.get(leader.storeId)?.membership === 'Removed';
    if (isTombstone && isOn(ignoreFailedStores, broken.rules))
      return tombstoneReason(leader.storeId);
    const learned = this.regions.learn({ region, leader, term }, broken.rules);
    if (learned.type === 'stale') {
      const { verdict } = learned;
      sink.emit({ type: 'pd/heartbeat-refused', regionId: region.id, leader, term, verdict });
      return `Region ${region.id} is known in a newer state`;
    }
    if (learned.type === 'new') {
      const { replaced, save } = learned;
      if (replaced.length > 0)
        sink.emit({ type: 'pd/regions-replaced', regions: replaced, by: region.id });
      sink.emit({ type: 'pd/region-learned', region, leader, term });
      if (save) this.#parts.write([...replaced.map(dropRegion), saveRegion(region)]);
    }
    this.#measure(beat);
    const known = this.regions.byId(region.id);
    if (known !== null) this.coordinator.onHeartbeat(known);
    this.#tombstoneEmptyStores();
    return null;
  }

  #forget(regions: readonly RegionId[]): void {
    for (const id of regions) this.regions.forget(id);
    this.#parts.sink.emit({ type: 'pd/regions-forgotten', regions });
    this.#parts.write(regions.map(dropRegion));
  }

  #measure(beat: RegionHeartbeat): void {
    const known = this.regions.byId(beat.region.id);
    if (known === null) return;
    const { sink, settings, broken } = this.#parts;
    const context = { now: sink.now, regions: this.regions, settings, broken: broken.rules };
    const flow = nextFlow(known.flow, beat, context);
    const reported = { pending: beat.pendingPeers, down: beat.downPeers, flow };
    this.regions.measure(beat.region.id, reported);
    const statistics = flowOf(flow, reported, context);
    if (equalPlain(statistics, flowOf(known.flow, known, context))) return;
    sink.emit({ type: 'pd/region-measured', regionId: beat.region.id, flow: statistics });
  }

  /** Returns the reason why the Region may not be split now, or null if it may. */
  splitProblem({ id, epoch }: Region): string | null {
    if (this.recovery.isRunning) return 'an unsafe recovery is running';
    const known = this.regions.byId(id);
    if (known === null) return `Region ${id} is unknown`;
    const { version, confVer } = known.region.epoch;
    return epoch.version < version || epoch.confVer < confVer ? `Region ${id} is stale` : null;
  }

  // ---- commands --------------------------------------------------------------------------------------------

  setMaxReplicas(count: number): void {
    this.#config.setMaxReplicas(count);
    this.#onConfigChanged();
  }

  #onConfigChanged(): void {
    this.#parts.write([this.#configRow()]);
    this.#parts.sink.emit(this.#config.event);
    this.coordinator.hurry();
  }

  #configRow(): DiskOp {
    const schedulers = this.coordinator.schedulers.stored();
    const config: StoredConfig = { ...this.#config.stored(), schedulers };
    return putOp('meta', 'config', config);
  }

  /** Carries out a command, or emits an event that says why it was refused. */
  command(command: PdCommand): void {
    const reason = this.#carryOut(command);
    if (reason !== null) this.#parts.sink.emit({ type: 'pd/command-refused', command, reason });
  }

  #carryOut(command: PdCommand): string | null {
    if (isOperatorCommand(command)) {
      if (this.recovery.isRunning)
        return 'PD starts no operator while an unsafe recovery is running.';
      const proposal = this.coordinator.operatorFor(command);
      return typeof proposal === 'string'
        ? asSentence(proposal)
        : this.coordinator.operators.add(proposal);
    }
    switch (command.type) {
      case 'remove-operator':
        return this.coordinator.operators.cancel(command.region, 'you canceled it')
          ? null
          : `Region ${command.region} has no operator.`;
      // In a PD group, `Member` handles this command, so it arrives here only if PD has a single member.
      case 'transfer-pd-leader':
        return 'PD has only one member, so no other can lead. Start a cluster with: pds 3';
      case 'remove-failed-stores':
      case 'abort-recovery': {
        const problem = this.recovery.command(command);
        if (problem === null)
          for (const { region } of this.regions.all())
            this.coordinator.operators.cancel(region.id, 'an unsafe recovery is running');
        return problem;
      }
      case 'delete-store':
        return this.#deleteStore(command.store);
      case 'cancel-delete-store':
        return this.#cancelDeleteStore(command.store);
      case 'label-store': {
        const store = this.stores.get(command.store);
        if (store === undefined) return this.#unknownStore(command.store);
        this.#putStore({ ...store, labels: command.labels });
        return null;
      }
      case 'add-scheduler':
      case 'remove-scheduler':
      case 'pause-scheduler':
      case 'resume-scheduler':
        return this.#changeSchedulers(command);
      default:
        return this.#changeConfig(command);
    }
  }

  #changeConfig(command: ConfigCommand): string | null {
    const unknownStore = this.#namedStoreProblem(command);
    if (unknownStore !== null) return unknownStore;
    const stores = this.stores.all().map(({ id }) => id);
    const problem = this.#config.change(command, stores, this.#parts.sink.now);
    if (problem === null) this.#onConfigChanged();
    return problem;
  }

  /** Returns a refusal if the command names a store that PD does not know, and null otherwise. */
  #namedStoreProblem(command: ConfigCommand | SchedulerCommand): string | null {
    if (!('store' in command) || command.store === null) return null;
    return this.stores.get(command.store) === undefined ? this.#unknownStore(command.store) : null;
  }

  #unknownStore(id: StoreId): string {
    const all = this.stores.all().map((store) => `S${store.id}`);
    return `PD knows no store S${id}. It knows ${all.join(', ')}.`;
  }

  /**
   * Starts to remove a store, provided that enough stores remain for all replicas and at least one of them may lead.
   * Silent stores count too, because they may come back. (PD: checkReplicaBeforeOfflineStore)
   */
  #deleteStore(id: StoreId): string | null {
    const store = this.stores.get(id);
    if (store === undefined) return this.#unknownStore(id);
    if (!isMember(store)) return `S${id} is already ${stateName(store)}.`;
    const others = this.stores.all().filter((each) => each.id !== id && isMember(each));
    const left = others.length;
    const { maxReplicas } = this.#config.placement;
    if (left < maxReplicas) {
      const stores = left === 1 ? '1 other store would be' : `${left} other stores would be`;
      const fewer = left === 0 ? '' : `, or: config set max-replicas ${left}`;
      return `S${id} cannot be removed: ${stores} left, and every Region needs ${maxReplicas}. Add a store first${fewer}`;
    }
    const { schedulers } = this.coordinator;
    if (others.every((each) => schedulers.isFor('evict-leader-scheduler', each.id)))
      return `S${id} cannot be removed: evict-leader-scheduler runs for every other store, so none could lead. Stop it first: scheduler remove evict-leader-scheduler`;
    this.#putStore({ ...store, membership: 'Removing' });
    this.#tombstoneEmptyStores();
    this.coordinator.hurry();
    return null;
  }

  #cancelDeleteStore(id: StoreId): string | null {
    const store = this.stores.get(id);
    if (store === undefined) return this.#unknownStore(id);
    if (store.membership !== 'Removing')
      return `S${id} is ${stateName(store)}: only a store that is being emptied can be kept.`;
    const liveness = isOn(livenessByHeartbeat, this.#parts.broken.rules)
      ? store.liveness
      : 'Connected';
    this.#putStore({ ...store, membership: 'Serving', liveness });
    this.#watchStores();
    return null;
  }

  #changeSchedulers(command: SchedulerCommand): string | null {
    const problem =
      this.#namedStoreProblem(command) ??
      this.coordinator.schedulers.change(command, this.#parts.sink.now);
    if (problem !== null) return problem;
    if (command.type === 'add-scheduler' || command.type === 'remove-scheduler')
      this.#parts.write([this.#configRow()]);
    this.coordinator.emitSchedulers();
    this.coordinator.setScheduleTimer();
    return null;
  }

  /** Handles a timer. Returns false if the timer belongs to another component. */
  onTimer(name: string): boolean {
    if (name === RECOVERY_TIMER) this.recovery.onTimeout();
    else if (name === STORES_TIMER) this.#watchStores();
    else return this.coordinator.onTimer(name);
    return true;
  }

  save() {
    return {
      stores: this.stores.all(),
      regions: this.regions.save(),
      config: this.#config.save(),
      coordinator: this.coordinator.save(),
      recovery: this.recovery.save(),
    };
  }
}

const tombstoneReason = (id: StoreId): string =>
  `store ${id} is a tombstone, and its number cannot be used again`;

const asSentence = (reason: string): string => {
  const text = reason.slice(0, 1).toUpperCase() + reason.slice(1);
  return /[.?]$/.test(text) ? text : `${text}.`;
};

const saveRegion = (region: Region): DiskOp => putOp('meta', `region/${region.id}`, region);
const dropRegion = (id: number): DiskOp => ({ type: 'delete', store: 'meta', key: `region/${id}` });
