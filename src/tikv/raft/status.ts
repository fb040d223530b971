// A copy of a peer's state, for inspection. (TiKV: raft-rs status.rs)

import type { ConfState, HardState, SoftState } from './message.ts';
import type { Progress as PeerProgress, ProgressState } from './progress.ts';
import { hardState, softState, type Raft } from './raft.ts';

export interface ProgressInfo {
  readonly matched: number;
  readonly nextIdx: number;
  readonly state: ProgressState;
  readonly paused: boolean;
  readonly recentActive: boolean;
  readonly pendingSnapshot: number;
  readonly pendingRequestSnapshot: number;
  readonly inflight: number;
  readonly learner: boolean;
  readonly committedIndex: number;
  readonly commitGroupId: number;
}

export interface Status {
  readonly id: number;
  readonly hs: HardState;
  readonly ss: SoftState;
  readonly applied: number;
  readonly persisted: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly leadTransferee: number;
  readonly electionElapsed: number;
  readonly heartbeatElapsed: number;
  readonly randomizedElectionTimeout: number;
  readonly pendingConfIndex: number;
  readonly uncommittedSize: number;
  readonly confState: ConfState;
  /** The peers' progress in ascending order of id. Only a leader has any. */
  readonly progress: ReadonlyMap<number, ProgressInfo>;
}

export function statusOf(raft: Raft): Status {
  const { log, tracker } = raft;
  const peers = raft.role === 'Leader' ? tracker.peers : [];
  return {
    id: raft.id,
    hs: hardState(raft),
    ss: softState(raft),
    applied: log.applied,
    persisted: log.persisted,
    firstIndex: log.firstIndex(),
    lastIndex: log.lastIndex(),
    leadTransferee: raft.leadTransferee,
    electionElapsed: raft.electionElapsed,
    heartbeatElapsed: raft.heartbeatElapsed,
    randomizedElectionTimeout: raft.randomizedElectionTimeout,
    pendingConfIndex: raft.pendingConfIndex,
    uncommittedSize: raft.uncommittedSize,
    confState: tracker.confState(),
    progress: new Map(
      peers.map((peer) => [peer.id, progressInfoOf(peer, tracker.isLearner(peer.id))]),
    ),
  };
}

function progressInfoOf(peer: PeerProgress, learner: boolean): ProgressInfo {
  return {
    matched: peer.matched,
    nextIdx: peer.nextIdx,
    state: peer.state,
    paused: peer.isPaused(),
    recentActive: peer.recentActive,
    pendingSnapshot: peer.pendingSnapshot,
    pendingRequestSnapshot: peer.pendingRequestSnapshot,
    inflight: peer.inflights.count,
    learner,
    committedIndex: peer.committedIndex,
    commitGroupId: peer.commitGroupId,
  };
}

/** Emits events for the changes in the peers' progress since the previous call. */
export function reportProgress(raft: Raft): void {
  const { peers } = raft.tracker;
  for (let i = 0; i < peers.length; i++) {
    const peer = peers[i]!;
    if (peer.id === raft.id) continue;
    const { shown, matched, nextIdx, state, pendingSnapshot, recentActive } = peer;
    const paused = peer.isPaused();
    const inflight = peer.inflights.count;
    if (
      shown.matched === matched &&
      shown.nextIdx === nextIdx &&
      shown.state === state &&
      shown.paused === paused &&
      shown.inflight === inflight &&
      shown.pendingSnapshot === pendingSnapshot &&
      shown.recentActive === recentActive
    )
      continue;
    shown.matched = matched;
    shown.nextIdx = nextIdx;
    shown.state = state;
    shown.paused = paused;
    shown.inflight = inflight;
    shown.pendingSnapshot = pendingSnapshot;
    shown.recentActive = recentActive;
    raft.tell({
      type: 'raft/progress-changed',
      region: raft.region,
      peer: peer.id,
      matched,
      nextIdx,
      state,
      paused,
      inflight,
      pendingSnapshot,
      recentActive,
    });
  }
}
