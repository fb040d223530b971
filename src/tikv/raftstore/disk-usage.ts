// Tracks how full the disks are: this store's, and the others' as their Raft messages report. A leader with a full disk
// rejects writes and transfers its leadership to a store with room. A leader without a majority with room also rejects
// writes. Entries for full stores are held back, except for as many as a majority needs. Room counts only on stores
// that answer. An almost full disk still accepts writes that end transactions or split Regions.
// (TiKV: raftstore/src/store/peer.rs check_normal_proposal_with_disk_full_opt, refill_disk_full_peers; kvproto
// disk_usage.proto, errorpb.proto DiskFull)

import type { PeerId, StoreId } from '../ids.ts';
import type { RawNode } from '../raft/raw-node.ts';
import { decide, isOn } from '../rules/decide.ts';
import { forceFeedsSurvivors, reportFullDisk, roomAmongAnswering } from './disk-rules.ts';
import type { RaftMessage, RegionError, Usage } from './message.ts';
import type { Force } from './recovery.ts';
import type { Peer, Region } from './region.ts';

/** What a proposal may still be written on. */
export type DiskFullOpt = 'NotAllowedOnFull' | 'AllowedOnAlmostFull';

interface Saved {
  readonly usage: Usage;
  readonly others: readonly (readonly [StoreId, Usage])[];
}

type DiskFull = Extract<RegionError, { type: 'DiskFull' }>;

/** The leader that is asked. */
interface Leading {
  readonly region: Region;
  readonly raw: RawNode;
  readonly down: readonly { readonly peer: Peer }[];
  readonly unanswering: readonly Peer[];
  readonly force: Force | null;
  readonly admin: { transferLeader(to: StoreId): string | null };
  handleReady(): void;
}

type Group = Pick<Leading, 'region' | 'raw' | 'down' | 'unanswering' | 'force'>;

const ROOM: Readonly<Record<Usage, number>> = { Normal: 2, AlmostFull: 1, AlreadyFull: 0 };

export class DiskUsage {
  readonly #storeId: StoreId;
  readonly #broken: { readonly rules: readonly string[] };
  /** This store's usage. */
  usage: Usage;
  /** The other stores that lack room. */
  readonly #others: Map<StoreId, Usage>;

  constructor(storeId: StoreId, broken: { readonly rules: readonly string[] }, saved: Saved) {
    this.#storeId = storeId;
    this.#broken = broken;
    this.usage = saved.usage;
    this.#others = new Map(saved.others);
  }

  /** The usage that shows in this store's heartbeats to PD. */
  get reported(): Usage {
    const { usage } = this;
    return decide(reportFullDisk, { usage }, this.#broken.rules).holds ? usage : 'Normal';
  }

  /** Every Raft message says how the disk of its sender is. */
  hear({ fromPeer, diskUsage }: RaftMessage): void {
    if (diskUsage !== undefined) this.#others.set(fromPeer.storeId, diskUsage);
    else if (this.#others.size > 0) this.#others.delete(fromPeer.storeId);
  }

  of(store: StoreId): Usage {
    return store === this.#storeId ? this.usage : (this.#others.get(store) ?? 'Normal');
  }

  /** May this leader send entries to the store? */
  takesEntries(store: StoreId, group: Group): boolean {
    if (this.#others.size === 0 || !this.#others.has(store)) return true;
    // Even a learner may be needed, because the forced leader's log may promote it.
    const isForcedLeader = group.force !== null;
    if (decide(forceFeedsSurvivors, { isForcedLeader }, this.#broken.rules).holds) return true;
    return this.#isShort(group) && this.#potentialQuorum(group).some((p) => p.storeId === store);
  }

  /** The error for a proposal, or null if there is room for it. A leader without room also transfers its leadership. */
  refuses(peer: Leading, opt: DiskFullOpt): DiskFull | null {
    const allowed = opt === 'AllowedOnAlmostFull' ? 'AlmostFull' : 'Normal';
    const isShort = this.#isShort(peer);
    if (ROOM[this.usage] < ROOM[allowed]) {
      const to = isShort ? null : this.#successor(peer);
      if (to !== null && peer.admin.transferLeader(to) === null) peer.handleReady();
      return { type: 'DiskFull', storeIds: [this.#storeId] };
    }
    if (this.#others.size === 0) return null;
    const quorum = isShort ? this.#potentialQuorum(peer) : [];
    const isSafe = quorum.every(({ storeId }) => ROOM[this.#others.get(storeId) ?? 'Normal'] > 0);
    if (isSafe && (!isShort || opt === 'AllowedOnAlmostFull')) return null;
    const storeIds = peer.region.peers
      .map(({ storeId }) => storeId)
      .filter((store) => this.#others.has(store));
    return { type: 'DiskFull', storeIds };
  }

  /** The peers that a leader can count on. If those that answer are not a majority, room is not what the Region lacks. */
  #counted(group: Group): readonly Peer[] {
    const { peers } = group.region;
    if (!isOn(roomAmongAnswering, this.#broken.rules)) return peers;
    const { unanswering } = group;
    const answering = peers.filter((peer) => !unanswering.includes(peer) && !isDown(group, peer));
    return isQuorum(group, answering) ? answering : peers;
  }

  /** Whether the peers with room are not a majority. The leader counts as having room. */
  #isShort(group: Group): boolean {
    if (this.#others.size === 0) return false;
    const roomy = this.#counted(group).filter(({ storeId }) => !this.#others.has(storeId));
    return !isQuorum(group, roomy);
  }

  /** As many peers as make a majority: those with most room first, then those with the longest log. */
  #potentialQuorum(group: Group): Peer[] {
    const room = ({ storeId }: Peer) => ROOM[this.#others.get(storeId) ?? 'Normal'];
    const next = ({ id }: Peer) => group.raw.raft.tracker.get(id)?.nextIdx ?? 0;
    const asked = this.#counted(group)
      .filter((peer) => !isDown(group, peer))
      .toSorted((a, b) => room(b) - room(a) || next(b) - next(a));
    const quorum: Peer[] = [];
    for (const peer of asked) {
      quorum.push(peer);
      if (isQuorum(group, quorum)) break;
    }
    return quorum;
  }

  /** A voter with room that answers. */
  #successor(group: Group): StoreId | null {
    const found = this.#counted(group).find(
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
