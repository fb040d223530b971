// A store's part in unsafe recovery: it carries out PD's plan, waits until its replicas have applied what is
// committed, and reports their state. All of it is memory only, because PD repeats a plan that gets no report.
// (TiKV: raftstore/src/store/unsafe_recovery.rs, worker/pd.rs handle_store_heartbeat)

import { clonePlain } from '../../base/plain.ts';
import type { RegionId } from '../ids.ts';
import { INITIAL_APPLY_STATE } from './bootstrap.ts';
import type { Engines } from './engines.ts';
import {
  demoteFailed,
  driveForce,
  endForce,
  hasCaughtUp,
  reportOfPeer,
  type ForceParts,
} from './forced-leader.ts';
import type { PeerFsm } from './peer.ts';
import { canElect, recoversThroughLog, type RecoveryOrder, type StoreReport } from './recovery.ts';
import { regionsOverlap, type Region } from './region.ts';
import { stageClear } from './stale-data.ts';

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
  readonly described: Region;
  readonly write: number;
  readonly as: 'region-recreated' | 'members-edited';
}

export interface SavedRecovery {
  order: RecoveryOrder | null;
  /** Once the plan is carried out: how far each replica must have applied before the report. */
  targets: (readonly [RegionId, number])[] | null;
  coming: Coming[];
  /** Replicas that are forced leaders, or try to be. */
  forced: RegionId[];
}

export class StoreRecovery {
  readonly #parts: ForceParts & { readonly engines: Engines };
  readonly #store: RecoveringStore;
  readonly #state: SavedRecovery;

  constructor(
    parts: ForceParts & { readonly engines: Engines },
    store: RecoveringStore,
    saved?: SavedRecovery,
  ) {
    this.#parts = parts;
    this.#store = store;
    this.#state =
      saved === undefined
        ? { order: null, targets: null, coming: [], forced: [] }
        : clonePlain(saved);
  }

  /** False nearly always, and then `advance` has nothing to do. */
  get isActive(): boolean {
    return this.#state.order !== null || this.#state.forced.length > 0;
  }

  /** A new order replaces one that is unfinished. */
  onOrder(order: RecoveryOrder): void {
    const state = this.#state;
    const { now } = this.#parts.sink;
    state.order = order;
    state.targets = null;
    for (const peer of this.#store.peers.values()) {
      if (peer.force !== null) peer.force.orderedAt = now;
      const [, removed = []] = order.removed?.find(([id]) => id === peer.regionId) ?? [];
      const failed = [...order.failed, ...removed];
      if (!peer.storage.initialized || canElect(peer.region, failed)) continue;
      peer.wake('doubt');
      if (order.force?.includes(peer.regionId) !== true || peer.force !== null) continue;
      if (!recoversThroughLog(this.#parts.broken.rules)) continue;
      peer.force = { failed, orderedAt: now, asked: null, isLeading: false };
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
    this.#state.coming.push({ described: region, write, as: 'region-recreated' });
  }

  /** A write of the kv engine is durable, and with it all earlier ones. */
  persisted(write: number): void {
    const state = this.#state;
    if (state.coming.length === 0) return;
    const due = state.coming.filter((each) => each.write <= write);
    state.coming = state.coming.filter((each) => each.write > write);
    for (const { described, as } of due) {
      this.#parts.sink.emit({ type: `raftstore/${as}`, region: described.id, described });
      this.#store.bringUp(described.id);
    }
  }

  /** Runs after every step of an active store. Returns the report once it is due. */
  advance(): StoreReport | null {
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
    const peers = replicas.filter(({ storage }) => storage.initialized).map(reportOfPeer);
    const { engines } = this.#parts;
    const tombstones = engines
      .regionIds()
      .filter((id) => !this.#store.peers.has(id) && engines.regionState(id) !== null);
    return { step: order.step, peers, tombstones };
  }

  #forced(): PeerFsm[] {
    return this.#state.forced
      .map((id) => this.#store.peers.get(id))
      .filter((peer): peer is PeerFsm => peer !== undefined && peer.force !== null);
  }

  /** True once nothing of the plan is left to do. */
  #carryOut({ force, demote = [], bury = [], failed }: RecoveryOrder): boolean {
    if (force !== undefined && !recoversThroughLog(this.#parts.broken.rules) && !this.#edit(failed))
      return false;
    const left = this.#forced().filter((peer) => {
      if (peer.force === null) return false;
      if (force !== undefined) return !hasCaughtUp(peer) || !peer.force.isLeading;
      return (
        demote.includes(peer.regionId) && peer.force.isLeading && !demoteFailed(peer, peer.force)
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
      this.#state.coming.push({ described, write, as: 'members-edited' });
    }
    return lost.every(({ calm }) => calm);
  }

  save(): SavedRecovery {
    return clonePlain(this.#state);
  }
}
