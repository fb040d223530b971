// A store's Raft layer. It owns one peer for each Region on the store, and passes requests, messages, ticks and disk
// notifications to them. Raw commands and transactions reach Raft through `asyncWrite` and `asyncSnapshot`. (TiKV:
// raftstore/src/store/fsm/store.rs, fsm/peer.rs; the Engine interface: src/server/raftkv)
/* oxlint-disable max-lines -- all of a store's inputs are handled here, and share the same follow-up work */

import { drain, newList, NONE } from '../../base/lists.ts';
import { assert } from '../../base/assert.ts';
import { between, type Rng } from '../../base/rng.ts';
import { microsOf } from '../config.ts';
import {
  storeNode,
  type Micros,
  type NodeId,
  type PeerId,
  type RegionId,
  type StoreId,
} from '../ids.ts';
import { CFS, type KvSnapshot, type WriteBatch } from '../kv/engine.ts';
import { isReplication } from '../raft/message.ts';
import { decide, holds } from '../rules/decide.ts';
import { admit, isKnown, type Admission } from './admission.ts';
import { AutoSplits } from './auto-splits.ts';
import { isUnused, mayBeLeftover } from './leftovers.ts';
import { snapshotAcceptable } from './lifecycle-rules.ts';
import { voteAfterStart } from './read-rules.ts';
import { isForgotten } from './safe-removal.ts';
import { Tombstones } from './tombstones.ts';
import type { DiskFullOpt } from './disk-usage.ts';
import type { RaftMessage, RegionError, RequestContext, SnapshotMessage } from './message.ts';
import { idleTicksOf, skipTicksOf } from './idle-ticks.ts';
import { PeerFsm } from './peer.ts';
import {
  READY_TIMER,
  SNAPSHOT_TIMER,
  type DestroyReason,
  type PeerOptions,
  type PeerResult,
  type RegionSplit,
  type SplitAsk,
} from './peer-context.ts';
import { raftConfigOf } from './raft-config.ts';
import { recoverSnapshot } from './peer-storage.ts';
import { proposeWrite, type ProposeResult } from './propose-write.ts';
import { regionsOverlap, sameEpoch, type Bounds, type Region } from './region.ts';
import { SnapshotStreams } from './snapshot-streams.ts';
import { clearStaleData } from './stale-data.ts';
import { StoreAdmin } from './store-admin.ts';
import { StoreMerges } from './store-merges.ts';
import { StoreRecovery } from './store-recovery.ts';
import { statsOf } from './store-stats.ts';
import { StoreSplits } from './store-splits.ts';
import {
  goneMessage,
  membersMessage,
  snapshotFacts,
  tellsOfRemoval,
  routeWithoutPeer,
  routeToPeer,
  type MessageRoute,
} from './route-raft-message.ts';

const TICK_TIMER = 'raft-tick';
const LOG_GC_TIMER = 'raft-log-gc';
const LEASE_TIMER = 'check-leader-lease';
const STALE_TIMER = 'peer-stale-state';
const SPLIT_TIMER = 'split-region-check';

const INTERVALS = {
  [LOG_GC_TIMER]: 'raftstore.raft-log-gc-tick-interval',
  [LEASE_TIMER]: 'raftstore.check-leader-lease-interval',
  [SPLIT_TIMER]: 'raftstore.split-region-check-tick-interval',
  [STALE_TIMER]: 'raftstore.peer-stale-state-check-interval',
} as const;

export interface StoreOptions extends Pick<
  PeerOptions,
  'sink' | 'engines' | 'storeId' | 'incarnation' | 'settings' | 'observer' | 'disk'
> {
  readonly rng: Rng;
  /** The rules that are currently switched off or replaced. */
  readonly broken: { rules: readonly string[] };
}

type Saved = ReturnType<Store['save']>;

export class Store {
  readonly #options: StoreOptions;
  readonly #peers = new Map<RegionId, PeerFsm>();
  /** The results of reads and writes that have not been delivered yet. */
  readonly #results = newList<PeerResult>();
  readonly #tombstones: Tombstones;
  /** The Regions whose peers may have changed during this step. */
  readonly #touched: RegionId[] = [];
  readonly #splitAsks = newList<SplitAsk>();
  readonly #splits = newList<RegionSplit>();
  readonly admin: StoreAdmin;
  readonly autoSplits: AutoSplits;
  readonly merges: StoreMerges;
  readonly recovery: StoreRecovery;
  readonly #splitPeers: StoreSplits;
  readonly #snapshots: SnapshotStreams;
  /** The Regions for which the store needs to ask PD whether it is still a member. */
  readonly #memberChecks: RegionId[] = [];
  #startedAt: Micros = 0;
  /** The last tag that was assigned to a read or write. */
  #tags = 0;

  constructor(options: StoreOptions, state?: Saved) {
    this.#options = options;
    this.#tombstones = new Tombstones(options.engines, state?.tombstones);
    const shared = { peers: this.#peers, tombstones: this.#tombstones, touched: this.#touched };
    this.merges = new StoreMerges(options, shared, state?.merges);
    this.admin = new StoreAdmin(options.sink, this.#peers, this.merges, () => this.#sweep());
    this.autoSplits = new AutoSplits(this.#peers, state?.autoSplits);
    this.#snapshots = new SnapshotStreams(options, state?.snapshots);
    const { engines } = options;
    const create = (regionId: RegionId) => this.#startPeer(regionId);
    const onRaftMessage = (message: RaftMessage) => this.onRaftMessage(message);
    this.#splitPeers = new StoreSplits(
      { engines, peers: this.#peers, create, onRaftMessage },
      state?.splits,
    );
    const recovering = {
      peers: this.#peers,
      startPeer: create,
      destroy: (peer: PeerFsm) => this.#destroyOrPostpone(peer, 'outdated'),
      sweep: () => this.#sweep(),
    };
    this.recovery = new StoreRecovery(options, recovering, state?.recovery);
    if (state === undefined) return;
    this.#startedAt = state.startedAt;
    this.#tags = state.tags;
    this.#results.push(...state.results);
    for (const [regionId, peer] of state.peers)
      this.#peers.set(regionId, new PeerFsm(this.#peerOptions(regionId), peer));
  }

  /**
   * Once this many commands are pending, the store rejects new ones with ServerIsBusy. (TiKV:
   * scheduler-pending-write-threshold)
   */
  get pendingCommandsMax(): number {
    return this.#options.settings['storage.scheduler-pending-commands'];
  }

  get #tick(): Micros {
    return microsOf(this.#options.settings['raftstore.raft-base-tick-interval']);
  }

  /** The data of all Regions on this store. */
  get data(): KvSnapshot {
    return this.#options.engines.kv;
  }

  // ---- requests -------------------------------------------------------------------------------------------

  /** Checks that the request has reached the right peer, with a current term and epoch. */
  admit(context: RequestContext, isStaleRead = false): Admission {
    const { storeId, broken, settings } = this.#options;
    const rightDerive = settings['raftstore.right-derive-when-split'];
    const here = { storeId, peers: this.#peers, broken: broken.rules, rightDerive };
    return admit(context, here, isStaleRead);
  }

  /** Proposes a write. A result with its tag follows once it is applied or rejected. (TiKV: raftkv async_write) */
  asyncWrite(
    context: RequestContext,
    ops: WriteBatch,
    { tag, diskFullOpt }: { readonly tag: number; readonly diskFullOpt: DiskFullOpt },
  ): ProposeResult {
    const admission = this.admit(context);
    if (!admission.ok) return admission;
    return proposeWrite(admission.peer, { context, ops, tag, diskFullOpt }, this.#options);
  }

  /**
   * Starts a read. A result with this tag follows once the data is safe to read. Returns an error if the read cannot
   * start. (TiKV: raftkv async_snapshot)
   */
  asyncSnapshot(context: RequestContext, tag: number, lockCheck = ''): RegionError | null {
    const admission = this.admit(context);
    if (!admission.ok) return admission.error;
    const { peer } = admission;
    const { version } = context.regionEpoch;
    const { read = 'read-index' } = context;
    const error = peer.read(tag, read === 'stale' ? 'lease' : read, version, lockCheck);
    peer.shareReady();
    return error;
  }

  /** Returns a new tag, which is used to match a read or write with its result. */
  nextTag(): number {
    this.#tags += 1;
    return this.#tags;
  }

  /** Removes and returns the oldest undelivered result. */
  takeResult(): PeerResult | undefined {
    return this.#results.shift();
  }

  // ---- startup and timers ---------------------------------------------------------------------------------

  /** Starts every peer that is stored on disk. `bootedAt` is the time at which the process started. */
  start(bootedAt: Micros): void {
    const { sink, engines, storeId, rng } = this.#options;
    this.#startedAt = bootedAt;
    const gone = (id: RegionId) => engines.regionState(id)?.state === 'Tombstone';
    const regions = engines.regionIds().filter((id) => !gone(id));
    for (const id of engines.regionIds().filter(gone)) this.#tombstones.finish(id);
    // The first tick comes after a random delay, because real machines do not tick in unison.
    const firstTickIn = between(rng, 1, this.#tick);
    sink.emit({ type: 'raftstore/store-started', store: storeId, regions, firstTickIn });
    for (const regionId of regions) {
      const recovery = recoverSnapshot(engines, regionId);
      const peer = new PeerFsm(this.#peerOptions(regionId));
      this.#peers.set(regionId, peer);
      peer.start(recovery);
    }
    clearStaleData(engines);
    this.merges.sweep();
    sink.timer(TICK_TIMER, sink.now + firstTickIn);
    for (const timer of [LOG_GC_TIMER, LEASE_TIMER, STALE_TIMER, SPLIT_TIMER] as const)
      this.#setTimer(timer);
  }

  /** Starts ticking at the new rate. Every peer keeps the ticks that it has counted, but gives up its lease. */
  onTickChanged(): void {
    const { sink } = this.#options;
    for (const peer of this.#peers.values()) peer.reads.onTickChanged();
    sink.timer(TICK_TIMER, sink.now + this.#tick);
    this.#setTimer(LEASE_TIMER);
  }

  #setTimer(name: keyof typeof INTERVALS): void {
    const { sink, settings } = this.#options;
    sink.timer(name, sink.now + microsOf(settings[INTERVALS[name]]));
  }

  #peerOptions(regionId: RegionId) {
    const { settings, rng, broken } = this.#options;
    return {
      ...this.#options,
      regionId,
      results: this.#results,
      raft: raftConfigOf(settings, rng, broken.rules),
      touched: this.#touched,
      splitAsks: this.#splitAsks,
      splits: this.#splits,
      merges: this.merges,
      snapshots: this.#snapshots,
      peerWithoutData: this.#peerWithoutData,
    };
  }

  #peerWithoutData = (regionId: RegionId): PeerId | null => {
    const peer = this.#peers.get(regionId);
    return peer === undefined || peer.storage.initialized ? null : peer.peerId;
  };

  idleTicks(timer: string): number {
    if (timer !== TICK_TIMER || this.hasNews || this.recovery.isActive) return 0;
    let ticks = Infinity;
    for (const peer of this.#peers.values())
      ticks = Math.min(ticks, idleTicksOf(peer, this.#options.settings));
    return ticks;
  }

  skipTicks(count: number): void {
    for (const peer of this.#peers.values()) skipTicksOf(peer, count);
  }

  /** Handles one of the store's timers. Returns false if the timer belongs to another component. */
  onTimer(name: string): boolean {
    const { sink } = this.#options;
    if (name === TICK_TIMER) {
      for (const peer of this.#peers.values()) peer.tick();
      sink.timer(TICK_TIMER, sink.now + this.#tick);
    } else if (name === LOG_GC_TIMER) {
      for (const peer of this.#peers.values())
        if (!peer.hibernation.asleep) peer.admin.collectLog();
      this.#setTimer(name);
    } else if (name === LEASE_TIMER) {
      for (const peer of this.#peers.values()) {
        if (!peer.isLeader || peer.hibernation.asleep) continue;
        peer.reads.checkLease();
        peer.handleReady();
      }
      this.#setTimer(name);
    } else if (name === SPLIT_TIMER) {
      this.autoSplits.checkSizes();
      this.#setTimer(name);
    } else if (name === STALE_TIMER) {
      this.#findStalePeers();
      for (const peer of this.#peers.values()) peer.checkHibernation();
      this.#setTimer(name);
    } else if (name.startsWith(READY_TIMER)) {
      this.#peers.get(Number(name.slice(READY_TIMER.length)))?.handleReady();
    } else if (name.startsWith(SNAPSHOT_TIMER)) {
      const [regionId, to] = name.slice(SNAPSHOT_TIMER.length).split('/').map(Number);
      this.#peers.get(regionId ?? 0)?.generateSnapshot(to ?? 0);
    } else if (!this.#snapshots.onTimer(name) && !this.merges.onTimer(name)) return false;
    this.#sweep();
    return true;
  }

  // ---- messages ----------------------------------------------------------------------------------------------

  /** Routes a Raft message from another store. Almost always, it simply goes to the Region's peer on this store. */
  onRaftMessage(envelope: RaftMessage): void {
    const { engines, storeId } = this.#options;
    const { regionId, toPeer } = envelope;
    if (toPeer.storeId !== storeId || this.#tombstones.isUnderWay(regionId)) return;
    if (engines.failedStores.includes(envelope.fromPeer.storeId)) return;
    if (tellsOfRemoval(envelope) && this.recovery.spares(this.region(regionId))) return;
    const peer = this.#peers.get(regionId);
    const route = this.#routeOf(envelope, peer);
    if (route.type === 'take' && peer !== undefined) this.#deliver(peer, envelope);
    else this.#divert(envelope, route, peer);
    this.#sweep();
  }

  #routeOf(envelope: RaftMessage, peer: PeerFsm | undefined): MessageRoute {
    const { engines, storeId, broken } = this.#options;
    if (peer !== undefined) return routeToPeer(envelope, peer.region, peer.peerId, broken.rules);
    const regions = this.#wouldAcceptOverlap() ? [] : this.#regions();
    const kept = engines.regionState(envelope.regionId);
    return routeWithoutPeer(envelope, kept, { storeId, regions }, broken.rules);
  }

  #deliver(peer: PeerFsm, envelope: RaftMessage): void {
    if (isReplication(envelope.message.msgType)) peer.step(envelope);
    else this.#deliverChecked(peer, envelope);
  }

  /** Checks vote requests and snapshots against the store's own rules before Raft sees them. */
  #deliverChecked(peer: PeerFsm, envelope: RaftMessage): void {
    const { settings, sink, broken } = this.#options;
    const { message } = envelope;
    const waited = sink.now - this.#startedAt;
    const electionTimeout = settings['raftstore.raft-election-timeout-ticks'] * this.#tick;
    const arrival = { message: message.msgType, waited, electionTimeout };
    if (!holds(voteAfterStart, arrival, broken.rules)) return;
    if (message.snapshot !== undefined) {
      const { regionId: region } = peer;
      const facts = snapshotFacts(message.snapshot, peer, this.#regions(), (coming) =>
        this.merges.sourcesUnder(peer.region, coming),
      );
      const { index } = message.snapshot.metadata;
      if (!holds(snapshotAcceptable, facts, broken.rules)) {
        // The event records the verdict of the built-in rule, even if a student's version of the rule refused the
        // snapshot. Recording any other verdict would change the hashes of stored journals.
        const verdict = decide(snapshotAcceptable, facts, NONE);
        return sink.emit({ type: 'raftstore/snapshot-refused', region, index, verdict });
      }
    }
    peer.step(envelope);
  }

  /** Handles a message that no running peer can take. The store may create a peer, destroy one, or send a reply. */
  #divert(envelope: RaftMessage, route: MessageRoute, peer: PeerFsm | undefined): void {
    const { regionId, toPeer } = envelope;
    if ((route.type === 'destroy' || route.type === 'merged') && this.recovery.keeps(peer)) return;
    if (route.type === 'tell-gone' || route.type === 'tell-members' || route.type === 'tell-merged')
      this.#replyToStalePeer(envelope, route);
    else if (route.type === 'merged' && peer !== undefined)
      this.merges.onMerged(peer, route.target);
    else if (route.type === 'destroy' && peer !== undefined)
      this.#destroyOrPostpone(peer, route.why);
    else if (route.type === 'park') this.#splitPeers.park(envelope);
    else if (route.type === 'create') {
      const created = new PeerFsm({
        created: { peer: toPeer, verdict: route.verdict },
        ...this.#peerOptions(regionId),
      });
      this.#peers.set(regionId, created);
      created.start();
      this.#deliver(created, envelope);
    }
  }

  /** Handles a snapshot chunk or a reply to one. `from` is null if this store's own chunk could not be delivered. */
  onSnapshotMessage(from: NodeId | null, message: SnapshotMessage): void {
    const complete = this.#snapshots.onMessage(from, message);
    if (complete !== null) this.onRaftMessage(complete);
    this.#sweep();
  }

  /** Returns the Regions that occupy keys on this store, including those of incoming snapshots. */
  #regions(): Region[] {
    return [...this.#peers.values()].map(({ claimed }) => claimed).filter(isKnown);
  }

  /**
   * Returns whether the snapshot rule has been switched off or rewritten to allow a snapshot that overlaps another
   * Region. If so, the store also creates overlapping peers, because such a snapshot needs a peer to receive it.
   */
  #wouldAcceptOverlap(): boolean {
    const onlyOverlaps = { member: true, stale: false, overlaps: 1 };
    return holds(snapshotAcceptable, onlyOverlaps, this.#options.broken.rules);
  }

  #replyToStalePeer(envelope: RaftMessage, route: MessageRoute): void {
    const { fromPeer, regionId, startKey, endKey } = envelope;
    const known = this.region(regionId);
    if (known === null) return;
    // The reply could make the sender destroy its replica, and the sender may not know about a recovery yet. So this
    // store stays silent if a recovery may need those keys. It checks the range in the message if there is one, because
    // the sender's replica may cover more keys than this store knows of.
    const isRangeNamed = startKey !== undefined && endKey !== undefined;
    if (this.recovery.spares(isRangeNamed ? { startKey, endKey } : known)) return;
    let reply =
      route.type === 'tell-members'
        ? membersMessage(envelope, known)
        : goneMessage(envelope, known);
    if (route.type === 'tell-merged') reply = { ...reply, mergeTarget: route.target };
    this.#options.sink.send(storeNode(fromPeer.storeId), reply);
  }

  /** Does the work that peers have queued, such as starting new peers after a split or destroying removed ones. */
  #sweep(): void {
    this.merges.sweep();
    const reports = this.#snapshots.takeReports();
    if (reports.length + this.#splits.length + this.#touched.length > 0) this.#followUp(reports);
  }

  #followUp(reports: ReturnType<SnapshotStreams['takeReports']>): void {
    for (const { regionId, to, ok } of reports) this.#peers.get(regionId)?.reportSnapshot(to, ok);
    for (let done = this.#splits.shift(); done !== undefined; done = this.#splits.shift())
      this.#splitPeers.afterSplit(done);
    for (const regionId of this.#touched) {
      const peer = this.#peers.get(regionId);
      if (peer === undefined) continue;
      if (peer.destroyReason !== null) this.#destroy(peer, peer.destroyReason);
      else if (peer.isLeader) this.#splitPeers.campaignFor(regionId);
    }
  }

  /** Starts a peer that a split or a recovery has written to disk. It replaces any existing peer of that Region. */
  #startPeer(regionId: RegionId): PeerFsm {
    const inherited = this.#peers.get(regionId)?.lastWrite;
    const options = this.#peerOptions(regionId);
    const peer = new PeerFsm(inherited === undefined ? options : { inherited, ...options });
    this.#peers.set(regionId, peer);
    peer.start();
    return peer;
  }

  /** Whether there are results, changed peers or questions for PD to collect. After most steps there are none. */
  get hasNews(): boolean {
    const hasQuestions = this.#splitAsks.length > 0 || this.#memberChecks.length > 0;
    return this.#results.length > 0 || this.#touched.length > 0 || hasQuestions;
  }

  /** Removes and returns the splits that need ids from PD. */
  takeSplitAsks(): readonly SplitAsk[] {
    return drain(this.#splitAsks);
  }

  /** Removes and returns the splits that this store has completed. */
  takeSplits(): readonly RegionSplit[] {
    return this.#splitPeers.take();
  }

  // ---- destroying peers -----------------------------------------------------------------------------------

  /**
   * Stops a peer and writes its tombstone. Its Raft log is deleted only after the tombstone is durable. (TiKV: peer.rs
   * destroy)
   */
  #destroy(peer: PeerFsm, reason: DestroyReason): void {
    const { regionId, me } = peer;
    peer.destroy(reason);
    this.#peers.delete(regionId);
    this.#tombstones.add(regionId, me, this.#options.broken.rules);
  }

  /** Destroys the peer now, or as soon as the snapshot or Region change that it is writing is durable. */
  #destroyOrPostpone(peer: PeerFsm, reason: DestroyReason): void {
    if (!peer.postponeDestroy(reason)) this.#destroy(peer, reason);
  }

  /** Finds the peers that have had no leader for so long that they may have been removed without knowing it. */
  #findStalePeers(): void {
    for (const peer of this.#peers.values())
      if (peer.checkStaleState()) this.#memberChecks.push(peer.regionId);
  }

  /** Removes and returns the Regions whose membership must be checked with PD. */
  takeMemberChecks(): readonly RegionId[] {
    return drain(this.#memberChecks);
  }

  /**
   * Handles PD's answer to a membership check, and destroys the peer if it has been removed. `described` is null if PD
   * does not know the Region.
   */
  onRegionOfPd(regionId: RegionId, described: Region | null): void {
    const peer = this.#peers.get(regionId);
    const { rules } = this.#options.broken;
    if (peer === undefined) return;
    if (described !== null && isForgotten(peer, described, rules)) {
      this.#destroyOrPostpone(peer, 'forgotten');
    } else if (isUnused(peer, described, rules)) {
      // PD's view may just be out of date, so the store writes no tombstone. A later message can create the peer again.
      peer.destroy('unused');
      this.#peers.delete(regionId);
    }
  }

  /**
   * Called when PD does not know a replica's Region. Returns that Region and the store's other Regions, which PD uses to
   * decide whether the replica is obsolete. Returns null if the replica must be kept whatever PD says.
   */
  possibleLeftover(regionId: RegionId): { region: Region; others: Region[] } | null {
    const peer = this.#peers.get(regionId);
    if (peer === undefined || !mayBeLeftover(peer, this.#options.broken.rules)) return null;
    return { region: peer.region, others: this.#regions().filter(({ id }) => id !== regionId) };
  }

  /** Destroys a replica after PD has confirmed that newer Regions hold all of its keys. */
  dropLeftover({ id, epoch }: Region): void {
    const peer = this.#peers.get(id);
    if (peer === undefined || !mayBeLeftover(peer, this.#options.broken.rules)) return;
    if (sameEpoch(peer.region.epoch, epoch)) this.#destroy(peer, 'leftover');
  }

  // ---- disk and network notifications ---------------------------------------------------------------------

  /** Notifies the peers that this write to the raft engine, and every earlier one, is durable. */
  onRaftPersisted(write: number): void {
    for (const peer of this.#peers.values()) peer.persisted(write);
    this.#sweep();
  }

  /** Continues the work that was waiting for this write to the kv engine to become durable. */
  onKvPersisted(write: number): void {
    this.#tombstones.persisted(write);
    this.recovery.persisted(write);
    for (const peer of this.#peers.values()) peer.persistedKv(write);
    this.#sweep();
  }

  /** Tells every peer that the connection to another store has failed. (TiKV: broadcast_unreachable) */
  onUnreachable(storeId: StoreId): void {
    for (const peer of this.#peers.values()) peer.unreachable(storeId);
  }

  // ---- user commands --------------------------------------------------------------------------------------

  campaign(regionId: RegionId): void {
    this.#peers.get(regionId)?.campaign();
  }

  /** Replaces the list of rules that are switched off, for the store and all of its peers. */
  breakRules(rules: readonly string[]): void {
    this.#options.broken.rules = rules;
    for (const peer of this.#peers.values()) peer.raw.breakRules(rules);
  }

  setElectionTimeout(regionId: RegionId, ticks: number): void {
    this.#peers.get(regionId)?.setElectionTimeout(ticks);
  }

  // ---- peers and their data -------------------------------------------------------------------------------

  /** Returns the Region as the local peer knows it, or as its tombstone describes it. */
  region(regionId: RegionId): Region | null {
    const peer = this.#peers.get(regionId);
    return peer?.region ?? this.#options.engines.regionState(regionId)?.region ?? null;
  }

  peer(regionId: RegionId): PeerFsm | undefined {
    return this.#peers.get(regionId);
  }

  /** Returns the Regions whose peers may have changed since the last call, in ascending order. */
  takeTouched(): readonly RegionId[] {
    const touched = this.#touched;
    if (touched.length > 1) return touched.splice(0).toSorted((a, b) => a - b);
    const only = touched.pop();
    return only === undefined ? NONE : [only];
  }

  /**
   * Deletes a key range without going through Raft, and updates the statistics of the affected Regions. Returns the
   * sequence number of the disk write.
   */
  destroyRange(range: Bounds): number {
    const { engines } = this.#options;
    for (const cf of CFS)
      engines.stage({ type: 'delete-range', cf, from: range.startKey, to: range.endKey });
    for (const peer of this.#peers.values()) if (regionsOverlap(peer.region, range)) peer.measure();
    return engines.writeKv({}, true);
  }

  /** Returns the peers that have received their Region's data. */
  replicas(): PeerFsm[] {
    return [...this.#peers.values()].filter(({ region }) => isKnown(region));
  }

  /** Returns the peers that are leaders of their Regions. */
  leaders(): PeerFsm[] {
    return [...this.#peers.values()].filter((peer) => peer.isLeader);
  }

  /** Returns the statistics for the store's heartbeat to PD. */
  stats() {
    const capacity = this.#options.settings['raftstore.capacity'];
    const usage = this.#options.disk.reported;
    return statsOf(this.#peers.values(), { capacity, usage }, this.#snapshots.receiving);
  }

  save() {
    assert(this.#options.engines.settled, 'a node is saved in the middle of a write');
    return {
      startedAt: this.#startedAt,
      tags: this.#tags,
      peers: [...this.#peers].map(([regionId, peer]) => [regionId, peer.save()] as const),
      results: [...this.#results],
      tombstones: this.#tombstones.save(),
      recovery: this.recovery.save(),
      splits: this.#splitPeers.save(),
      autoSplits: this.autoSplits.save(),
      merges: this.merges.save(),
      snapshots: this.#snapshots.save(),
    };
  }
}
