// Runs a store's part of an unsafe recovery. The store carries out PD's plan, waits until its replicas have applied
// their committed entries, and reports their state. Progress is kept only in memory, because PD repeats a plan until it
// gets a report. (TiKV: raftstore/src/store/unsafe_recovery.rs, worker/pd.rs handle_store_heartbeat)

import { clonePlain } from '../../base/plain.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import { holds, isOn } from '../rules/decide.ts';
import { INITIAL_APPLY_STATE } from './bootstrap.ts';
import { recoverThroughLog } from './forced-leader-rules.ts';
import {
  awaitedBy,
  demoteFailed,
  driveForce,
  endForce,
  hasCaughtUp,
  lacksMajority,
  reportOfPeer,
  unapplied,
  type ForceParts,
} from './forced-leader.ts';
import { covers } from './merge.ts';
import type { PeerFsm } from './peer.ts';
import {
  distrustLostNews,
  ignoreFailedStores,
  nameHoldup,
  outrankTombstones,
  removalLease,
} from './recovery-rules.ts';
import {
  canElect,
  type RecoveryEvent,
  type RecoveryOrder,
  type Salvage,
  type StoreReport,
  type Stranded,
} from './recovery.ts';
import { regionsOverlap, sameEpoch, type Bounds, type Region } from './region.ts';
import { removalLeaseOf } from './removal-lease.ts';
import { writeSalvage } from './salvage.ts';
import { stageClear } from './stale-data.ts';

/**
 * PD does not announce the end of a recovery. A store considers the recovery over once it has had no plan and no forced
 * leader for this long.
 */
const QUIET_AFTER: Micros = 5_000_000;
/** If a plan is still unfinished after this long, the store tells PD which stores it is waiting for. */
const REPORT_HOLDUP_AFTER: Micros = 500_000;

export interface RecoveringStore {
  readonly peers: ReadonlyMap<RegionId, PeerFsm>;
  /** Starts a peer from its stored state, replacing any running peer of that Region. */
  readonly startPeer: (regionId: RegionId) => void;
  readonly destroy: (peer: PeerFsm) => void;
  /** Does the follow-up work that the peers have queued for the store. */
  readonly sweep: () => void;
}

/** A peer that will be started once `write`, which saves its state to the kv engine, is durable. */
interface PendingPeer {
  readonly event: Extract<RecoveryEvent, { described: Region }>;
  readonly write: number;
}

export interface SavedRecovery {
  order: RecoveryOrder | null;
  /** When the current plan first arrived. It does not change if PD sends the same plan again. */
  orderedAt: Micros;
  /** The last time that the store had a plan or a forced leader. */
  activeAt: Micros | null;
  /** The index that each replica must apply before the store reports, or null until the plan has been carried out. */
  targets: (readonly [RegionId, number])[] | null;
  coming: PendingPeer[];
  /** The Regions whose local replica is a forced leader or is trying to become one. */
  forced: RegionId[];
  /** The failed stores, whose messages are dropped. This list may not be on disk yet. */
  failed: readonly StoreId[];
  /** The key ranges that may have lost their majority, according to PD's last answer. */
  stranded: readonly Stranded[];
  /** When the store sent the most recent heartbeat that PD has answered. */
  vouchedAt: Micros | null;
}

export class StoreRecovery {
  readonly #parts: ForceParts;
  readonly #store: RecoveringStore;
  readonly #state: SavedRecovery;

  constructor(parts: ForceParts, store: RecoveringStore, saved?: SavedRecovery) {
    this.#parts = parts;
    this.#store = store;
    this.#state =
      saved === undefined
        ? {
            order: null,
            orderedAt: 0,
            activeAt: null,
            targets: null,
            coming: [],
            forced: [],
            failed: [],
            stranded: [],
            vouchedAt: null,
          }
        : clonePlain(saved);
    parts.engines.addFailedStores(this.#state.failed);
  }

  /** Whether a recovery is in progress on this store. If not, there is no need to call `advance`. */
  get isActive(): boolean {
    return this.#state.order !== null || this.#state.forced.length > 0;
  }

  /**
   * Whether the store currently ignores all reports that a replica was removed, because the recovery may undo that
   * removal.
   */
  get sparesReplicas(): boolean {
    const { activeAt } = this.#state;
    const { sink, broken } = this.#parts;
    return (
      activeAt !== null && sink.now < activeAt + QUIET_AFTER && isOn(distrustLostNews, broken.rules)
    );
  }

  /**
   * Returns whether the store must ignore reports that a replica in this range was removed. It ignores them during a
   * recovery, and also while the range may have lost its majority, because a recovery could then begin at any moment.
   */
  spares(range: Bounds | null): boolean {
    if (this.sparesReplicas) return true;
    if (range === null) return false;
    return this.#state.stranded.some((keys) =>
      keys.isUnknown ? covers(keys, range) : regionsOverlap(keys, range),
    );
  }

  /**
   * Returns whether to keep a replica even though another node says that it was removed. Unless PD has recently
   * answered a heartbeat, the store cannot know whether a recovery needs the replica. A removed replica keeps asking
   * whether it is still a member, so there will be another chance to destroy it.
   */
  keeps(peer: PeerFsm | undefined): boolean {
    const { sink, settings, broken } = this.#parts;
    if (peer?.storage.initialized !== true || !isOn(removalLease, broken.rules)) return false;
    // A peer that is waiting for the disk cannot be destroyed yet, and the removal lease may expire before it can be.
    if (peer.installing || !peer.settled) return true;
    const age = sink.now - (this.#state.vouchedAt ?? -Infinity);
    return age < 0 || age >= removalLeaseOf(settings) || this.spares(peer.region);
  }

  /**
   * Records the ranges that may have lost their majority, from PD's answer to a heartbeat. `askedAt` is the time at
   * which the store sent that heartbeat, or null if the answer is late or out of order.
   */
  onStranded(stranded: readonly Stranded[], askedAt: Micros | null): void {
    if (askedAt === null && isOn(removalLease, this.#parts.broken.rules)) return;
    this.#state.stranded = stranded;
    this.#state.vouchedAt = askedAt;
  }

  /** The stores that this store's forced leaders are still waiting for. */
  get heldUpBy(): StoreId[] {
    const { order, orderedAt } = this.#state;
    const { sink, broken } = this.#parts;
    const isOverdue = order !== null && sink.now >= orderedAt + REPORT_HOLDUP_AFTER;
    if (!isOverdue || !isOn(nameHoldup, broken.rules)) return [];
    const stores = this.#forced().flatMap((peer) =>
      peer.force === null ? [] : awaitedBy(peer, peer.force, this.#parts),
    );
    return [...new Set(stores)];
  }

  /** Starts carrying out a plan from PD. It replaces any plan that is still unfinished. */
  onOrder(order: RecoveryOrder): void {
    const state = this.#state;
    const { sink, engines, broken } = this.#parts;
    const { now } = sink;
    if (state.order?.step !== order.step) state.orderedAt = now;
    state.order = order;
    state.activeAt = now;
    state.targets = null;
    if (isOn(ignoreFailedStores, broken.rules)) {
      engines.addFailedStores(order.failed);
      state.failed = engines.failedStores;
    }
    for (const peer of this.#store.peers.values()) {
      // Forget any report that this peer's Region was merged, because the recovery may undo the merge. If the merge
      // stands, either the target on this store or a plan from PD will destroy the peer.
      if (isOn(distrustLostNews, broken.rules)) peer.merge.mergedInto = null;
      peer.readProgress.forgetPending();
      if (peer.force !== null) peer.force.orderedAt = now;
      const [, removed = []] = order.removed?.find(([id]) => id === peer.regionId) ?? [];
      const failed = [...order.failed, ...removed];
      if (!peer.storage.initialized) continue;
      const hasMajority = !lacksMajority(peer, failed, this.#parts);
      if (!hasMajority) peer.wake('doubt');
      if (peer.force !== null) continue;
      const isChosen = order.force?.includes(peer.regionId) === true;
      if (!holds(recoverThroughLog, { hasMajority, isChosen }, broken.rules)) continue;
      const [, above = 0] = order.terms?.find(([id]) => id === peer.regionId) ?? [];
      peer.force = {
        failed,
        above,
        orderedAt: now,
        asked: null,
        isLeading: false,
        idleAt: now,
        cancellation: 0,
      };
      state.forced.push(peer.regionId);
    }
    for (const id of order.bury ?? []) {
      const peer = this.#store.peers.get(id);
      if (peer !== undefined) this.#store.destroy(peer);
    }
    for (const region of order.create ?? []) this.#create(region);
  }

  /** Creates an empty Region, unless it already exists or a local replica holds any of its keys. */
  #create(region: Region): void {
    const { engines } = this.#parts;
    const { id } = region;
    const overlaps = ({ claimed }: PeerFsm) =>
      claimed.peers.length > 0 && regionsOverlap(claimed, region);
    if (engines.regionState(id) !== null || [...this.#store.peers.values()].some(overlaps)) return;
    stageClear(engines, region);
    const write = engines.writeKv(
      { children: [{ region, applyState: INITIAL_APPLY_STATE }] },
      true,
    );
    const event = { type: 'raftstore/region-recreated', region: id, described: region } as const;
    this.#state.coming.push({ event, write });
  }

  /**
   * Turns an outdated replica's data into new Regions. Returns false if it must wait for the disk first. A replica that
   * has changed since its report is left for the next plan.
   */
  #salvage(salvage: Salvage): boolean {
    const { from, regions } = salvage;
    const peer = this.#store.peers.get(from.id);
    if (peer === undefined || !sameEpoch(peer.region.epoch, from.epoch)) return true;
    if (!peer.settled || peer.installing) return false;
    const entries = unapplied(peer);
    const write = writeSalvage(this.#parts.engines, salvage, entries);
    const source = { from, applied: peer.applied, tail: entries.map(({ term }) => term) };
    for (const described of regions)
      this.#state.coming.push({
        event: { type: 'raftstore/region-salvaged', region: described.id, described, ...source },
        write,
      });
    this.#store.destroy(peer);
    return true;
  }

  /** Starts the peers that were waiting for this write to the kv engine to become durable. */
  persisted(write: number): void {
    const state = this.#state;
    if (state.coming.length === 0) return;
    const due = state.coming.filter((each) => each.write <= write);
    state.coming = state.coming.filter((each) => each.write > write);
    for (const { event } of due) {
      this.#parts.sink.emit(event);
      this.#store.startPeer(event.region);
    }
  }

  /** Advances the recovery after each step of the store. Returns the report for PD once the plan is complete. */
  advance(): StoreReport | null {
    this.#state.activeAt = this.#parts.sink.now;
    const report = this.#advance();
    this.#store.sweep();
    return report;
  }

  #advance(): StoreReport | null {
    const state = this.#state;
    for (const peer of this.#forced())
      if (peer.force !== null) driveForce(peer, peer.force, this.#parts);
    state.forced = this.#forced().map(({ regionId }) => regionId);
    const { order } = state;
    if (order === null) return null;
    const replicas = [...this.#store.peers.values()];
    if (state.targets === null) {
      if (!this.#carryOut(order)) return null;
      if (order.force === undefined)
        for (const peer of this.#forced()) endForce(peer, 'done', this.#parts);
      state.targets = replicas.map((peer) => [peer.regionId, peer.raw.raft.log.committed]);
    }
    const hasApplied = ([id, index]: readonly [RegionId, number]): boolean => {
      const peer = this.#store.peers.get(id);
      return (
        peer === undefined ||
        (!peer.installing && (peer.applied >= index || peer.merge.held !== null))
      );
    };
    if (!state.targets.every(hasApplied)) return null;
    state.order = state.targets = null;
    const peers = replicas
      .filter(({ storage }) => storage.initialized)
      .map((peer) => reportOfPeer(peer, this.#parts));
    const { engines, broken } = this.#parts;
    const tombstones = engines.regionIds().filter((id) => !this.#store.peers.has(id));
    const buried = isOn(outrankTombstones, broken.rules)
      ? engines
          .regionIds()
          .filter((id) => engines.regionState(id)?.state === 'Tombstone')
          .map((id) => engines.region(id))
      : [];
    return { step: order.step, peers, tombstones, ...(buried.length > 0 && { buried }) };
  }

  #forced(): PeerFsm[] {
    return this.#state.forced
      .map((id) => this.#store.peers.get(id))
      .filter((peer): peer is PeerFsm => peer !== undefined && peer.force !== null);
  }

  /** Does as much of the plan as possible, and returns true when nothing is left to do. */
  #carryOut(order: RecoveryOrder): boolean {
    const { force, demote = [], amends = [], salvage = [], bury = [], failed } = order;
    if (!salvage.every((each) => this.#salvage(each))) return false;
    const editsMembers = force !== undefined && !isOn(recoverThroughLog, this.#parts.broken.rules);
    if (editsMembers && !this.#editMembers(failed)) return false;
    const unfinished = this.#forced().filter((peer) => {
      if (peer.force === null) return false;
      if (force !== undefined) return !hasCaughtUp(peer) || !peer.force.isLeading;
      const amendment = amends.find(({ region }) => region === peer.regionId);
      return (
        demote.includes(peer.regionId) &&
        peer.force.isLeading &&
        !demoteFailed(peer, peer.force, amendment)
      );
    });
    const areDestroyed = bury.every((id) => !this.#store.peers.has(id));
    return unfinished.length === 0 && areDestroyed && this.#state.coming.length === 0;
  }

  /**
   * Removes the failed stores from each Region's members without a log entry, and returns true when all are done. This
   * is unsafe because the epoch stays the same, so an entry in the log can still undo the change.
   */
  #editMembers(failed: RecoveryOrder['failed']): boolean {
    const lost = [...this.#store.peers.values()].filter(
      (peer) =>
        peer.storage.initialized && !canElect(peer.region, failed) && peer.me.role === 'Voter',
    );
    for (const { calm, region, regionId } of lost) {
      if (!calm) continue;
      const described = {
        ...region,
        peers: region.peers.filter(({ storeId }) => !failed.includes(storeId)),
      };
      const regionState = [regionId, { state: 'Normal', region: described }] as const;
      const write = this.#parts.engines.writeKv({ regionState }, true);
      const event = { type: 'raftstore/members-edited', region: regionId, described } as const;
      this.#state.coming.push({ event, write });
    }
    return lost.every(({ calm }) => calm);
  }

  save(): SavedRecovery {
    return clonePlain(this.#state);
  }
}
