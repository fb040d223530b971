// One replica of a Region. It drives Raft, the log on disk and the state machine, in the order of
// engine.md#ready. A leader sends its messages before its disk has the entries, and other peers send theirs
// afterward. (TiKV: raftstore/src/store/peer.rs, handle_raft_ready_append)
/* oxlint-disable max-lines -- the order of a Ready is safety, and has to be read in one place */

import type { Bytes } from '../../base/bytes.ts';
import { NONE, pushed } from '../../base/lists.ts';
import { microsOf } from '../config.ts';
import { type PeerId, type StoreId } from '../ids.ts';
import { decodeConfChange } from '../raft/conf-change.ts';
import { type Entry } from '../raft/entry.ts';
import { RaftError } from '../raft/error.ts';
import { becomeFollower } from '../raft/raft.ts';
import { isOfALeader, type Snapshot, type SoftState } from '../raft/message.ts';
import type { Ready } from '../raft/ready.ts';
import { decide } from '../rules/decide.ts';
import { covers } from './merge.ts';
import type { RaftMessage, RegionError } from './message.ts';
import { confStateOf } from './peer-storage.ts';
import { READY_TIMER, SNAPSHOT_TIMER, type Changing, type Unpersisted } from './peer-context.ts';
import { type ReadMode } from './peer-reads.ts';
import { peerOn, standingOf } from './region.ts';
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

/** A receiver without room is asked again after this many ticks. (TiKV: 1 to 5, at random) */
const PRECHECK_TICKS = 3;

export class PeerFsm extends PeerState {
  /**
   * After a restart, reports what was on disk and resumes an interrupted snapshot. A single voter campaigns at once.
   * `recovery` is the write that brings the raft engine up to that snapshot, or 0.
   */
  start(recovery = 0): void {
    const { created, engines } = this.options;
    this.touch();
    if (this.storage.initialized) this.tellStart();
    else if (created !== undefined)
      this.tell({ type: 'raftstore/peer-created', peer: this.peerId, verdict: created.verdict });
    this.tellRaftEvents();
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

  /** `idle-ticks.ts` has to know of everything that a tick can do. */
  tick(): void {
    if (this.hibernation.asleep) return;
    // While a snapshot is being installed, the peer neither misses its leader nor campaigns. (on_raft_base_tick)
    if (this.installing) return;
    const { snapshot } = this.raw.raft.log.unstable;
    if (snapshot !== null) return this.#mayInstall(snapshot) ? this.handleReady() : undefined;
    this.raw.tick();
    if (this.isLeader) this.#tickAsLeader();
    else this.stale.silent(this.options.sink.now);
    this.reads.tick();
    if (this.applier.computed?.isNew === true) this.#verifyHash(this.applier.computed);
    this.handleReady();
    const next = this.hibernation.afterTick();
    if (next === 'ask') this.sayBeside('hibernate-request');
    else if (next === 'sleep') this.tell({ type: 'raftstore/hibernated' });
  }

  #tickAsLeader(): void {
    this.stale.heard();
    this.heartbeats.tick();
    if (this.unpersisted.length === 0) this.heartbeats.answered(this.peerId);
  }

  /** The leader logs its own hash, for every replica to compare. */
  #verifyHash({ index, hash }: Computed): void {
    this.applier.computed = { index, hash, isNew: false };
    if (this.isLeader) this.admin.propose({ type: 'verify-hash', index, hash });
  }

  /** Now and then, while the Region sleeps. */
  lookAsleep(): void {
    const next = this.hibernation.onStaleTick();
    if (next === 'ping') this.raw.ping();
    else if (next === 'wake') this.tell({ type: 'raftstore/woken', why: 'doubt' });
    if (next !== null) this.handleReady();
  }

  /** A client or a peer looks for the leader, so the whole Region wakes up. */
  disturb(): void {
    if (!this.hibernation.asleep) return;
    this.wake('request');
    this.sayBeside('wake-up');
  }

  #onBeside(envelope: RaftMessage): void {
    const { extra, fromPeer } = envelope;
    if (extra === 'hibernate-request') {
      if (this.hibernation.onRequest(fromPeer.id)) this.tellBeside(fromPeer, 'hibernate-response');
    } else if (extra === 'hibernate-response') this.hibernation.onResponse(fromPeer.id);
    else if (extra === 'check-stale-peer-response') this.learnFromTombstone(envelope);
    else if (extra === 'want-rollback-merge') this.merge.onWantRollback(envelope);
    else if (extra === 'snapshot-precheck') {
      const passed = this.options.snapshots.reserve(this.regionId);
      this.tellBeside(fromPeer, `snapshot-precheck-${passed ? 'passed' : 'refused'}`);
    } else if (extra === 'snapshot-precheck-passed') this.#generate(fromPeer.id);
    else if (extra === 'snapshot-precheck-refused') return;
    // The sender misses the leader. Once the Region ticks again, its members hear from it.
    else if (extra === 'check-stale-peer') this.wake('message');
    else {
      this.wake('message');
      this.raw.ping();
      this.handleReady();
    }
  }

  step(envelope: RaftMessage): void {
    const { message, fromPeer } = envelope;
    this.options.disk.hear(envelope);
    if (this.others.get(fromPeer.id) !== fromPeer) this.others.set(fromPeer.id, fromPeer);
    if (this.isLeader) this.heartbeats.heard(fromPeer.id, this.options.sink.now);
    this.stale.addressed(envelope.regionEpoch.confVer);
    if (envelope.extra !== undefined) return this.#onBeside(envelope);
    const { msgType } = message;
    if (isOfALeader(msgType)) this.stale.heard();
    else if (msgType === 'MsgAppendResponse' || msgType === 'MsgHeartbeatResponse')
      this.heartbeats.answered(fromPeer.id);
    if (this.hibernation.onMessage(msgType, message.context === undefined))
      this.tell({ type: 'raftstore/woken', why: 'message' });
    // A leader needs room to write. (on_raft_message)
    if (msgType === 'MsgTimeoutNow' && this.options.disk.usage === 'AlreadyFull') return;
    if (msgType === 'MsgTransferLeader') return this.admin.onTransferMessage(message);
    const asked = msgType === 'MsgReadIndex' ? this.reads.withLocksChecked(message) : null;
    const atOnce = asked === null ? null : this.reads.answerFromLease(asked);
    if (atOnce !== null) return this.say(atOnce);
    try {
      this.raw.step(asked ?? message);
    } catch (error) {
      // What another node says is never a bug of ours: a message that Raft refuses is dropped.
      if (!(error instanceof RaftError)) throw error;
    }
    this.handleReady();
  }

  /** Asks the leader for a snapshot of everything. Null, or why not. Until it has come this peer acknowledges nothing: what
   * it has beyond the commit index could never be committed where its word is needed, and the snapshot never be made. */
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

  /** Its next election comes after so many ticks without a leader, until the timer is set again. */
  setElectionTimeout(ticks: number): void {
    this.raw.setRandomizedElectionTimeout(ticks);
    this.handleReady();
  }

  campaign(): void {
    this.wake('request');
    this.raw.campaign();
    this.handleReady();
  }

  /** Messages to this peer are lost on their way. */
  unreachable(storeId: StoreId): void {
    const peer = peerOn(this.region, storeId);
    if (peer === undefined) return;
    if (!this.isLeader && peer.id === this.raw.raft.leaderId) this.wake('doubt');
    if (this.storage.wantedBy === peer.id) this.storage.snapshotMade(null);
    this.raw.reportUnreachable(peer.id);
    this.handleReady();
  }

  /** Asks for a state that may be read. Null, or why there is none. */
  read(tag: number, mode: ReadMode, version: number, lockCheck?: Bytes): RegionError | null {
    // What the lease answers is no work for the others.
    this.wake('request');
    return this.reads.ask(tag, mode, version, lockCheck);
  }

  /** A write of the raft engine is durable, and with it all earlier ones. */
  persisted(write: number): void {
    if (this.installation?.stage === 'raft' && this.installation.write <= write)
      this.#installStep(exchangeData(this.place(), this.installation));
    // Every peer of the store hears of every write: most wait for none.
    if (this.unpersisted.length > 0) this.#sendDurable(write);
  }

  #sendDurable(write: number): void {
    let latest: number | null = null;
    while (this.unpersisted.length > 0) {
      const done = this.unpersisted[0] as Unpersisted;
      const facts = { promised: done.write, durable: write };
      if (!decide(persistedBeforeSend, facts, this.options.broken.rules).holds) break;
      this.unpersisted.shift();
      if (done.told !== null) this.options.sink.emit(done.told);
      this.post(done.envelopes);
      this.send(done.messages);
      latest = done.number;
    }
    if (latest === null) return;
    this.heartbeats.answered(this.peerId);
    this.raw.onPersistReady(latest);
    this.handleReady();
  }

  /** A write of the kv engine is durable, and with it all earlier ones. */
  persistedKv(write: number): void {
    if (this.compacted.length > 0) this.#dropCompacted(write);
    if (this.changing !== null && this.changing.exec.write <= write) this.#endChange();
    const at = this.installation;
    if (at === null || at.write > write) return;
    if (at.stage === 'kv') this.#clearLog(at);
    else if (at.stage === 'data') this.#endInstall(at);
  }

  #dropCompacted(write: number): void {
    const due = this.compacted.filter((each) => each.write <= write);
    this.compacted = this.compacted.slice(due.length);
    const last = due.at(-1);
    if (last !== undefined) this.options.engines.dropLog(this.regionId, last.index + 1);
  }

  /** Does all that Raft has ready, until it has no more. While a snapshot is being installed, Raft waits. */
  handleReady(): void {
    // PD and the transaction layer care only about leaders, and about changes of role.
    if (this.isLeader && this.seenAt !== standingOf(this)) this.touch();
    this.tellRaftEvents();
    while (!this.waits && this.raw.hasReady()) {
      // A snapshot is taken up when all writes before it are durable.
      const { snapshot } = this.raw.raft.log.unstable;
      if (snapshot !== null && !this.#mayInstall(snapshot)) break;
      const ready = this.raw.ready();
      if (ready.ss !== undefined) this.#changeRole(ready.ss);
      this.reads.watchMerge();
      this.send(ready.messages);
      this.reads.confirm(ready.readStates);
      if (ready.snapshot !== undefined) {
        this.#install(ready, ready.snapshot);
        this.tellRaftEvents();
        break;
      }
      this.tellEntries(ready.entries);
      const light = this.#persist(ready);
      this.#apply(ready.committedEntries);
      this.#apply(light);
      this.reads.dropUnlessLeader();
      // Handling a Ready changes nobody's progress without another event.
      if (this.raw.raft.events.length > 0) this.tellRaftEvents();
    }
    this.#askForRoom();
  }

  /** Writes that arrive together share the Ready that follows their instant. (batch-system: one round of the poller) */
  shareReady(): void {
    const { sink, settings } = this.options;
    const waiting = this.raw.raft.log.unstable.entries.length;
    if (waiting === 0 || waiting >= settings['raftstore.messages-per-tick'])
      return this.handleReady();
    this.tellRaftEvents();
    sink.timer(`${READY_TIMER}${this.regionId}`, sink.now + 1);
  }

  // ---- snapshots ---------------------------------------------------------------------------------------------

  #mayInstall({ data }: Snapshot): boolean {
    if (this.unpersisted.length > 0 || this.changing !== null) return false;
    return this.options.merges.mayReplaceSources(this.region, decodeSnapshotData(data).region);
  }

  #install(ready: Ready, { data }: Snapshot): void {
    const { region } = decodeSnapshotData(data);
    const at = this.options.merges.replaceSources(this.region, region, (tombstones) =>
      beginInstall(this.place(), ready, tombstones),
    );
    this.readProgress.setInstalling(true);
    if (at.before === null || !covers(at.before, region)) this.readProgress.grow(at.index, 0);
    this.merge.held = null;
    this.tellEntries(ready.entries);
    this.compacted = [];
    this.leaveOpen(this.proposals.takeUpTo(at.index), 'snapshot-installed');
    this.storage.snapshotMade(null);
    this.raw.advanceAppendAsync(ready);
    this.#installStep(at);
    this.reads.dropUnlessLeader();
  }

  #clearLog(at: Installing): void {
    const next = clearLog(this.place(), at);
    const { term, vote } = this.storage.hardState;
    const { write } = next;
    if (at.before !== null) this.tell({ type: 'raftstore/hard-state-written', write, term, vote });
    this.#installStep(next);
  }

  #installStep(at: Installing): void {
    this.installation = at;
    const { stage, index, write } = at;
    this.tell({ type: 'raftstore/snapshot-installing', stage, index, write });
  }

  /** The data is installed. Only now are Raft and the leader notified. */
  #endInstall(at: Installing): void {
    const { number, index, term, messages, before } = at;
    this.installation = null;
    this.applier.measure();
    if (before === null) this.tellStart();
    const { digest: state } = this.stats;
    this.tell({ type: 'raftstore/snapshot-installed', to: this.region, index, term, state });
    this.fate = this.condemned;
    if (this.fate !== null) return this.touch();
    this.readProgress.setInstalling(false);
    if (number > 0) {
      this.raw.onPersistReady(number);
      this.raw.advanceApplyTo(index);
      this.send(messages);
    }
    this.handleReady();
  }

  /** Raft wants a snapshot. Nobody makes one for a store without room for it. (handle_gen_snap_task) */
  #askForRoom(): void {
    const { wantedBy } = this.storage;
    if (wantedBy === null) return;
    const to = this.peer(wantedBy);
    if (!this.isLeader || to === undefined) return this.storage.snapshotMade(null);
    const { sink, settings } = this.options;
    const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
    if (this.storage.askForRoom(sink.now, PRECHECK_TICKS * tick))
      this.tellBeside(to, 'snapshot-precheck');
  }

  /** There is room: it takes a while to make one, and Raft asks again. */
  #generate(to: PeerId): void {
    if (this.storage.wantedBy !== to) return;
    this.storage.beginSnapshot(to);
    const { sink, settings } = this.options;
    const rate = settings['server.snap-io-max-bytes-per-sec'];
    const microseconds = Math.max(1, Math.ceil((this.stats.bytes * 1_000_000) / rate));
    this.tell({ type: 'raftstore/snapshot-generating', to, microseconds });
    sink.timer(`${SNAPSHOT_TIMER}${this.regionId}/${to}`, sink.now + microseconds);
  }

  /** The time is over: the snapshot is of the newest applied state. */
  generateSnapshot(to: PeerId): void {
    if (!this.storage.generating) return;
    // A snapshot cannot say that its Region is frozen.
    if (!this.isLeader || this.waits || this.changing !== null || this.merge.state !== null)
      return this.storage.snapshotMade(null);
    const { region } = this;
    const { appliedIndex: index, commitTerm: term } = this.storage.applyState;
    const content = collectData(this.options.engines.kv, region);
    const data = encodeSnapshotData(content);
    const metadata = { confState: confStateOf(region), index, term };
    this.storage.snapshotMade({ data, metadata });
    const size = { keys: content.pairs.length, bytes: data.length };
    this.tell({ type: 'raftstore/snapshot-generated', to, index, term, ...size });
  }

  /** What the transport says of a snapshot that was sent to that store. */
  reportSnapshot(storeId: StoreId, ok: boolean): void {
    const peer = peerOn(this.region, storeId);
    if (peer === undefined) return;
    this.raw.reportSnapshot(peer.id, ok ? 'Finish' : 'Failure');
    this.handleReady();
  }

  #changeRole(soft: SoftState): void {
    const led = this.isLeader;
    this.soft = soft;
    this.refuse(this.epochChecker.leave(this.term), { type: 'StaleCommand' });
    if (led === this.isLeader) return;
    this.touch();
    // The entries before a new leader's first one wait for it.
    if (this.isLeader) this.urge(this.raw.raft.log.lastIndex());
    const { now } = this.options.sink;
    if (this.isLeader) {
      this.heartbeats.follow(this.region, now);
      // Good for nothing until an entry of its own term is applied.
      this.reads.renewLease(now);
    } else {
      this.heartbeats.forget();
      this.reads.expireLease();
    }
  }

  /** A Ready with entries, a vote or a term has to be durable before anything builds on it. A commit index alone need
   * not be, and one that writes nothing is durable with what was written before it. Returns what can be applied on top
   * of the Ready's own entries. */
  #persist(ready: Ready): readonly Entry[] {
    const { entries, hs, mustSync } = ready;
    const kept = this.storage.hardState;
    const writes = entries.length > 0 || hs !== undefined;
    const write = writes ? this.storage.write(entries, hs, mustSync) : 0;
    if (hs !== undefined && (hs.term !== kept.term || hs.vote !== kept.vote))
      this.tell({ type: 'raftstore/hard-state-written', write, term: hs.term, vote: hs.vote });
    const before = this.unpersisted.at(-1);
    if (mustSync && write > 0) {
      const end = entries.at(-1);
      const { regionId: region } = this;
      const told =
        end === undefined
          ? null
          : ({ type: 'raftstore/persisted', region, index: end.index, term: end.term } as const);
      const envelopes = this.address(ready.persistedMessages);
      this.unpersisted.push({ number: ready.number, write, told, envelopes, messages: NONE });
      this.raw.advanceAppendAsync(ready);
    } else if (before !== undefined) {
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

  /** What follows a change of the Region is applied when that is on the disk; meanwhile Raft goes on. */
  #apply(entries: readonly Entry[]): void {
    if (entries.length === 0) this.reads.serve();
    else this.#applySome(entries);
  }

  #applySome(entries: readonly Entry[]): void {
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
      if (own === null) continue;
      if (entry.term === this.term) this.reads.renewLease(own.at);
      if (own.tag === 0) continue;
      results.push(
        error === null
          ? { type: 'applied', tag: own.tag }
          : { type: 'refused', tag: own.tag, error },
      );
    }
    if (this.changing !== null) return;
    if (outcomes.length < entries.length) {
      this.merge.held = entries.slice(outcomes.length);
      merges.note(this.regionId);
    }
    this.#tellApplied();
  }

  /** The source of a CommitMerge is ready. */
  applyHeld(): void {
    const { held } = this.merge;
    this.merge.held = null;
    this.#apply(held ?? NONE);
    this.handleReady();
  }

  /** Raft learns how far the state machine has come. */
  #tellApplied(): void {
    this.raw.advanceApplyTo(this.applied);
    // Within one term no other leader can have replaced what was applied ahead of the disk.
    if (this.appliedOwnTerm) {
      const limit = this.options.settings['raftstore.max-apply-unpersisted-log-limit'];
      this.raw.setMaxApplyUnpersistedLogLimit(limit);
    }
    const waited = this.epochChecker.applied(this.applied);
    if (waited.length > 0) this.refuse(waited, this.epochNotMatch());
    this.readProgress.onApplied();
    this.reads.serve();
  }

  /** A change of the Region is on the disk: now it counts. */
  #endChange(): void {
    if (this.changing === null) return;
    const { changing } = this;
    this.changing = null;
    if (changing.exec.type === 'region-split') this.#endSplit(changing, changing.exec);
    else if (changing.exec.type === 'peers-changed') this.#endPeerChange(changing, changing.exec);
    else this.#endMergeStep(changing, changing.exec);
    this.fate ??= this.condemned;
    if (this.fate !== null) return this.touch();
    this.#tellApplied();
    this.#apply(changing.rest);
    this.handleReady();
  }

  #endPeerChange({ entry }: Changing, { changes }: ExecOf<'peers-changed'>): void {
    const to = this.options.engines.region(this.regionId);
    this.tell({ type: 'raftstore/region-changed', index: entry.index, to });
    // Raft may have taken up a newer snapshot meanwhile, whose members are those after this change.
    // (fsm/peer.rs on_ready_change_peer)
    const { raft } = this.raw;
    if (entry.index >= raft.log.firstIndex()) this.raw.applyConfChange(decodeConfChange(entry));
    if (this.isLeader) this.heartbeats.follow(to, this.options.sink.now);
    for (const { type, peer } of changes) if (type === 'RemoveNode') this.others.delete(peer.id);
    const me = this.peer(this.peerId);
    if (me === undefined) this.fate = 'removed';
    else if (me.role === 'Learner' && raft.role === 'Leader') becomeFollower(raft, this.term, 0);
    // A new peer is made by a first heartbeat: no need to let it wait.
    else if (this.isLeader && changes.some(({ type }) => type !== 'RemoveNode')) this.raw.ping();
  }

  #endMergeStep({ entry: { index }, before: from }: Changing, exec: MergeExec): void {
    const { merges } = this.options;
    const to = this.region;
    const { commit } = exec;
    if (exec.type === 'merge-prepared') {
      this.merge.prepared();
      this.tell({ type: 'raftstore/merge-prepared', index, to, target: exec.target });
      merges.note(this.regionId);
    } else if (exec.type === 'region-merged') {
      merges.finish(this.regionId, exec.source);
      this.tell({ type: 'raftstore/region-merged', index, from, source: exec.source, commit, to });
    } else this.tell({ type: 'raftstore/merge-rolled-back', index, commit, to });
    this.touch();
  }

  #endSplit({ entry, before }: Changing, { regions, skipped }: ExecOf<'region-split'>): void {
    const parts = { regions, skipped };
    this.tell({ type: 'raftstore/region-split', index: entry.index, from: before, ...parts });
    this.options.splits.push({ parent: this.regionId, ...parts, leads: this.isLeader });
    this.touch();
  }
}
