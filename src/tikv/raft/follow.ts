// The follower's side of replication: it handles the leader's appends, heartbeats and snapshots.
//
// Unlike raft-rs, a follower does not restore a snapshot that is older than the one it requested and whose entry is in
// its log, because that would remove acknowledged entries.

import { decide, holds, isOn } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { commitTo } from './commit-rule.ts';
import { membershipOf } from './configuration.ts';
import type { Entry } from './entry.ts';
import { snapshotMember } from './membership-rules.ts';
import { newMessage, type Draft, type Message, type RaftSnapshot } from './message.ts';
import { postConfChange } from './membership.ts';
import { becomeFollower, type Raft } from './raft.ts';
import {
  answerHeartbeatAtOnce,
  appendCommitBound,
  appendMatch,
  appendTruncate,
  snapshotNewer,
} from './replication-rules.ts';
import { send } from './send.ts';
import { cutAfter, writeEntries } from './write-log.ts';
import { appendOrKeep, assertNoHole, isWritten } from './written.ts';

/**
 * Appends the leader's entries if the preceding entry matches, and responds either way. The host sends the response only
 * after the entries are on disk (see ready.ts).
 */
export function handleAppend(raft: Raft, message: Message): void {
  if (raft.pendingRequestSnapshot !== 0) return sendRequestSnapshot(raft);
  const { log } = raft;
  const { index, logTerm } = message;
  const answer = newMessage('MsgAppendResponse', message.from);
  if (index >= log.committed) {
    const facts = { index, logTerm, myTerm: log.term(index), lastIndex: log.lastIndex() };
    const match = decide(appendMatch, facts, raft.broken);
    if (match.holds) answer.index = acceptAppend(raft, message);
    else rejectAppend(raft, message, answer, match);
  } else {
    // Committed entries are known to match, so the leader can continue after them.
    answer.index = log.committed;
  }
  // An append from an older term gets here only if the term check is switched off or user-written. Respond with that
  // older term, because a newer one would make the sender step down.
  if (message.term < raft.term) answer.term = message.term;
  answer.commit = log.committed;
  send(raft, answer);
}

/** Stores the entries and advances the commit index. Returns the index up to which the log now matches the leader's. */
function acceptAppend(raft: Raft, message: Message): number {
  if (isWritten(raft, 'fit')) assertNoHole(raft, message);
  if (isWritten(raft, 'truncate')) appendOrKeep(raft, message);
  else mergeEntries(raft, message);
  const lastNew = message.index + message.entries.length;
  const isWithinBound = holds(appendCommitBound, { commit: message.commit, lastNew }, raft.broken);
  const commit = isWithinBound ? message.commit : lastNew;
  if (commit > raft.log.committed) commitTo(raft, Math.min(commit, raft.log.lastIndex()), 'leader');
  return lastNew;
}

/**
 * Writes the entries that the log lacks. The message may extend the log, conflict with entries from another leader, or
 * contain nothing new.
 */
function mergeEntries(raft: Raft, { index, entries }: Message): void {
  const lastIndex = raft.log.lastIndex();
  // Usually the entries start right after the end of the log, so there is nothing to compare.
  if (index === lastIndex) return writeEntries(raft, entries);

  // Find the first entry that the log lacks or has with another term. The result is 0 if all entries match.
  const firstUnmatched = raft.log.findConflict(entries);
  const onlyExtendsLog = firstUnmatched > lastIndex;
  if (onlyExtendsLog) return writeEntries(raft, startingAt(firstUnmatched, entries));

  // Use the rule's original predicate here, so that conflicting entries are replaced even if it is switched off or
  // user-written.
  const lastNew = index + entries.length;
  const facts = { conflict: firstUnmatched, lastNew, lastIndex };
  const hasConflict = appendTruncate.holds(facts);
  if (hasConflict) return replaceLogFrom(raft, firstUnmatched, entries);

  // The log already has every entry in the message, so correct Raft does nothing. But if the rule is switched off or
  // user-written, it may still truncate the log after the message's last entry.
  if (lastNew < lastIndex && holds(appendTruncate, facts, raft.broken)) cutAfter(raft, lastNew);
}

/**
 * Deletes the follower's entries from `index` onward, and stores the leader's in their place. One write does both,
 * because writing an entry at an occupied index truncates the log there.
 */
function replaceLogFrom(raft: Raft, index: number, entries: readonly Entry[]): void {
  writeEntries(raft, startingAt(index, entries));
}

const startingAt = (index: number, entries: readonly Entry[]): readonly Entry[] =>
  entries.filter((entry) => entry.index >= index);

/** Fills in a rejection. Its hint tells the leader the last index at which the two logs might still match. */
function rejectAppend(
  raft: Raft,
  { from, index, logTerm }: Message,
  answer: Draft<Message>,
  verdict: Verdict,
): void {
  const hint = raft.log.findConflictByTerm(Math.min(index, raft.log.lastIndex()), logTerm);
  answer.index = index;
  answer.rejectHint = hint.index;
  answer.logTerm = hint.term;
  answer.reject = true;
  if (raft.trace) {
    raft.tell({
      type: 'raft/append-rejected',
      region: raft.region,
      leader: from,
      index,
      hint: hint.index,
      hintTerm: hint.term,
      verdict,
    });
  }
}

export function handleHeartbeat(raft: Raft, message: Message): void {
  commitTo(raft, message.commit, 'leader');
  if (raft.pendingRequestSnapshot !== 0) return sendRequestSnapshot(raft);
  const answer = newMessage('MsgHeartbeatResponse', message.from);
  if (message.context !== undefined) answer.context = message.context;
  answer.commit = raft.log.committed;
  if (isOn(answerHeartbeatAtOnce, raft.broken)) return send(raft, answer);
  const delayed = raft.heldAnswer;
  raft.heldAnswer = answer;
  if (delayed !== null && delayed.to === message.from) send(raft, { ...delayed });
}

/** Asks the leader for a snapshot. The request has no message type of its own, so it is sent as a rejected append. */
export function sendRequestSnapshot(raft: Raft): void {
  const request = newMessage('MsgAppendResponse', raft.leaderId);
  request.index = raft.log.committed;
  request.reject = true;
  request.rejectHint = raft.log.lastIndex();
  request.requestSnapshot = raft.pendingRequestSnapshot;
  send(raft, request);
}

export function handleSnapshot(raft: Raft, message: Message): void {
  const { snapshot } = message;
  if (snapshot === undefined) return;
  const answer = newMessage('MsgAppendResponse', message.from);
  const { index, term } = snapshot.metadata;
  const reason = restore(raft, snapshot);
  if (reason === null) {
    answer.index = raft.log.lastIndex();
  } else {
    answer.index = raft.log.committed;
    if (raft.trace)
      raft.tell({ type: 'raft/snapshot-ignored', region: raft.region, index, term, reason });
  }
  answer.commit = raft.log.committed;
  send(raft, answer);
}

type IgnoreReason = 'older' | 'not-member' | 'not-follower' | 'log-has-it';

/** Replaces the log and the membership with the snapshot's. Returns null on success, or the reason for ignoring it. */
export function restore(raft: Raft, snapshot: RaftSnapshot): IgnoreReason | null {
  const { log } = raft;
  const { index, term, confState } = snapshot.metadata;
  if (!holds(snapshotNewer, { index, committed: log.committed }, raft.broken)) return 'older';
  if (raft.role !== 'Follower') {
    becomeFollower(raft, raft.term + 1, 0);
    return 'not-follower';
  }
  const { voters, learners, votersOutgoing } = confState;
  const member = [voters, learners, votersOutgoing].some((ids) => ids.includes(raft.id));
  if (!holds(snapshotMember, { member }, raft.broken)) return 'not-member';
  // If the log already has the snapshot's last entry, restoring it would discard later entries that this peer has
  // acknowledged. The peer then only advances its commit index, unless it requested the snapshot.
  const requestedIndex = raft.pendingRequestSnapshot;
  if ((requestedIndex === 0 || index < requestedIndex) && log.matches(index, term)) {
    commitTo(raft, index, 'snapshot');
    return 'log-has-it';
  }
  log.restore(snapshot);
  raft.tracker.restore(membershipOf(confState), log.lastIndex() + 1);
  raft.pendingRequestSnapshot = 0;
  if (raft.trace) raft.tell({ type: 'raft/snapshot-restored', region: raft.region, index, term });
  postConfChange(raft);
  raft.tracker.get(raft.id)?.accept(index);
  return null;
}
