// Makes a replica the leader without a majority during unsafe recovery. A forced leader needs the vote of every
// surviving voter, commits the entries that all of them have, and changes the membership until the survivors form a
// majority. It serves no requests in the meantime. (TiKV: fsm/peer.rs on_enter_pre_force_leader, check_force_leader,
// on_unsafe_recovery_demote_failed_voters)

import { microsOf } from '../config.ts';
import type { Micros, StoreId } from '../ids.ts';
import { campaignByForce, commitByForce, leadByForce, restoreByForce } from '../raft/force.ts';
import { becomeFollower, hasPendingConf } from '../raft/raft.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import type { PeerChange } from './admin-command.ts';
import { cancellationOf, changesIn, removes } from './canceled-removal.ts';
import { regionAfter } from './change-peer.ts';
import { commandOf } from './command.ts';
import { forceNeedsSurvivors, recoverThroughLog } from './forced-leader-rules.ts';
import { spanning } from './merge.ts';
import type { PeerOptions } from './peer-context.ts';
import { confStateOf } from './peer-storage.ts';
import type { PeerFsm } from './peer.ts';
import { cancelOwnRemoval, countComingVoters, forceFromApplied } from './recovery-rules.ts';
import {
  canElect,
  type Amendment,
  type Force,
  type PeerReport,
  type RecoveryEvent,
} from './recovery.ts';
import { isJoint, peerById, type Peer, type Region } from './region.ts';
import { collectData, encodeSnapshotData } from './snapshot-data.ts';

/** A forced leader steps down after this long without a plan from PD. (TiKV: peer-stale-state-check-interval, 5 min) */
const FORCE_LIMIT: Micros = 30_000_000;

/**
 * The longest time that a healthy disk is expected to stay busy. If a forced leader's own disk takes longer, the leader
 * does not report other stores as holding up the recovery.
 */
const HEALTHY_WRITE_TIME: Micros = 300_000;

export type ForceParts = Pick<PeerOptions, 'sink' | 'engines' | 'settings' | 'broken'>;

type EndReason = Extract<RecoveryEvent, { type: 'raftstore/force-ended' }>['why'];

/** Moves forced leadership forward as far as possible. The peer first has to win its election, and then commits entries. */
export function driveForce(peer: PeerFsm, force: Force, parts: ForceParts): void {
  const { raft } = peer.raw;
  if (parts.sink.now - force.orderedAt > FORCE_LIMIT) return endForce(peer, 'timed-out', parts);
  if (peer.lastWrite === undefined && peer.settled) force.idleAt = parts.sink.now;
  if (!force.isLeading) seekVotes(peer, force, parts);
  if (!force.isLeading) return;
  if (raft.role !== 'Leader') return endForce(peer, 'deposed', parts);
  peer.wake('request');
  commitByForce(raft, requiredPeers(peer, force, parts), force.cancellation);
  peer.handleReady();
}

/** Returns the other voters that a forced leader needs, both for its election and for every entry that it commits. */
function survivorsOf(
  { region, peerId }: PeerFsm,
  failed: readonly StoreId[],
  broken: Broken,
): number[] {
  const isNeeded = ({ role, storeId }: Peer): boolean =>
    holds(forceNeedsSurvivors, { role, hasFailed: failed.includes(storeId) }, broken);
  return region.peers.filter((peer) => peer.id !== peerId && isNeeded(peer)).map(({ id }) => id);
}

/**
 * Returns the peers that must have an entry before the forced leader commits it. These are normally the surviving
 * voters. While the leader is canceling its own removal, it also waits for the surviving learners, because a learner
 * without the canceling entry would apply the removal.
 */
function requiredPeers(
  peer: PeerFsm,
  { failed, cancellation }: Force,
  { broken }: ForceParts,
): number[] {
  if (cancellation <= peer.raw.raft.log.committed) return survivorsOf(peer, failed, broken.rules);
  return peer.region.peers
    .filter(({ id, storeId }) => id !== peer.peerId && !failed.includes(storeId))
    .map(({ id }) => id);
}

/**
 * Returns the stores whose votes or acknowledgments the forced leader is waiting for. The list is empty if the leader's
 * own disk is slow, because the delay may then be its own fault.
 */
export function awaitedBy(peer: PeerFsm, force: Force, parts: ForceParts): StoreId[] {
  if (force.asked === null || parts.sink.now - force.idleAt > HEALTHY_WRITE_TIME) return [];
  const { log, tracker } = peer.raw.raft;
  const lacks = (id: number): boolean =>
    force.isLeading ? tracker.indexOf(id) < log.lastIndex() : !tracker.votes.has(id);
  return requiredPeers(peer, force, parts)
    .filter(lacks)
    .flatMap((id) => peerById(peer.region, id)?.storeId ?? []);
}

/**
 * Returns whether the Region lacks a majority without the failed stores, either now or after the peer applies its log.
 */
export function lacksMajority(
  peer: PeerFsm,
  failed: readonly StoreId[],
  parts: ForceParts,
): boolean {
  return (
    !canElect(peer.region, failed) || !canElect(regionAhead(peer, parts) ?? peer.region, failed)
  );
}

/** Returns the Region as it will be after the peer's unapplied membership changes, or null if there are none. */
function regionAhead(peer: PeerFsm, { broken }: ForceParts): Region | null {
  // With `recoverThroughLog` off, the survivors edit their member lists directly, and the recovery ignores their logs.
  if (!isOn(countComingVoters, broken.rules) || !isOn(recoverThroughLog, broken.rules)) return null;
  let { region } = peer;
  for (const changes of unapplied(peer).map(changesIn)) {
    const next = changes === null ? region : regionAfter(region, changes);
    if (typeof next !== 'string') region = next;
  }
  return region === peer.region ? null : region;
}

function seekVotes(peer: PeerFsm, force: Force, parts: ForceParts): void {
  const { sink, settings, broken } = parts;
  const { raft } = peer.raw;
  if (!lacksMajority(peer, force.failed, parts)) return endForce(peer, 'refused', parts);
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  const electionTimeout = settings['raftstore.raft-election-timeout-ticks'] * tick;
  // A survivor ignores vote requests while it still trusts its old leader, so the peer campaigns again after each
  // election timeout.
  if (force.asked === null || sink.now - force.asked.at >= electionTimeout) {
    // A voter does not campaign while it still follows a leader. That leader may be another survivor, or it may be on a
    // failed store and still hold a lease.
    if (raft.leaderId !== 0 && raft.promotable && raft.leaderId !== raft.id)
      return peer.wake('doubt');
    if (!peer.settled || peer.installing || raft.log.unstable.snapshot !== null) return;
    if (peer.applied < raft.log.committed && peer.merge.held === null) return;
    peer.wake('request');
    const indexes = { applied: peer.applied, lastIndex: raft.log.lastIndex() };
    if (holds(forceFromApplied, indexes, broken.rules)) return replaceLog(peer, parts);
    campaignByForce(raft, force.above);
    force.asked = { term: raft.term, at: sink.now };
    peer.handleReady();
  }
  if (raft.role !== 'Candidate' || raft.term !== force.asked.term) return;
  const votes = survivorsOf(peer, force.failed, broken.rules).map((id) =>
    raft.tracker.votes.get(id),
  );
  if (votes.includes(false)) return endForce(peer, 'refused', parts);
  if (votes.includes(undefined)) return;
  force.isLeading = true;
  sink.emit({
    type: 'raftstore/leader-forced',
    region: peer.regionId,
    described: sourcesInLog(peer).reduce(spanning, peer.region),
    failed: force.failed,
    applied: peer.applied,
    tail: unapplied(peer).map(({ term }) => term),
  });
  leadByForce(raft);
  const removal = unapplied(peer).find((entry) => removes(entry, peer.peerId));
  if (removal !== undefined && isOn(cancelOwnRemoval, broken.rules)) {
    peer.raw.propose(cancellationOf(removal.index), '');
    force.cancellation = raft.log.lastIndex();
  }
  peer.handleReady();
}

/**
 * Replaces the peer's log with a snapshot of its own data. A leader may apply entries before they are durable, so after
 * a power loss its log can end before its applied index. Normally the next leader sends the missing entries again, but
 * here the replicas that had them are lost. (TiKV: UnsafeForceCompact)
 */
function replaceLog(peer: PeerFsm, { engines }: ForceParts): void {
  const { region, storage, raw } = peer;
  const { appliedIndex: index, commitTerm: term } = storage.applyState;
  const data = encodeSnapshotData(collectData(engines.kv, region));
  restoreByForce(raw.raft, { data, metadata: { confState: confStateOf(region), index, term } });
  peer.handleReady();
}

export function unapplied({ raw, applied }: PeerFsm) {
  const { log } = raw.raft;
  return applied < log.lastIndex() ? (log.slice(applied + 1, log.lastIndex() + 1) ?? []) : [];
}

/** Returns the source Regions of the CommitMerge entries that the peer has not applied yet. */
const sourcesInLog = (peer: PeerFsm): Region[] =>
  unapplied(peer).flatMap((entry) => {
    const admin = entry.data === '' ? undefined : commandOf(entry).admin;
    return admin?.type === 'commit-merge' ? [admin.source] : [];
  });

/**
 * Ends forced leadership. If the peer was leading, it steps down and starts a normal election. (TiKV:
 * on_exit_force_leader)
 */
export function endForce(peer: PeerFsm, why: EndReason, { sink }: ForceParts): void {
  const { raft } = peer.raw;
  const wasLeading = peer.force?.isLeading === true;
  peer.force = null;
  sink.emit({ type: 'raftstore/force-ended', region: peer.regionId, why });
  if (!wasLeading) return;
  raft.checkQuorum = raft.settings.checkQuorum;
  if (raft.role !== 'Leader') return;
  becomeFollower(raft, raft.term, 0);
  peer.campaign();
}

/** Whether the forced leader has applied its whole log. */
export const hasCaughtUp = (peer: PeerFsm): boolean =>
  peer.appliedOwnTerm && peer.settled && peer.applied >= peer.raw.raft.log.lastIndex();

/** Proposes the next step toward a configuration that needs no failed store. Returns true when no step is left. */
export function demoteFailed(peer: PeerFsm, { failed }: Force, amendment?: Amendment): boolean {
  if (!hasCaughtUp(peer) || hasPendingConf(peer.raw.raft)) return false;
  const { region, admin, merge } = peer;
  const change = (changes: readonly PeerChange[]) =>
    admin.propose({ type: 'change-peer', changes, ...(amendment && { floor: amendment.floor }) });
  const gone = region.peers.find(({ id }) => amendment?.gone.includes(id));
  if (merge.state !== null) admin.propose({ type: 'rollback-merge', commit: merge.state.commit });
  else if (isJoint(region)) change([]);
  else if (!canElect(region, failed)) change(demotions(peer, failed));
  else if (gone !== undefined) change([{ type: 'RemoveNode', peer: gone }]);
  else return true;
  return false;
}

/**
 * Returns the changes that demote failed voters and remove failed learners. If the forced leader is a learner, they
 * also promote it. (TiKV: demote_failed_voters_request)
 */
function demotions({ region, me }: PeerFsm, failed: readonly StoreId[]): PeerChange[] {
  const changes = region.peers
    .filter(({ storeId }) => failed.includes(storeId))
    .map((peer): PeerChange =>
      peer.role === 'Learner'
        ? { type: 'RemoveNode', peer }
        : { type: 'AddLearnerNode', peer: { ...peer, role: 'Learner' } },
    );
  if (me.role === 'Learner') changes.push({ type: 'AddNode', peer: { ...me, role: 'Voter' } });
  return changes;
}

export function reportOfPeer(peer: PeerFsm, parts: ForceParts): PeerReport {
  const ahead = regionAhead(peer, parts);
  const { log } = peer.raw.raft;
  return {
    region: peer.region,
    term: peer.term,
    lastTerm: log.lastTerm(),
    lastIndex: log.lastIndex(),
    applied: peer.applied,
    isForced: peer.force?.isLeading === true,
    hasCommitMerge: sourcesInLog(peer).length > 0,
    ...(ahead && { ahead }),
  };
}
