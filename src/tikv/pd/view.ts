// A read-only view of the cluster for one round of checkers and schedulers: stores, Regions, running operators and
// limits. It caches what it computes for that round. (PD: pkg/schedule/core/cluster_informer.go)

import type { Rng } from '../../base/rng.ts';
import type { Settings } from '../config.ts';
import type { Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import { isJoint } from '../raftstore/region.ts';
import type { Region } from '../raftstore/region.ts';
import { isOn } from '../rules/decide.ts';
import type { Bar } from './bar.ts';
import { Influence } from './operator.ts';
import type { Operator, OperatorKind } from './operator-types.ts';
import { isPinned, rulesOf, type Placement, type PlacementRule } from './placement-rules.ts';
import {
  fitRegion,
  barToReplacing,
  isSatisfied,
  type FitPlace,
  type RegionFit,
} from './region-fit.ts';
import { hasRoomFor } from './region-limit.ts';
import type { KnownRegion, RegionTree } from './regions.ts';
import { isHot, type FlowKind } from './hot-cache.ts';
import { livenessByHeartbeat, refitReplicas, stepMakesProgress } from './rules.ts';
import type { StallRecords } from './stalls.ts';
import type { StoreLimits } from './store-limit.ts';
import { isMember, type KnownStore, type StoreList } from './stores.ts';
import { isUnheard } from './stuck-step.ts';

export interface ViewParts {
  readonly now: Micros;
  readonly settings: Settings;
  readonly stores: StoreList;
  readonly regions: RegionTree;
  readonly operators: ReadonlyMap<RegionId, Operator>;
  readonly placement: Placement;
  readonly rng: Rng;
  readonly newPeerId: () => PeerId | null;
  readonly isEvicted: (store: StoreId) => boolean;
  readonly isSlow: (store: StoreId) => boolean;
  readonly isGranted: (store: StoreId) => boolean;
  readonly limits: StoreLimits;
  /** The Regions that recently had a stuck operator. */
  readonly setbacks: StallRecords;
  readonly splitAt: (region: RegionId) => Micros;
  /** Returns the number of Regions once all splits under way are done, except for a split of `asking`. */
  readonly expectedRegions: (asking: Region) => number;
  /** The rules that are switched off. */
  readonly broken: readonly string[];
}

export type LimitedKind = Exclude<OperatorKind, 'admin' | 'split'>;

interface StoreTotals {
  leaders: number;
  bytes: number;
  pending: number;
  regions: KnownRegion[];
  led: KnownRegion[];
}

export class ClusterView {
  readonly now: Micros;
  readonly settings: Settings;
  readonly stores: StoreList;
  readonly regions: RegionTree;
  readonly operators: ReadonlyMap<RegionId, Operator>;
  readonly placement: Placement;
  readonly rng: Rng;
  readonly newPeerId: () => PeerId | null;
  /** Whether a scheduler is moving all leaders off the store. */
  readonly isEvicted: (store: StoreId) => boolean;
  /** Whether the store's leaders are being evicted because of its slow score. */
  readonly isSlow: (store: StoreId) => boolean;
  /** Whether grant-leader-scheduler keeps leaders on the store. */
  readonly isGranted: (store: StoreId) => boolean;
  readonly limits: StoreLimits;
  readonly broken: readonly string[];
  /** Returns when the Region was last split, or when PD started if PD has not seen it split. */
  readonly splitAt: (region: RegionId) => Micros;
  readonly all: readonly KnownRegion[];
  readonly #expectedRegions: ViewParts['expectedRegions'];
  readonly #stalls: StallRecords;
  readonly #influence: Influence;
  readonly #byStore = new Map<StoreId, StoreTotals>();
  #isCounted = false;
  #isMostlyHot: boolean | undefined;
  readonly #fits = new Map<RegionId, RegionFit>();

  constructor(parts: ViewParts) {
    this.now = parts.now;
    this.settings = parts.settings;
    this.stores = parts.stores;
    this.regions = parts.regions;
    this.operators = parts.operators;
    this.placement = parts.placement;
    this.rng = parts.rng;
    this.newPeerId = parts.newPeerId;
    this.isEvicted = parts.isEvicted;
    this.isSlow = parts.isSlow;
    this.isGranted = parts.isGranted;
    this.limits = parts.limits;
    this.splitAt = parts.splitAt;
    this.broken = parts.broken;
    this.#expectedRegions = parts.expectedRegions;
    this.#stalls = parts.setbacks;
    this.all = parts.regions.all();
    this.#influence = new Influence(parts.operators.values(), (id) => {
      const known = parts.regions.byId(id);
      return known === null ? null : { region: known.region, size: this.sizeOf(known) };
    });
  }

  #addToTotals(known: KnownRegion): void {
    const { region, leader, pending } = known;
    for (const { storeId, id } of region.peers) {
      const totals = this.#totalsOf(storeId);
      totals.regions.push(known);
      totals.bytes += this.sizeOf(known);
      if (pending.some((peer) => peer.id === id)) totals.pending += 1;
      if (leader?.id !== id) continue;
      totals.leaders += 1;
      totals.led.push(known);
    }
  }

  /** Returns a store's totals. They are computed on first use, because most rounds never need them. */
  #totalsOf(store: StoreId): StoreTotals {
    if (!this.#isCounted) {
      this.#isCounted = true;
      for (const known of this.all) this.#addToTotals(known);
    }
    const found = this.#byStore.get(store);
    if (found !== undefined) return found;
    const fresh: StoreTotals = { leaders: 0, bytes: 0, pending: 0, regions: [], led: [] };
    this.#byStore.set(store, fresh);
    return fresh;
  }

  sizeOf({ flow }: KnownRegion): number {
    return Math.max(this.settings['pd.min-region-size'], flow.size);
  }

  /** The average Region size in bytes. */
  get averageSize(): number {
    const sum = this.all.reduce((total, known) => total + this.sizeOf(known), 0);
    return this.all.length === 0
      ? this.settings['pd.min-region-size']
      : Math.floor(sum / this.all.length);
  }

  regionsOn = (store: StoreId): readonly KnownRegion[] => this.#totalsOf(store).regions;
  ledBy = (store: StoreId): readonly KnownRegion[] => this.#totalsOf(store).led;
  pendingOn = (store: StoreId): number => this.#totalsOf(store).pending;

  /** Returns the number of leaders that the store will have once all running operators have finished. */
  leaderScore(store: StoreId): number {
    return this.#totalsOf(store).leaders + this.#influence.leaders(store);
  }

  /**
   * Returns the bytes that the store will hold once all running operators have finished. The real PD also considers
   * free space.
   */
  regionScore(store: StoreId): number {
    return this.#totalsOf(store).bytes + this.#influence.bytes(store);
  }

  /** Whether the cluster stays within its limit if the Region splits off `added` new ones. */
  maySplit({ region }: KnownRegion, added: number): boolean {
    return hasRoomFor(added, this.#expectedRegions(region), this.broken);
  }

  /** Whether a label disables scheduling for the Region, so that PD only repairs it. (PD: ScheduleDisabled) */
  isPinned = ({ region }: KnownRegion): boolean => isPinned(this.placement, region);

  /** Whether the Region is hot for this kind of flow, or for either kind if `kind` is omitted. */
  isHot({ flow: { heat } }: KnownRegion, kind?: FlowKind): boolean {
    if (kind !== undefined) return isHot(heat[kind], this.settings);
    return isHot(heat.write, this.settings) || isHot(heat.read, this.settings);
  }

  get isMostlyHot(): boolean {
    return (this.#isMostlyHot ??=
      2 * this.all.filter((each) => this.isHot(each)).length > this.all.length);
  }

  /** Returns whether the store's heartbeats have stopped, even if the store has been deleted. (PD: IsDisconnected) */
  isSilent(id: StoreId): boolean {
    const store = this.stores.get(id);
    if (store === undefined) return true;
    return (
      store.liveness !== 'Connected' && (isMember(store) || isOn(livenessByHeartbeat, this.broken))
    );
  }

  /**
   * Returns whether one more operator of this kind may run. An operator with several kinds counts only toward the first
   * one. It does not count at all if its Region recently had a stuck operator, because a few such Regions could
   * otherwise use up the limit.
   */
  hasSlot(kind: LimitedKind): boolean {
    let count = 0;
    for (const { kinds, regionId } of this.operators.values())
      if (kinds[0] === kind && !this.#stalls.has(regionId)) count += 1;
    return count < this.settings[`schedule.${kind}-schedule-limit`];
  }

  /**
   * Returns how strongly PD should avoid the store when it plans for this Region. The result is 0 if none of the
   * Region's operators got stuck on the store, and is highest for the store on which one got stuck most recently.
   */
  distrust({ region }: KnownRegion, store: StoreId): number {
    return (this.#stalls.get(region.id)?.stores.indexOf(store) ?? -1) + 1;
  }

  /**
   * Returns whether PD has lost contact with the Region's leader. An operator would then occupy a slot without making
   * progress.
   */
  isOutOfReach(known: KnownRegion): boolean {
    return isOn(stepMakesProgress, this.broken) && isUnheard(known, this);
  }

  /**
   * Returns the name of the operator that PD has paused for this Region because it kept getting stuck, or null if there
   * is none.
   */
  pausedOn({ region }: KnownRegion): string | null {
    const stall = this.#stalls.get(region.id);
    return stall !== undefined && stall.pausedUntil > this.now ? stall.desc : null;
  }

  /**
   * Returns whether the Region can take a new operator. It must have a leader, no joint configuration and no running
   * operator.
   */
  isFree(known: KnownRegion): boolean {
    const { region, leader } = known;
    if (leader === null || isJoint(region) || this.operators.has(region.id)) return false;
    if (!this.#stalls.has(region.id)) return true;
    return this.pausedOn(known) === null && !this.isOutOfReach(known);
  }

  /**
   * Returns whether the Region can take an operator, and none of its replicas is down or lagging. (PD:
   * filter.IsRegionHealthy)
   */
  isHealthy(known: KnownRegion): boolean {
    return this.isFree(known) && known.pending.length === 0 && known.down.length === 0;
  }

  rulesOf({ region }: KnownRegion): readonly PlacementRule[] {
    return rulesOf(this.placement.rules, region, this.placement.maxReplicas);
  }

  fitOf(known: KnownRegion): RegionFit {
    const { id } = known.region;
    const fit =
      this.#fits.get(id) ??
      fitRegion(known, this.rulesOf(known), this.#fitPlace, isOn(refitReplicas, this.broken));
    this.#fits.set(id, fit);
    return fit;
  }

  get #fitPlace(): FitPlace {
    const { locationLabels } = this.placement;
    return { store: (id) => this.stores.get(id), locationLabels };
  }

  /** Whether the Region's replicas satisfy its placement rules. (PD: filter.IsRegionReplicated) */
  isReplicated = (known: KnownRegion): boolean =>
    this.isTriviallyReplicated(known) || isSatisfied(this.fitOf(known));

  /**
   * A quick check that avoids matching replicas to rules in the common case. Without placement rules or store labels, a
   * Region only needs the right number of live voters.
   */
  isTriviallyReplicated({ region, down }: KnownRegion): boolean {
    const { rules, maxReplicas } = this.placement;
    if (rules.length > 0 || down.length > 0 || region.peers.length !== maxReplicas) return false;
    return region.peers.every(({ role, storeId }) => {
      const store = this.stores.get(storeId);
      return role === 'Voter' && store?.labels.length === 0 && isMember(store);
    });
  }

  /**
   * Returns the reason why the placement rules forbid moving a replica or the leadership between two stores, or null if
   * they allow it.
   */
  barToReplacing = (known: KnownRegion, from: StoreId, to: KnownStore): Bar | null =>
    barToReplacing(this.fitOf(known), from, to, this.#fitPlace);
}
