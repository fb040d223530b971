// The Raft history that all judges (invariant checkers) share. It records what the journal says and checks nothing. To
// stay bounded, it drops entries that every peer stored and applied long ago.

import { newList, NONE, pushed } from '../../base/lists.ts';
import { storeNode, type NodeId, type PeerId, type RegionId } from '../../tikv/ids.ts';
import { isReplication, type StateRole } from '../../tikv/raft/message.ts';
import type { RaftMessage } from '../../tikv/raftstore/message.ts';
import type { JournalRecord } from '../record.ts';
import type { RecordId } from '../record-id.ts';
import { forgetDestroyed, forgetVersions } from './exemptions.ts';
import {
  replicaContentsOf,
  newAppliedOrder,
  noteApplied,
  noteLosses,
  type AppliedOrder,
  type ReplicaContents,
  type DataLoss,
} from './losses.ts';
import { IndexedLog } from './indexed-log.ts';
import type { RecordOf } from './record-of.ts';
import { PeerPast, sameEntry, type TrackedEntry, type Voters } from './peer-past.ts';
import { newTxnsPast, takeRequest, takeTxn, type TxnsPast } from './txn-past.ts';

/** The first entry seen as committed at an index. */
export interface FirstCommit {
  readonly entry: TrackedEntry;
  /** The term of the first peer that saw the entry committed. */
  readonly term: number;
  /** The voters at the time of the commit, according to the first peer that saw it. */
  readonly conf: Voters;
  readonly by: RecordId;
}

/** The first entry applied at an index, and the digest of the data afterward. */
export interface FirstApply {
  readonly term: number;
  readonly digest: number;
  readonly state: number;
  readonly by: RecordId;
}

export interface ElectedLeader {
  readonly term: number;
  readonly node: NodeId;
  /** The leader's last index when it was elected. */
  readonly lastIndex: number;
  readonly by: RecordId;
}

/** The number of past leaders to remember. No peer can still win an election in a term older than these. */
const LEADERS_MAX = 4096;

/** How many entries to keep below the index that all peers have persisted and applied, and how often to prune the rest. */
const ENTRIES_KEPT = 4096;
const PRUNED_EVERY = 1024;

export class RegionPast {
  readonly id: RegionId;
  /** One peer per store. There are so few that a linear search beats a map. */
  peers: readonly PeerPast[] = NONE;
  readonly byId = new Map<PeerId, PeerPast>();
  /** The leader of each term. */
  readonly leaders = new Map<number, ElectedLeader>();
  /** The latest term that had a leader. */
  lastLed = 0;
  readonly committed: IndexedLog<FirstCommit>;
  readonly applied: IndexedLog<FirstApply>;
  /** The term of the latest force leader in an unsafe recovery. Such a leader commits without a majority. */
  forcedTerm = 0;
  /** The stores that the force leader treats as failed. If one is still running, it may get a new, empty replica. */
  forcedWithout: readonly NodeId[] = NONE;
  /** The highest index that any peer has applied. */
  reached = 0;
  private prunedAt = 0;
  /** The index in `peers` that the last lookup found. `peerOn` tries it first. */
  private asked = 0;

  constructor(id: RegionId, base: number) {
    this.id = id;
    this.committed = new IndexedLog(base);
    this.applied = new IndexedLog(base);
  }

  peerOn(node: NodeId): PeerPast | undefined {
    const { peers, asked } = this;
    if (asked < peers.length && peers[asked]!.node === node) return peers[asked];
    return this.search(node);
  }

  private search(node: NodeId): PeerPast | undefined {
    const { peers } = this;
    for (let i = 0; i < peers.length; i++)
      if (peers[i]!.node === node) return peers[(this.asked = i)];
    return undefined;
  }

  elect(leadership: ElectedLeader): void {
    const { term } = leadership;
    if (!this.leaders.has(term)) this.leaders.set(term, leadership);
    this.lastLed = Math.max(this.lastLed, term);
    if (this.leaders.size > LEADERS_MAX) this.leaders.delete(this.leaders.keys().next().value!);
  }

  takeCommitted(index: number, by: RecordId): void {
    const peer = this.peerOn(by.node);
    if (peer === undefined) return;
    peer.committed = index;
    this.commit(peer, index, by);
  }

  takeApplied(event: RecordOf<'raftstore/applied'>['event'], by: RecordId): void {
    const peer = this.peerOn(by.node);
    if (peer === undefined) return;
    const { index, term, digest, state } = event;
    peer.applied = index;
    if (index > peer.disk.last) peer.appliedFirst = index;
    peer.appliedTerm = term;
    this.reached = Math.max(this.reached, index);
    if (this.applied.at(index) === undefined && index > this.applied.base)
      this.applied.put(index, { term, digest, state, by });
  }

  /** Resets the history to this survivor's log after an unsafe recovery. `kept` is the last applied entry that survived. */
  resetToSurvivor(survivor: PeerPast, kept: number): void {
    const { committed, leaders } = this;
    let index = Math.max(survivor.committed, committed.base) + 1;
    const isKept = (known?: FirstCommit, survivorEntry?: TrackedEntry) =>
      known && survivorEntry && sameEntry(known.entry, survivorEntry);
    while (isKept(committed.at(index), survivor.log.at(index))) index += 1;
    if (committed.base > survivor.committed) committed.reset(survivor.committed);
    else committed.cut(index);
    this.applied.cut(kept + 1);
    this.reached = kept;
    this.forcedTerm = survivor.term;
    for (const term of leaders.keys()) if (term >= survivor.term) leaders.delete(term);
    this.lastLed = Math.min(this.lastLed, survivor.term);
  }

  /** Marks this peer's log as committed up to `index`, and records the newly committed entries. */
  commit(peer: PeerPast, index: number, by: RecordId): void {
    const { committed } = this;
    if (index <= committed.last) return;
    // Skip the entries that a snapshot has replaced, because their contents are unknown.
    if (peer.log.base > committed.last) committed.reset(peer.log.base);
    for (let i = committed.last + 1; i <= index; i++) {
      const entry = peer.log.at(i);
      if (entry === undefined) return;
      committed.put(i, { entry, term: peer.term, conf: peer.conf, by });
    }
    if (index - this.prunedAt >= PRUNED_EVERY) this.prune();
  }

  /**
   * Drops entries that every log has compacted, or that every peer persisted and applied long ago. A restart never goes
   * back that far.
   */
  prune(): void {
    let floor = Infinity;
    for (const peer of this.peers) {
      if (peer.gone) continue;
      floor = Math.min(floor, Math.max(peer.log.base, peer.settled - ENTRIES_KEPT));
    }
    if (floor === Infinity) return;
    for (const peer of this.peers) peer.forget(floor);
    this.committed.dropTo(floor);
    this.applied.dropTo(floor);
    this.prunedAt = this.committed.last;
  }
}

const ROLES = {
  'raft/became-follower': 'Follower',
  'raft/became-pre-candidate': 'PreCandidate',
  'raft/became-candidate': 'Candidate',
  'raft/became-leader': 'Leader',
} as const satisfies Record<string, StateRole>;

/** A `RaftPast` after a structured clone: the same objects, without their prototypes. */
export interface SavedRaftPast {
  readonly regions: ReadonlyMap<RegionId, RegionPast>;
  readonly onNode: ReadonlyMap<NodeId, PeerPast[]>;
  readonly txns: TxnsPast;
  readonly order: AppliedOrder;
}

export class RaftPast {
  txns: TxnsPast = newTxnsPast();
  /** The losses from the latest recovery step. They are read right after that step, so they are not saved. */
  losses: readonly DataLoss[] = NONE;
  #order = newAppliedOrder();
  readonly #regions = new Map<RegionId, RegionPast>();
  readonly #onNode = new Map<NodeId, PeerPast[]>();
  /** Caches the last lookup, because several judges request the same Region for each record. */
  #lastRegion: RegionPast | undefined;

  save(): SavedRaftPast {
    return { regions: this.#regions, onNode: this.#onNode, txns: this.txns, order: this.#order };
  }

  /** Restores a structured clone of what `save` returned, reattaching each object's prototype. */
  load({ regions, onNode, txns, order }: SavedRaftPast): void {
    this.#order = order;
    this.txns = txns;
    this.#lastRegion = undefined;
    for (const [id, region] of regions) {
      Object.setPrototypeOf(region, RegionPast.prototype);
      for (const list of [region.committed, region.applied])
        Object.setPrototypeOf(list, IndexedLog.prototype);
      for (const peer of region.byId.values()) {
        Object.setPrototypeOf(peer, PeerPast.prototype);
        for (const list of [peer.log, peer.disk]) Object.setPrototypeOf(list, IndexedLog.prototype);
      }
      this.#regions.set(id, region);
    }
    for (const [node, peers] of onNode) this.#onNode.set(node, peers);
  }

  region(id: RegionId): RegionPast | undefined {
    if (this.#lastRegion?.id !== id) this.#lastRegion = this.#regions.get(id);
    return this.#lastRegion;
  }

  peer(region: RegionId, node: NodeId): PeerPast | undefined {
    return this.region(region)?.peerOn(node);
  }

  peersOn(node: NodeId): readonly PeerPast[] {
    return this.#onNode.get(node) ?? NONE;
  }

  /** Checks whether this store is the first to apply the Region's current entry, so that each change is checked only once. */
  isFirst(region: RegionId, node: NodeId): boolean {
    const known = this.#regions.get(region);
    const peer = known?.peerOn(node);
    return known !== undefined && peer !== undefined && peer.applied >= known.reached;
  }

  /** Returns a running replica's contents now, or once it has applied entry `index`. */
  replicaContents(region: RegionId, node: NodeId, index?: number): ReplicaContents | null {
    const peer = this.peer(region, node);
    if (peer?.alive !== true || !peer.initialized) return null;
    return replicaContentsOf(this.#order, { region, node, applied: index ?? peer.applied });
  }

  /** Processes a record. Reading `type` is slow at megamorphic call sites, so callers that have it pass it in. */
  take(record: JournalRecord, type = record.event.type): void {
    const { id } = record;
    switch (type) {
      case 'disk/write-started':
        return;
      case 'network/sent': {
        const { message } = (record as RecordOf<typeof type>).event;
        if (message.type === 'raft') this.#noteSent(message, id);
        else if (message.type === 'txn-request') takeRequest(this.txns, message.request);
        return;
      }
      case 'raft/appended': {
        const { region, entries } = (record as RecordOf<typeof type>).event;
        return this.peer(region, id.node)?.append(entries, id);
      }
      case 'raftstore/entries-taken': {
        const { region, entries } = (record as RecordOf<typeof type>).event;
        return this.peer(region, id.node)?.write(entries, id);
      }
      case 'raftstore/persisted': {
        const { region, index, term } = (record as RecordOf<typeof type>).event;
        return this.peer(region, id.node)?.persisted(index, term);
      }
      case 'disk/durable': {
        const { queue, write } = (record as RecordOf<typeof type>).event;
        if (queue === 'raft')
          for (const peer of this.peersOn(id.node)) peer.finishHardStateWrites(write);
        return;
      }
      case 'raft/committed': {
        const { region, index } = (record as RecordOf<typeof type>).event;
        return this.region(region)?.takeCommitted(index, id);
      }
      case 'raftstore/applied': {
        const { event } = record as RecordOf<typeof type>;
        noteApplied(this.#order, record as RecordOf<typeof type>);
        return this.region(event.region)?.takeApplied(event, id);
      }
      default:
        return this.#takeRare(record);
    }
  }

  #takeRare(record: JournalRecord): void {
    const { event, id } = record;
    const losses = noteLosses(this.#order, record);
    this.losses = losses;
    for (const loss of losses) forgetVersions(this.txns, loss);
    switch (event.type) {
      case 'raftstore/leader-forced': {
        const region = this.region(event.region);
        const survivor = region?.peerOn(id.node);
        if (region === undefined || survivor === undefined) return;
        region.forcedWithout = event.failed.map(storeNode);
        // Remove only the peers that are down. The force leader also excludes running peers that have no data yet, but
        // those may still receive it.
        for (const node of region.forcedWithout)
          if (region.peerOn(node)?.alive !== true) this.#removePeer(region.id, node);
        return region.resetToSurvivor(survivor, losses[0]?.kept ?? region.reached);
      }
      case 'raftstore/peer-started':
        return this.#start(record as RecordOf<'raftstore/peer-started'>);
      case 'node/killed':
      case 'node/panicked':
        for (const peer of this.peersOn(event.node)) {
          peer.stop();
          if (!peer.initialized) this.#removePeer(peer.region, event.node);
        }
        return;
      case 'node/destroyed':
        for (const peer of this.peersOn(event.node)) peer.destroy();
        return;
      case 'raft/became-follower':
      case 'raft/became-pre-candidate':
      case 'raft/became-candidate':
      case 'raft/became-leader':
      case 'raft/voted':
      case 'raft/truncated':
      case 'raft/snapshot-restored':
      case 'raft/conf-changed':
      case 'raftstore/hard-state-written':
      case 'raftstore/log-compacted':
      case 'raftstore/snapshot-installed': {
        const region = this.region(event.region);
        const peer = region?.peerOn(id.node);
        if (region !== undefined && peer !== undefined) takeRaft(record, region, peer);
        return;
      }
      case 'raftstore/peer-created': {
        const region = this.#regions.get(event.region);
        if (region !== undefined) this.#addPeer(region, { peer: event.peer, by: id });
        return;
      }
      case 'raftstore/peer-destroyed':
        return this.#removePeer(event.region, id.node);
      case 'raftstore/range-destroyed':
        return forgetDestroyed(this.txns, event);
      case 'mvcc/lock-written':
      case 'mvcc/lock-removed':
      case 'mvcc/range-deleted':
      case 'mvcc/write-written':
      case 'mvcc/write-removed':
        if (this.isFirst(event.region, id.node)) takeTxn(this.txns, record);
        return;
      default:
        return takeTxn(this.txns, record);
    }
  }

  /** Removes the peer from its store. Its disk contents are remembered, because other peers have relied on them. */
  #removePeer(region: RegionId, node: NodeId): void {
    const peer = this.peer(region, node);
    if (peer === undefined) return;
    peer.destroy();
    const known = this.region(region) as RegionPast;
    known.peers = newList(known.peers.filter((other) => other !== peer));
    const others = this.peersOn(node).filter((other) => other !== peer);
    this.#onNode.set(node, others);
  }

  #start(record: RecordOf<'raftstore/peer-started'>): void {
    const { region: announced, peer: peerId, commit, firstIndex } = record.event;
    const { node } = record.id;
    let region = this.#regions.get(announced.id);
    if (region === undefined) {
      region = new RegionPast(announced.id, firstIndex - 1);
      this.#regions.set(announced.id, region);
    }
    const known = region.peerOn(node);
    const peer =
      known?.id === peerId ? known : this.#addPeer(region, { peer: peerId, by: record.id });
    if (known === peer && peer.alive && !peer.initialized) peer.initialize(record);
    else peer.restart(record);
    // On reused disks, a store may start with entries that this journal never showed, so forget all keys.
    if (this.txns.firstIssued > 0 && region.reached > 0 && peer.applied > region.reached)
      this.txns.keys.clear();
    region.reached = Math.max(region.reached, peer.applied);
    region.commit(peer, commit, record.id);
    region.prune();
  }

  /** Adds a new peer to the Region, replacing any earlier peer on the same store. */
  #addPeer(region: RegionPast, origin: { readonly peer: PeerId; readonly by: RecordId }): PeerPast {
    const { node } = origin.by;
    const before = region.peerOn(node);
    const peer = new PeerPast({ region: region.id, ...origin });
    peer.appliedFirst = region.byId.get(peer.id)?.appliedFirst ?? 0;
    const others = this.peersOn(node).filter((other) => other !== before);
    this.#onNode.set(node, [...others, peer]);
    const { peers } = region;
    region.peers =
      before === undefined ? pushed(peers, peer) : peers.with(peers.indexOf(before), peer);
    region.byId.set(peer.id, peer);
    return peer;
  }

  /** Records the term and vote that a message announces, since other peers may now rely on them. */
  #noteSent(envelope: RaftMessage, by: RecordId): void {
    const peer = this.peer(envelope.regionId, by.node);
    if (peer?.initialized !== true) return;
    const { message } = envelope;
    if (message.term === peer.toldTerm?.term && isReplication(message.msgType)) return;
    const term = announcedTerm(envelope);
    if (term !== null && term >= (peer.toldTerm?.term ?? 0)) peer.toldTerm = { term, by };
    const vote = announcedVote(message);
    if (vote !== null && message.term >= (peer.toldVote?.term ?? 0))
      peer.toldVote = { term: message.term, vote, by };
  }
}

function takeRaft({ event, id }: JournalRecord, region: RegionPast, peer: PeerPast): void {
  switch (event.type) {
    case 'raft/became-leader': {
      const { term, lastIndex } = event;
      region.elect({ term, node: peer.node, lastIndex, by: id });
      return peer.enter('Leader', term);
    }
    case 'raft/became-follower':
    case 'raft/became-pre-candidate':
    case 'raft/became-candidate':
      return peer.enter(ROLES[event.type], event.term);
    case 'raft/voted':
      if (!event.granted || event.pre) return;
      if (event.term > peer.term) peer.enter('Follower', event.term);
      peer.vote = event.candidate;
      return;
    case 'raft/truncated':
      return peer.log.cut(event.from);
    case 'raft/snapshot-restored':
      return peer.restore(event.index);
    case 'raft/conf-changed':
      peer.conf = event.confState;
      return;
    case 'raftstore/hard-state-written':
      return peer.startHardStateWrite(event.write, event.term, event.vote);
    case 'raftstore/log-compacted':
      peer.forget(event.index);
      return region.prune();
    case 'raftstore/snapshot-installed':
      peer.installed(event.index, event.to);
      return region.prune();
    default:
  }
}

/** Returns the sender's term as stated in a message, or null for pre-votes, which use a term that no peer has entered yet. */
export function announcedTerm({ message }: RaftMessage): number | null {
  const { msgType, term } = message;
  if (term === 0 || msgType === 'MsgRequestPreVote') return null;
  return msgType === 'MsgRequestPreVoteResponse' && message.reject !== true ? null : term;
}

/** The peer that the message's sender claims to have voted for. */
export function announcedVote(message: RaftMessage['message']): PeerId | null {
  const { msgType } = message;
  if (msgType === 'MsgRequestVote') return message.from;
  return msgType === 'MsgRequestVoteResponse' && message.reject !== true ? message.to : null;
}
