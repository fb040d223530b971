// Saves a Raft peer as plain data, and restores it. Lists are copied, but entries and messages are immutable and can be
// shared.

import type { Config } from './config.ts';
import type { Progress } from './progress.ts';
import type { RaftLog } from './raft-log.ts';
import { Raft } from './raft.ts';
import type { Storage } from './storage.ts';

/** The peer's simple fields, such as numbers and flags, which are saved as is. */
const SCALARS = [
  'term',
  'vote',
  'role',
  'leaderId',
  'promotable',
  'leadTransferee',
  'pendingConfIndex',
  'pendingRequestSnapshot',
  'electionElapsed',
  'heartbeatElapsed',
  'randomizedElectionTimeout',
  'uncommittedSize',
  'inheritedIndex',
  'checkQuorum',
  'preVote',
  'skipBcastCommit',
  'batchAppend',
  'priority',
  'maxCommittedSizePerReady',
] as const satisfies readonly (keyof Raft)[];

const PROGRESS_SCALARS = [
  'matched',
  'nextIdx',
  'state',
  'probeSent',
  'pendingSnapshot',
  'pendingRequestSnapshot',
  'recentActive',
  'commitGroupId',
  'committedIndex',
] as const satisfies readonly (keyof Progress)[];

const LOG_SCALARS = [
  'committed',
  'persisted',
  'applied',
  'maxApplyUnpersisted',
] as const satisfies readonly (keyof RaftLog)[];

export type SavedRaft = Readonly<ReturnType<typeof saveRaft>>;

function pick<T, K extends keyof T>(source: T, keys: readonly K[]): Pick<T, K> {
  const picked: Partial<Pick<T, K>> = {};
  for (const key of keys) picked[key] = source[key];
  return picked as Pick<T, K>;
}

export function saveRaft(raft: Raft) {
  const { log, tracker } = raft;
  const { unstable } = log;
  return {
    fields: pick(raft, SCALARS),
    log: pick(log, LOG_SCALARS),
    unstable: {
      offset: unstable.offset,
      entries: unstable.entries.slice(),
      snapshot: unstable.snapshot,
    },
    members: tracker.members,
    peers: tracker.peers.map((peer) => ({
      id: peer.id,
      fields: pick(peer, PROGRESS_SCALARS),
      inflights: peer.inflights.save(),
      shown: { ...peer.shown },
    })),
    votes: [...tracker.votes].toSorted(([a], [b]) => a - b),
    surplusGrants: tracker.surplusGrants,
    groupCommit: tracker.groupCommit,
    reads: raft.readOnly.waiting().map(({ ctx, asker, token, request, index, acks }) => ({
      ctx,
      asker,
      token,
      request,
      index,
      acks: [...acks].toSorted((a, b) => a - b),
    })),
    readRounds: raft.readOnly.rounds,
    msgs: raft.msgs.slice(),
    readStates: raft.readStates.slice(),
    events: raft.events.slice(),
    heldAnswer: raft.heldAnswer,
  };
}

export function loadRaft(config: Config, store: Storage, saved: SavedRaft): Raft {
  const raft = new Raft(config, store);
  Object.assign(raft, saved.fields);
  const { log, tracker } = raft;
  Object.assign(log, saved.log);
  Object.assign(log.unstable, saved.unstable, { entries: saved.unstable.entries.slice() });
  tracker.restore(saved.members, 1);
  for (const peer of saved.peers) {
    const progress = tracker.mustGet(peer.id);
    Object.assign(progress, peer.fields);
    Object.assign(progress.shown, peer.shown);
    progress.inflights.load(peer.inflights);
  }
  for (const [id, granted] of saved.votes) tracker.recordVote(id, granted);
  tracker.surplusGrants = saved.surplusGrants;
  tracker.groupCommit = saved.groupCommit;
  const reads = saved.reads.map((read) => ({ ...read, acks: new Set(read.acks) }));
  raft.readOnly.load(reads, saved.readRounds);
  raft.msgs = saved.msgs.slice();
  raft.readStates = saved.readStates.slice();
  raft.events = saved.events.slice();
  raft.heldAnswer = saved.heldAnswer;
  return raft;
}
