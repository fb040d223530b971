// The interface between a Raft peer and its host. The host passes in messages, ticks and proposals, and collects the
// resulting work as a Ready. It must not change the peer's log between taking a Ready and advancing it. (TiKV: raft-rs
// raw_node.rs)

import { newList, NONE } from '../../base/lists.ts';
import { assert, must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { holds } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { commitApply, onPersistEntries, onPersistSnapshot } from './commit.ts';
import { maybeCommit } from './commit-rule.ts';
import { encodeConfChange, entryTypeOf, type ConfChange } from './conf-change.ts';
import type { Config } from './config.ts';
import { NO_ENTRIES, type Entry } from './entry.ts';
import { RaftError } from './error.ts';
import type { RaftEvent } from './event.ts';
import { sendRequestSnapshot } from './follow.ts';
import { applyConfChange } from './membership.ts';
import {
  isLocalMessage,
  isResponse,
  newMessage,
  type ConfState,
  type Message,
  type MessageType,
} from './message.ts';
import { mustSync } from './persistence-rules.ts';
import { hardState, newRaft, setElectionTimeout, softState, type Raft } from './raft.ts';
import {
  hardStateToStore,
  hasWork,
  takeCommitted,
  takeMessages,
  type LightReady,
  type Ready,
  type ReadyRecord,
  type ReportedState,
} from './ready.ts';
import { bcastAppend, bcastHeartbeat } from './replicate.ts';
import { loadRaft, saveRaft } from './save.ts';
import { statusOf, reportProgress, type Status } from './status.ts';
import { step } from './step.ts';
import type { Storage } from './storage.ts';
import { tick } from './tick.ts';

export type { LightReady, Ready } from './ready.ts';

export class RawNode {
  readonly raft: Raft;
  #reported: ReportedState;
  #number = 0;
  /** The Readys whose writes have not reached the disk yet, oldest first. */
  #records = newList<ReadyRecord>();
  /** True while the host has taken a Ready and not yet advanced it. */
  #open = false;

  constructor(raft: Raft, saved?: Saved) {
    this.raft = raft;
    if (saved === undefined) {
      const commitSince = raft.settings.applied;
      this.#reported = { hs: hardState(raft), ss: softState(raft), commitSince };
    } else {
      this.#reported = { hs: saved.hs, ss: saved.ss, commitSince: saved.commitSince };
      this.#number = saved.number;
      this.#records = saved.records.slice();
      this.#open = saved.open;
    }
  }

  get id(): number {
    return this.raft.id;
  }

  get store(): Storage {
    return this.raft.log.store;
  }

  /** Advances the clock by one tick. Returns true if a timer fired, in which case there is probably a Ready. */
  tick(): boolean {
    this.#assertNoOpenReady();
    return tick(this.raft);
  }

  campaign(): void {
    this.#stepLocal('MsgHup', this.id);
  }

  /**
   * Handles a message from another peer. Throws a RaftError if it is invalid, or is a proposal that must be dropped.
   */
  step(message: Message): void {
    const { msgType } = message;
    if (isLocalMessage(msgType)) throw new RaftError('StepLocalMsg', msgType);
    if (isResponse(msgType) && this.raft.tracker.get(message.from) === undefined)
      throw new RaftError('StepPeerNotFound', `${msgType} of ${message.from}`);
    this.#assertNoOpenReady();
    step(this.raft, message);
  }

  /** Sends heartbeats immediately if this peer is the leader. */
  ping(): void {
    this.#assertNoOpenReady();
    if (this.raft.role === 'Leader') bcastHeartbeat(this.raft);
  }

  /** Proposes a new log entry. If it gets committed, it appears among the `committedEntries` of a later Ready. */
  propose(context: Bytes, data: Bytes): void {
    this.#propose({ entryType: 'EntryNormal', term: 0, index: 0, data }, context);
  }

  proposeConfChange(context: Bytes, change: ConfChange): void {
    const data = encodeConfChange(change);
    this.#propose({ entryType: entryTypeOf(change), term: 0, index: 0, data }, context);
  }

  #propose(entry: Entry, context: Bytes): void {
    this.#stepLocal('MsgPropose', this.id, [context === '' ? entry : { ...entry, context }]);
  }

  /** Applies a committed membership change. Throws ConfChangeError if it is invalid for the current members. */
  applyConfChange(change: ConfChange): ConfState {
    return applyConfChange(this.raft, change);
  }

  reportUnreachable(id: number): void {
    const message = newMessage('MsgUnreachable', this.id);
    message.from = id;
    step(this.raft, message);
  }

  reportSnapshot(id: number, status: 'Finish' | 'Failure'): void {
    const message = newMessage('MsgSnapStatus', this.id);
    message.from = id;
    if (status === 'Failure') message.reject = true;
    step(this.raft, message);
  }

  /**
   * Asks the leader for a snapshot that covers this peer's whole log. Throws RequestSnapshotDropped if that is not
   * possible now.
   */
  requestSnapshot(): void {
    this.#assertNoOpenReady();
    const { raft } = this;
    const refusal = snapshotRefusal(raft);
    if (refusal !== null) throw new RaftError('RequestSnapshotDropped', refusal);
    const index = raft.log.lastIndex();
    raft.pendingRequestSnapshot = index;
    if (raft.trace) raft.tell({ type: 'raft/snapshot-requested', region: raft.region, index });
    sendRequestSnapshot(raft);
  }

  transferLeader(transferee: number): void {
    this.#stepLocal('MsgTransferLeader', transferee);
  }

  /**
   * Asks for an index at which it is safe to read. The result arrives as a ReadState in a later Ready. The request can
   * be lost, so the host must be prepared to retry.
   */
  readIndex(context: Bytes): void {
    this.#stepLocal('MsgReadIndex', 0, [
      { entryType: 'EntryNormal', term: 0, index: 0, data: context },
    ]);
  }

  #stepLocal(type: MessageType, from: number, entries: readonly Entry[] = NO_ENTRIES): void {
    this.#assertNoOpenReady();
    const message = newMessage(type, this.id);
    message.from = from;
    message.entries = entries;
    step(this.raft, message);
  }

  #assertNoOpenReady(): void {
    assert(!this.#open, 'a Ready is out: advance first');
  }

  hasReady(): boolean {
    return hasWork(this.raft, this.#reported);
  }

  /**
   * Collects everything that the host must now write, send and apply. The order of these steps is described in
   * ready.ts.
   */
  ready(): Ready {
    this.#assertNoOpenReady();
    this.#open = true;
    const reported = this.#reported;
    const { raft } = this;
    const { entries, snapshot } = raft.log.unstable;
    const hs = hardStateToStore(raft, reported.hs);
    if (snapshot !== null) reported.commitSince = snapshot.metadata.index;
    const record = this.#record();
    const messages = takeMessages(raft, this.#isWritingTermOrVote());
    const { readStates } = raft;
    if (readStates.length > 0) raft.readStates = newList();
    const changes = {
      hardState: hs.term !== reported.hs.term || hs.vote !== reported.hs.vote,
      entries: entries.length,
      snapshot: snapshot !== null,
    };
    const isSoftStateSame =
      raft.role === reported.ss.raftState && raft.leaderId === reported.ss.leaderId;
    return {
      number: record.number,
      ss: isSoftStateSame ? undefined : softState(raft),
      hs: hs === reported.hs ? undefined : hs,
      snapshot: snapshot ?? undefined,
      readStates: readStates.length > 0 ? readStates : NONE,
      entries: entries.length > 0 ? entries : NONE,
      committedEntries: takeCommitted(raft, reported),
      mustSync: holds(mustSync, changes, raft.broken),
      messages: messages.atOnce,
      persistedMessages: messages.persisted,
    };
  }

  /** Records what will be on disk once this Ready is persisted. */
  #record(): ReadyRecord {
    const { raft } = this;
    const { hs } = this.#reported;
    const last = raft.log.unstable.entries.at(-1);
    const record = {
      number: ++this.#number,
      lastIndex: last?.index ?? 0,
      lastTerm: last?.term ?? 0,
      snapshot: raft.log.unstable.snapshot?.metadata.index ?? 0,
      promise: raft.term !== hs.term || raft.vote !== hs.vote,
    };
    this.#records.push(record);
    return record;
  }

  /** Returns true while a new term or vote is being written. Even a leader's messages must wait for that write. */
  #isWritingTermOrVote(): boolean {
    return this.#records.some(hasTermOrVote);
  }

  /** Reports that the Ready is on disk, and that its committed entries have been applied. */
  advance(ready: Ready): LightReady {
    const applied = this.#reported.commitSince;
    const light = this.advanceAppend(ready);
    this.advanceApplyTo(applied);
    return light;
  }

  /** Reports that this Ready and all earlier ones are on disk, and returns any follow-up work. */
  advanceAppend(ready: Ready): LightReady {
    this.#close(ready);
    this.onPersistReady(ready.number);
    const { raft } = this;
    const reported = this.#reported;
    const committedEntries = takeCommitted(raft, reported);
    const { atOnce: messages, persisted } = takeMessages(raft, false);
    assert(persisted.length === 0, 'a message that needs the disk came out of advancing');
    const { committed } = raft.log;
    if (committed <= reported.hs.commit) return { committedEntries, messages };
    reported.hs = { ...reported.hs, commit: committed };
    return { commitIndex: committed, committedEntries, messages };
  }

  /**
   * Reports that the Ready's entries can be read from storage. The host calls `onPersistReady` later, when they are on
   * disk.
   */
  advanceAppendAsync(ready: Ready): void {
    this.#close(ready);
  }

  #close(ready: Ready): void {
    const record = must(this.#records.at(-1), 'a Ready to advance');
    assert(this.#open && record.number === ready.number, 'another Ready is to be advanced');
    this.#open = false;
    const reported = this.#reported;
    if (ready.ss !== undefined) reported.ss = ready.ss;
    if (ready.hs !== undefined) reported.hs = ready.hs;
    const { unstable } = this.raft.log;
    if (record.snapshot !== 0) unstable.stableSnapshot(record.snapshot);
    if (record.lastIndex !== 0) unstable.stableEntries(record.lastIndex, record.lastTerm);
  }

  /** Reports that every Ready up to this number is on disk. Any entries committed as a result appear in the next Ready. */
  onPersistReady(number: number): void {
    let index = 0;
    let term = 0;
    let snapshot = 0;
    const records = this.#records;
    while (records.length > 0 && records[0]!.number <= number) {
      const record = records.shift()!;
      if (record.snapshot !== 0) {
        snapshot = record.snapshot;
        index = term = 0;
      }
      if (record.lastIndex !== 0) {
        index = record.lastIndex;
        term = record.lastTerm;
      }
    }
    if (snapshot !== 0) onPersistSnapshot(this.raft, snapshot);
    if (index !== 0) onPersistEntries(this.raft, index, term);
  }

  /** Reports that the host has applied all the committed entries that it was given. */
  advanceApply(): void {
    this.advanceApplyTo(this.#reported.commitSince);
  }

  advanceApplyTo(index: number): void {
    commitApply(this.raft, index);
  }

  enableGroupCommit(on: boolean): void {
    this.raft.tracker.groupCommit = on;
    if (!on) this.#recount();
  }

  /** Assigns peers to commit groups by their ids. Group 0 means that a peer belongs to no group. */
  assignCommitGroups(groups: ReadonlyMap<number, number>): void {
    for (const peer of this.raft.tracker.peers)
      peer.commitGroupId = groups.get(peer.id) ?? peer.commitGroupId;
    if (this.raft.tracker.groupCommit) this.#recount();
  }

  #recount(): void {
    if (this.raft.role === 'Leader' && maybeCommit(this.raft)) bcastAppend(this.raft);
  }

  setPriority(priority: number): void {
    this.raft.priority = priority;
  }

  setBatchAppend(on: boolean): void {
    this.raft.batchAppend = on;
  }

  setSkipBcastCommit(on: boolean): void {
    this.raft.skipBcastCommit = on;
  }

  setCheckQuorum(on: boolean): void {
    this.raft.checkQuorum = on;
  }

  setMaxApplyUnpersistedLogLimit(limit: number): void {
    this.raft.log.maxApplyUnpersisted = limit;
  }

  /** Replaces the list of rules that are switched off or rewritten. */
  breakRules(broken: Broken): void {
    this.raft.broken = broken;
  }

  /**
   * Sets the election timeout for a test or a lesson. The peer picks a random one again when it next becomes a
   * follower, a candidate or the leader.
   */
  setRandomizedElectionTimeout(ticks: number): void {
    setElectionTimeout(this.raft, ticks);
  }

  status(): Status {
    return statusOf(this.raft);
  }

  /** Returns the events since the previous call. */
  takeEvents(): readonly RaftEvent[] {
    const { raft } = this;
    if (raft.trace && raft.role === 'Leader') reportProgress(raft);
    const { events } = raft;
    raft.events = NONE;
    return events;
  }

  /** Returns the peer's state as plain data, from which `loadRawNode` creates an identical peer. */
  save() {
    return {
      raft: saveRaft(this.raft),
      number: this.#number,
      records: this.#records.slice(),
      open: this.#open,
      hs: this.#reported.hs,
      ss: this.#reported.ss,
      commitSince: this.#reported.commitSince,
    };
  }
}

/** Returns why the peer cannot request a snapshot now, or null if it can. */
function snapshotRefusal(raft: Raft): string | null {
  const { role, leaderId, term, log, pendingRequestSnapshot } = raft;
  if (role === 'Leader') return 'a leader has nobody to ask';
  if (leaderId === 0) return 'there is no leader';
  if (log.unstable.snapshot !== null) return 'a snapshot is here already';
  if (pendingRequestSnapshot !== 0) return 'it was asked for already';
  return log.lastTerm() === term ? null : 'the log ends in an earlier term';
}

const hasTermOrVote = ({ promise }: ReadyRecord): boolean => promise;

type Saved = ReturnType<RawNode['save']>;

/** Starts a peer from its stored state. Throws ConfigInvalid if the configuration is invalid. */
export function newRawNode(config: Config, store: Storage): RawNode {
  return new RawNode(newRaft(config, store));
}

export function loadRawNode(config: Config, store: Storage, saved: Saved): RawNode {
  return new RawNode(loadRaft(config, store, saved.raft), saved);
}
