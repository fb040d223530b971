// One replica's part in a merge. As the source, it checks and proposes PrepareMerge, counts the peers that want to roll
// back, and appends the entries that CommitMerge carries. As the target, it delays applying entries until the source is
// ready. store-merges.ts coordinates the two. (TiKV: peer.rs pre_propose_prepare_merge, maybe_append_merge_entries;
// fsm/peer.rs on_check_merge)

import { storeNode, type PeerId } from '../ids.ts';
import { commitTo } from '../raft/commit-rule.ts';
import { isConfChange, payloadSize, type Entry } from '../raft/entry.ts';
import { newMessage } from '../raft/message.ts';
import { becomeFollower } from '../raft/raft.ts';
import { writeEntries } from '../raft/write-log.ts';
import { holds } from '../rules/decide.ts';
import { commandOf } from './command.ts';
import {
  mergeFreezesSource,
  mergeRollbackQuorum,
  mergeSuspectsLease,
  type PrepareFacts,
} from './merge-rules.ts';
import type { RaftMessage } from './message.ts';
import { areAdjacent, areOnSameStores, type CommitMerge, type MergeState } from './merge.ts';
import type { AdministeredPeer } from './peer-admin.ts';
import type { PeerOptions } from './peer-context.ts';
import { isJoint, type Region } from './region.ts';
import { enoughVotersAgree } from './voter-sets.ts';

type Saved = ReturnType<PeerMerge['save']>;

export class PeerMerge {
  readonly #peer: AdministeredPeer;
  readonly #options: PeerOptions;
  /**
   * The committed entries that a target cannot apply yet, starting with a CommitMerge whose source is not ready. (TiKV:
   * WaitSourceMergeState)
   */
  held: Entry[] | null;
  /** Once a source knows that CommitMerge is committed, this holds the target as it was before the merge. */
  mergedInto: Region | null;
  /**
   * The peers that have asked for a rollback. Followers send their requests only to the leader. (TiKV:
   * want_rollback_merge_peers)
   */
  #wantRollback: readonly PeerId[];
  /** The index of the last snapshot that this peer sent. (TiKV: last_sent_snapshot_idx) */
  sentSnapshot: number;

  constructor(peer: AdministeredPeer, options: PeerOptions, saved?: Saved) {
    this.#peer = peer;
    this.#options = options;
    this.held = saved?.held?.slice() ?? null;
    this.mergedInto = saved?.mergedInto ?? null;
    this.#wantRollback = saved?.wantRollback ?? [];
    this.sentSnapshot = saved?.sentSnapshot ?? 0;
  }

  /** The source's merge state. It is set once PrepareMerge is durable, and cleared when a rollback is applied. */
  get state(): MergeState | null {
    const { storage, region } = this.#peer;
    // The storage has the merge state as soon as PrepareMerge is applied, but the peer reports the old epoch until that
    // write is durable. So the two versions match only once the merge state is on disk.
    return storage.mergeState !== null && storage.region.epoch.version === region.epoch.version
      ? storage.mergeState
      : null;
  }

  /** A frozen source rejects reads, writes and every admin command except RollbackMerge. */
  get isFrozen(): boolean {
    const prepareApplied = this.state !== null;
    return holds(mergeFreezesSource, { prepareApplied }, this.#options.broken.rules);
  }

  /** The progress of the PrepareMerge that this peer has proposed or applied, or null if there is none. */
  get preparation(): PrepareFacts | null {
    const { state } = this;
    const { epochChecker, raw, term } = this.#peer;
    const prepareIndex = state?.commit ?? epochChecker.pendingIndex('prepare-merge', term);
    if (prepareIndex === null) return null;
    return { committed: raw.raft.log.committed, prepareIndex, prepareApplied: state !== null };
  }

  get distrustsLease(): boolean {
    const facts = this.preparation;
    return facts !== null && holds(mergeSuspectsLease, facts, this.#options.broken.rules);
  }

  get isUnderWay(): boolean {
    return this.held !== null || this.mergedInto !== null || this.state !== null;
  }

  // ---- PrepareMerge ------------------------------------------------------------------------------------------

  /** Proposes merging this Region into `target`. Returns null on success, or the reason for refusing. */
  prepare(target: Region): string | null {
    const { region, appliedOwnTerm, raw, admin } = this.#peer;
    if (!appliedOwnTerm) return 'the leader has applied no entry of its own term yet';
    if (isJoint(region)) return 'the Region is in a joint configuration: leave it first';
    if (!areAdjacent(region, target)) return `Region ${target.id} is not adjacent`;
    if (!areOnSameStores(region, target))
      return `the replicas of Region ${target.id} are on other stores, or have other roles`;
    const { log, tracker, id } = raw.raft;
    const others = tracker.peers.filter((each) => each.id !== id);
    if (others.some(({ state }) => state === 'Snapshot')) return 'a snapshot is under way';
    const matched = Math.min(...tracker.peers.map((each) => each.matched));
    const committed = Math.min(matched, log.committed, ...others.map((p) => p.committedIndex));
    return (
      this.#gapProblem(matched, committed) ??
      admin.propose({ type: 'prepare-merge', minIndex: matched + 1, target })
    );
  }

  /**
   * Returns why some peer is too far behind for a merge to begin, or null if none is. All entries after the lowest commit
   * index of any peer must fit into one CommitMerge, and must not include an admin command.
   */
  #gapProblem(matched: number, committed: number): string | null {
    const { log } = this.#peer.raw.raft;
    const { settings } = this.#options;
    const last = log.lastIndex();
    const gap = settings['raftstore.merge-max-log-gap'];
    const isNear = last - matched <= gap && last - committed <= 2 * gap;
    const entries = isNear && matched > 0 ? log.slice(committed + 1, last + 1) : null;
    if (entries === null)
      return `the log gap is too large: a replica has entry ${matched} of ${last}, and knows ${committed} as committed`;
    if (matched < this.sentSnapshot)
      return `a replica has not reached entry ${this.sentSnapshot}, where the log of another begins`;
    const admin = entries.find(
      (entry) => isConfChange(entry) || (entry.data !== '' && commandOf(entry).admin !== undefined),
    );
    if (admin !== undefined)
      return `a replica does not know yet that the admin command in entry ${admin.index} is committed`;
    return 10 * payloadSize(entries) > 9 * settings['raftstore.raft-entry-max-size']
      ? 'the entries that a replica lacks are too large for one CommitMerge'
      : null;
  }

  // ---- CommitMerge -------------------------------------------------------------------------------------------

  /**
   * Builds the CommitMerge for the target. Returns `behind` if this replica has not committed PrepareMerge, or
   * `compacted` if its log lacks the entries that the command must carry.
   */
  commitCommand({ minIndex, commit }: MergeState): CommitMerge | 'behind' | 'compacted' {
    const { raw, region } = this.#peer;
    const { log } = raw.raft;
    // A leader may have applied PrepareMerge before it was durable, and then lost the entry in a power loss.
    if (log.committed < commit) return 'behind';
    const entries = log.slice(minIndex, commit + 1);
    return entries === null
      ? 'compacted'
      : { type: 'commit-merge', source: region, commit, entries };
  }

  /** Fills in the source's log from CommitMerge, because the source's other replicas may already be destroyed. */
  catchUp({ commit, entries }: CommitMerge, target: Region): void {
    const peer = this.#peer;
    const { raft } = peer.raw;
    const { log } = raft;
    this.mergedInto = target;
    if (peer.installing || log.unstable.snapshot !== null) return;
    const fresh = entries.filter(({ index }) => index > log.committed);
    const [first] = fresh;
    if (first === undefined || first.index > log.lastIndex() + 1) return;
    const conflict = log.findConflict(fresh);
    const missing = conflict === 0 ? [] : fresh.filter(({ index }) => index >= conflict);
    this.#options.sink.emit({
      type: 'raftstore/merge-catching-up',
      region: peer.regionId,
      target: target.id,
      commit,
      missing: missing.length,
    });
    const term = Math.max(raft.term, ...fresh.map((entry) => entry.term));
    if (term > raft.term || (missing.length > 0 && raft.role !== 'Follower'))
      becomeFollower(raft, term, 0);
    writeEntries(raft, missing);
    commitTo(raft, commit, 'merge');
    peer.handleReady();
  }

  // ---- RollbackMerge -----------------------------------------------------------------------------------------

  /** Asks the leader to roll the merge back, because the target has changed on this store. */
  wantRollback({ commit, target }: MergeState): void {
    const { peerId, isLeader, leader, me, region, regionId } = this.#peer;
    const { sink } = this.#options;
    if (this.#noteRollbackRequest(peerId))
      sink.emit({ type: 'raftstore/merge-doubted', region: regionId, target: target.id });
    if (isLeader) return this.#rollBack(commit);
    if (leader === null) return;
    sink.send(storeNode(leader.storeId), {
      type: 'raft',
      regionId,
      fromPeer: me,
      toPeer: leader,
      regionEpoch: region.epoch,
      message: { ...newMessage('MsgHup', leader.id), index: commit },
      extra: 'want-rollback-merge',
    });
  }

  onWantRollback({ fromPeer, message }: RaftMessage): void {
    if (!this.#peer.isLeader || this.state?.commit !== message.index) return;
    this.#noteRollbackRequest(fromPeer.id);
    this.#rollBack(message.index);
  }

  /** Records a peer's request for a rollback. Returns false if that peer had already asked. */
  #noteRollbackRequest(id: PeerId): boolean {
    if (this.#wantRollback.includes(id)) return false;
    this.#wantRollback = [...this.#wantRollback, id];
    return true;
  }

  #rollBack(commit: number): void {
    const { raw, appliedOwnTerm, admin } = this.#peer;
    const { broken } = this.#options;
    const isAgreed = enoughVotersAgree(
      raw.raft.tracker.members,
      (id) => this.#wantRollback.includes(id),
      (requests, voters) => holds(mergeRollbackQuorum, { requests, voters }, broken.rules),
    );
    if (appliedOwnTerm && isAgreed) admin.propose({ type: 'rollback-merge', commit });
  }

  /** Clears the rollback requests of an earlier merge when a new one begins. */
  prepared(): void {
    this.#wantRollback = [];
  }

  save() {
    return {
      held: this.held?.slice() ?? null,
      mergedInto: this.mergedInto,
      wantRollback: this.#wantRollback,
      sentSnapshot: this.sentSnapshot,
    };
  }
}
