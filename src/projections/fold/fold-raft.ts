// Applies Raft events to each replica: its role, votes, election timer, log and disk, and its peers' progress.

import { mapped } from '../../base/lists.ts';
import { ensureSorted } from '../../base/sorted.ts';
import type { EventOfType } from '../../sim/record.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import { microsOf } from '../../tikv/config.ts';
import type { RaftEvent } from '../../tikv/raft/event.ts';
import { RAFT_INIT_LOG_INDEX } from '../../tikv/raftstore/bootstrap.ts';
import type { RaftstoreEvent } from '../../tikv/raftstore/event.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';
import { storeOfPeer } from '../topics/cluster/region.ts';
import { foldRegionData } from './fold-data.ts';
import { foldApplied, foldRestarted } from './fold-stored.ts';
import { emptyLog, appendEntries, truncateLog } from '../state/log-window.ts';
import {
  beginLeadership,
  endCampaign,
  endLeadership,
  markCampaign,
  updateTermSpan,
} from './fold-timeline.ts';
import { markChangedState, markLife, markRole } from './fold-roles.ts';
import { CAMPAIGN_TRANSFER } from '../../tikv/raft/message.ts';
import {
  destroyReplica,
  foldReplica,
  forgetReplicas,
  isNewer,
  newReplica,
  putReplica,
} from './fold-region.ts';
import { majoritiesOf, membersFrom, membersOf, votersIn } from '../state/membership.ts';
import { isMergedAway } from './fold-merge.ts';
import { own, ownNode, ownReplica, type Writable } from '../state/copy-on-write.ts';
import type {
  Campaign,
  ElectionTimer,
  LogWindow,
  Replica,
  Role,
  VoteAnswer,
} from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { foldEntries, withWrites } from './fold-entries.ts';

type PeerStarted = EventOfType<'raftstore/peer-started'>;

export function foldRaftstore(
  world: World,
  at: Micros,
  store: NodeId,
  event: RaftstoreEvent,
): void {
  if (event.type === 'raftstore/peer-started') return startPeer(world, at, store, event);
  if (event.type === 'raftstore/store-started') {
    const node = ownNode(world, store);
    if (node !== undefined)
      markLife(world, Object.assign(node, { tickAt: at + event.firstTickIn, isStarting: false }));
    return forgetReplicas(world, store, event.regions);
  }
  if (!('region' in event)) return;
  // A store creates an uninitialized replica when it receives a message for one.
  if (event.type === 'raftstore/peer-created') {
    putReplica(world, { ...newReplica(store, event.region, event.peer), since: at });
    return markRole(world, store, event.region);
  }
  const replica = ownReplica(world, store, event.region);
  if (replica === undefined) return;
  switch (event.type) {
    case 'raftstore/peer-destroyed':
      if (replica.role === 'leader') endLeadership(world, replica, at);
      destroyReplica(world, store, event.region);
      return markRole(world, store, event.region);
    case 'raftstore/entries-taken':
      return foldEntries(world, replica, event.entries);
    case 'raftstore/hard-state-written': {
      const { write, term, vote } = event;
      own(world, replica, 'hardStates').push({ write, term, vote });
      const node = ownNode(world, store);
      if (node !== undefined) node.hardStateWrite = write;
      return;
    }
    case 'raftstore/persisted':
      replica.persistedIndex = event.index;
      replica.disk = { ...replica.disk, lastIndex: event.index, lastTerm: event.term };
      return;
    case 'raftstore/applied':
      replica.applied = event.index;
      foldApplied(world, replica, event);
      return foldRegionData(world, replica, event);
    case 'raftstore/hibernated':
      replica.sleep = { asleep: true, since: at };
      return;
    case 'raftstore/woken':
      resumeTimer(world, at, replica);
      replica.sleep = { asleep: false, since: at };
      return;
    case 'raftstore/snapshot-installed':
    case 'raftstore/region-changed':
      if (event.type === 'raftstore/snapshot-installed') delayTimer(world, at, replica);
      foldReplica(world, at, replica, event);
      return markChangedState(world, store, event.region);
    default:
      return foldReplica(world, at, replica, event);
  }
}

function startPeer(world: World, at: Micros, store: NodeId, event: PeerStarted): void {
  const { region, peer, term, vote, commit, applied, lastIndex } = event;
  rememberRegion(world, region, applied);
  const log: Writable<LogWindow> = emptyLog(event.firstIndex);
  appendEntries(
    world,
    log,
    event.log.map((entry) => withWrites(world, region.id, entry)),
  );
  log.lastIndex = lastIndex;
  const lastTerm = event.log.at(-1)?.term ?? term;
  const old = world.replicas[store]?.[region.id];
  putReplica(world, {
    ...newReplica(store, region.id, peer),
    described: region,
    since: at,
    initialized: true,
    term,
    vote,
    votedFor: storeOfPeer(region, vote),
    members: membersOf(region),
    log,
    persistedIndex: lastIndex,
    commit,
    applied,
    disk: { term, vote, lastIndex, lastTerm },
    ...(event.mergingInto !== undefined && { mergingInto: event.mergingInto }),
    ...(old?.installing && inMemory(old, event)),
  });
  markRole(world, store, region.id);
  foldRestarted(world, store, event, old);
  updateTermSpan(world, { region: region.id, term, at });
}

/** The in-memory Raft state to keep when a peer starts from its first snapshot, as its state on disk may be older. */
function inMemory(old: Replica, { region, lastIndex, commit }: PeerStarted): Partial<Replica> {
  const { role, term, vote, leaderId, timer, heardAt } = old;
  return {
    role,
    term,
    vote,
    votedFor: storeOfPeer(region, vote),
    leaderId,
    leader: storeOfPeer(region, leaderId),
    timer,
    heardAt,
    campaign: old.campaign,
    commit: Math.max(commit, old.commit),
    ...(old.log.lastIndex > lastIndex && { log: old.log }),
  };
}

function rememberRegion(world: World, region: Region, applied: number): void {
  const regions = own(world, world, 'regions');
  const known = regions[region.id];
  if (known === undefined) {
    if (isMergedAway(world, region)) return;
    const hasFullHistory = applied <= RAFT_INIT_LOG_INDEX;
    regions[region.id] = { region, applied, data: [], whole: hasFullHistory };
  } else if (isNewer(region, known.region)) {
    regions[region.id] = { ...known, region };
  }
}

export function foldRaft(world: World, at: Micros, store: NodeId, event: RaftEvent): void {
  const replica = ownReplica(world, store, event.region);
  if (replica === undefined) return;
  const region = world.regions[event.region]?.region;
  switch (event.type) {
    case 'raft/became-follower':
      changeTerm(world, replica, event.term, at);
      changeRole(world, replica, 'follower', at);
      replica.leaderId = event.leader;
      replica.leader = storeOfPeer(region, event.leader);
      return;
    case 'raft/became-pre-candidate':
    case 'raft/became-candidate':
      return startCampaign(world, at, replica, event);
    case 'raft/became-leader':
      changeRole(world, replica, 'leader', at);
      replica.leaderId = replica.peer;
      replica.leader = store;
      replica.progress = [];
      beginLeadership(world, replica, at, event.lastIndex);
      return;
    case 'raft/transfer-started':
    case 'raft/transfer-aborted':
      replica.isTransferring = event.type === 'raft/transfer-started';
      return markChangedState(world, store, event.region);
    case 'raft/voted':
      if (event.pre || !event.granted) return;
      replica.vote = event.candidate;
      replica.votedFor = storeOfPeer(region, event.candidate);
      return;
    case 'raft/vote-received':
      return countVote(replica, event);
    case 'raft/timeout-set':
      return setTimer(world, at, replica, event);
    case 'raft/progress-changed':
      return changeProgress(world, replica, event);
    default:
      return foldLog(world, replica, at, event);
  }
}

/** Placeholder content for a newly appended entry. The real content arrives in a later event. */
const EMPTY = { type: 'empty' } as const;

function foldLog(world: World, replica: Writable<Replica>, at: Micros, event: RaftEvent): void {
  switch (event.type) {
    case 'raft/appended': {
      const log = own(world, replica, 'log');
      const entries = mapped(event.entries, ({ index, term, digest }) => ({
        index,
        term,
        digest,
        content: EMPTY,
      }));
      return appendEntries(world, log, entries);
    }
    // Treat a snapshot as a truncation, because it replaces the whole log, even entries beyond its own index.
    case 'raft/snapshot-restored':
    case 'raft/truncated': {
      const from = 'from' in event ? event.from : event.index + 1;
      truncateLog(own(world, replica, 'log'), from, at);
      replica.persistedIndex = Math.min(replica.persistedIndex, from - 1);
      return;
    }
    case 'raft/persisted':
      replica.persistedIndex = event.index;
      return;
    case 'raft/committed':
      replica.commit = event.index;
      return;
    case 'raft/conf-changed':
      replica.members = membersFrom(event.confState);
      return;
    default:
      return;
  }
}

/** Moves a replica to a new term, which clears its vote and ends its leadership. */
function changeTerm(world: World, replica: Writable<Replica>, term: number, at: Micros): void {
  if (term === replica.term) return;
  if (replica.role === 'leader') endLeadership(world, replica, at);
  replica.term = term;
  replica.vote = 0;
  replica.votedFor = null;
  updateTermSpan(world, { region: replica.region, term, at });
}

function changeRole(world: World, replica: Writable<Replica>, role: Role, at: Micros): void {
  if (replica.role === 'leader' && role !== 'leader') endLeadership(world, replica, at);
  if (replica.campaign !== null) endCampaign(world, replica, wonBy(replica.campaign, role));
  const changesTimeout = (replica.role === 'leader') !== (role === 'leader');
  if (replica.role !== role) replica.since = at;
  replica.role = role;
  if (replica.isTransferring) replica.isTransferring = false;
  replica.campaign = null;
  replica.leaderId = 0;
  replica.leader = null;
  markRole(world, replica.store, replica.region);
  // Otherwise the deadline stands, including any delay by a pause or a snapshot.
  if (changesTimeout) updateDeadline(world, replica);
}

/** Whether taking on `role` means that the replica won this campaign. A pre-vote is won by becoming a candidate. */
const wonBy = (before: Campaign, role: Role): boolean =>
  role === 'leader' || (before.kind === 'pre-vote' && role === 'candidate');

function startCampaign(
  world: World,
  at: Micros,
  replica: Writable<Replica>,
  event: EventOfType<'raft/became-pre-candidate' | 'raft/became-candidate'>,
): void {
  const pre = event.type === 'raft/became-pre-candidate';
  if (!pre) changeTerm(world, replica, event.term, at);
  changeRole(world, replica, pre ? 'pre-candidate' : 'candidate', at);
  if (!pre) {
    replica.vote = replica.peer;
    replica.votedFor = replica.store;
  }
  const voters = votersOf(world, replica);
  replica.campaign = {
    kind: pre ? 'pre-vote' : 'vote',
    term: replica.term + (pre ? 1 : 0),
    startedAt: at,
    votes: voters.map(({ id, storeId }) => ({
      peer: id,
      store: storeNode(storeId),
      answer: id === replica.peer ? 'own' : 'coming',
    })),
    majorities: majoritiesOf(replica.members),
  };
  markCampaign(world, replica, at);
}

/** Notes that a campaign is part of a leader transfer. Only its vote requests say so. */
export function foldVoteRequest(
  world: Writable<World>,
  { from, message }: EventOfType<'network/sent'>,
): void {
  if (message.type !== 'raft') return;
  const { msgType, context, term } = message.message;
  if (msgType !== 'MsgRequestVote' || context !== CAMPAIGN_TRANSFER) return;
  const replica = ownReplica(world, from, message.regionId);
  if (replica?.campaign?.term !== term) return;
  replica.campaign = { ...replica.campaign, isTransfer: true };
  world.changes += 1;
}

/** The voters that a candidate asks for votes, according to the last membership change that it has applied. */
function votersOf(world: World, replica: Replica): Peer[] {
  const known = (replica.described ?? world.regions[replica.region]?.region)?.peers ?? [];
  const voters = votersIn(replica.members);
  const peers = known.filter(({ id }) => voters.includes(id));
  return ensureSorted(peers, (a, b) => a.storeId - b.storeId);
}

function countVote(
  replica: Writable<Replica>,
  { from, granted }: EventOfType<'raft/vote-received'>,
): void {
  if (replica.campaign === null) return;
  const answer: VoteAnswer = granted ? 'granted' : 'refused';
  const votes = replica.campaign.votes.map((vote) =>
    vote.peer === from && vote.answer !== 'own' ? { ...vote, answer } : vote,
  );
  replica.campaign = { ...replica.campaign, votes };
}

function setTimer(
  world: World,
  at: Micros,
  replica: Writable<Replica>,
  event: EventOfType<'raft/timeout-set'>,
): void {
  const { randomizedElectionTimeout: ticks, electionElapsed: elapsed } = event;
  const tickMicros = microsOf(world.settings['raftstore.raft-base-tick-interval']);
  const before = replica.timer?.setAt ?? replica.since;
  const ended = replica.timer?.endsAt ?? at;
  const timer = { setAt: at, before, ended, ticks, elapsed, tickMicros, endsAt: at };
  timer.endsAt = deadlineOf(world, replica, timer);
  replica.timer = timer;
}

/** Returns the time of the store's last Raft tick at or before `at`. */
function lastTickAt(world: World, { store }: Replica, at: Micros, tickMicros: Micros): Micros {
  const phase = world.nodes[store]?.tickAt ?? at;
  return phase + Math.floor((at - phase) / tickMicros) * tickMicros;
}

/** Keeps the ticks that a replica's timer has counted by `at`, and counts the rest at the new tick's length. */
export function rescaleTimer(
  world: World,
  at: Micros,
  replica: Writable<Replica>,
  countedUntil: Micros,
): void {
  const { timer, sleep } = replica;
  if (timer === null) return;
  const tickMicros = microsOf(world.settings['raftstore.raft-base-tick-interval']);
  const until = sleep.asleep ? Math.min(sleep.since, countedUntil) : countedUntil;
  const tickAt = (when: Micros) => lastTickAt(world, replica, when, timer.tickMicros);
  const total = ticksOf(world, replica, timer);
  const left = Math.max(1, Math.round((timer.endsAt - tickAt(until)) / timer.tickMicros));
  const elapsed = Math.max(0, total - left);
  replica.timer = { ...timer, setAt: at, elapsed, tickMicros, endsAt: at + left * tickMicros };
}

function updateDeadline(world: World, replica: Writable<Replica>): void {
  const { timer } = replica;
  if (timer !== null) replica.timer = { ...timer, endsAt: deadlineOf(world, replica, timer) };
}

/** A leader checks its quorum after a fixed number of ticks. Other replicas wait for a random number. */
const ticksOf = ({ settings }: World, { role }: Replica, { ticks }: ElectionTimer): number =>
  role === 'leader' ? settings['raftstore.raft-election-timeout-ticks'] : ticks;

/** The time at which the timer expires. */
function deadlineOf(world: World, replica: Replica, timer: ElectionTimer): Micros {
  const { setAt, tickMicros, elapsed } = timer;
  const ticks = ticksOf(world, replica, timer);
  const lastTick = lastTickAt(world, replica, setAt, tickMicros);
  return lastTick + Math.max(1, ticks - elapsed) * tickMicros;
}

/** Resumes the election timer where it stopped, because no ticks are counted during hibernation. */
function resumeTimer(world: World, at: Micros, replica: Writable<Replica>): void {
  const { timer, sleep } = replica;
  if (timer === null || !sleep.asleep) return;
  const { setAt, tickMicros } = timer;
  const tickAt = (when: Micros) => lastTickAt(world, replica, when, tickMicros);
  const counted = (tickAt(Math.max(setAt, sleep.since)) - tickAt(setAt)) / tickMicros;
  replica.timer = { ...timer, elapsed: timer.elapsed + counted, setAt: at };
  updateDeadline(world, replica);
}

/** A replica counts no ticks while it installs a snapshot, whose arrival has reset its election timer. */
function delayTimer(world: World, at: Micros, replica: Writable<Replica>): void {
  const { timer } = replica;
  if (timer !== null)
    replica.timer = { ...timer, endsAt: deadlineOf(world, replica, { ...timer, setAt: at }) };
}

function changeProgress(
  world: World,
  replica: Writable<Replica>,
  event: EventOfType<'raft/progress-changed'>,
): void {
  const store = storeOfPeer(world.regions[replica.region]?.region, event.peer);
  if (store === null || event.peer === replica.peer) return;
  const { peer, matched, nextIdx: next, paused, inflight, pendingSnapshot, recentActive } = event;
  const state = PROGRESS_STATES[event.state];
  const progress = {
    peer,
    store,
    matched,
    next,
    state,
    inflight,
    paused,
    pendingSnapshot,
    recentActive,
  };
  const all = own(world, replica, 'progress');
  const index = all.findIndex((each) => each.peer === peer);
  all[index < 0 ? all.length : index] = progress;
}

const PROGRESS_STATES = { Probe: 'probe', Replicate: 'replicate', Snapshot: 'snapshot' } as const;
