// A Ready is a batch of work that a Raft peer hands to its host. The host must do the work in this order:
//
//   1. Send `messages`. A leader may replicate entries while it writes them to its own disk.
//   2. Write the snapshot, the entries and the hard state, and sync them if `mustSync` is set. The entries replace any
//      stored ones from their first index onward.
//   3. Send `persistedMessages` once the write is durable, because other peers rely on votes and acknowledgments.
//   4. Apply `committedEntries` in order.
//   5. Advance the peer, and handle the resulting LightReady in the same way.

import { NONE, pushed } from '../../base/lists.ts';
import { holds } from '../rules/decide.ts';
import type { Entry } from './entry.ts';
import {
  equalHardState,
  type HardState,
  type Message,
  type ReadState,
  type RaftSnapshot,
  type SoftState,
} from './message.ts';
import { persistBeforeSend, persistTerm, persistVote } from './persistence-rules.ts';
import { release } from './propose.ts';
import type { Raft } from './raft.ts';

export interface Ready {
  readonly number: number;
  readonly ss: SoftState | undefined;
  readonly hs: HardState | undefined;
  readonly readStates: readonly ReadState[];
  readonly entries: readonly Entry[];
  readonly snapshot: RaftSnapshot | undefined;
  readonly committedEntries: readonly Entry[];
  readonly mustSync: boolean;
  /** These messages may be sent before this Ready is on disk. Only a leader has any. */
  readonly messages: readonly Message[];
  /** These messages must wait until this Ready is on disk. */
  readonly persistedMessages: readonly Message[];
}

export interface LightReady {
  readonly commitIndex?: number;
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
}

/** A summary of what a Ready writes, which is kept until the disk confirms the write. */
export interface ReadyRecord {
  readonly number: number;
  /** The index of the Ready's last entry, or 0 if it has no entries. */
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** The index of the Ready's snapshot, or 0 if it has none. */
  readonly snapshot: number;
  /** True if the Ready contains a new term or vote. */
  readonly promise: boolean;
}

/** The state that the last Ready gave the host. */
export interface ReportedState {
  hs: HardState;
  ss: SoftState;
  /** The index of the last committed entry that the host has been given. */
  commitSince: number;
}

/** Returns the term, vote and commit index that belong on disk. If none has changed, it returns `stored` itself. */
export function hardStateToStore(raft: Raft, stored: HardState): HardState {
  const { term, vote } = raft;
  const commit = raft.log.committed;
  if (term === stored.term && vote === stored.vote)
    return commit === stored.commit ? stored : { term, vote, commit };
  const keepsTerm =
    term === stored.term || holds(persistTerm, { term, stored: stored.term }, raft.broken);
  if (!keepsTerm) return withCommit(stored, commit);
  const before = term === stored.term ? stored.vote : 0;
  const keepsVote = vote === before || holds(persistVote, { vote, stored: before }, raft.broken);
  const next = { term, vote: keepsVote ? vote : before, commit };
  return equalHardState(next, stored) ? stored : next;
}

const withCommit = (stored: HardState, commit: number): HardState =>
  commit === stored.commit ? stored : { ...stored, commit };

export function hasWork(raft: Raft, reported: ReportedState): boolean {
  if (raft.msgs.length > 0 || raft.log.unstable.entries.length > 0) return true;
  if (raft.role !== reported.ss.raftState || raft.leaderId !== reported.ss.leaderId) return true;
  if (hardStateToStore(raft, reported.hs) !== reported.hs) return true;
  if (raft.readStates.length > 0 || raft.log.unstable.snapshot !== null) return true;
  return raft.log.hasNextEntries(reported.commitSince);
}

const NO_MESSAGES = { atOnce: NONE, persisted: NONE };

/** Empties the outbox, and separates the messages that may be sent at once from those that must wait for the disk. */
export function takeMessages(
  raft: Raft,
  hardStateChanged: boolean,
): { atOnce: readonly Message[]; persisted: readonly Message[] } {
  const { msgs, broken } = raft;
  if (msgs.length === 0) return NO_MESSAGES;
  raft.msgs = NONE;
  const leader = raft.role === 'Leader';
  let atOnce: readonly Message[] = NONE;
  let persisted: readonly Message[] = NONE;
  let maySend = false;
  for (let i = 0; i < msgs.length; i++) {
    const message = msgs[i]!;
    // Evaluate the rule only once for consecutive messages of the same type. If any rule is switched off or replaced,
    // evaluate it for every message, because the journal records each result of a user-written rule.
    if (i === 0 || message.msgType !== msgs[i - 1]!.msgType || broken.length > 0) {
      const facts = { message: message.msgType, leader, hardStateChanged };
      maySend = holds(persistBeforeSend, facts, broken);
    }
    if (maySend) atOnce = pushed(atOnce, message);
    else persisted = pushed(persisted, message);
  }
  return { atOnce, persisted };
}

/** Returns the next committed entries for the host to apply. Each entry is returned only once. */
export function takeCommitted(raft: Raft, reported: ReportedState): readonly Entry[] {
  const entries = raft.log.nextEntries(reported.commitSince, raft.maxCommittedSizePerReady);
  if (entries.length === 0) return entries;
  release(raft, entries);
  reported.commitSince = (entries.at(-1) as Entry).index;
  return entries;
}
