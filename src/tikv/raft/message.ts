// The messages between Raft peers, named as in eraftpb.proto. Ids, terms and indexes are safe integers, and 0 means none.
// A message is plain data, and never changes once it is handed out.

import type { Bytes } from '../../base/bytes.ts';
import { NO_ENTRIES, type Entry } from './entry.ts';

export type MessageType =
  | 'MsgHup'
  | 'MsgBeat'
  | 'MsgPropose'
  | 'MsgAppend'
  | 'MsgAppendResponse'
  | 'MsgRequestVote'
  | 'MsgRequestVoteResponse'
  | 'MsgSnapshot'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResponse'
  | 'MsgUnreachable'
  | 'MsgSnapStatus'
  | 'MsgCheckQuorum'
  | 'MsgTransferLeader'
  | 'MsgTimeoutNow'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgRequestPreVote'
  | 'MsgRequestPreVoteResponse';

export type StateRole = 'Follower' | 'Candidate' | 'Leader' | 'PreCandidate';

export interface ConfState {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly votersOutgoing: readonly number[];
  readonly learnersNext: readonly number[];
  readonly autoLeave: boolean;
}

export interface SnapshotMetadata {
  readonly confState: ConfState;
  readonly index: number;
  readonly term: number;
}

export interface RaftSnapshot {
  readonly data: Bytes;
  readonly metadata: SnapshotMetadata;
}

export interface HardState {
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
}

export interface SoftState {
  readonly leaderId: number;
  readonly raftState: StateRole;
}

export interface ReadState {
  readonly index: number;
  readonly requestCtx: Bytes;
}

export interface Message {
  readonly msgType: MessageType;
  readonly to: number;
  readonly from: number;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
  readonly commitTerm?: number;
  readonly snapshot?: RaftSnapshot;
  readonly reject?: boolean;
  readonly rejectHint?: number;
  readonly requestSnapshot?: number;
  readonly context?: Bytes;
  readonly priority?: number;
}

/** A mutable version of a value that has not been handed out yet. */
export type Draft<T> = { -readonly [K in keyof T]: T[K] };

/** Creates an empty message. */
export function newMessage(msgType: MessageType, to: number): Draft<Message> {
  return {
    msgType,
    to,
    from: 0,
    term: 0,
    logTerm: 0,
    index: 0,
    entries: NO_ENTRIES,
    commit: 0,
  };
}

/** Returns a mutable copy. */
export const redraft = (message: Message): Draft<Message> => ({ ...message });

/** A local message is one that a node sends to itself. It is never accepted from the network. */
export const isLocalMessage = (type: MessageType): boolean =>
  type === 'MsgHup' ||
  type === 'MsgBeat' ||
  type === 'MsgUnreachable' ||
  type === 'MsgSnapStatus' ||
  type === 'MsgCheckQuorum';

/** A response is accepted only from a known peer. */
export const isResponse = (type: MessageType): boolean =>
  type === 'MsgAppendResponse' ||
  type === 'MsgRequestVoteResponse' ||
  type === 'MsgHeartbeatResponse' ||
  type === 'MsgUnreachable' ||
  type === 'MsgRequestPreVoteResponse';

/** Returns true for appends, heartbeats and their responses. */
export const isReplication = (type: MessageType): boolean =>
  type === 'MsgAppend' ||
  type === 'MsgAppendResponse' ||
  type === 'MsgHeartbeat' ||
  type === 'MsgHeartbeatResponse';

export const EMPTY_CONF_STATE: ConfState = {
  voters: [],
  learners: [],
  votersOutgoing: [],
  learnersNext: [],
  autoLeave: false,
};

export const NO_HARD_STATE: HardState = { term: 0, vote: 0, commit: 0 };

export function equalHardState(a: HardState, b: HardState): boolean {
  return a.term === b.term && a.vote === b.vote && a.commit === b.commit;
}

/** Returns true for the message types that only a leader sends. */
export const isLeaderMessage = (type: MessageType): boolean =>
  type === 'MsgAppend' || type === 'MsgHeartbeat' || type === 'MsgSnapshot';

/** Marks a vote request as part of a leadership transfer, so that voters consider it even though they have a leader. */
export const CAMPAIGN_TRANSFER = 'CampaignTransfer';
