// Decides when a peer may answer a read. A leader uses its lease, or has a majority confirm a read index. Any other
// replica asks the leader for a read index. This file also renews the lease after proposals and reads. (TiKV:
// raftstore/src/store/peer.rs inspect, read_local, read_index, maybe_renew_leader_lease)

import { NONE } from '../../base/lists.ts';
import { u32Bytes, u64Bytes, type Bytes } from '../../base/bytes.ts';
import { microsOf } from '../config.ts';
import type { Micros, RegionId } from '../ids.ts';
import { newMessage, type Message, type ReadState } from '../raft/message.ts';
import type { RawNode } from '../raft/raw-node.ts';
import { readsEarly } from '../raft/reads.ts';
import { holds } from '../rules/decide.ts';
import { Lease } from './lease.ts';
import type { RegionError } from './message.ts';
import type { PeerOptions } from './peer-context.ts';
import type { PeerStorage } from './peer-storage.ts';
import { lockCheckIn, ReadIndexQueue, roundOf, type PendingRead } from './read-queue.ts';
import { leaseValid, readOwnTerm } from './read-rules.ts';
import type { Region } from './region.ts';
import { epochCurrent } from './rules.ts';
import { isSentSince, testLeader, type TickChange } from './tick-change.ts';

/** Selects how a read is confirmed. The mode `lease` falls back to a read index if the lease is not valid. */
export type ReadMode = 'lease' | 'read-index' | 'replica';

export interface ReadingPeer {
  readonly raw: RawNode;
  readonly storage: PeerStorage;
  readonly regionId: RegionId;
  readonly region: Region;
  readonly isLeader: boolean;
  readonly term: number;
  readonly applied: number;
  readonly isSplitting: boolean;
  readonly merge: { readonly distrustsLease: boolean };
  /** The time of the peer's newest pending proposal, or null if there is none. */
  readonly proposedAt: Micros | null;
  propose(data: Bytes, tag: number): object | null;
  broadcastExtra(extra: 'wake-up'): void;
}

export type ReadsOptions = Pick<
  PeerOptions,
  'sink' | 'settings' | 'broken' | 'storeId' | 'incarnation' | 'results' | 'disk' | 'observer'
>;

type Saved = ReturnType<PeerReads['save']>;

export class PeerReads {
  readonly #peer: ReadingPeer;
  readonly #options: ReadsOptions;
  readonly #queue: ReadIndexQueue;
  readonly #lease: Lease;
  /** Counts the read-index requests, so that each gets a unique id. */
  #rounds: number;
  /** The number of ticks that unanswered replica reads have waited since the last retry. */
  #ticks: number;
  /** The last time that this replica sent a wake-up message to find its leader. */
  #wakeUpSentAt: Micros | null;
  /** The latest change to the length of a tick, or null if there has been none since this peer started. */
  #tickChange: TickChange | null;

  constructor(peer: ReadingPeer, options: ReadsOptions, state?: Saved) {
    this.#peer = peer;
    this.#options = options;
    this.#queue = new ReadIndexQueue(state?.reads);
    this.#lease = new Lease(state?.lease ?? null);
    this.#rounds = state?.rounds ?? 0;
    this.#ticks = state?.ticks ?? 0;
    this.#wakeUpSentAt = state?.calledAt ?? null;
    this.#tickChange = state?.tickChange ?? null;
  }

  /** The number of reads that a client is waiting for. Reads that only renew the lease are not counted. */
  get clientReads(): number {
    return this.#queue.save().filter(({ tag }) => tag !== 0).length;
  }

  get size(): number {
    return this.#queue.size;
  }

  #maxLease = (): Micros =>
    microsOf(this.#options.settings['raftstore.raft-store-max-leader-lease']);

  // ---- starting reads -------------------------------------------------------------------------------------

  /**
   * Starts a read, whose result is queued under `tag`. Returns an error if the read cannot start, and null otherwise.
   * (TiKV: peer.rs inspect, read_local, read_index)
   */
  ask(tag: number, mode: ReadMode, version: number, lockCheck: Bytes = ''): RegionError | null {
    const peer = this.#peer;
    const { results, sink } = this.#options;
    if (mode === 'lease' && peer.isLeader && this.mayReadLocally()) {
      const { term, applied: readIndex } = peer;
      results.push({ type: 'readable', tag, readIndex, term, path: 'local' });
      return null;
    }
    const error = peer.isLeader ? this.#leaderProblem() : this.#replicaProblem();
    if (error !== null) return error;
    this.#begin(tag, mode === 'replica' ? 'replica' : 'read-index', version, lockCheck);
    // A failed leader transfer leaves the lease suspect. Only a committed entry can make it valid again, so the leader
    // proposes an empty entry.
    if (this.#lease.inspect(sink.now) === 'suspect') peer.propose('', 0);
    return null;
  }

  #leaderProblem(): RegionError | null {
    if (this.#peer.isSplitting)
      return { type: 'ReadIndexNotReady', reason: 'it is splitting the Region' };
    if (this.#peer.merge.distrustsLease)
      return { type: 'ReadIndexNotReady', reason: 'it is merging the Region' };
    // Refuse the read until the leader has committed an entry of its term, because Raft would silently drop the request.
    return this.#knowsCommitted() || readsEarly(this.#peer.raw.raft)
      ? null
      : { type: 'StaleCommand' };
  }

  #replicaProblem(): RegionError | null {
    const { regionId, raw } = this.#peer;
    const { disk, storeId } = this.#options;
    // Refuse the read on a store that is low on space. It may receive no more entries, so the read could wait forever.
    if (disk.usage !== 'Normal') return { type: 'DiskFull', storeIds: [storeId] };
    if (raw.raft.leaderId !== 0) return null;
    this.#wakeLeader();
    return { type: 'NotLeader', regionId, leader: null };
  }

  /** Wakes the other peers, at most once per tick, in case the leader is hibernating. (TiKV: bcast_wake_up_message) */
  #wakeLeader(): void {
    const { sink, settings } = this.#options;
    const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
    if (this.#wakeUpSentAt !== null && sink.now < this.#wakeUpSentAt + tick) return;
    this.#wakeUpSentAt = sink.now;
    this.#peer.broadcastExtra('wake-up');
  }

  mayReadLocally(): boolean {
    const { sink, broken } = this.#options;
    const { term, storage } = this.#peer;
    const lease = this.#lease.inspect(sink.now);
    const appliedTerm = storage.applyState.commitTerm;
    return holds(leaseValid, { lease, appliedTerm, term }, broken.rules);
  }

  #knowsCommitted(): boolean {
    const { storage, term } = this.#peer;
    const committedTerm = storage.term(storage.hardState.commit);
    return holds(readOwnTerm, { committedTerm, term }, this.#options.broken.rules);
  }

  #begin(tag: number, path: PendingRead['path'], version: number, lockCheck: Bytes = ''): void {
    const { incarnation, sink } = this.#options;
    this.#rounds += 1;
    const context = u32Bytes(incarnation) + u64Bytes(this.#rounds) + lockCheck;
    this.#queue.push({
      context,
      tag,
      at: sink.now,
      path,
      term: this.#peer.term,
      version,
      readIndex: null,
    });
    this.#peer.raw.readIndex(context);
  }

  /** Retries unanswered replica reads, because the request may have been lost or there may have been no leader. */
  tick(): void {
    const waiting = this.size === 0 ? NONE : this.#queue.unanswered();
    if (waiting.length === 0) {
      this.#ticks = 0;
      return;
    }
    this.#ticks += 1;
    if (this.#ticks < this.#options.settings['raftstore.raft-read-index-retry-interval-ticks'])
      return;
    this.#ticks = 0;
    for (const context of waiting) this.#peer.raw.readIndex(context);
  }

  // ---- answering reads ------------------------------------------------------------------------------------

  confirm(states: readonly ReadState[]): void {
    if (states.length === 0) return;
    const startedAt = this.#queue.confirm(states);
    if (startedAt === null || !this.#peer.isLeader) return;
    if (this.#tickChange?.test === 'asked' && isSentSince(this.#tickChange, startedAt))
      this.#tickChange = { ...this.#tickChange, test: 'over' };
    // A read cannot renew a suspect lease, because another store may be about to take over.
    if (this.#lease.inspect(this.#options.sink.now) !== 'suspect') this.renewLease(startedAt);
  }

  /**
   * Answers the reads whose read index has been applied. It checks the epoch again, because the Region may have split
   * while they waited. (TiKV: peer.rs handle_read)
   */
  serve(): void {
    if (this.size > 0) this.#serve();
  }

  #serve(): void {
    const { region, applied, isSplitting } = this.#peer;
    if (isSplitting) return;
    const { results, broken } = this.#options;
    for (const read of this.#queue.takeServable(applied)) {
      const { tag, readIndex, term, path, version } = read;
      if (tag === 0) continue;
      const currentVersion = region.epoch.version;
      if (holds(epochCurrent, { version, currentVersion }, broken.rules))
        results.push({
          type: 'readable',
          tag,
          readIndex,
          term,
          path,
          lockCheck: lockCheckIn(read.context),
        });
      else this.#refuse(tag, { type: 'EpochNotMatch', currentRegions: [region] });
    }
    if (!this.#peer.isLeader) this.#refuseIfFarBehind();
  }

  /**
   * Rejects reads if this replica is too far behind their read index, so that clients can try another replica. (TiKV:
   * post_pending_read_index_on_replica)
   */
  #refuseIfFarBehind(): void {
    const { applied } = this.#peer;
    const gap = this.#options.settings['raftstore.follower-read-max-log-gap'];
    for (const { tag, readIndex } of this.#queue.takeFrom(applied + gap)) {
      const reason = `it is ${readIndex - applied} entries behind`;
      this.#refuse(tag, { type: 'ReadIndexNotReady', reason });
    }
  }

  /** Rejects the unconfirmed reads of a leader that has stepped down, because no majority will confirm them now. */
  dropUnlessLeader(): void {
    if (this.size === 0 || this.#peer.isLeader) return;
    for (const { tag } of this.#queue.takeUnconfirmed())
      this.#refuse(tag, { type: 'StaleCommand' });
  }

  /** Rejects all pending reads when the peer is destroyed. */
  dropAll(): void {
    const { regionId } = this.#peer;
    for (const { tag } of this.#queue.clear())
      this.#refuse(tag, { type: 'RegionNotFound', regionId });
  }

  /** Reports an error to the caller. A read with tag 0 only renews the lease, so it has no caller. */
  #refuse(tag: number, error: RegionError): void {
    if (tag !== 0) this.#options.results.push({ type: 'refused', tag, error });
  }

  /**
   * Checks the leader's in-memory locks for a follower's read. The result goes into the request's context, which Raft
   * returns to the follower with the read index.
   */
  withLocksChecked(request: Message): Message {
    const { raw, regionId } = this.#peer;
    const { checkLocks } = this.#options.observer;
    const [entry] = request.entries;
    if (entry === undefined || checkLocks === undefined || raw.raft.leaderId !== raw.id)
      return request;
    const check = lockCheckIn(entry.data);
    if (check === '') return request;
    const data = roundOf(entry.data) + checkLocks(regionId, check);
    return { ...request, entries: [{ ...entry, data }] };
  }

  /**
   * Answers a follower's request for a read index directly, if the leader's lease allows it. Otherwise it returns null,
   * and the request must go through Raft. (TiKV: peer.rs step)
   */
  answerFromLease(request: Message): Message | null {
    const { isLeader, storage, term, raw } = this.#peer;
    if (!isLeader || this.#lease.inspect(this.#options.sink.now) !== 'valid') return null;
    const { commit } = storage.hardState;
    if (storage.term(commit) !== term) return null;
    const answer = newMessage('MsgReadIndexResp', request.from);
    answer.from = raw.id;
    answer.term = term;
    answer.index = commit;
    answer.entries = request.entries;
    return answer;
  }

  // ---- the lease ---------------------------------------------------------------------------------------------

  /** Extends the lease after a majority has acknowledged a message that was sent at `sentAt`. */
  renewLease(sentAt: Micros): void {
    const { isLeader, isSplitting, merge } = this.#peer;
    if (!isLeader || isSplitting || merge.distrustsLease) return;
    if (!isSentSince(this.#tickChange, sentAt)) return;
    if (this.#lease.renew(sentAt, this.#maxLease())) this.#emitLease();
  }

  /** Ends the lease now, because followers that tick faster could elect another leader before it would have ended. */
  onTickChanged(): void {
    const { now } = this.#options.sink;
    this.#tickChange = { at: now, test: 'due' };
    const state = this.#lease.inspect(now);
    if (state === 'suspect') this.suspectLease();
    if (state !== 'valid') return;
    this.#lease.endAt(now);
    this.#emitLease();
  }

  /** Makes a leader confirm its majority after the tick has changed. A newly elected leader already has to. */
  beforeTick(): void {
    const change = this.#tickChange;
    if (change === null || change.test === 'over') return;
    this.#tickChange =
      this.#peer.isLeader && this.#knowsCommitted()
        ? testLeader(change, this.#peer.raw.raft, () => this.#begin(0, 'read-index', 0))
        : { ...change, test: 'over' };
  }

  /** Stops using the lease, because a leader transfer or a merge may let another store accept writes. */
  suspectLease(): void {
    this.#lease.suspect(this.#options.sink.now, this.#maxLease());
    this.#emitLease();
  }

  /**
   * Marks the lease as suspect once PrepareMerge is committed. This must happen before the leader announces that
   * commit, because other stores can then finish the merge and accept writes.
   */
  watchMerge(): void {
    if (this.#lease.bound?.type === 'valid' && this.#peer.merge.distrustsLease) this.suspectLease();
  }

  expireLease(): void {
    if (this.#lease.bound === null) return;
    this.#lease.expire();
    this.#emitLease();
  }

  /**
   * Renews an idle leader's lease shortly before it expires, by requesting a read index. (TiKV: fsm/peer.rs
   * on_check_leader_lease_tick)
   */
  checkLease(): void {
    const max = this.#maxLease();
    const advance = Math.floor(max / 4);
    const { now } = this.#options.sink;
    const { isLeader, proposedAt } = this.#peer;
    if (this.#peer.merge.distrustsLease) return;
    if (!isLeader || !this.#lease.ending(now, advance) || !this.#knowsCommitted()) return;
    const covers = (at: Micros | null) => at !== null && at + max > now + advance;
    if (covers(this.#queue.latestAt) || covers(proposedAt)) return;
    this.#begin(0, 'read-index', 0);
  }

  #emitLease(): void {
    const { bound } = this.#lease;
    this.#options.sink.emit({
      type: 'raftstore/lease-changed',
      region: this.#peer.regionId,
      state: bound?.type ?? 'none',
      until: bound?.until ?? null,
    });
  }

  save() {
    return {
      reads: this.#queue.save(),
      rounds: this.#rounds,
      lease: this.#lease.bound,
      ticks: this.#ticks,
      calledAt: this.#wakeUpSentAt,
      tickChange: this.#tickChange,
    };
  }
}
