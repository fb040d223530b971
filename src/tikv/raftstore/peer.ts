// One replica of a Region. It feeds messages and ticks to Raft, and then sends, persists and applies what Raft returns,
// in the order described in engine.md#ready. A leader sends entries while it is still writing them, but a follower
// replies only after its write is durable. (TiKV: raftstore/src/store/peer.rs, handle_raft_ready_append)
/* oxlint-disable max-lines -- safety depends on the order of a Ready's steps, so they are kept in one place */

import type { Bytes } from '../../base/bytes.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { microsOf } from '../config.ts';
import { type PeerId, type StoreId } from '../ids.ts';
import { decodeConfChange } from '../raft/conf-change.ts';
import { type Entry } from '../raft/entry.ts';
import { RaftError } from '../raft/error.ts';
import { becomeFollower } from '../raft/raft.ts';
import { isLeaderMessage, type RaftSnapshot, type SoftState } from '../raft/message.ts';
import type { Ready } from '../raft/ready.ts';
import { holds } from '../rules/decide.ts';
import { covers } from './merge.ts';
import type { RaftMessage, RegionError } from './message.ts';
import { confStateOf } from './peer-storage.ts';
import {
  READY_TIMER,
  SNAPSHOT_TIMER,
  type PendingRegionChange,
  type Unpersisted,
} from './peer-context.ts';
import { type ReadMode } from './peer-reads.ts';
import type { PendingProposal } from './proposals.ts';
import { peerOn, changeCountOf } from './region.ts';
import { persistedBeforeSend } from './rules.ts';
import { collectData, decodeSnapshotData, encodeSnapshotData } from './snapshot-data.ts';
import {
  beginInstall,
  clearLog,
  exchangeData,
  resumeInstall,
  type Installing,
} from './snapshot-install.ts';

import type { MergeExec } from './apply-merge.ts';
import type { ApplyResult, SlowExec } from './apply.ts';
import type { Computed } from './consistency.ts';
import { PeerState } from './peer-state.ts';

type ExecOf<Type extends SlowExec['type']> = Extract<SlowExec, { type: Type }>;

/** If a receiver has no free slot for a snapshot, the leader asks again after this many ticks. TiKV waits 1 to 5. */
const PRECHECK_TICKS = 3;

export class PeerFsm extends PeerState {
  // ---- the path of a write --------------------------------------------------------------------------------

  /**
   * Delays the next Ready by a microsecond, so that proposals that arrive together share one disk write. TiKV gets the
   * same effect by handling a batch of messages before each Ready.
   */
  shareReady(): void {
    const { sink, settings } = this.options;
    const waiting = this.raw.raft.log.unstable.entries.length;
    if (waiting === 0 || waiting >= settings['raftstore.messages-per-tick'])
      return this.handleReady();
    this.emitRaftEvents();
    sink.timer(`${READY_TIMER}${this.regionId}`, sink.now + 1);
  }

  /**
   * Handles each Ready, which is a batch of work from Raft: it sends the leader's messages, starts writing new entries
   * to disk, and applies the committed ones. Nothing is handled while a snapshot is being installed.
   */
  handleReady(): void {
    // The store has to tell PD and the transaction layer when a leader's term or epoch changes.
    if (this.isLeader && this.seenAt !== changeCountOf(this)) this.touch();
    this.emitRaftEvents();
    while (!this.waits && this.raw.hasReady()) {
      // A snapshot can be installed only after all earlier writes are durable.
      const { snapshot } = this.raw.raft.log.unstable;
      if (snapshot !== null && !this.#mayInstall(snapshot)) break;
      const ready = this.raw.ready();
      if (ready.ss !== undefined) this.#changeRole(ready.ss);
      this.reads.watchMerge();
      this.send(ready.messages);
      this.reads.confirm(ready.readStates);
      if (ready.snapshot !== undefined) {
        this.#install(ready, ready.snapshot);
        this.emitRaftEvents();
        break;
      }
      this.emitEntries(ready.entries);
      const alsoCommitted = this.#persist(ready);
      this.#apply(ready.committedEntries);
      this.#apply(alsoCommitted);
      this.reads.dropUnlessLeader();
      // Collecting events also scans every follower's progress, so it is skipped if Raft has recorded nothing.
      if (this.raw.raft.events.length > 0) this.emitRaftEvents();
    }
    this.#precheckSnapshot();
  }

  /**
   * Writes a Ready's entries and hard state. New entries, votes and terms must be synced before the messages that
   * depend on them are sent, but a new commit index needs no sync. Returns any further entries that can now be applied.
   */
  #persist(ready: Ready): readonly Entry[] {
    const { entries, hs, mustSync } = ready;
    const stored = this.storage.hardState;
    const writes = entries.length > 0 || hs !== undefined;
    const write = writes ? this.storage.write(entries, hs, mustSync) : 0;
    if (hs !== undefined && (hs.term !== stored.term || hs.vote !== stored.vote))
      this.emit({ type: 'raftstore/hard-state-written', write, term: hs.term, vote: hs.vote });
    const before = this.unpersisted.at(-1);
    if (mustSync && write > 0) {
      const end = entries.at(-1);
      const { regionId: region } = this;
      const event =
        end === undefined
          ? null
          : ({ type: 'raftstore/persisted', region, index: end.index, term: end.term } as const);
      const envelopes = this.address(ready.persistedMessages);
      this.unpersisted.push({ number: ready.number, write, event, envelopes, messages: NONE });
      this.raw.advanceAppendAsync(ready);
    } else if (before !== undefined) {
      // This Ready needs no sync, but its messages must not overtake a write that is still in progress.
      before.number = ready.number;
      for (const message of ready.persistedMessages)
        before.messages = pushed(before.messages, message);
      this.raw.advanceAppendAsync(ready);
    } else {
      this.send(ready.persistedMessages);
      const light = this.raw.advanceAppend(ready);
      this.send(light.messages);
      return light.committedEntries;
    }
    return NONE;
  }

  /** Called when this write to the raft engine, and every earlier one, has become durable. */
  persisted(write: number): void {
    if (this.installation?.stage === 'raft' && this.installation.write <= write)
      this.#installStep(exchangeData(this.place(), this.installation));
    // Return early in the common case, because the store notifies every peer and most are not waiting for a write.
    if (this.unpersisted.length > 0) this.#sendDurable(write);
  }

  /**
   * Sends the messages that waited for this write, and tells Raft that the entries are durable. A leader may then be
   * able to commit them.
   */
  #sendDurable(write: number): void {
    let latest: number | null = null;
    while (this.unpersisted.length > 0) {
      const done = this.unpersisted[0] as Unpersisted;
      const facts = { promised: done.write, durable: write };
      if (!holds(persistedBeforeSend, facts, this.options.broken.rules)) break;
      this.unpersisted.shift();
      if (done.event !== null) this.options.sink.emit(done.event);
      this.post(done.envelopes);
      this.send(done.messages);
      latest = done.number;
    }
    if (latest === null) return;
    this.heartbeats.answered(this.peerId);
    this.raw.onPersistReady(latest);
    this.handleReady();
  }

  /** Passes a message from another peer to Raft, and handles the resulting work. */
  step(envelope: RaftMessage): void {
    const { message, fromPeer } = envelope;
    this.options.disk.noteSenderUsage(envelope);
    if (this.others.get(fromPeer.id) !== fromPeer) this.others.set(fromPeer.id, fromPeer);
    if (this.isLeader) this.heartbeats.noteMessage(fromPeer.id, this.options.sink.now);
    this.stale.noteMessage(envelope.regionEpoch.confVer);
    if (envelope.extra !== undefined) return this.#onExtraMessage(envelope);
    const { msgType } = message;
    if (isLeaderMessage(msgType)) this.stale.noteLeaderContact();
    else if (msgType === 'MsgAppendResponse' || msgType === 'MsgHeartbeatResponse')
      this.heartbeats.answered(fromPeer.id);
    if (this.hibernation.onMessage(msgType, message.context === undefined))
      this.emit({ type: 'raftstore/woken', why: 'message' });
    // A store with a full disk refuses to take over leadership, because a leader must be able to write. (TiKV:
    // on_raft_message)
    if (msgType === 'MsgTimeoutNow' && this.options.disk.usage === 'AlreadyFull') return;
    if (msgType === 'MsgTransferLeader') return this.admin.onTransferMessage(message);
    const readRequest = msgType === 'MsgReadIndex' ? this.reads.withLocksChecked(message) : null;
    const leaseAnswer = readRequest === null ? null : this.reads.answerFromLease(readRequest);
    if (leaseAnswer !== null) return this.queueMessage(leaseAnswer);
    try {
      this.raw.step(readRequest ?? message);
    } catch (error) {
      // A message that Raft rejects is simply dropped. Any other exception is a bug in Loom.
      if (!(error instanceof RaftError)) throw error;
    }
    this.handleReady();
  }

  /**
   * Applies committed entries and answers the requests that were waiting for them. Entries that follow a change to the
   * Region are queued until that change is durable.
   */
  #apply(entries: readonly Entry[]): void {
    if (entries.length === 0) this.reads.serve();
    else this.#applyEntries(entries);
  }

  #applyEntries(entries: readonly Entry[]): void {
    if (this.urgentIndex !== null && (entries.at(-1)?.index ?? 0) >= this.urgentIndex) {
      this.urgentIndex = null;
      this.raw.setSkipBcastCommit(true);
    }
    const queue = this.changing?.rest ?? this.merge.held;
    queue?.push(...entries);
    if (queue !== null) return this.reads.serve();
    const { results, merges } = this.options;
    const before = this.region;
    const outcomes = this.applier.apply(entries, this.raw.raft.log.persisted);
    for (let i = 0; i < outcomes.length; i++) {
      const { error, exec } = outcomes[i] as ApplyResult;
      const entry = entries[i] as Entry;
      const { own, stale } = this.proposals.take(entry);
      for (const { tag } of stale)
        if (tag !== 0) results.push({ type: 'refused', tag, error: { type: 'StaleCommand' } });
      if (exec?.type === 'log-compacted') this.compacted.push(exec);
      else if (exec !== undefined)
        this.changing = { entry, exec, before, rest: entries.slice(i + 1) };
      if (exec?.type === 'region-merged')
        this.readProgress.grow(entry.index, merges.stop(exec.source.id));
      if (own !== null) this.#completeProposal(own, error);
    }
    if (this.changing !== null) return;
    if (outcomes.length < entries.length) {
      this.merge.held = entries.slice(outcomes.length);
      merges.note(this.regionId);
    }
    this.#advanceApplied();
  }

  /**
   * Queues the result of a proposal whose entry was applied. If the entry is from the current term, this also renews
   * the lease, because a majority has acknowledged the entry.
   */
  #completeProposal({ term, at, tag }: PendingProposal, error: RegionError | null): void {
    if (term === this.term) this.reads.renewLease(at);
    if (tag === 0) return;
    this.options.results.push(
      error === null ? { type: 'applied', tag } : { type: 'refused', tag, error },
    );
  }

  /** Reports the applied index to Raft, and releases the requests that were waiting for it. */
  #advanceApplied(): void {
    this.raw.advanceApplyTo(this.applied);
    // Once a leader has applied an entry of its own term, it may apply later entries before they are on its own disk.
    // Those entries only extend its log, so a power loss cannot bring back different entries at the same indexes.
    if (this.appliedOwnTerm) {
      const limit = this.options.settings['raftstore.max-apply-unpersisted-log-limit'];
      this.raw.setMaxApplyUnpersistedLogLimit(limit);
    }
    const waited = this.epochChecker.applied(this.applied);
    if (waited.length > 0) this.refuse(waited, this.epochNotMatch());
    this.readProgress.onApplied();
    this.reads.serve();
  }

  // ---- reads, timers and other inputs ---------------------------------------------------------------------

  /** Starts a read, whose result is queued under `tag`. Returns an error if the read cannot start. */
  read(tag: number, mode: ReadMode, version: number, lockCheck?: Bytes): RegionError | null {
    // Wake only this peer, because a lease read does not involve the followers.
    this.wake('request');
    return this.reads.ask(tag, mode, version, lockCheck);
  }

  /**
   * Starts the peer from its stored state, and resumes an interrupted snapshot. A sole voter campaigns immediately.
   * `recovery` is the disk write that brings the raft engine up to that snapshot, or 0 if none is needed.
   */
  start(recovery = 0): void {
    const { created, engines } = this.options;
    this.touch();
    if (this.storage.initialized) this.emitStart();
    else if (created !== undefined)
      this.emit({ type: 'raftstore/peer-created', peer: this.peerId, verdict: created.verdict });
    this.emitRaftEvents();
    if (engines.regionState(this.regionId)?.state === 'Applying') {
      this.installation = resumeInstall(this.place(), recovery);
      this.readProgress.setInstalling(true);
      if (recovery === 0) this.#installStep(exchangeData(this.place(), this.installation));
      return;
    }
    if (this.merge.isUnderWay) this.options.merges.note(this.regionId);
    const { voters, votersOutgoing } = confStateOf(this.region);
    if (voters.length === 1 && votersOutgoing.length === 0 && voters[0] === this.peerId)
      this.campaign();
    this.handleReady();
  }

  /**
   * Advances the peer's timers by one tick. If you add work here, also update `idle-ticks.ts`, which predicts which ticks
   * do nothing so that they can be skipped.
   */
  tick(): void {
    if (this.hibernation.asleep) return;
    // The election timer is paused while a snapshot is being installed. (TiKV: on_raft_base_tick)
    if (this.installing) return;
    const { snapshot } = this.raw.raft.log.unstable;
    if (snapshot !== null) return this.#mayInstall(snapshot) ? this.handleReady() : undefined;
    this.reads.beforeTick();
    this.raw.tick();
    if (this.isLeader) this.#tickAsLeader();
    else this.stale.noteSilence(this.options.sink.now);
    this.reads.tick();
    if (this.applier.computed?.isNew === true) this.#verifyHash(this.applier.computed);
    this.handleReady();
    const next = this.hibernation.afterTick();
    if (next === 'ask') this.broadcastExtra('hibernate-request');
    else if (next === 'sleep') this.emit({ type: 'raftstore/hibernated' });
  }

  #tickAsLeader(): void {
    this.stale.noteLeaderContact();
    this.heartbeats.tick();
    if (this.unpersisted.length === 0) this.heartbeats.answered(this.peerId);
  }

  /**
   * Continues a consistency check. The leader proposes the hash of its data, and each replica compares that hash with
   * its own.
   */
  #verifyHash({ index, hash }: Computed): void {
    this.applier.computed = { index, hash, isNew: false };
    if (this.isLeader) this.admin.propose({ type: 'verify-hash', index, hash });
  }

  /**
   * Runs periodically during hibernation. The leader pings its followers, and a follower that hears nothing wakes up.
   */
  checkHibernation(): void {
    const next = this.hibernation.onStaleTick();
    if (next === 'ping') this.raw.ping();
    else if (next === 'wake') this.emit({ type: 'raftstore/woken', why: 'doubt' });
    if (next !== null) this.handleReady();
  }

  /** Wakes up all peers of a hibernating Region, because a client or another peer is looking for the leader. */
  wakeRegion(): void {
    if (!this.hibernation.asleep) return;
    this.wake('request');
    this.broadcastExtra('wake-up');
  }

  #onExtraMessage(envelope: RaftMessage): void {
    const { extra, fromPeer } = envelope;
    switch (extra) {
      case 'hibernate-request':
        if (this.hibernation.onRequest(fromPeer.id)) this.sendExtra(fromPeer, 'hibernate-response');
        return;
      case 'hibernate-response':
        return this.hibernation.onResponse(fromPeer.id);
      case 'check-stale-peer':
        // The sender has no leader. Waking up restarts the heartbeats, or leads to an election.
        return this.wake('message');
      case 'check-stale-peer-response':
        return this.learnFromTombstone(envelope);
      case 'want-rollback-merge':
        return this.merge.onWantRollback(envelope);
      case 'snapshot-precheck': {
        const passed = this.options.snapshots.reserve(this.regionId);
        return this.sendExtra(fromPeer, `snapshot-precheck-${passed ? 'passed' : 'refused'}`);
      }
      case 'snapshot-precheck-passed':
        return this.#generate(fromPeer.id);
      case 'snapshot-precheck-refused':
        return;
      default:
        this.wake('message');
        this.raw.ping();
        this.handleReady();
    }
  }

  /**
   * Asks the leader for a full snapshot. Returns null on success, or the reason for refusing. The peer acknowledges no
   * entries until the snapshot arrives, so it refuses while its log has uncommitted entries. The leader may need its
   * acknowledgment to commit those.
   */
  requestSnapshot(): string | null {
    const { log } = this.raw.raft;
    if (log.lastIndex() > log.committed)
      return `entry ${log.lastIndex()} is not known to be committed: the leader may need this log for it`;
    try {
      this.raw.requestSnapshot();
    } catch (error) {
      if (error instanceof RaftError) return error.message;
      throw error;
    }
    this.handleReady();
    return null;
  }

  /** Overrides the election timeout until Raft next picks a random one. */
  setElectionTimeout(ticks: number): void {
    this.raw.setRandomizedElectionTimeout(ticks);
    this.handleReady();
  }

  campaign(): void {
    this.wake('request');
    this.raw.campaign();
    this.handleReady();
  }

  /**
   * Tells Raft that the peer on the given store is unreachable. Every peer hears of every message that fails, so with
   * many Regions almost all of these reports are repeats, and a peer at rest skips them.
   */
  unreachable(storeId: StoreId): void {
    const known = this.knownUnreachable;
    if (known.includes(storeId)) return;
    this.#reportUnreachable(storeId);
    if (this.#isAtRest) this.knownUnreachable = [...known, storeId];
  }

  /**
   * Whether `handleReady` has nothing new to do, and the Region's members stay the same, until the peer's next input. It
   * may still ask the store to check this leader, but a second check of an unchanged leader finds nothing.
   */
  get #isAtRest(): boolean {
    // The first Region is the exception. Its check claims the deadlock detector, which a broken rule can give to another.
    if (this.waits || !this.settled || this.region.startKey === '') return false;
    return this.storage.wantedBy === null && !this.raw.hasReady();
  }

  #reportUnreachable(storeId: StoreId): void {
    const peer = peerOn(this.region, storeId);
    if (peer === undefined) return;
    if (!this.isLeader && peer.id === this.raw.raft.leaderId) this.wake('doubt');
    if (this.storage.wantedBy === peer.id) this.storage.snapshotMade(null);
    this.raw.reportUnreachable(peer.id);
    this.handleReady();
  }

  /** Called when this write to the kv engine, and every earlier one, has become durable. */
  persistedKv(write: number): void {
    if (this.compacted.length > 0) this.#dropCompacted(write);
    if (this.changing !== null && this.changing.exec.write <= write) this.#endChange();
    const installation = this.installation;
    if (installation === null || installation.write > write) return;
    if (installation.stage === 'kv') this.#clearLog(installation);
    else if (installation.stage === 'data') this.#endInstall(installation);
  }

  #dropCompacted(write: number): void {
    const due = this.compacted.filter((each) => each.write <= write);
    this.compacted = this.compacted.slice(due.length);
    const last = due.at(-1);
    if (last !== undefined) this.options.engines.dropLog(this.regionId, last.index + 1);
  }

  // ---- snapshots ---------------------------------------------------------------------------------------------

  #mayInstall({ data }: RaftSnapshot): boolean {
    if (this.unpersisted.length > 0 || this.changing !== null) return false;
    return this.options.merges.mayReplaceSources(this.region, decodeSnapshotData(data).region);
  }

  #install(ready: Ready, { data }: RaftSnapshot): void {
    const { region } = decodeSnapshotData(data);
    const installation = this.options.merges.replaceSources(this.region, region, (tombstones) =>
      beginInstall(this.place(), ready, tombstones),
    );
    this.readProgress.setInstalling(true);
    if (installation.before === null || !covers(installation.before, region))
      this.readProgress.grow(installation.index, 0);
    this.merge.held = null;
    this.emitEntries(ready.entries);
    this.compacted = [];
    this.reportUndetermined(this.proposals.takeUpTo(installation.index), 'snapshot-installed');
    this.storage.snapshotMade(null);
    this.raw.advanceAppendAsync(ready);
    this.#installStep(installation);
    this.reads.dropUnlessLeader();
  }

  #clearLog(installation: Installing): void {
    const next = clearLog(this.place(), installation);
    const { term, vote } = this.storage.hardState;
    const { write } = next;
    if (installation.before !== null)
      this.emit({ type: 'raftstore/hard-state-written', write, term, vote });
    this.#installStep(next);
  }

  #installStep(installation: Installing): void {
    this.installation = installation;
    const { stage, index, write } = installation;
    this.emit({ type: 'raftstore/snapshot-installing', stage, index, write });
  }

  /** Finishes the installation once the data is durable. Only now may the peer acknowledge the snapshot. */
  #endInstall(installation: Installing): void {
    const { number, index, term, messages, before } = installation;
    this.installation = null;
    this.applier.measure();
    if (before === null) this.emitStart();
    const { digest: state } = this.stats;
    this.emit({ type: 'raftstore/snapshot-installed', to: this.region, index, term, state });
    this.destroyReason = this.postponedDestroy;
    if (this.destroyReason !== null) return this.touch();
    this.readProgress.setInstalling(false);
    if (number > 0) {
      this.raw.onPersistReady(number);
      this.raw.advanceApplyTo(index);
      this.send(messages);
    }
    this.handleReady();
  }

  /**
   * If Raft wants to send a snapshot, asks the receiver to reserve a slot for it. The leader builds the snapshot only
   * after that, so it wastes no work on a busy receiver. (TiKV: handle_gen_snap_task)
   */
  #precheckSnapshot(): void {
    const { wantedBy } = this.storage;
    if (wantedBy === null) return;
    const to = this.peer(wantedBy);
    if (!this.isLeader || to === undefined) return this.storage.snapshotMade(null);
    const { sink, settings } = this.options;
    const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
    if (this.storage.beginPrecheck(sink.now, PRECHECK_TICKS * tick))
      this.sendExtra(to, 'snapshot-precheck');
  }

  /** Starts building a snapshot. A timer simulates the work, which takes longer for a larger Region. */
  #generate(to: PeerId): void {
    if (this.storage.wantedBy !== to) return;
    this.storage.beginSnapshot(to);
    const { sink, settings } = this.options;
    const rate = settings['server.snap-io-max-bytes-per-sec'];
    const microseconds = Math.max(1, Math.ceil((this.stats.bytes * 1_000_000) / rate));
    this.emit({ type: 'raftstore/snapshot-generating', to, microseconds });
    sink.timer(`${SNAPSHOT_TIMER}${this.regionId}/${to}`, sink.now + microseconds);
  }

  /** Takes a snapshot of the latest applied state, once the simulated build time has passed. */
  generateSnapshot(to: PeerId): void {
    if (!this.storage.generating) return;
    // A snapshot cannot record that its Region is frozen for a merge, so a merge source does not send one.
    if (!this.isLeader || this.waits || this.changing !== null || this.merge.state !== null)
      return this.storage.snapshotMade(null);
    const { region } = this;
    const { appliedIndex: index, commitTerm: term } = this.storage.applyState;
    const content = collectData(this.options.engines.kv, region);
    const data = encodeSnapshotData(content);
    const metadata = { confState: confStateOf(region), index, term };
    this.storage.snapshotMade({ data, metadata });
    const size = { keys: content.pairs.length, bytes: data.length };
    this.emit({ type: 'raftstore/snapshot-generated', to, index, term, ...size });
  }

  /** Tells Raft whether the snapshot for this store was delivered. */
  reportSnapshot(storeId: StoreId, ok: boolean): void {
    const peer = peerOn(this.region, storeId);
    if (peer === undefined) return;
    this.raw.reportSnapshot(peer.id, ok ? 'Finish' : 'Failure');
    this.handleReady();
  }

  // ---- changes of role, members and range -----------------------------------------------------------------

  #changeRole(soft: SoftState): void {
    const wasLeader = this.isLeader;
    this.soft = soft;
    this.refuse(this.epochChecker.leave(this.term), { type: 'StaleCommand' });
    if (wasLeader === this.isLeader) return;
    this.touch();
    const { now } = this.options.sink;
    if (this.isLeader) {
      // Committing a new leader's first entry also commits the entries of earlier terms. The leader announces that
      // commit immediately, so that the followers can apply them.
      this.markUrgent(this.raw.raft.log.lastIndex());
      this.heartbeats.follow(this.region, now);
      // The lease starts now, but cannot be used until the leader has applied an entry of its own term.
      this.reads.renewLease(now);
    } else {
      this.heartbeats.forget();
      this.reads.expireLease();
    }
  }

  /** Resumes applying entries once the merge source has caught up enough for CommitMerge. */
  applyHeld(): void {
    const { held } = this.merge;
    this.merge.held = null;
    this.#apply(held ?? NONE);
    this.handleReady();
  }

  /** Makes a split, merge or membership change visible once it is durable, and applies the entries that follow it. */
  #endChange(): void {
    if (this.changing === null) return;
    const { changing } = this;
    this.changing = null;
    if (changing.exec.type === 'region-split') this.#endSplit(changing, changing.exec);
    else if (changing.exec.type === 'peers-changed') this.#endPeerChange(changing, changing.exec);
    else this.#endMergeStep(changing, changing.exec);
    this.destroyReason ??= this.postponedDestroy;
    if (this.destroyReason !== null) return this.touch();
    this.#advanceApplied();
    this.#apply(changing.rest);
    this.handleReady();
  }

  #endPeerChange({ entry }: PendingRegionChange, { changes }: ExecOf<'peers-changed'>): void {
    const to = this.options.engines.region(this.regionId);
    this.emit({ type: 'raftstore/region-changed', index: entry.index, to });
    // While the change was being written, Raft may have accepted a newer snapshot. That snapshot's configuration
    // already includes the change, so Raft must not apply it again. (TiKV: fsm/peer.rs on_ready_change_peer)
    const { raft } = this.raw;
    if (entry.index >= raft.log.firstIndex()) this.raw.applyConfChange(decodeConfChange(entry));
    if (this.isLeader) this.heartbeats.follow(to, this.options.sink.now);
    for (const { type, peer } of changes) if (type === 'RemoveNode') this.others.delete(peer.id);
    const me = this.peer(this.peerId);
    if (me === undefined) this.destroyReason = 'removed';
    else if (me.role === 'Learner' && raft.role === 'Leader') becomeFollower(raft, this.term, 0);
    // The first heartbeat creates the new peer on its store, so the leader sends one right away.
    else if (this.isLeader && changes.some(({ type }) => type !== 'RemoveNode')) this.raw.ping();
  }

  #endMergeStep({ entry: { index }, before: from }: PendingRegionChange, exec: MergeExec): void {
    const { merges } = this.options;
    const to = this.region;
    const { commit } = exec;
    if (exec.type === 'merge-prepared') {
      this.merge.prepared();
      this.emit({ type: 'raftstore/merge-prepared', index, to, target: exec.target });
      merges.note(this.regionId);
    } else if (exec.type === 'region-merged') {
      merges.finish(this.regionId, exec.source);
      this.emit({ type: 'raftstore/region-merged', index, from, source: exec.source, commit, to });
    } else this.emit({ type: 'raftstore/merge-rolled-back', index, commit, to });
    this.touch();
  }

  #endSplit(
    { entry, before }: PendingRegionChange,
    { regions, skipped }: ExecOf<'region-split'>,
  ): void {
    const parts = { regions, skipped };
    this.emit({ type: 'raftstore/region-split', index: entry.index, from: before, ...parts });
    this.options.splits.push({ parent: this.regionId, ...parts, leads: this.isLeader });
    this.touch();
  }
}
