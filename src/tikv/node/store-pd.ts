// The traffic between a running store and PD: heartbeats, ids for new peers and Regions, membership checks, and PD's
// orders. (TiKV: components/raftstore/src/store/worker/pd.rs)

import { changeCountOf } from '../raftstore/region.ts';
import { microsOf, type Settings } from '../config.ts';
import type { Micros, RegionId, StoreId } from '../ids.ts';
import type { Outbox } from '../outbox.ts';
import type { PdAnswer, PdCall, PdOrder, StoreStats } from '../pd/message.ts';
import type { PdClient } from '../pd/pd-client.ts';
import { adminSummary, type AdminRequest } from '../raftstore/admin-command.ts';
import type { SplitAsk } from '../raftstore/peer-context.ts';
import type { PeerFsm } from '../raftstore/peer.ts';
import { removalLeaseOf } from '../raftstore/removal-lease.ts';
import type { Store } from '../raftstore/store.ts';
import type { OrderedAdmin } from '../raftstore/store-admin.ts';
import { minResolvedTs } from '../resolved-ts/locks.ts';
import type { TikvEvent } from './event.ts';
import type { NodeMessage } from './message.ts';
import {
  regionHeartbeatOf,
  needsImmediateHeartbeat,
  reportOf,
  type Report,
} from './region-report.ts';
import type { RegionWatch } from './region-watch.ts';
import type { SlowScore } from './slow-score.ts';
import { PENDING_CHANGES_MAX, type PendingChange } from './pending-member-change.ts';

const STORE_HEARTBEAT_TIMER = 'pd-store-heartbeat';
const REGION_HEARTBEAT_TIMER = 'pd-region-heartbeat';

export interface StorePdOptions {
  readonly out: Outbox<NodeMessage, TikvEvent>;
  readonly store: Store;
  readonly storeId: StoreId;
  readonly settings: Settings;
  readonly watch: RegionWatch;
  readonly client: PdClient;
  readonly slowness: SlowScore;
  /** Returns a new id for a call to PD. */
  readonly nextCall: () => number;
}

export type SavedStorePd = ReturnType<StorePd['save']>;

export class StorePd {
  readonly #options: StorePdOptions;
  /** The last report to PD for each Region that this store leads. */
  readonly #reported: Map<RegionId, Report>;
  /** The membership changes that are waiting for new peer ids, keyed by the pending call. */
  readonly #pendingChanges: Map<number, PendingChange>;
  /** The Regions whose membership is being checked with PD, keyed by the pending call. */
  readonly #memberChecks: Map<number, RegionId>;
  /** The splits that are waiting for ids, keyed by the pending call. Only each Region's newest split is kept. */
  readonly #splits: Map<number, SplitAsk>;
  /** The store's recent heartbeats that PD has not answered, oldest first. */
  #beats: readonly { readonly call: number; readonly at: Micros }[];

  constructor(options: StorePdOptions, saved?: SavedStorePd) {
    this.#options = options;
    this.#reported = new Map(saved?.reported);
    this.#pendingChanges = new Map(saved?.wanting);
    this.#memberChecks = new Map(saved?.memberChecks);
    this.#splits = new Map(saved?.splits);
    this.#beats = saved?.beats ?? [];
  }

  // ---- requests to PD -------------------------------------------------------------------------------------

  #ask(call: PdCall): number {
    const id = this.#options.nextCall();
    this.#options.client.send(id, call);
    return id;
  }

  /** Carries out a user's admin request, after getting a unique id from PD for each new peer. */
  administer(regionId: RegionId, request: AdminRequest): void {
    const { store } = this.#options;
    const needed = store.admin.newPeers(regionId, request);
    if (needed === 0) return store.admin.administer(regionId, request, []);
    this.#requestPeerId({ regionId, request, needed, ids: [] });
  }

  #requestPeerId(change: PendingChange): void {
    const [oldest] = this.#pendingChanges.keys();
    if (this.#pendingChanges.size >= PENDING_CHANGES_MAX && oldest !== undefined)
      this.#pendingChanges.delete(oldest);
    this.#pendingChanges.set(this.#ask({ type: 'alloc-id' }), change);
  }

  #onId(call: number, id: number): void {
    const change = this.#pendingChanges.get(call);
    if (change === undefined) return;
    this.#pendingChanges.delete(call);
    const ids = [...change.ids, id];
    if (ids.length < change.needed) return this.#requestPeerId({ ...change, ids });
    this.#options.store.admin.administer(change.regionId, change.request, ids);
  }

  #sendMemberChecks(): void {
    for (const regionId of this.#options.store.takeMemberChecks()) {
      for (const [call, checked] of this.#memberChecks)
        if (checked === regionId) this.#memberChecks.delete(call);
      this.#memberChecks.set(this.#ask({ type: 'get-region-by-id', regionId }), regionId);
    }
  }

  #askSplits(): void {
    for (const ask of this.#options.store.takeSplitAsks()) {
      for (const [call, { region }] of this.#splits)
        if (region.id === ask.region.id) this.#splits.delete(call);
      const { region, keys } = ask;
      this.#splits.set(this.#ask({ type: 'ask-batch-split', region, count: keys.length }), ask);
    }
  }

  /** Handles an answer from PD. Returns false if the answer may belong to a call that the store made while starting. */
  onAnswer(call: number, answer: PdAnswer): boolean {
    const beatIndex = this.#beats.findIndex((beat) => beat.call === call);
    const askedAt = this.#beats[beatIndex]?.at ?? null;
    this.#beats = this.#beats.slice(beatIndex + 1);
    // PD has marked this store as a tombstone. No unsafe recovery will use its replicas, so the store no longer has to
    // protect any key range from deletion.
    if (answer.type === 'refused' && answer.isBuried)
      this.#options.store.recovery.onStranded([], askedAt);
    if (answer.type === 'store-heartbeat') {
      this.#onSlowness(answer.slowness);
      this.#options.store.autoSplits.setRoom(answer.regionRoom ?? null);
      this.#options.store.recovery.onStranded(answer.stranded ?? [], askedAt);
      if (answer.recovery !== undefined) {
        const { recovery } = this.#options.store;
        recovery.onOrder(answer.recovery);
        // During an unsafe recovery, PD may discard what it knows about a Region. The answers to pending membership
        // checks could then be outdated, so the store abandons those checks.
        if (recovery.sparesReplicas) this.#memberChecks.clear();
        return true;
      }
    }
    if (answer.type === 'alloc-id') {
      this.#onId(call, answer.id);
      return true;
    }
    const ask = this.#splits.get(call);
    if (ask !== undefined) {
      this.#splits.delete(call);
      if (answer.type === 'ask-batch-split') this.#options.store.admin.split(ask, answer.ids);
      else if (answer.type === 'refused') this.#splitRefused(ask, answer);
      return true;
    }
    const checked = this.#memberChecks.get(call);
    if (checked === undefined) return false;
    this.#memberChecks.delete(call);
    this.#onMemberCheck(checked, answer);
    return true;
  }

  #onMemberCheck(regionId: RegionId, answer: PdAnswer): void {
    const { store, storeId } = this.#options;
    if (store.recovery.sparesReplicas || store.recovery.keeps(store.peer(regionId))) return;
    if (answer.type === 'check-leftover' && answer.successors.length > 0)
      store.dropLeftover(answer.region);
    if (answer.type !== 'get-region-by-id') return;
    store.onRegionOfPd(regionId, answer.region);
    const leftover = answer.region === null ? store.possibleLeftover(regionId) : null;
    if (leftover !== null)
      this.#memberChecks.set(
        this.#ask({ type: 'check-leftover', store: storeId, ...leftover }),
        regionId,
      );
  }

  /**
   * Reacts when PD reports whether it considers this store slow. PD normally moves leaders off a slow store by answering
   * their Region heartbeats. But a leader sends no heartbeats while it writes a split, merge or membership change, and a
   * slow disk may never finish that write. So once PD has evicted the store, the store transfers those leaders itself.
   */
  #onSlowness(status: 'watched' | 'evicted' | undefined): void {
    const { out, store, storeId, slowness } = this.#options;
    slowness.setEnabled(status !== undefined);
    if (status !== 'evicted') return;
    for (const { regionId, peerId, region, settled } of [...store.leaders()]) {
      const voters = region.peers.filter((peer) => peer.role === 'Voter' && peer.id !== peerId);
      if (settled || voters.length === 0) continue;
      out.emit({ type: 'raftstore/slow-leader-resigning', region: regionId, store: storeId });
      const wanted = { type: 'transfer-leader', to: voters.map((peer) => peer.storeId) } as const;
      store.admin.order({ regionId, peerId, epoch: region.epoch, wanted });
    }
  }

  #splitRefused(
    { region }: SplitAsk,
    { reason, isAtRegionLimit }: PdAnswer & { type: 'refused' },
  ): void {
    if (isAtRegionLimit) this.#options.store.autoSplits.setRoom(0);
    this.#options.out.emit({
      type: 'raftstore/admin-refused',
      region: region.id,
      command: 'batch-split',
      reason,
    });
  }

  // ---- orders from PD -------------------------------------------------------------------------------------

  /** Carries out an order that PD sent in response to a heartbeat. It is refused if its leader or epoch is stale. */
  onOrder({ regionId, regionEpoch, targetPeer, order }: PdOrder): void {
    const { out, store } = this.#options;
    const wanted = adminRequestOf(order);
    const refused = store.admin.order({
      regionId,
      peerId: targetPeer.id,
      epoch: regionEpoch,
      wanted,
    });
    out.emit({
      type: 'raftstore/order-received',
      region: regionId,
      order: wanted.type,
      detail: orderWords(order),
      refused,
    });
  }

  // ---- reports to PD --------------------------------------------------------------------------------------

  /** Sends all heartbeats immediately. Called when the store starts or finds a new PD leader. */
  begin(): void {
    this.#sendStoreHeartbeat();
    this.#sendRegionHeartbeats();
  }

  /** Handles the timers for heartbeats and the slow score. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name === STORE_HEARTBEAT_TIMER) this.#sendStoreHeartbeat();
    else if (name === REGION_HEARTBEAT_TIMER) this.#sendRegionHeartbeats();
    else return this.#options.slowness.onTimer(name);
    return true;
  }

  #setTimer(
    name: string,
    every: 'raftstore.pd-heartbeat-tick-interval' | 'raftstore.pd-store-heartbeat-tick-interval',
  ): void {
    const { out, settings } = this.#options;
    out.timer(name, out.now + microsOf(settings[every]));
  }

  #stats(): StoreStats {
    return { ...this.#options.store.stats(), ...this.#options.slowness.stats };
  }

  #sendStoreHeartbeat(): void {
    const { storeId: store, out, settings } = this.#options;
    const { heldUpBy } = this.#options.store.recovery;
    const peerStats = this.#options.watch.takePeerStats();
    const call = this.#ask({
      type: 'store-heartbeat',
      store,
      stats: this.#stats(),
      ...(peerStats.length > 0 && { peerStats }),
      ...(heldUpBy.length > 0 && { heldUpBy }),
      ...(this.#options.store.autoSplits.awaitsRoom && { awaitsRoom: true }),
      ...(settings['resolved-ts.enable'] && { minResolvedTs: minResolvedTs(this.#options.store) }),
    });
    const recent = this.#beats.filter(({ at }) => out.now - at < removalLeaseOf(settings));
    this.#beats = [...recent, { call, at: out.now }];
    this.#setTimer(STORE_HEARTBEAT_TIMER, 'raftstore.pd-store-heartbeat-tick-interval');
  }

  /** Advances an unsafe recovery, and sends its report without waiting for the next regular heartbeat. */
  recover(): void {
    const { store, storeId } = this.#options;
    const report = store.recovery.advance();
    if (report !== null)
      this.#ask({ type: 'store-heartbeat', store: storeId, stats: this.#stats(), report });
  }

  #sendRegionHeartbeats(): void {
    for (const peer of this.#options.store.leaders()) if (peer.settled) this.#heartbeat(peer);
    this.#setTimer(REGION_HEARTBEAT_TIMER, 'raftstore.pd-heartbeat-tick-interval');
  }

  #heartbeat(peer: PeerFsm): void {
    const counted = this.#options.watch.take(peer.regionId);
    this.#reported.set(peer.regionId, reportOf(peer));
    peer.checkAgain();
    this.#ask({ type: 'region-heartbeat', ...regionHeartbeatOf(peer, counted) });
  }

  /** Sends the queued requests to PD, and reports new leaders and changed Regions before the next regular heartbeat. */
  follow(touched: readonly RegionId[]): void {
    this.#sendMemberChecks();
    this.#askSplits();
    for (const regionId of touched) {
      const peer = this.#options.store.peer(regionId);
      this.#options.watch.follow(regionId, peer);
      if (peer?.isLeader !== true) {
        this.#reported.delete(regionId);
        continue;
      }
      if (!peer.settled) continue;
      const report = this.#reported.get(regionId);
      if (needsImmediateHeartbeat(report, peer)) this.#heartbeat(peer);
      else if (report?.pending.length === 0) peer.seenAt = changeCountOf(peer);
    }
  }

  /** Tells PD about a completed split. This is only informational, because PD learns its routes from heartbeats. */
  reportSplit(regions: Extract<PdCall, { type: 'report-batch-split' }>['regions']): void {
    this.#ask({ type: 'report-batch-split', regions });
  }

  save() {
    return {
      reported: [...this.#reported],
      wanting: [...this.#pendingChanges],
      memberChecks: [...this.#memberChecks],
      splits: [...this.#splits],
      beats: this.#beats,
    };
  }
}

type Transfer = Extract<PdOrder['order'], { type: 'TransferLeader' }>;

function adminRequestOf(order: PdOrder['order']): OrderedAdmin['wanted'] {
  if (order.type === 'ChangePeerV2') return { type: 'change-peer', changes: order.changes };
  if (order.type === 'TransferLeader') return { type: 'transfer-leader', to: transferees(order) };
  if (order.type === 'Merge') return { type: 'merge', target: order.target };
  return { type: 'split', policy: order.policy, keys: order.keys };
}

function orderWords(order: PdOrder['order']): string {
  if (order.type === 'ChangePeerV2')
    return adminSummary({ type: 'change-peer', changes: order.changes });
  if (order.type === 'SplitRegion') return order.policy;
  if (order.type === 'Merge') return `r${order.target.id}`;
  return transferees(order)
    .map((store) => `s${store}`)
    .join(' or ');
}

const transferees = ({ peer, peers = [peer] }: Transfer): StoreId[] =>
  peers.map(({ storeId }) => storeId);
