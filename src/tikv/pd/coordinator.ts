// Drives PD's scheduling: the patrol that checks Regions in turn, the schedulers, and the running operators. It starts
// only once most Regions have reported, because decisions based on incomplete data could do harm. (PD:
// pkg/schedule/{coordinator,prepare_checker}.go)

import type { Bytes } from '../../base/bytes.ts';
import type { Rng } from '../../base/rng.ts';
import { microsOf } from '../config.ts';
import type { Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import { peerOn, type Region } from '../raftstore/region.ts';
import { checkRegion } from './checkers.ts';
import { operatorFor, type OperatorCommand } from './handler.ts';
import { OperatorController, type ControllerParts } from './operator-controller.ts';
import type { PdConfig } from './pd-config.ts';
import { PendingSplits } from './pending-splits.ts';
import type { Proposal } from './proposal.ts';
import type { KnownRegion } from './regions.ts';
import { Scatterer } from './scatter.ts';
import { Schedulers, type StoredScheduler } from './schedulers.ts';
import { isMember, type KnownStore } from './stores.ts';
import { ClusterView } from './view.ts';

const PATROL_TIMER = 'patrol';
const SCHEDULE_TIMER = 'schedule';
const PUSH_TIMER = 'push';
/** The number of Regions that the patrol checks per round. (PD: 128) */
const PATROL_BATCH = 16;
/** How often PD checks for operators whose current step must be sent again. */
const PUSH_INTERVAL = 250_000;
/** PD starts scheduling once this percentage of Regions has reported, or after this long. (PD: 90, 5 min) */
const REPORTED_PERCENT = 90;
const PREPARE_TIME = 8_000_000;

export interface CoordinatorParts extends Omit<ControllerParts, 'limits'> {
  readonly rng: Rng;
  readonly config: () => PdConfig;
  readonly newPeerId: () => PeerId | null;
  /** Returns whether an unsafe recovery is running. */
  readonly isHalted: () => boolean;
}

export type SavedCoordinator = ReturnType<Coordinator['save']>;

export class Coordinator {
  readonly #parts: CoordinatorParts;
  readonly operators: OperatorController;
  readonly #scatterer: Scatterer;
  #schedulers: Schedulers;
  /** The patrol resumes at this key. */
  #patrolFrom: Bytes;
  #bootedAt: Micros;
  #isPrepared: boolean;
  /** The time of each Region's last split, kept until the Region may be merged again. (PD: splitCache) */
  readonly #splits: Map<RegionId, Micros>;
  readonly pendingSplits: PendingSplits;

  constructor(parts: CoordinatorParts, saved?: SavedCoordinator) {
    this.#parts = parts;
    const { sink, settings, broken, regions, stores, config } = parts;
    const limits = () => config().limits;
    this.operators = new OperatorController(
      { sink, settings, broken, regions, stores, limits, onMerge: parts.onMerge },
      saved?.operators,
    );
    this.#scatterer = new Scatterer(saved?.scatterer);
    this.#schedulers = new Schedulers(saved?.schedulers);
    this.#patrolFrom = saved?.patrolFrom ?? '';
    this.#bootedAt = saved?.bootedAt ?? parts.sink.now;
    this.#splits = new Map(saved?.splits);
    this.pendingSplits = new PendingSplits(regions, saved?.pendingSplits);
    this.#isPrepared = saved?.isPrepared ?? false;
  }

  get schedulers(): Schedulers {
    return this.#schedulers;
  }

  /** Starts scheduling with the schedulers that were stored on PD's disk, or with the defaults if `stored` is null. */
  start(stored: readonly StoredScheduler[] | null): void {
    const { sink } = this.#parts;
    const { now } = sink;
    this.#bootedAt = now;
    if (stored !== null) this.#schedulers = Schedulers.from(stored, now);
    this.emitSchedulers();
    sink.timer(PATROL_TIMER, now + this.#patrolInterval());
    sink.timer(PUSH_TIMER, now + PUSH_INTERVAL);
    this.setScheduleTimer();
  }

  #patrolInterval = (): Micros => microsOf(this.#parts.settings['schedule.patrol-region-interval']);

  emitSchedulers(): void {
    const schedulers = this.#schedulers.infos();
    this.#parts.sink.emit({ type: 'pd/schedulers-changed', schedulers });
  }

  /** Sets the timer for the next scheduler that is due. */
  setScheduleTimer(): void {
    const { sink } = this.#parts;
    const at = this.#schedulers.nextAt();
    sink.timer(SCHEDULE_TIMER, at === null ? null : Math.max(at, sink.now + 1));
  }

  /** Runs the schedulers sooner after a change to a store or to the configuration. */
  hurry(): void {
    this.#schedulers.hurry(this.#parts.sink.now);
    this.setScheduleTimer();
  }

  /** Runs after a store's heartbeat. Returns true if a slow store was evicted or released. */
  judgeSlowness(): boolean {
    if (!this.#schedulers.wantsSlowScores) return false;
    const { sink, stores } = this.#parts;
    const change = this.#schedulers.judgeSlowness(stores().all(), sink.now);
    if (change === null) return false;
    const type = change.evicted ? 'pd/slow-store-evicted' : 'pd/slow-store-released';
    sink.emit({ type, store: change.store });
    this.emitSchedulers();
    this.hurry();
    return true;
  }

  /** Builds a view of the cluster's current state. */
  view(): ClusterView {
    const { settings, rng, newPeerId } = this.#parts;
    const { placement, limits } = this.#parts.config();
    const runsFor = (name: Parameters<Schedulers['isFor']>[0]) => (store: StoreId) =>
      this.#schedulers.isFor(name, store);
    const isSlow = runsFor('evict-slow-store-scheduler');
    return new ClusterView({
      now: this.#parts.sink.now,
      settings,
      rng,
      newPeerId,
      stores: this.#parts.stores(),
      regions: this.#parts.regions(),
      operators: this.operators.operators,
      setbacks: this.operators.setbacks,
      broken: this.#parts.broken.rules,
      splitAt: (region) => this.#splits.get(region) ?? this.#bootedAt,
      expectedRegions: (asking) =>
        this.pendingSplits.expectedRegions(asking, this.operators.operators.values()),
      placement,
      limits,
      isEvicted: (store) =>
        this.#schedulers.isFor('evict-leader-scheduler', store) || isSlow(store),
      isSlow,
      isGranted: runsFor('grant-leader-scheduler'),
    });
  }

  /** Builds the operator for a user's command, or returns the reason why that is not possible. */
  operatorFor(command: OperatorCommand): Proposal | string {
    return operatorFor(this.view(), command, this.#scatterer);
  }

  /** Records that PD gave out these ids for a split of the Region. (PD: RecordRegionSplit) */
  noteSplit(region: Region, newIds: readonly RegionId[]): void {
    const { sink, settings } = this.#parts;
    const interval = microsOf(settings['schedule.split-merge-interval']);
    for (const [id, at] of this.#splits) if (sink.now - at >= interval) this.#splits.delete(id);
    for (const id of [region.id, ...newIds]) this.#splits.set(id, sink.now);
    this.pendingSplits.add(region, newIds);
  }

  /** Cancels the Region's operator if it is a split, whose order would otherwise be sent and refused over and over. */
  cancelSplit(region: RegionId, why: string): void {
    if (this.operators.operators.get(region)?.kinds.includes('split'))
      this.operators.cancel(region, why);
  }

  onHeartbeat(known: KnownRegion): void {
    this.pendingSplits.onHeartbeat(known.region, known.term, this.#parts.sink.now);
    this.operators.dispatch(known, 'heartbeat');
  }

  /** Handles a timer. Returns false if it belongs to another component. */
  onTimer(name: string): boolean {
    const { sink } = this.#parts;
    if (name === PATROL_TIMER) {
      if (this.#prepared()) this.#patrol();
      sink.timer(PATROL_TIMER, sink.now + this.#patrolInterval());
    } else if (name === PUSH_TIMER) {
      this.operators.push(PUSH_INTERVAL);
      sink.timer(PUSH_TIMER, sink.now + PUSH_INTERVAL);
    } else if (name === SCHEDULE_TIMER) this.#schedule();
    else return false;
    return true;
  }

  /**
   * Whether most Regions have reported, both cluster-wide and relative to each store's own Region count. (PD:
   * prepare_checker.go)
   */
  #prepared(): boolean {
    if (this.#parts.isHalted()) return false;
    if (this.#isPrepared) return true;
    const all = this.#parts.regions().all();
    const reported = all.filter(({ leader }) => leader !== null);
    const isEnough = (count: number, total: number) => count * 100 >= total * REPORTED_PERCENT;
    const hasEnoughReports = (store: KnownStore) => {
      const isOnStore = ({ region }: KnownRegion) => peerOn(region, store.id) !== undefined;
      const known = Math.max(store.stats?.regionCount ?? 0, all.filter(isOnStore).length);
      return isEnough(reported.filter(isOnStore).length, known);
    };
    const enough =
      all.length > 0 &&
      isEnough(reported.length, all.length) &&
      this.#parts.stores().all().filter(isMember).every(hasEnoughReports);
    this.#isPrepared = enough || this.#parts.sink.now - this.#bootedAt >= PREPARE_TIME;
    return this.#isPrepared;
  }

  #patrol(): void {
    const batch = this.#parts.regions().scan(this.#patrolFrom, '', PATROL_BATCH);
    let view: ClusterView | null = null;
    for (const { region } of batch) {
      view ??= this.view();
      const known = this.#parts.regions().byId(region.id);
      const proposal = known === null ? null : checkRegion(view, known);
      if (proposal === null) continue;
      this.operators.add(proposal);
      view = null;
    }
    this.#patrolFrom = batch.at(-1)?.region.endKey ?? '';
  }

  #schedule(): void {
    const { sink } = this.#parts;
    if (this.#prepared()) {
      const add = (proposal: Proposal) => void this.operators.add(proposal);
      const changed = this.#schedulers.run(sink.now, () => this.view(), add);
      if (changed) this.emitSchedulers();
    } else this.#schedulers.hurry(sink.now);
    const at = this.#schedulers.nextAt();
    if (at !== null) sink.timer(SCHEDULE_TIMER, Math.max(at, sink.now + PUSH_INTERVAL));
  }

  save() {
    return {
      operators: this.operators.save(),
      scatterer: this.#scatterer.save(),
      schedulers: this.#schedulers.save(),
      patrolFrom: this.#patrolFrom,
      bootedAt: this.#bootedAt,
      isPrepared: this.#isPrepared,
      splits: [...this.#splits],
      pendingSplits: this.pendingSplits.save(),
    };
  }
}
