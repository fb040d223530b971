// A store's part in unsafe recovery: it carries out PD's plan, waits until its replicas have applied what is
// committed, and reports their state. All of it is memory only, because PD repeats a plan that gets no report.
// (TiKV: raftstore/src/store/unsafe_recovery.rs, worker/pd.rs handle_store_heartbeat)

import { clonePlain } from '../../base/plain.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import { decide, isOn } from '../rules/decide.ts';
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

/** A store does not hear that a recovery has ended, so it assumes that one goes on for this long after its last part in it. */
const QUIET_AFTER: Micros = 5_000_000;
/** A plan that is unfinished after this long is held up. */
const USUAL_WAIT: Micros = 500_000;

export interface RecoveringStore {
  readonly peers: ReadonlyMap<RegionId, PeerFsm>;
  /** Starts the peer that the engines describe, in place of any that runs. */
  readonly bringUp: (regionId: RegionId) => void;
  readonly bury: (peer: PeerFsm) => void;
  /** Does what peers have left for their store to do. */
  readonly sweep: () => void;
}

/** A peer that starts once this write of the kv engine is durable. */
interface Coming {
  readonly event: Extract<RecoveryEvent, { described: Region }>;
  readonly write: number;
}

export interface SavedRecovery {
  order: RecoveryOrder | null;
  /** When the plan for this step first arrived. */
  orderedAt: Micros;
  /** When it last had a plan or a forced leader. */
  activeAt: Micros | null;
  /** Once the plan is carried out: how far each replica must have applied before the report. */
  targets: (readonly [RegionId, number])[] | null;
  coming: Coming[];
  /** Replicas that are forced leaders, or try to be. */
  forced: RegionId[];
  /** The stores whose messages it drops, which its disk may not name yet. */
  failed: readonly StoreId[];
  /** The keys for whose majority PD did not vouch in its last answer. */
  stranded: readonly Stranded[];
  /** When the store sent the heartbeat that got that answer. */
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
    parts.engines.giveUp(this.#state.failed);
  }

  /** False nearly always, and then `advance` has nothing to do. */
  get isActive(): boolean {
    return this.#state.order !== null || this.#state.forced.length > 0;
  }

  /** While this holds, no replica goes because another node says so. That news may be from a history that is being discarded. */
  get sparesReplicas(): boolean {
    const { activeAt } = this.#state;
    const { sink, broken } = this.#parts;
    return (
      activeAt !== null && sink.now < activeAt + QUIET_AFTER && isOn(distrustLostNews, broken.rules)
    );
  }

  /** The same holds for a replica of keys that have no majority, because a recovery may begin at any moment. */
  spares(range: Bounds | null): boolean {
    if (this.sparesReplicas) return true;
    if (range === null) return false;
    return this.#state.stranded.some((keys) =>
      keys.isUnknown ? covers(keys, range) : regionsOverlap(keys, range),
    );
  }

  /**
   * Whether this replica stays although another node says that it was removed. A store without a recent answer from PD
   * cannot know whether a recovery counts on it. The replica keeps asking, so it will be told again.
   */
  keeps(peer: PeerFsm | undefined): boolean {
    const { sink, settings, broken } = this.#parts;
    if (peer?.storage.initialized !== true || !isOn(removalLease, broken.rules)) return false;
    // A deletion that waited for the disk could happen long after PD's answer has run out.
    if (peer.installing || !peer.settled) return true;
    const age = sink.now - (this.#state.vouchedAt ?? -Infinity);
    return age < 0 || age >= removalLeaseOf(settings) || this.spares(peer.region);
  }

  /** `askedAt` is null if the answer is late, or a newer one has overtaken it. */
  onStranded(stranded: readonly Stranded[], askedAt: Micros | null): void {
    if (askedAt === null && isOn(removalLease, this.#parts.broken.rules)) return;
    this.#state.stranded = stranded;
    this.#state.vouchedAt = askedAt;
  }

  /** The other stores that keep its forced leaders from finishing the plan. */
  get heldUpBy(): StoreId[] {
    const { order, orderedAt } = this.#state;
    const { sink, broken } = this.#parts;
    if (order === null || sink.now < orderedAt + USUAL_WAIT || !isOn(nameHoldup, broken.rules))
      return [];
    const stores = this.#forced().flatMap((peer) =>
      peer.force === null ? [] : awaitedBy(peer, peer.force, this.#parts),
    );
    return [...new Set(stores)];
  }

  /** A new order replaces one that is unfinished. */
  onOrder(order: RecoveryOrder): void {
    const state = this.#state;
    const { now } = this.#parts.sink;
    const { engines, broken } = this.#parts;
    if (state.order?.step !== order.step) state.orderedAt = now;
    state.order = order;
    state.activeAt = now;
    state.targets = null;
    if (isOn(ignoreFailedStores, broken.rules)) {
      engines.giveUp(order.failed);
      state.failed = engines.failedStores;
    }
    for (const peer of this.#store.peers.values()) {
      // The merge may not survive. If it does, the target on this store or PD's plan ends the source.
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
      if (!decide(recoverThroughLog, { hasMajority, isChosen }, broken.rules).holds) continue;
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
      if (peer !== undefined) this.#store.bury(peer);
    }
    for (const region of order.create ?? []) this.#create(region);
  }

  /** Does nothing if the Region exists already, or a replica with data holds any of its keys. */
  #create(region: Region): void {
    const { engines } = this.#parts;
    const { id } = region;
    const holds = ({ claimed }: PeerFsm) =>
      claimed.peers.length > 0 && regionsOverlap(claimed, region);
    if (engines.regionState(id) !== null || [...this.#store.peers.values()].some(holds)) return;
    stageClear(engines, region);
    const write = engines.writeKv(
      { children: [{ region, applyState: INITIAL_APPLY_STATE }] },
      true,
    );
    const event = { type: 'raftstore/region-recreated', region: id, described: region } as const;
    this.#state.coming.push({ event, write });
  }

  /** False while the replica waits for its disk. One that has changed since its report is left to the next plan. */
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
    this.#store.bury(peer);
    return true;
  }

  /** A write of the kv engine is durable, and with it all earlier ones. */
  persisted(write: number): void {
    const state = this.#state;
    if (state.coming.length === 0) return;
    const due = state.coming.filter((each) => each.write <= write);
    state.coming = state.coming.filter((each) => each.write > write);
    for (const { event } of due) {
      this.#parts.sink.emit(event);
      this.#store.bringUp(event.region);
    }
  }

  /** Runs after every step of an active store. Returns the report once it is due. */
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
    const isThere = ([id, index]: readonly [RegionId, number]): boolean => {
      const peer = this.#store.peers.get(id);
      return (
        peer === undefined ||
        (!peer.installing && (peer.applied >= index || peer.merge.held !== null))
      );
    };
    if (!state.targets.every(isThere)) return null;
    state.order = state.targets = null;
    const peers = replicas
      .filter(({ storage }) => storage.initialized)
      .map((peer) => reportOfPeer(peer, this.#parts));
    const { engines, broken } = this.#parts;
    const tombstones = engines
      .regionIds()
      .filter((id) => !this.#store.peers.has(id) && engines.regionState(id) !== null);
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

  /** True once nothing of the plan is left to do. */
  #carryOut({
    force,
    demote = [],
    amends = [],
    salvage = [],
    bury = [],
    failed,
  }: RecoveryOrder): boolean {
    if (!salvage.every((each) => this.#salvage(each))) return false;
    if (
      force !== undefined &&
      !isOn(recoverThroughLog, this.#parts.broken.rules) &&
      !this.#edit(failed)
    )
      return false;
    const left = this.#forced().filter((peer) => {
      if (peer.force === null) return false;
      if (force !== undefined) return !hasCaughtUp(peer) || !peer.force.isLeading;
      const amendment = amends.find(({ region }) => region === peer.regionId);
      return (
        demote.includes(peer.regionId) &&
        peer.force.isLeading &&
        !demoteFailed(peer, peer.force, amendment)
      );
    });
    const isBuried = bury.every((id) => !this.#store.peers.has(id));
    return left.length === 0 && isBuried && this.#state.coming.length === 0;
  }

  /** The way without a log entry. It changes no epoch, so an entry in the log can still undo it. True once all are written. */
  #edit(failed: RecoveryOrder['failed']): boolean {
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
