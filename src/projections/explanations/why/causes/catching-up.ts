// Explains why a replica cannot acknowledge new entries yet: it first needs a snapshot, or the entries that it missed.

import { t } from '../../../../language/translate.ts';
import { storeNode, type Micros, type NodeId, type PeerId } from '../../../../tikv/ids.ts';
import {
  during,
  having,
  instantAt,
  isOf,
  last,
  latest,
  type Limit,
  type Query,
  type ReplicaRef,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { duration, nodeName } from '../../../state/format.ts';
import type { Replica } from '../../../state/raft.ts';
import { cause, effectCause, type Cause, withClaims, withDecision } from '../answer/cause.ts';
import {
  cutsBetween,
  diskFaults,
  FULL_DISK,
  outages,
  regionOf,
  whySilent,
  SLOW_DISK,
  type MessageFilter,
} from './obstacles.ts';
import { whyOrdered, whySet } from './scheduling.ts';
import { lastStart, regionAt, stateAt } from '../../../topics/raft/past-state.ts';

type LogGrowth = RecordOf<'raft/appended' | 'raftstore/snapshot-installed'>;

/** Returns the last record, up to `at`, in which a replica appended entries or installed a snapshot. */
export const lastGrowth = (query: Query, member: ReplicaRef, at: Limit): LogGrowth | null =>
  latest<LogGrowth>([
    last(query, 'raft/appended', at, isOf(member)),
    last(query, 'raftstore/snapshot-installed', at, isOf(member)),
  ]);

/** Returns a replica's last log index at time `at`, or 0 if the journal does not show it. */
export function lastIndexAt(query: Query, member: ReplicaRef, at: Micros): number {
  const event = lastGrowth(query, member, at)?.event;
  return (event?.type === 'raft/appended' ? event.entries.at(-1)?.index : event?.index) ?? 0;
}

/** Returns a replica's applied index at `at`. If no record of it is left, falls back to the current index. */
export function appliedAt(query: Query, member: ReplicaRef, at: Micros): number {
  const types = ['raftstore/applied', 'raftstore/snapshot-installed'] as const;
  const records = types.map((type) => last(query, type, at, isOf(member)));
  const { event } = latest([lastStart(query, member, at), ...records]) ?? {};
  if (event === undefined) return query.world.replicas[member.store]?.[member.region]?.applied ?? 0;
  return 'index' in event ? event.index : event.applied;
}

/**
 * Returns a cause if the leader was waiting for this follower to catch up during `span`, unless the follower is down or
 * cut off at the end.
 */
export function catchingUp(
  query: Query,
  leader: ReplicaRef,
  follower: Pick<Replica, 'store' | 'peer'>,
  span: Interval,
): Cause[] {
  const { peer } = follower;
  const member = { store: follower.store, region: leader.region };
  const isForPeer = (each: RecordOf<'raft/progress-changed'>): boolean =>
    isOf(leader)(each) && each.event.peer === peer;
  const stalled = [
    last(query, 'raft/progress-changed', span.from, isForPeer),
    ...during(query, 'raft/progress-changed', span, isForPeer),
  ].find((each) => each !== null && (each.event.state !== 'Replicate' || each.event.paused));
  const end = instantAt(span.to);
  if (!stalled || outages(query, member.store, end).length > 0) return [];
  if (cutsBetween(query, leader.store, member.store, end).length > 0) return [];
  const requested = snapshotRequest(query, member, peer, span);
  // A new leader also probes followers that are up to date, so check that this one really lacked entries.
  const committed = last(query, 'raft/committed', span.from, isOf(leader))?.event.index ?? 0;
  if (requested === null && lastIndexAt(query, member, span.from) >= committed) return [];
  const store = nodeName(member.store);
  const because = (): Cause[] => {
    const wait = { from: requested?.at ?? span.from, to: span.to };
    const delays = delayCauses(query, leader.store, member, {
      ...wait,
      isSnapshot: requested !== null,
    });
    return delays.length > 0 ? delays : whyBehind(query, member, leader.store, span.from);
  };
  if (requested === null) {
    const sentence = t('{store} first had to catch up on the entries that it had missed.', {
      store,
    });
    return [cause(['behind', member.store], stalled, sentence, because)];
  }
  const since = { from: requested.at, to: span.to };
  const until =
    during(query, 'raftstore/snapshot-installed', since, isOf(member))[0]?.at ?? span.to;
  const effect = t(
    '{store} {isOver, select, true {waited} other {has waited}} {time} for a snapshot',
    { store, isOver: until < query.world.at, time: duration(until - requested.at) },
  );
  return [withDecision(query, effectCause(['fact', member.store], requested, effect, because))];
}

const SNAPSHOT_RATE = 'server.snap-io-max-bytes-per-sec';

/** Finds the faults and settings that delayed a leader's snapshot, or its other messages, to a replica. */
function delayCauses(
  query: Query,
  leader: NodeId,
  member: ReplicaRef,
  wait: Interval & { readonly isSnapshot: boolean },
): Cause[] {
  const awaited = wait.isSnapshot ? ofSnapshot(member) : ofRegion(member);
  const build = last(
    query,
    'raftstore/snapshot-generating',
    wait.to,
    isOf({ ...member, store: leader }),
  );
  // Blame the snapshot rate limit only if building the snapshot took more than a tenth of the wait.
  const isThrottled =
    wait.isSnapshot && 10 * (build?.event.microseconds ?? 0) > wait.to - wait.from;
  return [
    ...whySilent(query, leader, member.store, { ...wait, awaited }),
    ...diskFaults(query, member.store, wait, [...SLOW_DISK, ...FULL_DISK]),
    ...(isThrottled ? whySet(query, wait.to, SNAPSHOT_RATE) : []),
  ];
}

/** Finds what has kept a new replica from getting its data since it was `added`. */
function firstSnapshot(query: Query, leader: NodeId, member: ReplicaRef, added: Interval): Cause[] {
  const peers = regionAt(query, { ...member, store: leader }, added.to)?.peers ?? [];
  const peer = peers.find(({ storeId }) => storeNode(storeId) === member.store);
  const requested = peer === undefined ? null : snapshotRequest(query, member, peer.id, added);
  const wait = { from: requested?.at ?? added.from, to: added.to };
  return [
    ...outages(query, leader, wait),
    ...delayCauses(query, leader, member, { ...wait, isSnapshot: requested !== null }),
  ];
}

/** Finds the leader's first attempt to build or send the snapshot that a follower needed during `span`. */
function snapshotRequest(query: Query, member: ReplicaRef, peer: PeerId, span: Interval) {
  const since = { from: (lastGrowth(query, member, span.from)?.at ?? -1) + 1, to: span.to };
  const isFor = having({ region: member.region, to: peer });
  const postponed = during(query, 'raft/snapshot-postponed', since, isFor);
  const [sent = null] = during(query, 'raft/snapshot-sent', since, isFor);
  return postponed.find(having({ reason: 'not-ready' })) ?? sent;
}

const ofRegion =
  ({ region }: ReplicaRef): MessageFilter =>
  ({ event }) =>
    regionOf(event.message) === region;

const ofSnapshot =
  ({ region }: ReplicaRef): MessageFilter =>
  ({ event: { message } }) =>
    regionOf(message) === region &&
    (message.type !== 'raft' || message.extra?.startsWith('snapshot') === true);

/** Explains why a replica lacked entries: it is new and its snapshot has not arrived, or it missed them. */
export function whyBehind(
  query: Query,
  member: ReplicaRef,
  leader: NodeId | null,
  at: Micros,
): Cause[] {
  const { store } = member;
  const grown = lastGrowth(query, member, at - 1);
  const isNew =
    grown === null || ['empty', 'absent'].includes(stateAt(query, member, at - 1).state);
  const [added] = isNew ? whyMembership(query, member, at) : [];
  if (leader === null || leader === store) return added ? [added] : [];
  if (added !== undefined) {
    const { record } = added;
    const delays = firstSnapshot(query, leader, member, { from: record.at, to: at });
    const waited = t('{store} had waited {time} for its first snapshot.', {
      store: nodeName(store),
      time: duration(at - record.at),
    });
    return delays.length === 0
      ? [added]
      : [cause(['behind', store], record, waited, () => delays), added];
  }
  // If the store never had the Region, search back only to when the leader's own replica started.
  const since = grown ?? lastStart(query, { ...member, store: leader }, at);
  const span = { from: since?.at ?? 0, to: at };
  const missed = [
    ...whySilent(query, leader, store, { ...span, awaited: ofRegion(member) }),
    ...diskFaults(query, store, span, SLOW_DISK),
  ];
  const sentence = t('{store} had fallen behind.', { store: nodeName(store) });
  return missed
    .slice(0, 1)
    .map(({ record }) => cause(['behind', store], record, sentence, () => missed));
}

/**
 * Finds the membership change that added, demoted or removed a store's replica, whichever explains its state at `at`.
 * The cause points to the record of the first replica that applied the change.
 */
export function whyMembership(query: Query, member: ReplicaRef, at: Micros): Cause[] {
  const { store, region } = member;
  const wholeRun = { from: 0, to: at };
  const changes = during(query, 'raftstore/region-changed', wholeRun, having({ region })).toSorted(
    (a, b) => a.event.index - b.event.index,
  );
  const roles = changes.map(
    ({ event }) => event.to.peers.find(({ storeId }) => storeNode(storeId) === store)?.role,
  );
  // Find the change that began the store's current state. For a learner, that is the change that made it a learner.
  // Otherwise it is the change that added the store to the Region or removed it.
  const matches = roles.map((role) => (roles.at(-1) === 'Learner' ? role === 'Learner' : !!role));
  const changeIndex = matches.lastIndexOf(!matches.at(-1)) + 1;
  const change = changes[changeIndex];
  if (change === undefined) return [];
  // The oldest change on record cannot be compared with an earlier member list. It counts only if it lists the store as
  // a learner, which is how new replicas start, or if it omits a store that had a log.
  const role = roles[changeIndex];
  const hadLog = lastGrowth(query, member, change.at - 1) !== null;
  if (changeIndex === 0 && role !== 'Learner' && !(hadLog && role === undefined)) return [];
  const hadReplica = changeIndex === 0 ? hadLog : roles[changeIndex - 1] !== undefined;
  if (role && hadReplica && roles.at(-1) !== 'Learner') return [];
  const effect = t(
    '{store} {has, select, true {got a replica} demoted {became a learner} other {lost its replica}} of Region {region}',
    { store: nodeName(store), has: role && hadReplica ? 'demoted' : !!role, region },
  );
  const changed = effectCause(['fact', store], change, effect, () =>
    whyOrdered(query, region, change),
  );
  return [withClaims(changed, { type: 'listed', store, n: change.n, role: role ?? null })];
}
