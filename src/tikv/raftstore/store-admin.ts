// Passes admin requests from a user or from PD to the right peer. They change members, transfer leadership, compact the
// log, or split and merge Regions. (TiKV: fsm/peer.rs pre_propose_raft_command for admin commands; worker/pd.rs
// schedule_heartbeat_receiver)

import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { AdminRequest, PeerChange, SplitOptions } from './admin-command.ts';
import { newPeers } from './change-peer.ts';
import type { PeerFsm } from './peer.ts';
import type { PeerSink, SplitAsk } from './peer-context.ts';
import { epochStale, peerOn, type Region, type RegionEpoch } from './region.ts';
import type { SplitIds } from './split.ts';
import type { StoreMerges } from './store-merges.ts';

/** An order from PD to a Region's leader. */
export interface OrderedAdmin {
  readonly regionId: RegionId;
  readonly peerId: PeerId;
  readonly epoch: RegionEpoch;
  readonly wanted:
    | { readonly type: 'change-peer'; readonly changes: readonly PeerChange[] }
    /** Transfers the leadership to whichever of these stores has replicated the most entries. */
    | { readonly type: 'transfer-leader'; readonly to: readonly StoreId[] }
    | { readonly type: 'merge'; readonly target: Region }
    | ({ readonly type: 'split' } & SplitOptions);
}

export class StoreAdmin {
  readonly #sink: PeerSink;
  readonly #peers: ReadonlyMap<RegionId, PeerFsm>;
  readonly #merges: StoreMerges;
  /** Lets the store do the follow-up work that a request has caused. */
  readonly #sweep: () => void;

  constructor(
    sink: PeerSink,
    peers: ReadonlyMap<RegionId, PeerFsm>,
    merges: StoreMerges,
    sweep: () => void,
  ) {
    this.#merges = merges;
    this.#sink = sink;
    this.#peers = peers;
    this.#sweep = sweep;
  }

  /** Returns how many new peer ids the request needs. */
  newPeers(regionId: RegionId, request: AdminRequest): number {
    const peer = this.#peers.get(regionId);
    if (peer?.isLeader !== true || request.type !== 'change-peer') return 0;
    return newPeers(peer.region, request.changes);
  }

  /** Carries out a user's request, or records why it was refused. New peers take their ids from `ids`. */
  administer(regionId: RegionId, request: AdminRequest, ids: readonly PeerId[]): void {
    this.#finishRequest(regionId, request.type, this.#tryRequest(regionId, request, ids));
  }

  #finishRequest(region: RegionId, command: string, reason: string | null): void {
    if (reason !== null)
      this.#sink.emit({ type: 'raftstore/admin-refused', region, command, reason });
    this.#sweep();
  }

  #tryRequest(regionId: RegionId, request: AdminRequest, ids: readonly PeerId[]): string | null {
    const peer = this.#peers.get(regionId);
    if (peer === undefined) return `the store has no replica of Region ${regionId}`;
    if (peer.installing) return 'a snapshot is being installed';
    peer.wake('request');
    if (request.type === 'request-snapshot' && peer.merge.state !== null)
      return 'the Region is being merged';
    if (request.type === 'request-snapshot') return peer.requestSnapshot();
    if (!peer.isLeader) return 'it is not the leader of the Region';
    if (request.type === 'consistency-check') return peer.admin.propose({ type: 'compute-hash' });
    if (request.type === 'compact-log') return peer.admin.compact(request.index);
    if (request.type === 'transfer-leader') return peer.admin.transferLeader(request.to);
    if (request.type === 'split') return peer.admin.wantSplit(request);
    return peer.admin.changePeers(request.changes, ids);
  }

  /** Continues a split once PD has allocated ids for the new Regions. */
  split(ask: SplitAsk, ids: readonly SplitIds[]): void {
    const { id } = ask.region;
    const peer = this.#peers.get(id);
    const reason =
      peer?.isLeader === true ? peer.admin.split(ask, ids) : 'it is not the leader of the Region';
    this.#finishRequest(id, 'batch-split', reason);
  }

  /** Carries out an order from PD. Returns null on success, or the reason for refusing it. */
  order(order: OrderedAdmin): string | null {
    const peer = this.#peers.get(order.regionId);
    if (peer === undefined) return 'the store has no replica of the Region';
    if (peer.peerId !== order.peerId) return 'the order is for another peer';
    if (!peer.isLeader) return 'it is not the leader of the Region';
    peer.wake('request');
    const reason = tryOrder(peer, order, this.#merges);
    this.#sweep();
    return reason;
  }
}

/**
 * Returns the store that has replicated the most entries. The first one wins a tie. (TiKV: peer.rs
 * propose_transfer_leader)
 */
function mostUpToDate({ region, raw }: PeerFsm, stores: readonly StoreId[]): StoreId {
  const matched = (store: StoreId) => raw.raft.tracker.indexOf(peerOn(region, store)?.id ?? 0);
  return stores.reduce((best, store) => (matched(store) > matched(best) ? store : best));
}

function tryOrder(
  peer: PeerFsm,
  { epoch, wanted }: OrderedAdmin,
  merges: StoreMerges,
): string | null {
  if (peer.installing) return 'a snapshot is being installed';
  if (wanted.type === 'change-peer') return peer.admin.changePeersAt(wanted.changes, epoch);
  if (wanted.type === 'transfer-leader')
    return peer.admin.transferLeader(mostUpToDate(peer, wanted.to));
  if (epochStale(epoch, peer.region.epoch)) return 'the Region has changed in the meantime';
  return wanted.type === 'merge'
    ? merges.prepare(peer, wanted.target)
    : peer.admin.wantSplit(wanted);
}
