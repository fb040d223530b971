// Implements Raft's storage on top of the store's engines. A write can be read back immediately, and Raft is notified
// later when it is durable. (TiKV: raftstore/src/store/peer_storage.rs, entry_storage.rs)

import { assert, must } from '../../base/assert.ts';
import { ascending } from '../../base/sorted.ts';
import type { Micros, PeerId, RegionId } from '../ids.ts';
import { limitSize, type Entry } from '../raft/entry.ts';
import { StorageError } from '../raft/error.ts';
import type { ConfState, HardState, RaftSnapshot } from '../raft/message.ts';
import type { RaftState, Storage } from '../raft/storage.ts';
import {
  INITIAL_RAFT_STATE,
  UNINITIALIZED_APPLY_STATE,
  UNINITIALIZED_RAFT_STATE,
  unknownRegion,
} from './bootstrap.ts';
import type { Engines, RaftApplyState, RaftLocalState, RegionRows } from './engines.ts';
import { snapshotValid } from './lifecycle-rules.ts';
import type { MergeState } from './merge.ts';
import { isJoint, type PeerRole, type Region } from './region.ts';

/**
 * The progress of an outgoing snapshot. When Raft first asks for one, the leader reserves a slot at the receiver and
 * then builds the snapshot. Raft gets the result when it asks again.
 */
type SnapshotState =
  | { readonly type: 'none' }
  /** The leader is waiting for the receiver to reserve a slot. `askedAt` is the time of its last request. */
  | { readonly type: 'wanted'; readonly to: PeerId; readonly askedAt: Micros | null }
  | { readonly type: 'generating'; readonly to: PeerId }
  | { readonly type: 'ready'; readonly confVer: number; readonly snapshot: RaftSnapshot };

type Saved = ReturnType<PeerStorage['save']>;

export class PeerStorage implements Storage {
  readonly #engines: Engines;
  readonly #regionId: RegionId;
  readonly #rows: Readonly<RegionRows>;
  #raftState: RaftLocalState;
  #snapshot: SnapshotState;

  constructor(engines: Engines, regionId: RegionId, state?: Saved) {
    this.#engines = engines;
    this.#regionId = regionId;
    this.#rows = engines.rowsOf(regionId);
    this.#raftState = state?.raftState ?? recoveredState(engines, regionId);
    this.#snapshot = state?.snapshot ?? { type: 'none' };
  }

  get region(): Region {
    const stored = this.#rows.region_state;
    return stored === null || stored.state === 'Tombstone'
      ? unknownRegion(this.#regionId)
      : stored.region;
  }

  /** This is false for a peer that was created by a Raft message and has not received a snapshot yet. */
  get initialized(): boolean {
    return this.region.peers.length > 0;
  }

  get mergeState(): MergeState | null {
    return this.#rows.region_state?.mergeState ?? null;
  }

  get applyState(): RaftApplyState {
    return this.#rows.apply_state ?? UNINITIALIZED_APPLY_STATE;
  }

  get raftState(): RaftLocalState {
    return this.#raftState;
  }

  get hardState(): HardState {
    return this.#raftState.hardState;
  }

  initialState(): RaftState {
    return { hardState: this.#raftState.hardState, confState: confStateOf(this.region) };
  }

  firstIndex(): number {
    return this.applyState.truncatedState.index + 1;
  }

  lastIndex(): number {
    return this.#raftState.lastIndex;
  }

  term(index: number): number {
    const { truncatedState } = this.applyState;
    if (index === truncatedState.index) return truncatedState.term;
    return this.#entry(index).term;
  }

  entries(low: number, high: number, maxSize?: number): readonly Entry[] {
    if (low < this.firstIndex()) throw new StorageError('Compacted');
    if (high > this.lastIndex() + 1) throw new StorageError('Unavailable');
    const log = this.#rows.raft_log;
    const first = log[0]?.index ?? low;
    if (high - low === 1) return [log[low - first] as Entry];
    const found = log.slice(low - first, high - first);
    return maxSize === undefined ? found : limitSize(found, maxSize);
  }

  #entry(index: number): Entry {
    if (index < this.firstIndex()) throw new StorageError('Compacted');
    const log = this.#rows.raft_log;
    const entry = log[index - (log[0]?.index ?? index)];
    if (entry === undefined) throw new StorageError('Unavailable');
    return entry;
  }

  /** Stores a Ready's entries and hard state in one write to the raft engine, and returns its sequence number. */
  write(entries: readonly Entry[], hardState: HardState | undefined, sync: boolean): number {
    const lastIndex = entries.at(-1)?.index ?? this.#raftState.lastIndex;
    this.#raftState = { hardState: hardState ?? this.#raftState.hardState, lastIndex };
    const state = this.#raftState;
    return this.#engines.writeRaft({ regionId: this.#regionId, entries, state }, sync);
  }

  // ---- sending snapshots ----------------------------------------------------------------------------------

  /**
   * Returns the finished snapshot if it is still valid. Otherwise it requests a new one and tells Raft to try later.
   */
  snapshot(requestIndex: number, to: PeerId): RaftSnapshot {
    const state = this.#snapshot;
    if (state.type === 'ready') {
      this.#snapshot = { type: 'none' };
      const { index } = state.snapshot.metadata;
      const { truncatedState } = this.applyState;
      const facts = {
        index,
        requestIndex,
        truncated: truncatedState.index,
        confVer: state.confVer,
        regionConfVer: this.region.epoch.confVer,
      };
      if (snapshotValid.holds(facts)) return state.snapshot;
    }
    const { type } = this.#snapshot;
    const isNew = type === 'none' || (type === 'wanted' && this.wantedBy !== to);
    if (isNew) this.#snapshot = { type: 'wanted', to, askedAt: null };
    throw new StorageError('SnapshotTemporarilyUnavailable');
  }

  /** The peer that is waiting for the leader to start building a snapshot, or null if there is none. */
  get wantedBy(): PeerId | null {
    return this.#snapshot.type === 'wanted' ? this.#snapshot.to : null;
  }

  /** Returns whether it is time to ask the receiver to reserve a snapshot slot. The leader asks at most once per `interval`. */
  beginPrecheck(now: Micros, interval: Micros): boolean {
    const state = this.#snapshot;
    if (state.type !== 'wanted') return false;
    if (state.askedAt !== null && now < state.askedAt + interval) return false;
    this.#snapshot = { ...state, askedAt: now };
    return true;
  }

  /** Records that the receiver has reserved a slot and the snapshot is being built. */
  beginSnapshot(to: PeerId): void {
    this.#snapshot = { type: 'generating', to };
  }

  /** This is true from Raft's first request until Raft takes the finished snapshot. (TiKV: is_generating_snapshot) */
  get isMakingSnapshot(): boolean {
    return this.#snapshot.type !== 'none';
  }

  get generating(): boolean {
    return this.#snapshot.type === 'generating';
  }

  /** Keeps a finished snapshot for Raft. Passing null cancels the request. */
  snapshotMade(snapshot: RaftSnapshot | null): void {
    this.#snapshot =
      snapshot === null
        ? { type: 'none' }
        : { type: 'ready', confVer: this.region.epoch.confVer, snapshot };
  }

  // ---- receiving snapshots --------------------------------------------------------------------------------

  /** Replaces the log with a snapshot in memory. The disk is updated in a later step of the installation. */
  replace(entries: readonly Entry[], hardState: HardState, index: number): void {
    this.#raftState = { hardState, lastIndex: entries.at(-1)?.index ?? index };
    this.#engines.replaceLog(this.#regionId, entries, this.#raftState);
  }

  save() {
    return { raftState: this.#raftState, snapshot: this.#snapshot };
  }
}

/** Derives Raft's configuration from the roles of the Region's peers. (TiKV: util.rs conf_state_from_region) */
export function confStateOf(region: Region): ConfState {
  const ids = (...roles: PeerRole[]) =>
    ascending(region.peers.filter(({ role }) => roles.includes(role)).map(({ id }) => id));
  const joint = isJoint(region);
  return {
    voters: ids('Voter', 'IncomingVoter'),
    learners: ids('Learner'),
    votersOutgoing: joint ? ids('Voter', 'DemotingVoter') : [],
    learnersNext: ids('DemotingVoter'),
    autoLeave: false,
  };
}

/**
 * Brings the raft engine up to date after a power loss interrupted the installation of a snapshot. The kv engine may
 * have recorded the snapshot while the raft engine still has the old log. Returns the sequence number of the write, or
 * 0 if none is needed. (TiKV: peer_storage.rs recover_from_applying_state)
 */
export function recoverSnapshot(engines: Engines, regionId: RegionId): number {
  if (engines.regionState(regionId)?.state !== 'Applying') return 0;
  const snap = engines.snapRaftState(regionId);
  if (snap === null) return 0;
  const stored = engines.raftState(regionId);
  if (stored !== null && stored.hardState.commit >= snap.hardState.commit) return 0;
  const { hardState, lastIndex } = snap;
  return engines.writeRaft(
    { regionId, entries: [], state: { hardState, lastIndex }, clear: true },
    true,
  );
}

/**
 * A peer of a new Region can vote before its store applies the split, which leaves a Raft state with no log. This
 * function moves such a state to the initial log position of a new Region. It keeps a later term and its vote, so that
 * the peer cannot vote twice in that term.
 */
function afterVoting(stored: RaftLocalState): RaftLocalState {
  if (stored.lastIndex > 0) return stored;
  const { commit, term } = INITIAL_RAFT_STATE.hardState;
  const vote = stored.hardState.term > term ? stored.hardState.vote : 0;
  const hardState = { term: Math.max(term, stored.hardState.term), vote, commit };
  return { hardState, lastIndex: INITIAL_RAFT_STATE.lastIndex };
}

/**
 * Returns the Raft state that a peer starts with after a restart. The peer may have applied entries whose commit index
 * never reached the raft engine, so it takes the higher of the two engines' commit indexes. (TiKV: entry_storage.rs
 * validate_states)
 */
function recoveredState(engines: Engines, regionId: RegionId): RaftLocalState {
  const apply = engines.applyState(regionId);
  const stored = engines.raftState(regionId);
  if (apply === null) return stored ?? UNINITIALIZED_RAFT_STATE;
  const state = stored === null ? INITIAL_RAFT_STATE : afterVoting(stored);
  const last = engines.log(regionId).at(-1)?.index ?? apply.truncatedState.index;
  assert(
    state.lastIndex === Math.max(last, apply.truncatedState.index),
    `Region ${regionId}: the log ends at ${last}, not where it says`,
  );
  let { hardState } = state;
  if (apply.commitIndex > hardState.commit) {
    const entry = must(
      engines.log(regionId).find(({ index }) => index === apply.commitIndex),
      `Region ${regionId}: the entry ${apply.commitIndex} that was applied`,
    );
    assert(entry.term === apply.commitTerm, `Region ${regionId}: another entry was applied`);
    hardState = { ...hardState, commit: apply.commitIndex };
  }
  assert(hardState.commit <= last, `Region ${regionId}: more is committed than the log holds`);
  assert(hardState.term >= apply.commitTerm, `Region ${regionId}: the term went backwards`);
  return { hardState, lastIndex: state.lastIndex };
}
