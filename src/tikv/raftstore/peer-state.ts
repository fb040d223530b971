// A replica's state: its storage, its Raft node, its pending requests, and how it sends messages and events. peer.ts
// orders its work. (TiKV: raftstore/src/store/peer.rs)
/* oxlint-disable max-lines -- all that a replica holds is created and saved in one place */

import { mapped, newList, NONE, pushed } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { microsOf } from '../config.ts';
import { storeNode, type Micros, type PeerId, type RegionId } from '../ids.ts';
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
  type Changing,
  type Compacted,
  type Doom,
  type PeerOptions,
  type Unpersisted,
} from './peer-context.ts';
import { PeerHeartbeats } from './peer-heartbeats.ts';
import { PeerMerge } from './peer-merge.ts';
import { PeerReads } from './peer-reads.ts';
import { ProposalQueue, type Proposal } from './proposals.ts';
import { ReadProgress } from './read-progress.ts';
import type { Force } from './recovery.ts';
import { peerById, peerOn, type Peer, type Region } from './region.ts';
import { createsPeers } from './route-raft-message.ts';
import { decodeSnapshotData } from './snapshot-data.ts';
import { type Installing } from './snapshot-install.ts';
import { StaleCheck } from './stale-state.ts';

type Saved = ReturnType<PeerState['save']>;

/** Events of one Region, without its name. */
type OfRegion<Event> = Event extends { readonly region: RegionId } ? Omit<Event, 'region'> : never;

export abstract class PeerState {
  readonly regionId: RegionId;
  readonly peerId: PeerId;
  readonly storage: PeerStorage;
  readonly raw: RawNode;
  protected readonly options: PeerOptions;
  protected readonly applier: Applier;
  protected readonly self: Peer;
  /** Peers that are no members here: they may have sent something that wants an answer. */
  protected readonly others: Map<PeerId, Peer>;
  /** A snapshot is being installed: until it is, Raft has to wait. */
  protected installation: Installing | null;
  protected changing: Changing | null;
  protected compacted: Compacted[];
  protected fate: Doom | null = null;
  /** It has to go as soon as its disk has what is under way. */
  protected condemned: Doom | null;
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
  /** Used only by a leader. */
  readonly heartbeats: PeerHeartbeats;
  /** Until this entry is applied, followers learn of commits at once; then with the next message. Null: none. */
  protected urgentIndex: number | null;
  /** A leader's `standingOf` when its store last looked and waited for nothing else. 0: it looks after every step. */
  seenAt: number;
  /** Not null during an unsafe recovery that forces it to lead. */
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
    this.raw =
      state === undefined
        ? newRawNode(config, this.storage)
        : loadRawNode(config, this.storage, state.raft);
    if (state !== undefined) this.soft = state.soft;
    const { inherited } = options;
    const first =
      inherited === undefined
        ? []
        : [{ number: 0, write: inherited, told: null, envelopes: [], messages: [] }];
    for (const ready of state?.unpersisted ?? first)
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
    this.condemned = state?.condemned ?? null;
    this.stale = new StaleCheck(state?.stale);
    this.heartbeats = new PeerHeartbeats(state?.heartbeats);
    this.compacted = [...(state?.compacted ?? [])];
    this.seenAt = state?.seenAt ?? 0;
    this.force = state?.force ? { ...state.force } : null;
    this.applier.computed = state?.computed ?? null;
    this.urgentIndex = state?.urgentIndex ?? null;
  }

  /** Does all that Raft has ready. */
  abstract handleReady(): void;

  /** Emits a new event, after adding the Region's id to it. */
  protected tell(event: OfRegion<RaftstoreEvent>): void {
    this.options.sink.emit(Object.assign(event, { region: this.regionId }));
  }

  /** Something may be new here: its store looks. */
  protected touch(): void {
    const { touched } = this.options;
    if (touched.at(-1) !== this.regionId && !touched.includes(this.regionId))
      touched.push(this.regionId);
  }

  /** The layer above hears this error of each. */
  protected refuse(tags: readonly number[], error: RegionError): void {
    for (const tag of tags)
      if (tag !== 0) this.options.results.push({ type: 'refused', tag, error });
  }

  /** Others may have committed these, and this peer will never know. */
  protected leaveOpen(proposals: readonly Proposal[], why: WriteDoubt): void {
    this.refuse(
      proposals.map(({ tag }) => tag),
      { type: 'UndeterminedResult', why },
    );
  }

  /** With what this peer knows of the Region; its store knows more. */
  epochNotMatch(): RegionError {
    return { type: 'EpochNotMatch', currentRegions: [this.region] };
  }

  /** While a change to the Region or a snapshot is on its way to the disk, this is the Region as it was before. */
  get region(): Region {
    if (this.installation?.stage === 'kv')
      return this.installation.before ?? unknownRegion(this.regionId);
    return this.changing?.before ?? this.storage.region;
  }

  /** Whose keys no other Region may take here: also those that a snapshot brings. (pending_snapshot_regions) */
  get claimed(): Region {
    const { snapshot } = this.raw.raft.log.unstable;
    const { region, initialized } = this.storage;
    const held =
      this.changing?.exec.type === 'region-merged' ? region : (this.changing?.before ?? region);
    if (snapshot === null) return held;
    const coming = decodeSnapshotData(snapshot.data).region;
    return !initialized ? coming : covers(held, coming) ? held : spanning(held, coming);
  }

  get me(): Peer {
    return this.peer(this.peerId) ?? this.self;
  }

  get isLeader(): boolean {
    return this.soft.raftState === 'Leader';
  }

  get term(): number {
    return this.raw.raft.term;
  }

  /** As far as others may rely on it: a change of the Region counts once it is on the disk. */
  get applied(): number {
    return this.changing === null
      ? this.storage.applyState.appliedIndex
      : this.changing.entry.index - 1;
  }

  /** A split is committed and not applied. The new Regions may soon have leaders elsewhere. (is_splitting) */
  get isSplitting(): boolean {
    const index = this.epochChecker.pendingIndex('batch-split', this.term);
    return index !== null && this.isLeader && index <= this.raw.raft.log.committed;
  }

  /** The peer that leads, as far as this one knows. */
  get leader(): Peer | null {
    return this.peer(this.soft.leaderId) ?? null;
  }

  get stats(): Readonly<DataStats> {
    return this.applier.stats;
  }

  /** Its data have changed without an entry. */
  measure(): void {
    this.applier.measure();
  }

  /** Peers that this leader has sent a snapshot and that have not taken it yet. */
  get sendingSnapshots(): number {
    if (!this.isLeader) return 0;
    return this.raw.raft.tracker.peers.filter(({ state }) => state === 'Snapshot').length;
  }

  /** Peers that lack what the log has given up, as far as this leader knows: a snapshot must come to them. */
  get behind(): readonly Peer[] {
    if (!this.isLeader) return NONE;
    const given = this.storage.applyState.truncatedState.index;
    const { peers } = this.raw.raft.tracker;
    if (peers.every(({ matched }) => matched >= given)) return NONE;
    const ids = new Set(peers.filter(({ matched }) => matched < given).map(({ id }) => id));
    return this.region.peers.filter(({ id }) => id !== this.me.id && ids.has(id));
  }

  /** What the entries of its log weigh. */
  get logBytes(): number {
    return payloadSize(this.options.engines.log(this.regionId));
  }

  get proposedAt(): Micros | null {
    return this.proposals.latestAt;
  }

  /** Not null: the peer has to go. */
  get doom(): Doom | null {
    return this.fate;
  }

  /**
   * If a snapshot or a change to the Region is on its way to the disk, marks the peer for removal after that. False if
   * it can be removed at once.
   */
  condemn(reason: Doom): boolean {
    if (!this.installing && this.settled) return false;
    this.condemned = reason;
    return true;
  }

  get installing(): boolean {
    return this.installation !== null;
  }

  /** A leader that has applied an entry of its own term: only then it knows the Region as it is. */
  get appliedOwnTerm(): boolean {
    return this.isLeader && this.storage.applyState.commitTerm === this.term;
  }

  /** Reads and writes without an answer. */
  get asked(): number {
    return this.proposals.size + this.reads.asked;
  }

  /** The write that its newest messages wait for; none: all is durable. */
  get lastWrite(): number | undefined {
    return this.unpersisted.at(-1)?.write;
  }

  /** Peers of which this leader has not heard for `max-peer-down-duration`, and for how long. (collect_down_peers) */
  get down(): readonly { readonly peer: Peer; readonly silence: Micros }[] {
    const { sink, settings } = this.options;
    const patience = microsOf(settings['raftstore.max-peer-down-duration']);
    return this.region.peers
      .filter(({ id }) => id !== this.peerId)
      .map((peer) => ({ peer, silence: this.heartbeats.silence(peer, sink.now) }))
      .filter(({ silence }) => silence >= patience);
  }

  /** Peers that have not answered this leader for an election timeout. The leader is one of them if its own disk hangs. */
  get unanswering(): readonly Peer[] {
    const patience = this.options.settings['raftstore.raft-election-timeout-ticks'];
    return this.region.peers.filter((peer) => this.heartbeats.ticksWithoutAnswer(peer) >= patience);
  }

  /** It has computed a hash of its data, which its next tick takes up. */
  get hasNewHash(): boolean {
    return this.applier.computed?.isNew === true;
  }

  /** Nothing is under way beside Raft. */
  get calm(): boolean {
    const isWriting = this.changing !== null || this.unpersisted.length > 0;
    return !this.waits && !isWriting && this.storage.initialized && !this.merge.isUnderWay;
  }

  /** False while a membership change is on its way to the disk, and must not be reported yet. */
  get settled(): boolean {
    return this.changing === null;
  }

  /** Raft has to wait, either for a snapshot or forever. */
  protected get waits(): boolean {
    return this.installing || this.fate !== null;
  }

  protected peer(id: PeerId): Peer | undefined {
    return peerById(this.region, id);
  }

  protected place() {
    const { engines } = this.options;
    return { engines, storage: this.storage, regionId: this.regionId };
  }

  protected tellStart(): void {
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

  /** Something happens to the Region: it sleeps no more. */
  wake(why: 'message' | 'request' | 'doubt'): void {
    if (!this.hibernation.wake()) return;
    this.tell({ type: 'raftstore/woken', why });
  }

  /** A word beside Raft to all other peers. */
  sayBeside(extra: NonNullable<RaftMessage['extra']>): void {
    for (const peer of this.region.peers) if (peer.id !== this.peerId) this.tellBeside(peer, extra);
  }

  /** Sends the same to one of them, or to the peer that asked. */
  protected tellBeside(toPeer: Peer, extra: NonNullable<RaftMessage['extra']>): void {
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

  /** A peer that is gone names the members that it knew last. That may prove its removal committed. */
  protected learnFromTombstone(answer: RaftMessage): void {
    const { raw, region, options } = this;
    this.stale.told(answer.regionEpoch.confVer, answer.checkPeers ?? []);
    if (learnRemoval(answer, { raft: raw.raft, region }, options.broken.rules)) this.handleReady();
  }

  /**
   * After a long time without a leader, asks the other peers whether this one is still a member. True if PD must be
   * asked too. (fsm/peer.rs on_check_peer_stale_state_tick)
   */
  checkStaleState(): boolean {
    if (this.installing || this.isLeader) return false;
    const { sink, settings } = this.options;
    const since = this.stale.silentSince ?? sink.now;
    const state = this.stale.check(sink.now, this.raw.raft.promotable, settings);
    if (state === 'Valid') return false;
    const asked = this.stale.others(this.me, this.region);
    const told = { state, since, asked: asked.map((peer) => peer.storeId) };
    this.tell({ type: 'raftstore/leader-missing', ...told });
    for (const other of asked) this.tellBeside(other, 'check-stale-peer');
    return state === 'ToValidate';
  }

  /**
   * While it installs a snapshot a peer takes no Ready, and does not know yet that Raft has made it a follower. Raft would
   * hand the proposal on, and the entry at the index that is noted here would be another one. (TiKV: propose_normal looks
   * whether the log has grown, and says NotLeader)
   */
  get #takesProposals(): boolean {
    return this.raw.raft.role === 'Leader';
  }

  /** Takes a command into the log; null if Raft takes none now. */
  propose(data: Bytes, tag: number): { readonly index: number; readonly term: number } | null {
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
    this.tellRaftEvents();
    return { index, term };
  }

  /** Followers hear at once that this entry is committed, not with the next message. (is_request_urgent) */
  urge(index: number): void {
    this.urgentIndex = index;
    this.raw.setSkipBcastCommit(false);
  }

  /** Takes a membership change into the log; null if Raft takes none now. */
  proposeChange(
    changes: readonly PeerChange[],
    context: Bytes,
  ): { readonly index: number; readonly term: number } | null {
    if (!this.#takesProposals) return null;
    const before = this.raw.raft.pendingConfIndex;
    try {
      this.raw.proposeConfChange('', confChangeOf(changes, context));
    } catch (error) {
      if (error instanceof RaftError) return null;
      throw error;
    }
    const index = this.raw.raft.log.lastIndex();
    this.tellRaftEvents();
    if (this.raw.raft.pendingConfIndex === before) return null;
    return { index, term: this.term };
  }

  /** Destroys the peer and answers every waiting request. Its store then removes the peer. */
  destroy(reason: Doom): void {
    this.abandon(reason);
    this.tell({ type: 'raftstore/peer-destroyed', peer: this.peerId, reason });
  }

  abandon(reason: Doom): void {
    this.fate = reason;
    this.leaveOpen(this.proposals.clear(), 'peer-removed');
    this.refuse(this.epochChecker.leave(-1), { type: 'RegionNotFound', regionId: this.regionId });
    this.reads.dropAll();
  }

  /** Sends a message of its own among those of Raft: it leaves with the next Ready, after the term that it names. */
  say(message: Message): void {
    this.raw.raft.msgs = pushed(this.raw.raft.msgs, message);
    this.handleReady();
  }

  /** To the stores of the peers that they are for. */
  send(messages: readonly Message[]): void {
    if (messages.length > 0) this.post(this.address(messages));
  }

  /** With the peers and the epoch of now: a message that waits for a write keeps them, or it would bring back a peer that is
   * removed meanwhile. (build_raft_messages) */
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
      if (createsPeers(message)) {
        envelope.startKey = region.startKey;
        envelope.endKey = region.endKey;
      }
      envelopes = pushed(envelopes, envelope);
    }
    return envelopes;
  }

  /** (send_raft_messages) */
  protected post(envelopes: readonly RaftMessage[]): void {
    const { disk, snapshots, sink } = this.options;
    for (let i = 0; i < envelopes.length; i++) {
      const envelope = envelopes[i]!;
      const { message, toPeer } = envelope;
      const { msgType } = message;
      if (msgType === 'MsgTimeoutNow') this.reads.suspectLease();
      // As if it were lost: a heartbeat's answer brings it again.
      if (this.isLeader && !disk.takesEntries(toPeer.storeId, this) && message.entries.length > 0)
        continue;
      if (msgType === 'MsgSnapshot')
        this.merge.sentSnapshot = message.snapshot?.metadata.index ?? 0;
      if (msgType === 'MsgSnapshot') snapshots.send(envelope);
      else sink.send(storeNode(toPeer.storeId), envelope);
    }
  }

  protected tellEntries(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const taken = mapped(entries, this.options.observer.describe);
    const { regionId: region } = this;
    this.options.sink.emit({ type: 'raftstore/entries-taken', region, entries: taken });
  }

  protected tellRaftEvents(): void {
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
      condemned: this.condemned,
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
