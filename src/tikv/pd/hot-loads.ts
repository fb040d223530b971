// Computes each store's load for the hot-region scheduler, and decides whether moving part of it is worthwhile. (PD:
// pkg/statistics/store_hot_peers_infos.go; pkg/schedule/schedulers/hot_region_rank_v2.go)

import type { StoreId } from '../ids.ts';
import { isOn } from '../rules/decide.ts';
import { leaderReads, loadOf, ROLLING_INTERVALS } from './flow.ts';
import type { FlowKind } from './hot-cache.ts';
import type { KnownRegion } from './regions.ts';
import { weighHotMoves } from './rules.ts';
import type { ClusterView } from './view.ts';

/**
 * The kinds of load that are balanced separately: writes on every replica, a leader's extra work for writes, and reads on
 * the replica that serves them.
 */
export type Resource = 'write-peer' | 'write-leader' | 'read';

export const RESOURCES: readonly Resource[] = ['write-peer', 'write-leader', 'read'];

export const kindOf = (resource: Resource): FlowKind => (resource === 'read' ? 'read' : 'write');

/** A move must improve the balance by more than this fraction of the source store's load. (PD: src-tolerance-ratio) */
const TOLERANCE = 0.05;
/** A Region with less than this fraction of the source store's load is not worth moving. (PD: minHotRatio) */
const MIN_HOT_RATIO = 0.02;
/** A move's gain must exceed this many standard deviations, because Loom's rates come from few requests and are noisy. */
const DEVIATIONS = 3;
/** Skip the noise test if the target's load is below this fraction of the source's remaining load. */
const IDLE_SHARE = 0.25;

/** A move of a Region's leader, its replica or both from one store to another. */
export interface Move {
  readonly known: KnownRegion;
  readonly from: StoreId;
  readonly movesLeader: boolean;
  readonly movesReplica: boolean;
}

export class HotLoads {
  readonly #view: ClusterView;
  /**
   * False before engine version 6, when the scheduler considered only bytes, and ignored running operators and random
   * variation.
   */
  readonly isWeighed: boolean;
  readonly #shares = new Map<Resource, readonly ReadonlyMap<StoreId, number>[]>();
  readonly #totals = new Map<string, number>();

  constructor(view: ClusterView) {
    this.#view = view;
    this.isWeighed = isOn(weighHotMoves, view.broken);
  }

  /** Reads are measured in queries, because each request costs the store time. Writes are measured in bytes. */
  dimension(resource: Resource): 'bytes' | 'queries' {
    return resource === 'read' && this.isWeighed ? 'queries' : 'bytes';
  }

  /** Returns a store's total load for this resource. */
  of(resource: Resource, store: StoreId): number {
    const key = `${resource}/${store}`;
    let total = this.#totals.get(key);
    if (total === undefined) {
      total = this.#sharesOf(resource).reduce((sum, each) => sum + (each.get(store) ?? 0), 0);
      this.#totals.set(key, total);
    }
    return total;
  }

  /** The load that this move takes off the source store. */
  moved(resource: Resource, { known, from, movesLeader, movesReplica }: Move): number {
    const { rates, replicaReads } = known.flow;
    if (resource === 'write-peer') return movesReplica ? rates.writtenBytes : 0;
    if (resource === 'write-leader') return movesLeader ? rates.writtenBytes : 0;
    const dimension = this.dimension(resource);
    const leaderLoad = leaderReads(loadOf(rates, 'read'), replicaReads)[dimension];
    const served = replicaReads.find(({ store }) => store === from)?.[dimension] ?? 0;
    return (movesLeader ? leaderLoad : 0) + (movesReplica ? served : 0);
  }

  /** Returns whether the target's load after the move would still be clearly below the source's current load. */
  isWorthwhile(resource: Resource, move: Move, to: StoreId): boolean {
    const rate = this.moved(resource, move);
    const remaining = this.of(resource, move.from) - rate;
    if (!this.isWeighed) return remaining > this.of(resource, to);
    if (rate <= MIN_HOT_RATIO * remaining) return false;
    return this.#isClearlyMore(resource, move, to, [remaining, this.of(resource, to)]);
  }

  /** Whether the source would stay at least as loaded as the target is now, for each resource in which the Region is hot. */
  evensOut(move: Move, to: StoreId): boolean {
    return RESOURCES.every((resource) => {
      const rate = this.moved(resource, move);
      const matters = rate > 0 && this.#view.isHot(move.known, kindOf(resource));
      return !matters || this.of(resource, move.from) - rate >= this.of(resource, to);
    });
  }

  /** Checks whether the move would unbalance this resource enough for the scheduler to move the Region back. */
  wouldReturn(resource: Resource, move: Move, to: StoreId): boolean {
    const rate = this.moved(resource, move);
    if (!this.isWeighed || rate === 0 || !this.#view.isHot(move.known, kindOf(resource)))
      return false;
    const remaining = this.of(resource, move.from) - rate;
    return this.#isClearlyMore(resource, move, to, [this.of(resource, to), remaining]);
  }

  /** Whether `more` exceeds `less` by more than the tolerance and random noise. Both exclude the load being moved. */
  #isClearlyMore(
    resource: Resource,
    move: Move,
    to: StoreId,
    [more, less]: readonly [number, number],
  ): boolean {
    const gain = more - less;
    if (gain <= TOLERANCE * (more + this.moved(resource, move))) return false;
    if (less < IDLE_SHARE * more) return true;
    // Estimate the noise: a Poisson count's variance equals its mean. Writes replicated to both stores cancel out.
    const shared = (resource === 'write-peer' ? this.#sharesOf(resource) : []).reduce(
      (sum, each) => sum + Math.min(each.get(move.from) ?? 0, each.get(to) ?? 0),
      0,
    );
    const { writtenBytes, writtenKeys } = move.known.flow.rates;
    const perRequest = resource === 'read' ? 1 : writtenBytes / Math.max(1, writtenKeys);
    const intervalMs = Math.max(1000, this.#view.settings['raftstore.pd-heartbeat-tick-interval']);
    const seconds = (ROLLING_INTERVALS * intervalMs) / 1000;
    const variance = ((more + less - 2 * shared) * perRequest) / seconds;
    return gain * gain > DEVIATIONS * DEVIATIONS * variance;
  }

  #sharesOf(resource: Resource): readonly ReadonlyMap<StoreId, number>[] {
    let shares = this.#shares.get(resource);
    if (shares === undefined) {
      shares = this.#view.all.map((known) => this.#regionShares(resource, known));
      this.#shares.set(resource, shares);
    }
    return shares;
  }

  /** The load that a Region will put on each store once its running operator has finished. (PD: pendingInfluence) */
  #regionShares(resource: Resource, known: KnownRegion): ReadonlyMap<StoreId, number> {
    const operator = this.isWeighed ? this.#view.operators.get(known.region.id) : undefined;
    const stores = new Set(known.region.peers.map(({ storeId }) => storeId));
    let leader = known.leader?.storeId;
    let added: StoreId | undefined;
    for (const step of operator?.steps ?? []) {
      if (step.type === 'TransferLeader') leader = step.toStore;
      if (step.type === 'AddLearner') stores.add((added = step.toStore));
      if (step.type === 'RemovePeer') stores.delete(step.fromStore);
    }
    const shares = new Map<StoreId, number>();
    for (const from of new Set([...stores, ...known.region.peers.map(({ storeId }) => storeId)])) {
      // A removed replica's reads move to the added replica. Its writes are already counted for the added one.
      const heir = resource === 'read' ? added : undefined;
      const store = stores.has(from) ? from : heir;
      const move = { known, from, movesLeader: from === leader, movesReplica: true };
      if (store !== undefined)
        shares.set(store, (shares.get(store) ?? 0) + this.moved(resource, move));
    }
    return shares;
  }
}

const loadsByView = new WeakMap<ClusterView, HotLoads>();

/** Returns the store loads for a cluster view. Views are immutable, so the result is cached and shared by all schedulers. */
export function hotLoadsOf(view: ClusterView): HotLoads {
  const loads = loadsByView.get(view) ?? new HotLoads(view);
  loadsByView.set(view, loads);
  return loads;
}
