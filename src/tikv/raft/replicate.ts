// The leader's side of replication: it sends appends, snapshots and heartbeats to the other peers.

import type { Bytes } from '../../base/bytes.ts';
import { assert, must } from '../../base/assert.ts';
import { holds } from '../rules/decide.ts';
import type { Entry } from './entry.ts';
import { StorageError } from './error.ts';
import { newMessage, type Message, type RaftSnapshot } from './message.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './raft.ts';
import { heartbeatCommitBound, needsSnapshot } from './replication-rules.ts';
import { send } from './send.ts';

/** Sends a peer its next entries. If there are none, it sends an empty append to pass on the commit index. */
export function sendAppend(raft: Raft, peer: Progress): void {
  maybeSendAppend(raft, peer, true);
}

/** Keeps sending appends until all entries are on their way, or the limit on messages in flight is reached. */
export function sendAppendAggressively(raft: Raft, peer: Progress): void {
  while (maybeSendAppend(raft, peer, false));
}

export function bcastAppend(raft: Raft): void {
  for (const peer of raft.tracker.peers) if (peer.id !== raft.id) sendAppend(raft, peer);
}

/**
 * Sends one append, or a snapshot if the entries have been compacted, and returns whether it sent anything. An append
 * includes the preceding entry's index and term, so that the follower can check that the two logs match.
 */
export function maybeSendAppend(raft: Raft, peer: Progress, allowEmpty: boolean): boolean {
  if (peer.isPaused()) return false;
  if (peer.pendingRequestSnapshot !== 0) return sendSnapshot(raft, peer);
  const { log } = raft;
  const previous = peer.nextIdx - 1;
  const isBehind = previous < log.lastIndex();
  if (!isBehind && !allowEmpty) return false;
  if (isBehind && needsSnapshot.holds({ nextIndex: peer.nextIdx, firstIndex: log.firstIndex() }))
    return sendSnapshot(raft, peer);
  const entries = must(log.entriesFrom(peer.nextIdx, raft.settings.maxSizePerMsg), 'the entries');
  if (raft.batchAppend && joinWaitingAppend(raft, peer, entries)) return true;
  const message = newMessage('MsgAppend', peer.id);
  message.index = previous;
  message.logTerm = log.term(previous);
  message.entries = entries;
  message.commit = log.committed;
  if (entries.length > 0) peer.sent(previous + entries.length);
  send(raft, message);
  return true;
}

/**
 * Adds the entries to an unsent append for the same peer. Returns false if the outbox has no such append, or if the new
 * entries do not start where that append ends.
 */
function joinWaitingAppend(raft: Raft, peer: Progress, entries: readonly Entry[]): boolean {
  const { msgs } = raft;
  const at = msgs.findIndex((m) => m.msgType === 'MsgAppend' && m.to === peer.id);
  const waiting = msgs[at];
  if (waiting === undefined) return false;
  const [head] = entries;
  if (head !== undefined) {
    const end = waiting.entries.at(-1)?.index ?? waiting.index;
    if (end + 1 !== head.index) return false;
    peer.sent(peer.nextIdx - 1 + entries.length);
  }
  const joined: Message = {
    ...waiting,
    entries: head === undefined ? waiting.entries : waiting.entries.concat(entries),
    commit: raft.log.committed,
  };
  raft.msgs = msgs.with(at, joined);
  return true;
}

function sendSnapshot(raft: Raft, peer: Progress): boolean {
  if (!peer.recentActive) return postpone(raft, peer, 'peer-not-active');
  const snapshot = readSnapshot(raft, peer);
  if (snapshot === null) return postpone(raft, peer, 'not-ready');
  const { index, term } = snapshot.metadata;
  assert(index > 0, 'a snapshot of nothing');
  const message = newMessage('MsgSnapshot', peer.id);
  message.snapshot = snapshot;
  peer.becomeSnapshot(index);
  if (raft.trace)
    raft.tell({ type: 'raft/snapshot-sent', region: raft.region, to: peer.id, index, term });
  send(raft, message);
  return true;
}

function postpone(raft: Raft, peer: Progress, reason: 'peer-not-active' | 'not-ready'): false {
  if (raft.trace)
    raft.tell({ type: 'raft/snapshot-postponed', region: raft.region, to: peer.id, reason });
  return false;
}

function readSnapshot(raft: Raft, peer: Progress): RaftSnapshot | null {
  try {
    return raft.log.snapshot(peer.pendingRequestSnapshot, peer.id);
  } catch (error) {
    if (error instanceof StorageError && error.kind === 'SnapshotTemporarilyUnavailable')
      return null;
    throw error;
  }
}

/** Sends a heartbeat. Its commit index is capped at the last entry that the peer has acknowledged. */
function sendHeartbeat(raft: Raft, peer: Progress, token: Bytes | null): void {
  const message = newMessage('MsgHeartbeat', peer.id);
  const { committed } = raft.log;
  const { matched } = peer;
  const isWithinBound = holds(heartbeatCommitBound, { committed, matched }, raft.broken);
  message.commit = isWithinBound ? committed : matched;
  if (token !== null) message.context = token;
  send(raft, message);
}

/**
 * Sends a heartbeat to every other peer. It carries the token of the latest pending read, so the responses confirm
 * reads too.
 */
export function bcastHeartbeat(raft: Raft): void {
  bcastHeartbeatWith(raft, raft.readOnly.lastPendingToken());
}

export function bcastHeartbeatWith(raft: Raft, token: Bytes | null): void {
  for (const peer of raft.tracker.peers) if (peer.id !== raft.id) sendHeartbeat(raft, peer, token);
}
