// Explains the delays in an operation's trace. A delay is a wait on the critical path, or a message or disk write that
// took longer than the settings allow. The search for a delay's causes is limited to its time span and its nodes.
// So a fault off the critical path is not named, even if it decided which of two nearly equal paths was the quicker.

import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { microsOf } from '../../../../tikv/config.ts';
import { isPdNode, type Micros, type NodeId } from '../../../../tikv/ids.ts';
import {
  deathsIn,
  during,
  having,
  instantAt,
  last,
  withId,
  type Query,
  type ReplicaRef,
  type RecordOf,
  type Interval,
} from '../../../topics/journal/search.ts';
import { nodeName, shown } from '../../../state/format.ts';
import {
  callId,
  callSent,
  isRefusal,
  keyErrorsIn,
  needsNoLeader,
  routeOf,
  type SendRecord,
} from '../../../topics/journal/calls.ts';
import { traceOf } from '../../../topics/trace/operation-trace.ts';
import { callsIn, type LeafSpan } from '../../../topics/trace/parts.ts';
import { lifetimeOf, isRoutine, type OpLifetime } from '../../../topics/trace/critical-path.ts';
import { lengthOf, timeOf, within } from '../../../topics/trace/spans.ts';
import type { Trace, TraceSpan } from '../../../topics/trace/trace.ts';
import { operationsOf, transactionTrace } from '../../../topics/trace/transaction-trace.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import { cause, ofKind, type Cause } from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { cameFirst, whyDiscarded } from '../causes/conflicts.ts';
import { latchQueue, timedOutInQueue, whyQueued } from '../causes/queueing.ts';
import type { QueuedRecord } from '../../../topics/trace/queue-spans.ts';
import { segmentWords } from './delay-words.ts';
import { regionWaits } from '../causes/disk-waits.ts';
import { lastElection, leaderLost, whyLeader } from '../causes/elections.ts';
import { commitOf } from '../replicas/entry.ts';
import { leaderGaps, type LeaderGap } from '../replicas/leader-gaps.ts';
import { messagesFor, noMajority } from '../causes/majority.ts';
import {
  cutsBetween,
  diskFaults,
  linkFaults,
  outages,
  regionOf,
  whySilent,
  SLOW_DISK,
  whyStopped,
} from '../causes/obstacles.ts';
import { pdOutages } from '../causes/pd-leadership.ts';
import { recoveryOf } from '../causes/recovery-waits.ts';
import { lostRoute, refusalCauses } from '../causes/refusals.ts';
import {
  handlingRecords,
  ofCalls,
  operationOfMessage,
  requestOf,
  requestsOf,
} from '../causes/requests.ts';
import { routeGaps } from '../causes/routes.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { isHop, longestFirst, pathSegmentsOf, type PathSegment } from './path-segments.ts';
import { commandOfCause, isFault } from '../blame/suspects.ts';
import { maxLatency } from '../../../topics/cluster/zone.ts';
import { newLink } from '../../../state/world.ts';
import { stateAt } from '../../../topics/raft/past-state.ts';
import { isLeading } from '../../../topics/cluster/replica-state.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { decisionBehind } from '../causes/rule-decisions.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';

export interface Delay extends PathSegment {
  /** Describes what the time was spent on. Its `because` gives the reasons for the delay. */
  readonly cause: Cause;
  readonly gap: LeaderGap | null;
  readonly claims: readonly WhyClaim[];
}

/** A client operation, together with its trace and the explanations of its delays. */
export interface TracedOp extends OpLifetime {
  readonly trace: Trace;
  /** The calls on the critical path: those that the client had to wait for. */
  readonly calls: readonly TraceSpan[];
  readonly delays: readonly Delay[];
  /** The operation's other notable events, such as redirects and its commit. */
  readonly causes: readonly Cause[];
}

/** Caches the results of `tracedOpOf`. When operations wait for each other, the same ones are looked up many times. */
const tracedOpCache = new WeakMap<Query, Map<number, TracedOp | null>>();

/** Traces an operation and explains its delays. Returns null if the journal does not contain its start. */
export function tracedOpOf(query: Query, op: number): TracedOp | null {
  const tracedOps = tracedOpCache.get(query) ?? new Map<number, TracedOp | null>();
  tracedOpCache.set(query, tracedOps);
  if (!tracedOps.has(op)) {
    const lifetime = lifetimeOf(query, op);
    tracedOps.set(op, lifetime && traceOp(query, lifetime));
  }
  return tracedOps.get(op) ?? null;
}

/**
 * Combines the traces and delays of a transaction's operations into `whole`. `step` is the running operation, or the
 * last one if all have ended. Time that the operations spend queued behind each other does not count as a delay.
 * Returns null if the journal does not contain the transaction's start.
 */
export function tracedTxnOf(query: Query, startTs: number) {
  const [first, ...rest] = operationsOf(query, startTs).flatMap(
    ({ op }) => tracedOpOf(query, op) ?? [],
  );
  if (first === undefined) return null;
  const later = rest.map((each) => ({
    ...each,
    delays: each.delays.filter(({ cost }) => cost !== 'queue'),
  }));
  const all: [TracedOp, ...TracedOp[]] = [first, ...later];
  const step = all.find(({ ended }) => ended === null) ?? later.at(-1) ?? first;
  const trace = transactionTrace(query, startTs, all);
  const delays = all.flatMap((each) => each.delays);
  return { step, whole: { ...step, trace, calls: callsIn(trace), delays } };
}

/** Explains the delays in the calls that a client made for operation `op`. */
export function delaysIn(
  query: Query,
  op: number,
  trace: Pick<Trace, 'client' | 'spans'>,
): Delay[] {
  const calls = callsIn(trace);
  return pathSegmentsOf(trace, calls).flatMap((each) => delayOf(query, op, each, calls) ?? []);
}

function traceOp(query: Query, lifetime: OpLifetime): TracedOp {
  const { op, client, death } = lifetime;
  const trace = traceOf(query, lifetime);
  const calls = callsIn(trace);
  const delays = delaysIn(query, op, trace);
  // Collect the rejections that are not part of a delay. Only those that reached the client affected the operation.
  const redirects = calls
    .filter(
      ({ facts, from }) =>
        isRefusal(facts.error) && !delays.some((each) => each.from <= from && from < each.to),
    )
    .flatMap((call) => refusalCauses(query, [call]));
  const [entry] = handlingRecords(query, calls.slice(-1), 'raftstore/proposed');
  const commitCauses = entry === undefined ? [] : commitOf(query, entry.event, trace.to);
  const causes = [
    ...redirects,
    ...lostRoute(query, calls),
    ...locksRefused(query, lifetime, delays),
    ...pruneCauses(ofKind(commitCauses, 'committed', 'replaced'), trace.to),
    ...(death === null ? [] : whyStopped(query, death, client)),
  ];
  return { ...lifetime, trace, calls, delays, causes };
}

/** The longest time that one message or one disk write takes in a healthy cluster with these settings. */
function longestUsual(query: Query, isDisk: boolean, at: Micros): Micros {
  if (!isDisk) return maxLatency(withZonesAt(query, at));
  return microsOf(settingAt(query, 'disk.fsync', at) + settingAt(query, 'disk.fsync-jitter', at));
}

/** These waits can last a round trip even in a healthy cluster, for example when one message overtakes another. */
const ORDINARY_WAITS: readonly LeafSpan['cost'][] = [
  'majority',
  'apply',
  'latch',
  'store',
  'pd',
  'answer',
];

/** Explains one section of a trace as a delay. Returns null if the time was spent on ordinary work. */
function delayOf(
  query: Query,
  op: number,
  segment: PathSegment,
  calls: readonly TraceSpan[],
): Delay | null {
  const { cost, from, to, facts } = segment;
  if (cost === 'cpu') return null;
  const [sender = '', receiver = ''] = segment.nodes;
  const { latency, jitter } = newLink(withZonesAt(query, from, segment.n), sender, receiver);
  if (cost === 'network' && to - from <= latency + jitter) return null;
  const isUsual = isHop(segment) && to - from <= longestUsual(query, cost === 'disk', from);
  // Ignore a disk write of normal duration. Messages need further checks: the limit is based on the slowest link, so a
  // message on a faster link may be delayed and still be under it.
  if (cost === 'disk' && isUsual) return null;
  const segmentCalls = calls.filter(
    (call) => call.n === facts.record || (call.from < to && call.to > from),
  );
  const [gap = null] = cost === 'leader' ? leaderGaps(query, facts.region ?? 0, segment) : [];
  let cachedCauses: readonly Cause[] | undefined;
  const because = (): readonly Cause[] =>
    (cachedCauses ??= pruneCauses(reasonsFor(query, segment, segmentCalls, gap), to));
  const roundTrip = 2 * (longestUsual(query, false, from) + longestUsual(query, true, from));
  const isShort =
    ORDINARY_WAITS.includes(cost) && to - from <= roundTrip && facts.error === undefined;
  // A short wait or a disk write counts as a delay only if a cause is found for it. Even on a healthy disk, a write can
  // take longer because it waits for the previous one.
  if ((isShort || isUsual || cost === 'disk') && because().length === 0) return null;
  const record = query.records.numbered((cost === 'lock' ? facts.record : undefined) ?? segment.n);
  if (record === null) return null;
  const { region = null, op: behind = null, lock } = facts;
  const about = { op, from, to, region, behind, key: lock?.key ?? null };
  const claims: WhyClaim[] =
    cost === 'network' || cost === 'disk' ? [] : [{ type: 'waited', wait: cost, ...about }];
  const delayCause =
    lock === undefined
      ? cause(['waited', cost, from], record, segmentWords(query, segment), because)
      : lockCause(query, record, lock, because);
  claims.push(...(delayCause.claims ?? []));
  return { ...segment, gap, cause: { ...delayCause, took: to - from }, claims };
}

/** Finds a wait's causes. `cost` says what was awaited; trace.ts explains each value, such as `room` or `held`. */
function reasonsFor(
  query: Query,
  segment: PathSegment,
  calls: readonly TraceSpan[],
  gap: LeaderGap | null,
): readonly Cause[] {
  const { cost, client, node: store, nodes, facts, from, to } = segment;
  const [first = client, second = client] = nodes;
  const { region = 0, index, lock } = facts;
  const span = { from, to };
  const awaitedFromMajority = index === undefined ? 'answers' : { index };
  // A call may have been sent before the wait began, for example if it timed out.
  const callSpan = {
    from: Math.min(from, calls[0]?.from ?? from),
    to,
    awaited: ofCalls(query, calls),
  };
  switch (cost) {
    case 'network':
    case 'disk': {
      const awaited = ({ n }: SendRecord): boolean => n === facts.record;
      const faults =
        cost === 'disk'
          ? diskFaults(query, first, span, SLOW_DISK)
          : linkFaults(query, { from: first, to: second }, { from, to, awaited });
      if (faults.length === 0) return [];
      if (nodes.includes(client)) return withDetour(query, calls, faults);
      if (facts.region === undefined) return faults;
      // Also explain what delayed the other followers, since one slow follower matters only if none was faster.
      return [...faults, ...noMajority(query, { store, region }, span, awaitedFromMajority)];
    }
    case 'held':
      return [];
    case 'paused':
      return outages(query, first, span);
    case 'queue':
      // Include all delays of the request ahead in the queue, even those from before this request arrived, because each
      // made it finish later.
      return [
        ...mainDelays(query, [facts.op ?? 0], { from: 0, to }, lengthOf(span)),
        ...requestOf(query, facts.op ?? 0),
      ];
    case 'busy':
      return whyQueued(query, query.records.numbered(facts.queued ?? -1) as QueuedRecord, span);
    case 'room':
      return refusalCauses(
        query,
        calls.filter(({ facts: { hidden } }) => hidden === 'crowded' || hidden === 'expired'),
      );
    case 'lock':
      return lock === undefined ? [] : whyLocked(query, lock.startTs, span, lock.key);
    case 'conflict':
      return conflictOf(query, segment);
    case 'leader':
      return [
        ...(gap !== null && gap.to <= to ? gap.causes : whyLeader(query, region, to - 1)),
        ...recoveryOf(query, region, span),
      ];
    case 'answer': {
      if (facts.queued !== undefined) return timedOutInQueue(query, facts.queued);
      const silent = whySilent(query, client, store, callSpan);
      if (silent.length > 0) return withDetour(query, calls, silent);
      return awaitedPeers(query, { store, region }, { from: callSpan.from, to });
    }
    case 'pd': {
      // Check every PD member that the client called, because it may have tried a former PD leader first.
      const members = [
        ...calls.map(({ nodes }) => nodes[1] ?? store),
        ...requestsOf(query, calls).map(({ event }) => event.to),
      ];
      const faults = [...new Set(members.filter(isPdNode))].flatMap((pd) => [
        ...whySilent(query, client, pd, callSpan),
        ...diskFaults(query, pd, callSpan, SLOW_DISK),
      ]);
      return [...pdOutages(query, callSpan), ...faults];
    }
    case 'majority':
    case 'snapshot':
      return noMajority(query, { store: first, region }, span, awaitedFromMajority);
    case 'deposed': {
      const won = last(query, 'raft/became-leader', from, having({ region }, first));
      const nextLeader = lastElection(query, region, to)?.id.node ?? first;
      // A deposed leader learns the outcome of its entries only from the next leader's appends.
      const appends = { ...span, awaited: messagesFor(region, { index: 0 }) };
      return [
        ...(won === null ? [] : leaderLost(query, won, instantAt(from))),
        ...(nextLeader === first ? [] : whySilent(query, first, nextLeader, appends)),
      ];
    }
    case 'transfer':
      // Only the leader's rejections matter. The other stores just redirected the client to the leader.
      return refusalCauses(
        query,
        calls.filter((call) => isLeading(call.facts.was?.state)),
      );
    case 'apply':
    case 'latch':
    case 'store':
      if (facts.error !== undefined) return refusalCauses(query, calls);
      return [
        ...regionWaits(query, region, span),
        ...diskFaults(query, first, span, SLOW_DISK),
        ...awaitedPeers(query, { store: first, region }, span),
        ...(cost === 'latch'
          ? whyLatched(query, first, segment, calls)
          : refusalCauses(query, calls)),
      ];
    default:
      return [...routeGaps(query, calls), ...refusalCauses(query, calls)];
  }
}

/**
 * Explains a failed retry at a store that is not the leader. A client that cannot reach the leader tries the other
 * stores in turn. If its link to the leader is still cut, this blames the cut instead of the other store's `faults`,
 * because the retry could not have succeeded anyway.
 */
function withDetour(query: Query, calls: readonly TraceSpan[], faults: Cause[]): Cause[] {
  const [sent] = requestsOf(query, calls);
  const route = sent && !needsNoLeader(sent) && routeOf(query, sent);
  if (!route || route.event.attempt === 1 || calls[0]?.kind !== 'failed') return faults;
  const won = lastElection(query, route.event.regionId, route);
  if (won === null || won.id.node === route.event.to) return faults;
  const client = route.id.node;
  const leader = won.id.node;
  const end = instantAt(calls[0].to);
  const cut = cutsBetween(query, client, leader, end);
  if (cut.length === 0 || lastElection(query, won.event.region, end.to) !== won) {
    const start = instantAt(route.at);
    return faults.concat(leaderLost(query, won, start), whySilent(query, client, leader, start));
  }
  const sentence = t('The leader was still out of reach when this call to another store ended.');
  return [cause('fact', route, sentence, () => cut)];
}

/** Removes commands issued at or after `to`, and old faults that matter only because PD later rebalanced. */
export function pruneCauses(causes: readonly Cause[], to: Micros): Cause[] {
  return causes.flatMap((each) => {
    const { kind, record, act } = each;
    if (kind === 'action' && record.at >= to) return [];
    const isRebalance =
      act?.type === 'operator' && ['leaders', 'size'].includes(act.plan.reason.type);
    const isRelevant = (one: Cause): boolean => !isRebalance || !isFault(commandOfCause(one));
    return { ...each, because: () => pruneCauses(each.because().filter(isRelevant), to) };
  });
}

/** Explains a replica's wait for its peers. A leader waits for a majority, and a follower read waits for the leader. */
function awaitedPeers(query: Query, member: ReplicaRef, span: Interval): Cause[] {
  const won = lastElection(query, member.region, span.from);
  if (
    won === null ||
    won.id.node === member.store ||
    isLeading(stateAt(query, member, span.from).state)
  )
    return noMajority(query, member, span);
  const awaited = (sent: SendRecord): boolean => {
    const { message } = sent.event;
    const isRead = message.type === 'raft' && message.message.msgType.startsWith('MsgReadIndex');
    return isRead
      ? message.regionId === member.region
      : messagesFor(member.region, { index: 0 })(sent);
  };
  const silent = whySilent(query, member.store, won.id.node, { ...span, awaited });
  return silent.length > 0 ? silent : noMajority(query, { ...member, store: won.id.node }, span);
}

function whyLatched(
  query: Query,
  store: NodeId,
  segment: PathSegment,
  calls: readonly TraceSpan[],
): Cause[] {
  const [sent = null] = requestsOf(query, calls);
  const queue = latchQueue(query, sent, query.records.numbered(segment.n));
  return queue.length > 0 ? queue : latchHolder(query, store, segment);
}

/**
 * Finds the request that held the latch. A store releases a latch when it answers the holder, so this looks for a
 * single response sent just as the wait ended.
 */
function latchHolder(query: Query, store: NodeId, { to, facts, isOpen }: PathSegment): Cause[] {
  const isAnswer = ({ event: { from, message } }: SendRecord): boolean =>
    from === store && 'result' in message && regionOf(message) === facts.region;
  const [only, ...others] = isOpen ? [] : during(query, 'network/sent', { from: to, to }, isAnswer);
  if (only === undefined || others.length > 0) return [];
  // Skip transaction heartbeats, which would be attributed to the request that took the transaction's first lock.
  const call = callSent(query, only.event.to, callId(only), only);
  return call === null || isRoutine(call) ? [] : requestOf(query, operationOfMessage(query, only));
}

/** Explains the conflict that made a transfer or a plain write restart, using the last matching error sent to its client. */
function conflictOf(query: Query, { client, facts, from, to }: PathSegment): Cause[] {
  const end = query.records.numbered(facts.record ?? -1);
  const answers = during(query, 'network/sent', { from, to }, ({ event }) => event.to === client);
  const error = answers.flatMap(keyErrorsIn).findLast(({ kind }) => kind === facts.error);
  if (end === null) return [];
  const winnerCauses = error === undefined ? [] : cameFirst(query, error, end);
  return winnerCauses.length > 0 ? winnerCauses : whyDiscarded(query, facts.error, end);
}

type Lock = NonNullable<LeafSpan['facts']['lock']>;

function lockCause(
  query: Query,
  record: Cause['record'],
  { key, startTs }: Lock,
  because: Cause['because'],
): Cause {
  const plain = plainWriteOf(query.world, startTs);
  const sentence =
    plain === null
      ? t('{key} was locked by transaction {txn}.', {
          key: shown(key),
          txn: txnLabel(query.world, startTs),
        })
      : t('The leader held {key} in memory while it replicated {client}’s write.', {
          key: shown(key),
          client: nodeName(plain.client),
        });
  // The lock may be gone by the time the client learns of it, so use the time at which the store sent its response.
  const reply =
    record.event.type === 'client/lock-met'
      ? withId(query, 'network/sent', record, record.cause)
      : null;
  const { at } = reply ?? record;
  const op = plain?.op ?? lockingOf(query, startTs, at, key)?.event.op ?? null;
  return {
    ...cause('locked', record, sentence, because),
    decision: decisionBehind(query, reply ?? record)?.decision ?? null,
    claims: [{ type: 'holds', key, startTs, op, at }],
  };
}

/**
 * Finds a lock that a request ran into without waiting for it. This happens if the client already knows the outcome of
 * the lock's transaction, or if waiting would cause a deadlock.
 */
function locksRefused(query: Query, lifetime: OpLifetime, delays: readonly Delay[]): Cause[] {
  const { op, started, to } = lifetime;
  const span = { from: started.at, to };
  const [locking] = during(query, 'client/txn-locking', span, having({ op }));
  const startTs = locking?.event.startTs;
  const [encounter] = [
    ...during(query, 'txn/deadlock-found', span, having({ startTs })),
    ...during(query, 'client/lock-met', span, having({ op })),
  ];
  if (encounter === undefined || delays.some(({ cost }) => cost === 'lock')) return [];
  const { key, lockTs } = encounter.event;
  const because = (): Cause[] =>
    ofKind(whyLocked(query, lockTs, instantAt(encounter.at), key), 'action');
  return [lockCause(query, encounter, { key, startTs: Number(lockTs) }, because)];
}

/** Explains a node's first death during `span`. The result is empty if the node did not die. */
export function deathOf(query: Query, node: NodeId, span: Interval): Cause[] {
  const [death] = deathsIn(query, node, span);
  return death === undefined ? [] : whyStopped(query, death, node);
}

/**
 * Returns the significant delays of `ops` during `span`, for an operation that waited for them. A kind of delay is
 * significant if it totals at least a quarter of `wait` and at least half as much as the longest kind.
 */
function mainDelays(query: Query, ops: readonly number[], span: Interval, wait: Micros): Cause[] {
  const delays = ops
    .flatMap((op) => tracedOpOf(query, op)?.delays ?? [])
    .filter(({ from, to }) => from <= span.to && to >= span.from)
    // Ignore the time that these operations spent queued behind each other.
    .filter(({ cost, facts }) => cost !== 'queue' || !ops.includes(facts.op ?? 0));
  const parts = within(delays, span);
  const shareOf = ({ cost }: Delay): Micros => timeOf(parts.filter((part) => part.cost === cost));
  const most = Math.max(
    ...delays.filter(({ cost }) => cost !== 'conflict' && cost !== 'queue').map(shareOf),
    0,
  );
  const significant = delays.filter((each) => 4 * shareOf(each) >= Math.max(wait, 2 * most));
  const longest = new Set(longestFirst(significant));
  return significant.filter((each) => longest.has(each)).map((each) => each.cause);
}

/** Finds faults that delayed a transaction's background lock cleanup, which only other transactions wait for. */
function stuckCleanups(query: Query, ops: readonly number[], span: Interval): Cause[] {
  const trace = tracedOpOf(query, ops.at(-1) ?? 0)?.trace;
  const calls = trace?.spans.filter(({ from, to }) => from >= trace.to && to > span.from) ?? [];
  return calls.flatMap((call) => {
    const [client = '', store = ''] = call.nodes;
    const wait = { from: call.from, to: Math.min(call.to, span.to) };
    return whySilent(query, client, store, { ...wait, awaited: ofCalls(query, [call]) });
  });
}

/** Finds the pessimistic lock request or prewrite that acquired the lock held by a transaction at `at`. */
function lockingOf(query: Query, startTs: number | 'max', at: Micros, key?: Bytes) {
  const isOfKey = ({ event }: RecordOf<'client/txn-locking' | 'client/txn-prewriting'>): boolean =>
    event.startTs === startTs && (key === undefined || event.keys.includes(key));
  const locking = last(query, 'client/txn-locking', at, isOfKey);
  const prewriting = last(query, 'client/txn-prewriting', at, isOfKey);
  if (locking === null || prewriting === null) return locking ?? prewriting;
  // A prewrite normally just replaces the pessimistic lock, so the earlier request is the one that took the lock. If
  // another client removed that lock in between, the prewrite took a new one.
  const isLock = having({ startTs, key: key ?? '' });
  const taken = last(query, 'mvcc/lock-written', prewriting, isLock);
  // Matches the records that the same store wrote after it took the lock.
  const isLater = ({ n, id }: JournalRecord): boolean => id.node === taken?.id.node && n > taken.n;
  const rewritten = last(query, 'mvcc/lock-written', at, (each) => isLock(each) && isLater(each));
  const isRemoval = (each: RecordOf<'mvcc/lock-removed'>) =>
    isLater(each) && each.event.key === key;
  const since = { from: locking.at, to: (rewritten ?? prewriting).at };
  return during(query, 'mvcc/lock-removed', since, isRemoval).length > 0 ? prewriting : locking;
}

/**
 * Explains why a transaction held locks during `span`: which request took them, and what kept the transaction from
 * finishing. If `key` is given, only a request that locked that key is considered.
 */
export function whyLocked(
  query: Query,
  startTs: number | 'max',
  span: Interval,
  key?: Bytes,
): Cause[] {
  const plain = plainWriteOf(query.world, startTs);
  if (plain !== null)
    return [...mainDelays(query, [plain.op], span, lengthOf(span)), ...requestOf(query, plain.op)];
  const locking = lockingOf(query, startTs, span.from, key);
  if (locking === null || startTs === 'max') return [];
  const client = locking.id.node;
  const ops = operationsOf(query, startTs).map(({ op }) => op);
  const blockers = deathOf(query, client, { from: locking.at, to: span.to });
  if (blockers.length === 0)
    blockers.push(
      ...outages(query, client, span),
      ...mainDelays(query, ops, span, lengthOf(span)),
      ...stuckCleanups(query, ops, span),
    );
  const sentence = t('{client} set out to take the lock, and was later held up.', {
    client: nodeName(client),
  });
  return [
    ...(blockers.length === 0 ? [] : [cause('held-up', locking, sentence, () => blockers)]),
    ...requestOf(query, locking.event.op),
  ];
}
