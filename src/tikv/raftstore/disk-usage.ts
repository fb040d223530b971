// Tracks how full this store's disk is, and what the other stores report about theirs in Raft messages. A leader
// rejects writes if its own disk is full, or if no majority has free space. It holds back entries from full stores,
// unless it needs them for a majority. An almost full disk still accepts raw writes, splits, and writes that end
// transactions.
// (TiKV: raftstore/src/store/peer.rs check_normal_proposal_with_disk_full_opt, refill_disk_full_peers; kvproto
// disk_usage.proto, errorpb.proto DiskFull)

import type { PeerId, StoreId } from '../ids.ts';
import type { RawNode } from '../raft/raw-node.ts';
import { holds, isOn } from '../rules/decide.ts';
import { forceFeedsSurvivors, reportFullDisk, roomAmongAnswering } from './disk-rules.ts';
import type { RaftMessage, RegionError, DiskFullness } from './message.ts';
import type { Force } from './recovery.ts';
import type { Peer, Region } from './region.ts';

/** Says whether a proposal may still be written to an almost full disk. */
export type DiskFullOpt = 'NotAllowedOnFull' | 'AllowedOnAlmostFull';

interface Saved {
  readonly usage: DiskFullness;
  readonly others: readonly (readonly [StoreId, DiskFullness])[];
}

type DiskFull = Extract<RegionError, { type: 'DiskFull' }>;

/** The parts of a leader that the disk checks use. */
interface LeaderPeer {
  readonly region: Region;
  readonly raw: RawNode;
  readonly down: readonly { readonly peer: Peer }[];
  readonly unanswering: readonly Peer[];
  readonly force: Force | null;
  readonly admin: { transferLeader(to: StoreId): string | null };
  handleReady(): void;
}

type Group = Pick<LeaderPeer, 'region' | 'raw' | 'down' | 'unanswering' | 'force'>;

const FREE_SPACE_RANK: Readonly<Record<DiskFullness, number>> = {
  Normal: 2,
  AlmostFull: 1,
  AlreadyFull: 0,
};

export class DiskUsage {
  readonly #storeId: StoreId;
  readonly #broken: { readonly rules: readonly string[] };
  /** The state of this store's own disk. */
  usage: DiskFullness;
  /** The other stores whose disks are full or almost full. */
  readonly #others: Map<StoreId, DiskFullness>;

  constructor(storeId: StoreId, broken: { readonly rules: readonly string[] }, saved: Saved) {
    this.#storeId = storeId;
    this.#broken = broken;
    this.usage = saved.usage;
    this.#others = new Map(saved.others);
  }

  /** The disk usage that this store reports in its heartbeats to PD. */
  get reported(): DiskFullness {
    const { usage } = this;
    return holds(reportFullDisk, { usage }, this.#broken.rules) ? usage : 'Normal';
  }

  /** Records the sender's disk usage, which every Raft message carries. */
  noteSenderUsage({ fromPeer, diskUsage }: RaftMessage): void {
    if (diskUsage !== undefined) this.#others.set(fromPeer.storeId, diskUsage);
    else if (this.#others.size > 0) this.#others.delete(fromPeer.storeId);
  }

  of(store: StoreId): DiskFullness {
    return store === this.#storeId ? this.usage : (this.#others.get(store) ?? 'Normal');
  }

  /** Returns whether the leader may send log entries to this store. */
  takesEntries(store: StoreId, group: Group): boolean {
    if (this.#others.size === 0 || !this.#others.has(store)) return true;
    // A forced leader sends entries to learners too, because an entry in its log may promote one of them to a voter.
    const isForcedLeader = group.force !== null;
    if (holds(forceFeedsSurvivors, { isForcedLeader }, this.#broken.rules)) return true;
    return (
      this.#lacksQuorumWithSpace(group) &&
      this.#potentialQuorum(group).some((p) => p.storeId === store)
    );
  }

  /**
   * Returns the error for a proposal, or null if there is enough space for it. A leader whose own disk is too full also
   * tries to transfer its leadership.
   */
  refuses(peer: LeaderPeer, opt: DiskFullOpt): DiskFull | null {
    const allowed = opt === 'AllowedOnAlmostFull' ? 'AlmostFull' : 'Normal';
    const lacksQuorum = this.#lacksQuorumWithSpace(peer);
    if (FREE_SPACE_RANK[this.usage] < FREE_SPACE_RANK[allowed]) {
      const to = lacksQuorum ? null : this.#successor(peer);
      if (to !== null && peer.admin.transferLeader(to) === null) peer.handleReady();
      return { type: 'DiskFull', storeIds: [this.#storeId] };
    }
    if (this.#others.size === 0) return null;
    const quorum = lacksQuorum ? this.#potentialQuorum(peer) : [];
    const isSafe = quorum.every(
      ({ storeId }) => FREE_SPACE_RANK[this.#others.get(storeId) ?? 'Normal'] > 0,
    );
    if (isSafe && (!lacksQuorum || opt === 'AllowedOnAlmostFull')) return null;
    const storeIds = peer.region.peers
      .map(({ storeId }) => storeId)
      .filter((store) => this.#others.has(store));
    return { type: 'DiskFull', storeIds };
  }

  /**
   * Returns the peers among which the leader looks for a majority with free space. Normally these are the peers that
   * respond. If too few respond to form a majority, all peers count, so that an outage is not reported as a full disk.
   */
  #countedPeers(group: Group): readonly Peer[] {
    const { peers } = group.region;
    if (!isOn(roomAmongAnswering, this.#broken.rules)) return peers;
    const { unanswering } = group;
    const answering = peers.filter((peer) => !unanswering.includes(peer) && !isDown(group, peer));
    return isQuorum(group, answering) ? answering : peers;
  }

  /** Returns whether the peers with free space fall short of a majority. The leader always counts as having space. */
  #lacksQuorumWithSpace(group: Group): boolean {
    if (this.#others.size === 0) return false;
    const withSpace = this.#countedPeers(group).filter(({ storeId }) => !this.#others.has(storeId));
    return !isQuorum(group, withSpace);
  }

  /** Picks just enough peers for a majority, preferring those with the most free space and then the longest log. */
  #potentialQuorum(group: Group): Peer[] {
    const space = ({ storeId }: Peer) => FREE_SPACE_RANK[this.#others.get(storeId) ?? 'Normal'];
    const next = ({ id }: Peer) => group.raw.raft.tracker.get(id)?.nextIdx ?? 0;
    const candidates = this.#countedPeers(group)
      .filter((peer) => !isDown(group, peer))
      .toSorted((a, b) => space(b) - space(a) || next(b) - next(a));
    const quorum: Peer[] = [];
    for (const peer of candidates) {
      quorum.push(peer);
      if (isQuorum(group, quorum)) break;
    }
    return quorum;
  }

  /** Finds a responsive voter with free space that could take over as the leader. */
  #successor(group: Group): StoreId | null {
    const found = this.#countedPeers(group).find(
      (peer) =>
        peer.role !== 'Learner' && this.of(peer.storeId) === 'Normal' && !isDown(group, peer),
    );
    return found?.storeId ?? null;
  }

  save(): Saved {
    return { usage: this.usage, others: [...this.#others].toSorted(([a], [b]) => a - b) };
  }
}

const isDown = ({ down }: Group, { id }: Peer): boolean => down.some(({ peer }) => peer.id === id);

function isQuorum({ raw }: Group, peers: readonly Peer[]): boolean {
  const ids = new Set<PeerId>(peers.map(({ id }) => id));
  return raw.raft.tracker.hasQuorum((id) => ids.has(id));
}
