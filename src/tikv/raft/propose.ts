// Appends proposals to the leader's log, which is the first step of every write in Raft.
//
// In a joint configuration, Loom refuses an empty membership change that names a transition, because no peer could
// apply it. raft-rs commits it. Loom also resets the size of uncommitted entries on every change of role, and raft-rs
// only on becoming leader.

import { decide, holds } from '../rules/decide.ts';
import type { Verdict } from '../rules/rule.ts';
import { asV2, decodeConfChange, leavesJoint } from './conf-change.ts';
import { maybeCommit } from './commit-rule.ts';
import { entryAt, isConfChange, payloadSize, type Entry } from './entry.ts';
import { RaftError } from './error.ts';
import type { ProposalDropReason } from './event.ts';
import { confChangeJoint, confChangePending } from './membership-rules.ts';
import type { Message } from './message.ts';
import { leaderCountsPersisted } from './persistence-rules.ts';
import type { Raft } from './raft.ts';
import { bcastAppend } from './replicate.ts';
import { writeEntries } from './write-log.ts';

/**
 * Appends the proposed entries to the leader's log, and sends them to the followers. They are not committed until a
 * majority has them on disk.
 */
export function proposeAsLeader(raft: Raft, message: Message): void {
  if (message.entries.length === 0) dropProposal(raft, 'malformed');
  if (raft.tracker.get(raft.id) === undefined) dropProposal(raft, 'removed');
  if (raft.leadTransferee !== 0) dropProposal(raft, 'transferring');
  const next = raft.log.lastIndex() + 1;
  const admitted = message.entries.some(isConfChange)
    ? message.entries.map((e, i) => (isConfChange(e) ? admitConfChange(raft, e, next + i) : e))
    : message.entries;
  if (!appendEntries(raft, admitted)) dropProposal(raft, 'uncommitted-limit');
  bcastAppend(raft);
}

/**
 * Gives the entries their term and indexes, and appends them. Returns false if too much data is already uncommitted.
 */
export function appendEntries(raft: Raft, entries: readonly Entry[]): boolean {
  if (!reserve(raft, payloadSize(entries))) return false;
  const { log, term } = raft;
  const first = log.lastIndex() + 1;
  writeEntries(
    raft,
    entries.map((entry, i) => entryAt(entry, term, first + i)),
  );
  const index = log.lastIndex();
  // The entries are only in memory so far. The leader normally counts its own copy later, in `onPersistEntries`.
  const countsItself = holds(
    leaderCountsPersisted,
    { index, persisted: log.persisted },
    raft.broken,
  );
  if (countsItself) {
    raft.tracker.mustGet(raft.id).accept(index);
    maybeCommit(raft);
  }
  return true;
}

/** Records why a proposal was dropped, and throws ProposalDropped to the proposer. */
export function dropProposal(raft: Raft, reason: ProposalDropReason): never {
  if (raft.trace) raft.tell({ type: 'raft/proposal-dropped', region: raft.region, reason });
  throw new RaftError('ProposalDropped', reason);
}

const EMPTY: Entry = { entryType: 'EntryNormal', term: 0, index: 0, data: '' };

/** Checks a proposed membership change. If it is not allowed now, an empty entry takes its place in the log. */
function admitConfChange(raft: Raft, entry: Entry, index: number): Entry {
  const change = readConfChange(raft, entry);
  const joint = raft.tracker.isJoint();
  // An empty change is only valid as a way to leave a joint configuration. If the group is not in one, any empty change
  // is treated as an attempt to leave, so that `confChangeJoint` refuses it.
  const leaving = joint ? leavesJoint(change) : change.changes.length === 0;
  const applied = raft.log.applied;
  const pending = decide(
    confChangePending,
    { pending: raft.pendingConfIndex, applied },
    raft.broken,
  );
  if (!pending.holds) return refuseConfChange(raft, index, pending);
  const fits = decide(confChangeJoint, { joint, leaving }, raft.broken);
  if (!fits.holds) return refuseConfChange(raft, index, fits);
  raft.pendingConfIndex = index;
  return entry;
}

function readConfChange(raft: Raft, entry: Entry) {
  try {
    return asV2(decodeConfChange(entry));
  } catch (error) {
    if (error instanceof RaftError) return dropProposal(raft, 'malformed');
    throw error;
  }
}

function refuseConfChange(raft: Raft, index: number, verdict: Verdict): Entry {
  if (raft.trace)
    raft.tell({ type: 'raft/conf-change-refused', region: raft.region, index, verdict });
  return EMPTY;
}

/** Appends an empty entry at the start of a leader's term. Committing it also commits all entries of earlier terms. */
export function openTerm(raft: Raft): void {
  appendEntries(raft, [EMPTY]);
}

/**
 * Counts a proposal against the limit on uncommitted bytes, and returns false if it does not fit. Empty entries always
 * fit, and so does a proposal of any size when nothing else is waiting.
 */
function reserve(raft: Raft, size: number): boolean {
  const after = raft.uncommittedSize + size;
  if (size > 0 && raft.uncommittedSize > 0 && after > raft.settings.maxUncommittedSize)
    return false;
  raft.uncommittedSize = after;
  return true;
}

/** Stops counting these entries against the limit on uncommitted bytes. */
export function release(raft: Raft, committed: readonly Entry[]): void {
  if (raft.role !== 'Leader' || raft.uncommittedSize === 0) return;
  let size = 0;
  for (let i = 0; i < committed.length; i++) {
    const { index, data } = committed[i] as Entry;
    if (index > raft.inheritedIndex) size += data.length;
  }
  raft.uncommittedSize = Math.max(0, raft.uncommittedSize - size);
}
