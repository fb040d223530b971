// Holds a replica's storage, Raft node and pending requests, and sends its messages and events. The subclass in peer.ts
// decides the order in which the work is done. (TiKV: raftstore/src/store/peer.rs)
/* oxlint-disable max-lines -- all of a replica's state is created and saved in one place */

import { mapped, newList, NONE, pushed } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { microsOf } from '../config.ts';
import { storeNode, type Micros, type PeerId, type RegionId, type StoreId } from '../ids.ts';
import { payloadSize, type Entry } from '../raft/entry.ts';
import { RaftError } from '../raft/error.ts';
import { newMessage, type Draft, type Message, type SoftState } from '../raft/message.ts';
import { loadRawNode, newRawNode, type RawNode } from '../raft/raw-node.ts';
import { confChangeOf, type PeerChange } from './admin-command.ts';
import { Applier, type DataStats } from './apply.ts';
import { CmdEpochChecker } from './cmd-epoch-checker.ts';
import { Hibernation } from './hibernation.ts';
import type { RaftstoreEvent } from './event.ts';
import { learnRemoval, revealsRemovalEarly } from './safe-removal.ts';
import type { RaftMessage, RegionError, WriteDoubt } from './message.ts';
import { unknownRegion } from './bootstrap.ts';
import { covers, spanning } from './merge.ts';
import { PeerStorage } from './peer-storage.ts';
import { PeerAdmin } from './peer-admin.ts';
import {
  type PendingRegionChange,
  type Compacted,
  type DestroyReason,
  type LogPosition,
  type PeerOptions,
  type Unpersisted,
} from './peer-context.ts';
import { PeerHeartbeats } from './peer-heartbeats.ts';
import { PeerMerge } from './peer-merge.ts';
import { PeerReads } from './peer-reads.ts';
import { ProposalQueue, type PendingProposal } from './proposals.ts';
import { ReadProgress } from './read-progress.ts';
import type { Force } from './recovery.ts';
import { peerById, peerOn, type Peer, type Region } from './region.ts';
import { isInitialMessage } from './route-raft-message.ts';
import { decodeSnapshotData } from './snapshot-data.ts';
import { type Installing } from './snapshot-install.ts';
import { StaleCheck } from './stale-state.ts';

type Saved = ReturnType<PeerState['save']>;

/** An event without its `region` field, which the peer fills in. */
type WithoutRegion<Event> = Event extends { readonly region: RegionId }
  ? Omit<Event, 'region'>
  : never;

export abstract class PeerState {
  readonly regionId: RegionId;
  readonly peerId: PeerId;
  readonly storage: PeerStorage;
  readonly #raw: RawNode;
  protected readonly options: PeerOptions;
  protected readonly applier: Applier;
  protected readonly self: Peer;
  /** The peers that have sent messages to this one. They may need a reply even if they are not known members. */
  protected readonly others: Map<PeerId, Peer>;
  /** The snapshot that is being installed, if any. The peer handles no Ready until it is done. */
  protected installation: Installing | null;
  protected changing: PendingRegionChange | null;
  protected compacted: Compacted[];
  /** If this is not null, the store must destroy the peer for this reason. */
  destroyReason: DestroyReason | null = null;
  /** If this is set, the peer will be destroyed as soon as its snapshot or Region change is durable. */
  protected postponedDestroy: DestroyReason | null;
  protected soft: SoftState = { leaderId: 0, raftState: 'Follower' };
  protected readonly unpersisted = newList<Unpersisted>();
  protected readonly proposals: ProposalQueue;
  readonly reads: PeerReads;
  readonly readProgress: ReadProgress;
  readonly admin: PeerAdmin;
  readonly merge: PeerMerge;
  readonly epochChecker: CmdEpochChecker;
  readonly hibernation: Hibernation;
  readonly stale: StaleCheck;
  /** Tracks when each peer last responded. Only a leader uses this. */
  readonly heartbeats: PeerHeartbeats;
  /** Until this entry is applied, the leader announces each commit immediately instead of with its next message. */
  protected urgentIndex: number | null;
  /**
   * The peer's `changeCountOf` (term plus epoch) when the store last found that this leader had nothing to report to PD.
   * As long as the current value differs, `handleReady` asks the store to check again.
   */
  seenAt: number;
  /**
   * The stores about which another report of a failed connection would change nothing, because nothing has used `raw`
   * since the last one. A restored peer starts with none, which only repeats work.
   */
  protected knownUnreachable: readonly StoreId[] = NONE;
  /** This is set while the peer is a forced leader in an unsafe recovery, or is trying to become one. */
  force: Force | null;

  constructor(options: PeerOptions, state?: Saved) {
    this.options = options;
    this.regionId = options.regionId;
    this.storage = new PeerStorage(options.engines, options.regionId, state?.storage);
    const me = state?.me ?? options.created?.peer ?? peerOn(this.region, options.storeId);
    assert(me !== undefined, `Region ${this.regionId} has no peer on this store`);
    this.self = me;
    this.peerId = me.id;
    this.applier = new Applier(options);
    const changing = state?.changing ?? null;
    this.changing = changing === null ? null : { ...changing, rest: [...changing.rest] };
    const config = { id: me.id, region: this.regionId, applied: this.applied, ...options.raft };
    this.#raw =
      state === undefined
        ? newRawNode(config, this.storage)
        : loadRawNode(config, this.storage, state.raft);
    if (state !== undefined) this.soft = state.soft;
    const { inherited } = options;
    const inheritedWrites =
      inherited === undefined
        ? []
        : [{ number: 0, write: inherited, event: null, envelopes: [], messages: [] }];
    for (const ready of state?.unpersisted ?? inheritedWrites)
      this.unpersisted.push({ ...ready, messages: [...ready.messages] });
    this.proposals = new ProposalQueue(state?.proposals);
    this.reads = new PeerReads(this, options, state?.reads);
    this.readProgress = new ReadProgress(this, options, state?.readProgress);
    this.admin = new PeerAdmin(this, options, state?.admin);
    this.merge = new PeerMerge(this, options, state?.merge);
    this.epochChecker = new CmdEpochChecker(state?.epochs);
    this.hibernation = new Hibernation(this, options.settings, state?.hibernation);
    this.others = new Map((state?.others ?? []).map((peer) => [peer.id, peer]));
    this.installation = state?.installing ?? null;
    this.postponedDestroy = state?.postponedDestroy ?? null;
    this.stale = new StaleCheck(state?.stale);
    this.heartbeats = new PeerHeartbeats(state?.heartbeats);
    this.compacted = [...(state?.compacted ?? [])];
    this.seenAt = state?.seenAt ?? 0;
    this.force = state?.force ? { ...state.force } : null;
    this.applier.computed = state?.computed ?? null;
    this.urgentIndex = state?.urgentIndex ?? null;
  }

  /**
   * The Raft node. Any use may change it, even a dropped proposal, so each one makes the peer hear of unreachable stores
   * again. The getters that the store reads after every such report use `#raw` instead.
   */
  get raw(): RawNode {
    this.knownUnreachable = NONE;
    return this.#raw;
  }

  /** Sends, persists and applies everything that Raft has ready. */
  abstract handleReady(): void;

  /** Adds the Region's id to an event, and emits it. */
  protected emit(event: WithoutRegion<RaftstoreEvent>): void {
    this.options.sink.emit(Object.assign(event, { region: this.regionId }));
  }

  /** Marks this peer as changed, so that the store checks it at the end of the step. */
  protected touch(): void {
    const { touched } = this.options;
    if (touched.at(-1) !== this.regionId && !touched.includes(this.regionId))
      touched.push(this.regionId);
  }

  /** Makes the next `handleReady` ask the store to check this leader, whether or not it has changed. */
  checkAgain(): void {
    this.seenAt = 0;
    this.knownUnreachable = NONE;
  }

  /** Fails each of these requests with the same error. */
  protected refuse(tags: readonly number[], error: RegionError): void {
    for (const tag of tags)
      if (tag !== 0) this.options.results.push({ type: 'refused', tag, error });
  }

  /** Reports that the outcome of these proposals is unknown, because other replicas may have committed them. */
  protected reportUndetermined(proposals: readonly PendingProposal[], why: WriteDoubt): void {
    this.refuse(
      proposals.map(({ tag }) => tag),
      { type: 'UndeterminedResult', why },
    );
  }

  /** Builds an EpochNotMatch error that describes only this Region, without its neighbors. */
  epochNotMatch(): RegionError {
    return { type: 'EpochNotMatch', currentRegions: [this.region] };
  }

  /** The Region as the peer reports it. A split, merge, membership change or snapshot appears here only once it is durable. */
  get region(): Region {
    if (this.installation?.stage === 'kv')
      return this.installation.before ?? unknownRegion(this.regionId);
    return this.changing?.before ?? this.storage.region;
  }

  /**
   * The key range that no other Region on this store may use, including the keys of an incoming snapshot. (TiKV:
   * pending_snapshot_regions)
   */
  get claimed(): Region {
    const { snapshot } = this.raw.raft.log.unstable;
    const { region, initialized } = this.storage;
    const isMerging = this.changing?.exec.type === 'region-merged';
    const current = isMerging ? region : (this.changing?.before ?? region);
    if (snapshot === null) return current;
    const incoming = decodeSnapshotData(snapshot.data).region;
    if (!initialized) return incoming;
    return covers(current, incoming) ? current : spanning(current, incoming);
  }

  get me(): Peer {
    return this.peer(this.peerId) ?? this.self;
  }

  get isLeader(): boolean {
    return this.soft.raftState === 'Leader';
  }

  get term(): number {
    return this.#raw.raft.term;
  }

  /** The applied index. An entry that changes the Region counts as applied only once that change is durable. */
  get applied(): number {
    return this.changing === null
      ? this.storage.applyState.appliedIndex
      : this.changing.entry.index - 1;
  }

  /**
   * Whether this leader has committed a split that it has not applied yet. Other stores may apply the split first, and
   * elect leaders for the new Regions. (TiKV: is_splitting)
   */
  get isSplitting(): boolean {
    const index = this.epochChecker.pendingIndex('batch-split', this.term);
    return index !== null && this.isLeader && index <= this.raw.raft.log.committed;
  }

  /** The current leader, as far as this peer knows. */
  get leader(): Peer | null {
    return this.peer(this.soft.leaderId) ?? null;
  }

  get stats(): Readonly<DataStats> {
    return this.applier.stats;
  }

  /** Recomputes the statistics after the data was changed without a log entry. */
  measure(): void {
    this.applier.measure();
  }

  /** The number of peers that have not yet acknowledged a snapshot from this leader. */
  get sendingSnapshots(): number {
    if (!this.isLeader) return 0;
    return this.raw.raft.tracker.peers.filter(({ state }) => state === 'Snapshot').length;
  }

  /** The peers that need a snapshot, because this leader has compacted entries that they are not known to have. */
  get behind(): readonly Peer[] {
    if (!this.isLeader) return NONE;
    const truncatedIndex = this.storage.applyState.truncatedState.index;
    const { peers } = this.#raw.raft.tracker;
    if (peers.every(({ matched }) => matched >= truncatedIndex)) return NONE;
    const ids = new Set(
      peers.filter(({ matched }) => matched < truncatedIndex).map(({ id }) => id),
    );
    return this.region.peers.filter(({ id }) => id !== this.me.id && ids.has(id));
  }

  /** The total size of the entries in the log, in bytes. */
  get logBytes(): number {
    return payloadSize(this.options.engines.log(this.regionId));
  }

  get proposedAt(): Micros | null {
    return this.proposals.latestAt;
  }

  /**
   * Postpones the peer's destruction if a snapshot or a Region change is still being written. Returns false if the peer
   * can be destroyed right away.
   */
  postponeDestroy(reason: DestroyReason): boolean {
    if (!this.installing && this.settled) return false;
    this.postponedDestroy = reason;
    return true;
  }

  get installing(): boolean {
    return this.installation !== null;
  }

  /** Whether this is a leader that has applied an entry of its own term. Until then, its data may be out of date. */
  get appliedOwnTerm(): boolean {
    return this.isLeader && this.storage.applyState.commitTerm === this.term;
  }

  /** The number of reads and writes that are waiting for a result. */
  get pendingRequests(): number {
    return this.proposals.size + this.reads.clientReads;
  }

  /** The latest log write that is not durable yet, or undefined if there is none. */
  get lastWrite(): number | undefined {
    return this.unpersisted.at(-1)?.write;
  }

  /** The peers that have been silent for at least `max-peer-down-duration`, and for how long. (TiKV: collect_down_peers) */
  get down(): readonly { readonly peer: Peer; readonly silence: Micros }[] {
    const { sink, settings } = this.options;
    const maxSilence = microsOf(settings['raftstore.max-peer-down-duration']);
    return this.region.peers
      .filter(({ id }) => id !== this.peerId)
      .map((peer) => ({ peer, silence: this.heartbeats.silence(peer, sink.now) }))
      .filter(({ silence }) => silence >= maxSilence);
  }

  /**
   * The peers that have not answered this leader for an election timeout. This includes the leader itself if its own
   * log write has been stuck for that long.
   */
  get unanswering(): readonly Peer[] {
    const maxTicks = this.options.settings['raftstore.raft-election-timeout-ticks'];
    return this.region.peers.filter((peer) => this.heartbeats.ticksWithoutAnswer(peer) >= maxTicks);
  }

  /**
   * Whether the peer has computed a hash for a consistency check since its last tick. If so, a leader proposes
   * VerifyHash on the next tick.
   */
  get hasNewHash(): boolean {
    return this.applier.computed?.isNew === true;
  }

  /** Whether the peer has its data, and has no disk write, snapshot or merge in progress. */
  get calm(): boolean {
    const isWriting = this.changing !== null || this.unpersisted.length > 0;
    return !this.waits && !isWriting && this.storage.initialized && !this.merge.isUnderWay;
  }

  /**
   * Whether every split, merge or membership change that the peer has applied is durable. A change must not be reported
   * before then.
   */
  get settled(): boolean {
    return this.changing === null;
  }

  /** Whether the peer must not handle a Ready, because it is installing a snapshot or is about to be destroyed. */
  protected get waits(): boolean {
    return this.installing || this.destroyReason !== null;
  }

  protected peer(id: PeerId): Peer | undefined {
    return peerById(this.region, id);
  }

  protected place() {
    const { engines } = this.options;
    return { engines, storage: this.storage, regionId: this.regionId };
  }

  protected emitStart(): void {
    const { hardState } = this.storage;
    this.options.sink.emit({
      type: 'raftstore/peer-started',
      region: this.region,
      peer: this.peerId,
      term: hardState.term,
      vote: hardState.vote,
      commit: hardState.commit,
      applied: this.applied,
      firstIndex: this.storage.firstIndex(),
      lastIndex: this.storage.lastIndex(),
      log: this.options.engines
        .log(this.regionId)
        .filter(({ index }) => index >= this.storage.firstIndex())
        .map(this.options.observer.describe),
      ...(this.merge.state && { mergingInto: this.merge.state.target.id }),
    });
  }

  /** Wakes the peer if it is hibernating. */
  wake(why: 'message' | 'request' | 'doubt'): void {
    if (!this.hibernation.wake()) return;
    this.emit({ type: 'raftstore/woken', why });
  }

  /** Sends an extra message, which is not part of the Raft protocol, to all other peers. */
  broadcastExtra(extra: NonNullable<RaftMessage['extra']>): void {
    for (const peer of this.region.peers) if (peer.id !== this.peerId) this.sendExtra(peer, extra);
  }

  /** Sends an extra message to one peer. The Raft message inside it is only a placeholder. */
  protected sendExtra(toPeer: Peer, extra: NonNullable<RaftMessage['extra']>): void {
    this.options.sink.send(storeNode(toPeer.storeId), {
      type: 'raft',
      regionId: this.regionId,
      fromPeer: this.me,
      toPeer,
      regionEpoch: this.region.epoch,
      message: newMessage('MsgHup', toPeer.id),
      extra,
    });
  }

  /**
   * Handles the reply from a store that has destroyed its peer of this Region. The reply carries the epoch and members
   * from the tombstone, which may prove that the destroyed peer's removal was committed.
   */
  protected learnFromTombstone(answer: RaftMessage): void {
    const { raw, region, options } = this;
    this.stale.notePeers(answer.regionEpoch.confVer, answer.checkPeers ?? []);
    if (learnRemoval(answer, { raft: raw.raft, region }, options.broken.rules)) this.handleReady();
  }

  /**
   * After a long time without a leader, asks the other peers whether this one is still a member. Returns true if the
   * store should ask PD too. (TiKV: fsm/peer.rs on_check_peer_stale_state_tick)
   */
  checkStaleState(): boolean {
    if (this.installing || this.isLeader) return false;
    const { sink, settings } = this.options;
    const since = this.stale.silentSince ?? sink.now;
    const state = this.stale.check(sink.now, this.raw.raft.promotable, settings);
    if (state === 'Valid') return false;
    const asked = this.stale.others(this.me, this.region);
    const details = { state, since, asked: asked.map((peer) => peer.storeId) };
    this.emit({ type: 'raftstore/leader-missing', ...details });
    for (const other of asked) this.sendExtra(other, 'check-stale-peer');
    return state === 'ToValidate';
  }

  /**
   * Whether the peer may propose entries. This checks Raft's own role, because `isLeader` can be out of date while a
   * snapshot is being installed. As a follower, Raft would forward the proposal instead of appending it, and the peer
   * would wait for the wrong entry. (TiKV: peer.rs propose_normal)
   */
  get #takesProposals(): boolean {
    return this.raw.raft.role === 'Leader';
  }

  /**
   * Appends a command to the leader's log, and remembers it under `tag` until it is applied. Returns the entry's
   * position, or null if Raft dropped the proposal.
   */
  propose(data: Bytes, tag: number): LogPosition | null {
    this.wake('request');
    if (!this.#takesProposals) return null;
    try {
      this.raw.propose('', data);
    } catch (error) {
      if (error instanceof RaftError && error.kind === 'ProposalDropped') return null;
      throw error;
    }
    const { term } = this;
    const index = this.raw.raft.log.lastIndex();
    this.proposals.push({ index, term, tag, at: this.options.sink.now });
    this.emitRaftEvents();
    return { index, term };
  }

  /**
   * Makes the leader announce this entry's commit immediately, instead of with its next message. (TiKV:
   * is_request_urgent)
   */
  markUrgent(index: number): void {
    this.urgentIndex = index;
    this.raw.setSkipBcastCommit(false);
  }

  /** Appends a membership change to the log. Returns the entry's position, or null if Raft rejected the change. */
  proposeChange(changes: readonly PeerChange[], context: Bytes): LogPosition | null {
    if (!this.#takesProposals) return null;
    const before = this.raw.raft.pendingConfIndex;
    try {
      this.raw.proposeConfChange('', confChangeOf(changes, context));
    } catch (error) {
      if (error instanceof RaftError) return null;
      throw error;
    }
    const index = this.raw.raft.log.lastIndex();
    this.emitRaftEvents();
    if (this.raw.raft.pendingConfIndex === before) return null;
    return { index, term: this.term };
  }

  /** Destroys the peer and answers every waiting request. Its store then removes the peer. */
  destroy(reason: DestroyReason): void {
    this.abandon(reason);
    this.emit({ type: 'raftstore/peer-destroyed', peer: this.peerId, reason });
  }

  abandon(reason: DestroyReason): void {
    this.destroyReason = reason;
    this.reportUndetermined(this.proposals.clear(), 'peer-removed');
    this.refuse(this.epochChecker.leave(-1), { type: 'RegionNotFound', regionId: this.regionId });
    this.reads.dropAll();
  }

  /** Adds a message to Raft's outgoing queue, so that it is not sent until its term is durable. */
  queueMessage(message: Message): void {
    this.raw.raft.msgs = pushed(this.raw.raft.msgs, message);
    this.handleReady();
  }

  /** Sends each Raft message to its recipient's store. */
  send(messages: readonly Message[]): void {
    if (messages.length > 0) this.post(this.address(messages));
  }

  /**
   * Wraps each message in an envelope with the sender, the recipient and the current epoch. A Ready's messages are
   * wrapped before its disk write, not after. The recipient may be removed during the write, and a message with the newer
   * epoch could then recreate it. (TiKV: build_raft_messages)
   */
  protected address(messages: readonly Message[]): readonly RaftMessage[] {
    if (messages.length === 0) return NONE;
    const { region, me } = this;
    const { usage } = this.options.disk;
    const sender = { raft: this.raw.raft, region };
    const { broken } = this.options;
    let envelopes: readonly RaftMessage[] = NONE;
    for (let i = 0; i < messages.length; i++) {
      const message = messages[i]!;
      const toPeer = peerById(region, message.to) ?? this.others.get(message.to);
      if (toPeer === undefined || revealsRemovalEarly(message, sender, broken.rules)) continue;
      const envelope: Draft<RaftMessage> = {
        type: 'raft',
        regionId: this.regionId,
        fromPeer: me,
        toPeer,
        regionEpoch: region.epoch,
        message,
      };
      if (usage !== 'Normal') envelope.diskUsage = usage;
      if (isInitialMessage(message)) {
        envelope.startKey = region.startKey;
        envelope.endKey = region.endKey;
      }
      envelopes = pushed(envelopes, envelope);
    }
    return envelopes;
  }

  /** Hands the envelopes to the network. Snapshots travel on a separate stream. (TiKV: send_raft_messages) */
  protected post(envelopes: readonly RaftMessage[]): void {
    const { disk, snapshots, sink } = this.options;
    for (let i = 0; i < envelopes.length; i++) {
      const envelope = envelopes[i]!;
      const { message, toPeer } = envelope;
      const { msgType } = message;
      if (msgType === 'MsgTimeoutNow') this.reads.suspectLease();
      // Entries for a full store are dropped. Raft treats them as lost, and retries after the next heartbeat response.
      if (this.isLeader && !disk.takesEntries(toPeer.storeId, this) && message.entries.length > 0)
        continue;
      if (msgType === 'MsgSnapshot') {
        this.merge.sentSnapshot = message.snapshot?.metadata.index ?? 0;
        snapshots.send(envelope);
      } else sink.send(storeNode(toPeer.storeId), envelope);
    }
  }

  protected emitEntries(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const taken = mapped(entries, this.options.observer.describe);
    const { regionId: region } = this;
    this.options.sink.emit({ type: 'raftstore/entries-taken', region, entries: taken });
  }

  protected emitRaftEvents(): void {
    const events = this.raw.takeEvents();
    if (events.length > 0) this.options.sink.emitAll(events);
  }

  save() {
    return {
      soft: this.soft,
      unpersisted: this.unpersisted.map((ready) => ({ ...ready, messages: [...ready.messages] })),
      proposals: this.proposals.save(),
      reads: this.reads.save(),
      readProgress: this.readProgress.save(),
      admin: this.admin.save(),
      merge: this.merge.save(),
      storage: this.storage.save(),
      me: this.self,
      others: [...this.others.values()],
      installing: this.installation,
      postponedDestroy: this.postponedDestroy,
      stale: this.stale.save(),
      heartbeats: this.heartbeats.save(),
      changing: this.changing === null ? null : { ...this.changing, rest: [...this.changing.rest] },
      compacted: [...this.compacted],
      seenAt: this.seenAt,
      force: this.force && { ...this.force },
      computed: this.applier.computed,
      urgentIndex: this.urgentIndex,
      epochs: this.epochChecker.save(),
      hibernation: this.hibernation.save(),
      raft: this.raw.save(),
    };
  }
}
