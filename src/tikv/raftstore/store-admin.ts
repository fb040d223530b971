// What a person or PD asks of a Region besides reading and writing: members, leadership, the log, splits, merges.
// (TiKV: fsm/peer.rs pre_propose_raft_command for admin commands; worker/pd.rs schedule_heartbeat_receiver)

import type { PeerId, RegionId, StoreId } from '../ids.ts';
import type { AdminRequest, PeerChange, WantedSplit } from './admin-command.ts';
import { newPeers } from './change-peer.ts';
import type { PeerFsm } from './peer.ts';
import type { PeerSink, SplitAsk } from './peer-context.ts';
import { epochStale, peerOn, type Region, type RegionEpoch } from './region.ts';
import type { NewRegionIds } from './split.ts';
import type { StoreMerges } from './store-merges.ts';

/** What PD wants of a peer that leads. */
export interface OrderedAdmin {
  readonly regionId: RegionId;
  readonly peerId: PeerId;
  readonly epoch: RegionEpoch;
  readonly wanted:
    | { readonly type: 'change-peer'; readonly changes: readonly PeerChange[] }
    /** To any of these: the one that has most of the log. */
    | { readonly type: 'transfer-leader'; readonly to: readonly StoreId[] }
    | { readonly type: 'merge'; readonly target: Region }
    | ({ readonly type: 'split' } & WantedSplit);
}

export class StoreAdmin {
  readonly #sink: PeerSink;
  readonly #peers: ReadonlyMap<RegionId, PeerFsm>;
  readonly #merges: StoreMerges;
  /** After each of these the store looks what its peers have left for it to do. */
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

  /** How many ids of new peers a request needs. */
  newPeers(regionId: RegionId, request: AdminRequest): number {
    const peer = this.#peers.get(regionId);
    if (peer?.isLeader !== true || request.type !== 'change-peer') return 0;
    return newPeers(peer.region, request.changes);
  }

  /** Does it, or tells why not. `ids` are for new peers. */
  administer(regionId: RegionId, request: AdminRequest, ids: readonly PeerId[]): void {
    this.#tell(regionId, request.type, this.#problem(regionId, request, ids));
  }

  #tell(region: RegionId, command: string, reason: string | null): void {
    if (reason !== null)
      this.#sink.emit({ type: 'raftstore/admin-refused', region, command, reason });
    this.#sweep();
  }

  #problem(regionId: RegionId, request: AdminRequest, ids: readonly PeerId[]): string | null {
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

  /** PD has given ids for the new Regions. */
  split(ask: SplitAsk, ids: readonly NewRegionIds[]): void {
    const { id } = ask.region;
    const peer = this.#peers.get(id);
    const reason =
      peer?.isLeader === true ? peer.admin.split(ask, ids) : 'it is not the leader of the Region';
    this.#tell(id, 'batch-split', reason);
  }

  /** What PD wants, of the peer and the epoch that it means. Null, or why not. */
  order(order: OrderedAdmin): string | null {
    const peer = this.#peers.get(order.regionId);
    if (peer === undefined) return 'the store has no replica of the Region';
    if (peer.peerId !== order.peerId) return 'the order is for another peer';
    if (!peer.isLeader) return 'it is not the leader of the Region';
    peer.wake('request');
    const reason = orderProblem(peer, order, this.#merges);
    this.#sweep();
    return reason;
  }
}

/** Among equals the first. (TiKV: peer.rs propose_transfer_leader) */
function furthest({ region, raw }: PeerFsm, stores: readonly StoreId[]): StoreId {
  const matched = (store: StoreId) => raw.raft.tracker.indexOf(peerOn(region, store)?.id ?? 0);
  return stores.reduce((best, store) => (matched(store) > matched(best) ? store : best));
}

function orderProblem(
  peer: PeerFsm,
  { epoch, wanted }: OrderedAdmin,
  merges: StoreMerges,
): string | null {
  if (peer.installing) return 'a snapshot is being installed';
  if (wanted.type === 'change-peer') return peer.admin.changePeersAt(wanted.changes, epoch);
  if (wanted.type === 'transfer-leader')
    return peer.admin.transferLeader(furthest(peer, wanted.to));
  if (epochStale(epoch, peer.region.epoch)) return 'the Region has changed in the meantime';
  return wanted.type === 'merge'
    ? merges.prepare(peer, wanted.target)
    : peer.admin.wantSplit(wanted);
}
