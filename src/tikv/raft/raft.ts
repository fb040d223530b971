// The state of one Raft peer, and the functions that change its role. step.ts chooses a message handler by that role.
// The peer does no I/O and reads no clock. Its host passes in ticks, messages and finished disk writes, and collects
// the resulting work as a Ready. (TiKV: raft-rs raft.rs)

import { assert } from '../../base/assert.ts';
import { newList, NONE, pushed } from '../../base/lists.ts';
import { isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { preVoteFirst, randomizeTimeout } from './election-rules.ts';
import type { RaftEvent } from './event.ts';
import { settingsOf, type Config, type ReadOnlyOption, type ResolvedConfig } from './config.ts';
import { membershipOf } from './configuration.ts';
import type { HardState, Message, ReadState, SoftState, StateRole } from './message.ts';
import { RaftLog } from './raft-log.ts';
import { readContext, ReadOnly } from './read-only.ts';
import { probeFromLogEnd } from './replication-rules.ts';
import type { Storage } from './storage.ts';
import { Tracker } from './tracker.ts';

export class Raft {
  readonly id: number;
  readonly settings: ResolvedConfig;
  /** The rules that are switched off or replaced on this peer. */
  broken: Broken;
  readonly region: number;
  readonly trace: boolean;
  readonly log: RaftLog;
  readonly tracker: Tracker;
  readonly readOnly = new ReadOnly();

  term = 0;
  vote = 0;
  role: StateRole = 'Follower';
  leaderId = 0;
  /** True if this peer is a voter, and so may start an election. In a joint configuration, old voters count too. */
  promotable = false;
  leadTransferee = 0;
  /** On a leader, this is the highest index at which the log may contain a membership change. */
  pendingConfIndex = 0;
  /** If this is not 0, the follower is waiting for a snapshot that reaches at least this index. */
  pendingRequestSnapshot = 0;

  electionElapsed = 0;
  heartbeatElapsed = 0;
  randomizedElectionTimeout = 0;

  /** The total size in bytes of this term's proposals that Raft has not yet handed to the host as committed. */
  uncommittedSize = 0;
  /** The last index in the log when this peer became leader. Entries up to it do not count toward `uncommittedSize`. */
  inheritedIndex = 0;

  msgs: readonly Message[] = NONE;
  readStates = newList<ReadState>();
  events: readonly RaftEvent[] = NONE;
  /** The heartbeat response that is being held back, if `answerHeartbeatAtOnce` is switched off. */
  heldAnswer: Message | null = null;

  // These are copied from the settings, because the host can change most of them while the peer runs.
  checkQuorum: boolean;
  preVote: boolean;
  skipBcastCommit: boolean;
  batchAppend: boolean;
  priority: number;
  readonly readOnlyOption: ReadOnlyOption;
  maxCommittedSizePerReady: number;

  constructor(config: Config, store: Storage) {
    const settings = settingsOf(config);
    this.id = settings.id;
    this.settings = settings;
    this.broken = settings.broken;
    this.region = settings.region;
    this.trace = settings.trace;
    this.checkQuorum = settings.checkQuorum;
    this.preVote = settings.preVote && isOn(preVoteFirst, this.broken);
    this.skipBcastCommit = settings.skipBcastCommit;
    this.batchAppend = settings.batchAppend;
    this.priority = settings.priority;
    this.readOnlyOption = settings.readOnlyOption;
    this.maxCommittedSizePerReady = settings.maxCommittedSizePerReady;
    this.log = new RaftLog(store, settings.maxApplyUnpersistedLogLimit);
    this.tracker = new Tracker(settings.maxInflightMsgs);
  }

  tell(event: RaftEvent): void {
    this.events = pushed(this.events, event);
  }
}

/** Creates a peer from its stored state. It always starts as a follower that knows no leader. */
export function newRaft(config: Config, store: Storage): Raft {
  const raft = new Raft(config, store);
  const { hardState, confState } = store.initialState();
  raft.tracker.restore(membershipOf(confState), raft.log.lastIndex() + 1);
  raft.promotable = raft.tracker.isVoter(raft.id);
  if (hardState.term !== 0 || hardState.vote !== 0 || hardState.commit !== 0) {
    raft.log.commitTo(hardState.commit);
    raft.term = hardState.term;
    raft.vote = hardState.vote;
  }
  if (raft.settings.applied > 0) raft.log.applied = raft.settings.applied;
  becomeFollower(raft, raft.term, 0);
  return raft;
}

export const softState = (raft: Raft): SoftState => ({
  leaderId: raft.leaderId,
  raftState: raft.role,
});

export const hardState = (raft: Raft): HardState => ({
  term: raft.term,
  vote: raft.vote,
  commit: raft.log.committed,
});

export const hasPendingConf = (raft: Raft): boolean => raft.pendingConfIndex > raft.log.applied;

export function restartElectionTimer(raft: Raft): void {
  raft.electionElapsed = 0;
  reportTimeout(raft);
}

export function setElectionTimeout(raft: Raft, ticks: number): void {
  raft.randomizedElectionTimeout = ticks;
  reportTimeout(raft);
}

function rollElectionTimeout(raft: Raft): void {
  const { minElectionTick: min, maxElectionTick: max, random } = raft.settings;
  const drawn = min + random(max - min);
  raft.randomizedElectionTimeout = isOn(randomizeTimeout, raft.broken) ? drawn : min;
}

function reportTimeout(raft: Raft): void {
  if (!raft.trace) return;
  raft.tell({
    type: 'raft/timeout-set',
    region: raft.region,
    randomizedElectionTimeout: raft.randomizedElectionTimeout,
    electionElapsed: raft.electionElapsed,
  });
}

/**
 * Moves to `term`, and clears the state that belonged to the previous role. The vote is kept unless the term changes.
 */
function reset(raft: Raft, term: number): void {
  if (raft.term !== term) {
    raft.term = term;
    raft.vote = 0;
  }
  raft.leaderId = 0;
  rollElectionTimeout(raft);
  raft.electionElapsed = 0;
  raft.heartbeatElapsed = 0;
  reportTimeout(raft);
  abortTransfer(raft, 'role-changed');
  raft.tracker.resetVotes();
  raft.pendingConfIndex = 0;
  raft.uncommittedSize = 0;
  raft.pendingRequestSnapshot = 0;
  raft.heldAnswer = null;
  dropPendingReads(raft);
  const { log } = raft;
  const next = log.lastIndex() + 1;
  for (const peer of raft.tracker.peers) {
    peer.reset(next);
    if (peer.id !== raft.id) continue;
    peer.matched = log.persisted;
    peer.committedIndex = log.committed;
  }
}

function dropPendingReads(raft: Raft): void {
  if (raft.readOnly.size === 0) return;
  for (const { request } of raft.readOnly.clear()) reportDroppedRead(raft, request, 'role-changed');
}

type ReasonOf<Type> = Extract<RaftEvent, { type: Type; reason: string }>['reason'];

export function reportDroppedRead(
  raft: Raft,
  request: Message,
  reason: ReasonOf<'raft/read-index-dropped'>,
): void {
  if (!raft.trace) return;
  const from = request.from || raft.id;
  const ctx = readContext(request);
  raft.tell({ type: 'raft/read-index-dropped', region: raft.region, from, ctx, reason });
}

export function becomeFollower(raft: Raft, term: number, leader: number): void {
  const { pendingRequestSnapshot } = raft;
  reset(raft, term);
  raft.leaderId = leader;
  raft.role = 'Follower';
  // A pending snapshot request survives the reset, so that it is sent to the new leader too.
  raft.pendingRequestSnapshot = pendingRequestSnapshot;
  raft.log.maxApplyUnpersisted = 0;
  if (raft.trace) raft.tell({ type: 'raft/became-follower', region: raft.region, term, leader });
}

/** A pre-candidate only asks whether it could win an election, so its term and vote do not change. */
export function becomePreCandidate(raft: Raft): void {
  assert(raft.role !== 'Leader', 'a leader became pre-candidate');
  raft.role = 'PreCandidate';
  raft.tracker.resetVotes();
  raft.leaderId = 0;
  if (raft.trace)
    raft.tell({ type: 'raft/became-pre-candidate', region: raft.region, term: raft.term });
}

export function becomeCandidate(raft: Raft): void {
  assert(raft.role !== 'Leader', 'a leader became candidate');
  reset(raft, raft.term + 1);
  raft.vote = raft.id;
  raft.role = 'Candidate';
  if (raft.trace)
    raft.tell({ type: 'raft/became-candidate', region: raft.region, term: raft.term });
}

/** Makes this peer the leader. The caller must then append the empty entry that opens the term. */
export function becomeLeader(raft: Raft): void {
  assert(raft.role !== 'Follower', 'a follower became leader');
  reset(raft, raft.term);
  raft.leaderId = raft.id;
  raft.role = 'Leader';
  const lastIndex = raft.log.lastIndex();
  raft.inheritedIndex = lastIndex;
  // The inherited entries may include a membership change. Waiting until all of them are applied is cheaper than
  // searching for one.
  raft.pendingConfIndex = lastIndex;
  raft.tracker.mustGet(raft.id).becomeReplicate();
  if (!isOn(probeFromLogEnd, raft.broken)) {
    for (const peer of raft.tracker.peers)
      if (peer.id !== raft.id) peer.nextIdx = 1 + raft.settings.random(lastIndex + 1);
  }
  if (raft.trace)
    raft.tell({ type: 'raft/became-leader', region: raft.region, term: raft.term, lastIndex });
}

export function ignoreTransfer(
  raft: Raft,
  to: number,
  reason: ReasonOf<'raft/transfer-ignored'>,
): void {
  if (raft.trace) raft.tell({ type: 'raft/transfer-ignored', region: raft.region, to, reason });
}

export function abortTransfer(raft: Raft, reason: ReasonOf<'raft/transfer-aborted'>): void {
  const to = raft.leadTransferee;
  if (to === 0) return;
  raft.leadTransferee = 0;
  if (raft.trace) raft.tell({ type: 'raft/transfer-aborted', region: raft.region, to, reason });
}
