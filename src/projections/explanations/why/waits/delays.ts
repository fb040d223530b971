// Explains the delays in an operation's trace. A delay is a wait on the critical path, or a message or disk write that
// took longer than the settings allow. The search for a delay's causes is limited to its time span and its nodes.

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
  type Asked,
  type Member,
  type RecordOf,
  type Span,
} from '../../../topics/journal/search.ts';
import { nodeName, shown } from '../../../state/format.ts';
import {
  callId,
  callSent,
  isRefusal,
  keyErrorsIn,
  needsNoLeader,
  routeOf,
  type Sent,
} from '../../../topics/journal/calls.ts';
import { traceOf } from '../../../topics/trace/operation-trace.ts';
import { callsIn, type Leaf } from '../../../topics/trace/parts.ts';
import { courseOf, isRoutine, type Course } from '../../../topics/trace/path.ts';
import { lengthOf, timeOf, within } from '../../../topics/trace/spans.ts';
import type { Trace, TraceSpan } from '../../../topics/trace/trace.ts';
import { operationsOf, transactionTrace } from '../../../topics/trace/transaction-trace.ts';
import { txnLabel } from '../../../topics/transactions/txn-words.ts';
import { cause, ofKind, type Cause } from '../answer/cause.ts';
import type { Claim } from '../answer/claims.ts';
import { cameFirst, whyDiscarded } from '../causes/conflicts.ts';
import { latchLine, timedOutInQueue, whyQueued } from '../causes/crowds.ts';
import type { Queued } from '../../../topics/trace/queue-spans.ts';
import { stretchWords } from './delay-words.ts';
import { regionWaits } from '../causes/disk-waits.ts';
import { lastElection, leaderLost, leadership } from '../causes/elections.ts';
import { commitOf } from '../replicas/entry.ts';
import { leaderGaps, type LeaderGap } from '../replicas/leader-gaps.ts';
import { messagesFor, noMajority } from '../causes/majority.ts';
import {
  cutsBetween,
  diskTroubles,
  linkTroubles,
  outages,
  regionOf,
  silence,
  SLOW_DISK,
  whyStopped,
} from '../causes/obstacles.ts';
import { pdOutages } from '../causes/pd-leadership.ts';
import { recoveryOf } from '../causes/recovery-waits.ts';
import { lostRoute, refusals } from '../causes/refusals.ts';
import { handled, ofCalls, operationOfMessage, requestOf, requestsOf } from '../causes/requests.ts';
import { routeGaps } from '../causes/routes.ts';
import { withZonesAt } from '../causes/past-zones.ts';
import { isHop, longestFirst, stretchesOf, type Stretch } from './stretches.ts';
import { commandOf, isFault } from '../blame/suspects.ts';
import { longestWay } from '../../../topics/cluster/zone.ts';
import { newLink } from '../../../state/world.ts';
import { stateAt } from '../../../topics/raft/past-state.ts';
import { isLeading } from '../../../topics/cluster/replica-state.ts';
import { settingAt } from '../../../topics/cluster/past-settings.ts';
import { rulingBehind } from '../causes/rulings.ts';

export interface Delay extends Stretch {
  /** Describes what the time was spent on. Its `because` gives the reasons for the delay. */
  readonly cause: Cause;
  readonly gap: LeaderGap | null;
  readonly claims: readonly Claim[];
}

/** A client operation, together with its trace and the explanations of its delays. */
export interface Journey extends Course {
  readonly trace: Trace;
  /** The calls on the critical path, which are those that the client had to wait for. */
  readonly calls: readonly TraceSpan[];
  readonly delays: readonly Delay[];
  /** The operation's other notable events, such as redirects and its commit. */
  readonly causes: readonly Cause[];
}

/** Caches the results of `journeyOf`. When operations wait for each other, the same ones are looked up many times. */
const known = new WeakMap<Asked, Map<number, Journey | null>>();

/** Traces an operation and explains its delays. Returns null if the journal does not contain its start. */
export function journeyOf(asked: Asked, op: number): Journey | null {
  const journeys = known.get(asked) ?? new Map<number, Journey | null>();
  known.set(asked, journeys);
  if (!journeys.has(op)) {
    const course = courseOf(asked, op);
    journeys.set(op, course && explained(asked, course));
  }
  return journeys.get(op) ?? null;
}

/**
 * Combines the traces and delays of a transaction's operations into `whole`. `step` is the running operation, or the
 * last one if all have ended. Time that the operations spend queued behind each other does not count as a delay.
 * Returns null if the journal does not contain the transaction's start.
 */
export function transactionJourney(asked: Asked, startTs: number) {
  const [first, ...rest] = operationsOf(asked, startTs).flatMap(
    ({ op }) => journeyOf(asked, op) ?? [],
  );
  if (first === undefined) return null;
  const later = rest.map((each) => ({
    ...each,
    delays: each.delays.filter(({ cost }) => cost !== 'queue'),
  }));
  const all: [Journey, ...Journey[]] = [first, ...later];
  const step = all.find(({ ended }) => ended === null) ?? later.at(-1) ?? first;
  const trace = transactionTrace(asked, startTs, all);
  const delays = all.flatMap((each) => each.delays);
  return { step, whole: { ...step, trace, calls: callsIn(trace), delays } };
}

/** Explains the delays in the calls that a client made for operation `op`. */
export function delaysIn(
  asked: Asked,
  op: number,
  trace: Pick<Trace, 'client' | 'spans'>,
): Delay[] {
  const calls = callsIn(trace);
  return stretchesOf(trace, calls).flatMap((each) => delayOf(asked, op, each, calls) ?? []);
}

function explained(asked: Asked, course: Course): Journey {
  const { op, client, death } = course;
  const trace = traceOf(asked, course);
  const calls = callsIn(trace);
  const delays = delaysIn(asked, op, trace);
  // Collect the rejections that no delay already covers. Only those that reached the client affected the operation.
  const redirects = calls
    .filter(
      ({ facts, from }) =>
        isRefusal(facts.error) && !delays.some((each) => each.from <= from && from < each.to),
    )
    .flatMap((call) => refusals(asked, [call]));
  const [entry] = handled(asked, calls.slice(-1), 'raftstore/proposed');
  const fate = entry === undefined ? [] : commitOf(asked, entry.event, trace.to);
  const causes = [
    ...redirects,
    ...lostRoute(asked, calls),
    ...locksRefused(asked, course, delays),
    ...upTo(ofKind(fate, 'committed', 'replaced'), trace.to),
    ...(death === null ? [] : whyStopped(asked, death, client)),
  ];
  return { ...course, trace, calls, delays, causes };
}

/** The longest time that one message or one disk write takes in a healthy cluster with these settings. */
function longestUsual(asked: Asked, isDisk: boolean, at: Micros): Micros {
  if (!isDisk) return longestWay(withZonesAt(asked, at));
  return microsOf(settingAt(asked, 'disk.fsync', at) + settingAt(asked, 'disk.fsync-jitter', at));
}

/** These waits can last a round trip even in a healthy cluster, for example when one message overtakes another. */
const ORDINARY: readonly Leaf['cost'][] = ['majority', 'apply', 'latch', 'store', 'pd', 'answer'];

/** Explains one section of a trace as a delay. Returns null if the time was spent on ordinary work. */
function delayOf(
  asked: Asked,
  op: number,
  stretch: Stretch,
  calls: readonly TraceSpan[],
): Delay | null {
  const { cost, from, to, facts } = stretch;
  if (cost === 'cpu') return null;
  const [sender = '', receiver = ''] = stretch.nodes;
  const { latency, jitter } = newLink(withZonesAt(asked, from, stretch.n), sender, receiver);
  if (cost === 'network' && to - from <= latency + jitter) return null;
  const isUsual = isHop(stretch) && to - from <= longestUsual(asked, cost === 'disk', from);
  // A disk write of normal length is not a delay. A message cannot be ruled out the same way, because the limit is that
  // of the slowest link, and a time below it can still indicate a fault on a faster link.
  if (cost === 'disk' && isUsual) return null;
  const own = calls.filter((call) => call.n === facts.record || (call.from < to && call.to > from));
  const [gap = null] = cost === 'leader' ? leaderGaps(asked, facts.region ?? 0, stretch) : [];
  let found: readonly Cause[] | undefined;
  const because = (): readonly Cause[] =>
    (found ??= upTo(reasonsFor(asked, stretch, own, gap), to));
  const roundTrip = 2 * (longestUsual(asked, false, from) + longestUsual(asked, true, from));
  const isShort = ORDINARY.includes(cost) && to - from <= roundTrip && facts.error === undefined;
  // A short wait or a disk write counts as a delay only if a cause is found for it. Even on a healthy disk, a write can
  // take longer because it waits for the previous one.
  if ((isShort || isUsual || cost === 'disk') && because().length === 0) return null;
  const record = asked.records.numbered((cost === 'lock' ? facts.record : undefined) ?? stretch.n);
  if (record === null) return null;
  const { region = null, op: behind = null, lock } = facts;
  const about = { op, from, to, region, behind, key: lock?.key ?? null };
  const claims: Claim[] =
    cost === 'network' || cost === 'disk' ? [] : [{ type: 'waited', wait: cost, ...about }];
  const head =
    lock === undefined
      ? cause(['waited', cost, from], record, stretchWords(asked, stretch), because)
      : lockCause(asked, record, lock, because);
  claims.push(...(head.claims ?? []));
  return { ...stretch, gap, cause: { ...head, took: to - from }, claims };
}

function reasonsFor(
  asked: Asked,
  stretch: Stretch,
  calls: readonly TraceSpan[],
  gap: LeaderGap | null,
): readonly Cause[] {
  const { cost, client, node: store, nodes, facts, from, to } = stretch;
  const [first = client, second = client] = nodes;
  const { region = 0, index, lock } = facts;
  const span = { from, to };
  const need = index === undefined ? 'answers' : { index };
  // A call may have been sent before the wait began, for example if it timed out.
  const called = {
    from: Math.min(from, calls[0]?.from ?? from),
    to,
    awaited: ofCalls(asked, calls),
  };
  switch (cost) {
    case 'network':
    case 'disk': {
      const awaited = ({ n }: Sent): boolean => n === facts.record;
      const own =
        cost === 'disk'
          ? diskTroubles(asked, first, span, SLOW_DISK)
          : linkTroubles(asked, { from: first, to: second }, { from, to, awaited });
      if (own.length === 0) return [];
      if (nodes.includes(client)) return withDetour(asked, calls, own);
      if (facts.region === undefined) return own;
      // A slow hop between two stores matters only because no other follower was quicker.
      return [...own, ...noMajority(asked, { store, region }, span, need)];
    }
    case 'held':
      return [];
    case 'paused':
      return outages(asked, first, span);
    case 'queue':
      // Any delay of the request ahead made it finish later, including delays from before this request arrived.
      return [
        ...faultsOf(asked, [facts.op ?? 0], { from: 0, to }, lengthOf(span)),
        ...requestOf(asked, facts.op ?? 0),
      ];
    case 'busy':
      return whyQueued(asked, asked.records.numbered(facts.queued ?? -1) as Queued, span);
    case 'room':
      return refusals(
        asked,
        calls.filter(({ facts: { hidden } }) => hidden === 'crowded' || hidden === 'expired'),
      );
    case 'lock':
      return lock === undefined ? [] : whyLocked(asked, lock.startTs, span, lock.key);
    case 'conflict':
      return conflictOf(asked, stretch);
    case 'leader':
      return [
        ...(gap !== null && gap.to <= to ? gap.causes : leadership(asked, region, to - 1)),
        ...recoveryOf(asked, region, span),
      ];
    case 'answer': {
      if (facts.queued !== undefined) return timedOutInQueue(asked, facts.queued);
      const silent = silence(asked, client, store, called);
      if (silent.length > 0) return withDetour(asked, calls, silent);
      return awaitedPeers(asked, { store, region }, { from: called.from, to });
    }
    case 'pd': {
      // Check every PD member that the client called, because it may have tried a former PD leader first.
      const members = [
        ...calls.map(({ nodes }) => nodes[1] ?? store),
        ...requestsOf(asked, calls).map(({ event }) => event.to),
      ];
      const troubles = [...new Set(members.filter(isPdNode))].flatMap((pd) => [
        ...silence(asked, client, pd, called),
        ...diskTroubles(asked, pd, called, SLOW_DISK),
      ]);
      return [...pdOutages(asked, called), ...troubles];
    }
    case 'majority':
    case 'snapshot':
      return noMajority(asked, { store: first, region }, span, need);
    case 'deposed': {
      const won = last(asked, 'raft/became-leader', from, having({ region }, first));
      const heir = lastElection(asked, region, to)?.id.node ?? first;
      // A deposed leader learns the outcome of its entries only from the next leader's appends.
      const news = { ...span, awaited: messagesFor(region, { index: 0 }) };
      return [
        ...(won === null ? [] : leaderLost(asked, won, instantAt(from))),
        ...(heir === first ? [] : silence(asked, first, heir, news)),
      ];
    }
    case 'transfer':
      // Only the leader's rejections matter. The other stores just redirected the client to the leader.
      return refusals(
        asked,
        calls.filter((call) => isLeading(call.facts.was?.state)),
      );
    case 'apply':
    case 'latch':
    case 'store':
      if (facts.error !== undefined) return refusals(asked, calls);
      return [
        ...regionWaits(asked, region, span),
        ...diskTroubles(asked, first, span, SLOW_DISK),
        ...awaitedPeers(asked, { store: first, region }, span),
        ...(cost === 'latch' ? whyLatched(asked, first, stretch, calls) : refusals(asked, calls)),
      ];
    default:
      return [...routeGaps(asked, calls), ...refusals(asked, calls)];
  }
}

/**
 * Explains a failed retry at a store that is not the leader. After a client fails at the leader, it tries the other
 * stores in turn. If it is still cut off from the leader, the cut is blamed instead of that store's `own` faults,
 * because the retry could not have succeeded anyway.
 */
function withDetour(asked: Asked, calls: readonly TraceSpan[], own: Cause[]): Cause[] {
  const [sent] = requestsOf(asked, calls);
  const route = sent && !needsNoLeader(sent) && routeOf(asked, sent);
  if (!route || route.event.attempt === 1 || calls[0]?.kind !== 'failed') return own;
  const won = lastElection(asked, route.event.regionId, route);
  if (won === null || won.id.node === route.event.to) return own;
  const client = route.id.node;
  const leader = won.id.node;
  const end = instantAt(calls[0].to);
  const cut = cutsBetween(asked, client, leader, end);
  if (cut.length === 0 || lastElection(asked, won.event.region, end.to) !== won) {
    const start = instantAt(route.at);
    return [...own, ...leaderLost(asked, won, start), ...silence(asked, client, leader, start)];
  }
  const sentence = t('The leader was still out of reach when this call to another store ended.');
  return [cause('fact', route, sentence, () => cut)];
}

/**
 * Prunes a tree of causes. It removes commands issued at or after `to`, and old faults whose only connection is that PD
 * later rebalanced the cluster.
 */
export function upTo(causes: readonly Cause[], to: Micros): Cause[] {
  return causes.flatMap((each) => {
    const { kind, record, act } = each;
    if (kind === 'action' && record.at >= to) return [];
    const balances = act?.type === 'operator' && ['leaders', 'size'].includes(act.plan.reason.type);
    const counts = (one: Cause): boolean => !balances || !isFault(commandOf(one));
    return { ...each, because: () => upTo(each.because().filter(counts), to) };
  });
}

/** Explains a replica's wait for its peers. A leader waits for a majority, and a follower read waits for the leader. */
function awaitedPeers(asked: Asked, member: Member, span: Span): Cause[] {
  const won = lastElection(asked, member.region, span.from);
  if (
    won === null ||
    won.id.node === member.store ||
    isLeading(stateAt(asked, member, span.from).state)
  )
    return noMajority(asked, member, span);
  const awaited = (sent: Sent): boolean => {
    const { message } = sent.event;
    const isRead = message.type === 'raft' && message.message.msgType.startsWith('MsgReadIndex');
    return isRead
      ? message.regionId === member.region
      : messagesFor(member.region, { index: 0 })(sent);
  };
  const silent = silence(asked, member.store, won.id.node, { ...span, awaited });
  return silent.length > 0 ? silent : noMajority(asked, { ...member, store: won.id.node }, span);
}

function whyLatched(
  asked: Asked,
  store: NodeId,
  stretch: Stretch,
  calls: readonly TraceSpan[],
): Cause[] {
  const [sent = null] = requestsOf(asked, calls);
  const line = latchLine(asked, sent, asked.records.numbered(stretch.n));
  return line.length > 0 ? line : latchHolder(asked, store, stretch);
}

/**
 * Finds the request that held the latch. A store releases a latch when it answers the holder, so this looks for a
 * single response sent just as the wait ended.
 */
function latchHolder(asked: Asked, store: NodeId, { to, facts, isOpen }: Stretch): Cause[] {
  const isAnswer = ({ event: { from, message } }: Sent): boolean =>
    from === store && 'result' in message && regionOf(message) === facts.region;
  const [only, ...others] = isOpen ? [] : during(asked, 'network/sent', { from: to, to }, isAnswer);
  if (only === undefined || others.length > 0) return [];
  // Skip a transaction's heartbeats, which would be traced to the request that took its first lock.
  const call = callSent(asked, only.event.to, callId(only), only);
  return call === null || isRoutine(call) ? [] : requestOf(asked, operationOfMessage(asked, only));
}

/** Explains the conflict that made a money transfer restart, using the last matching error sent to its client. */
function conflictOf(asked: Asked, { client, facts, from, to }: Stretch): Cause[] {
  const end = asked.records.numbered(facts.record ?? -1);
  const answers = during(asked, 'network/sent', { from, to }, ({ event }) => event.to === client);
  const error = answers.flatMap(keyErrorsIn).findLast(({ kind }) => kind === facts.error);
  if (end === null) return [];
  const first = error === undefined ? [] : cameFirst(asked, error, end);
  return first.length > 0 ? first : whyDiscarded(asked, facts.error, end);
}

type Lock = NonNullable<Leaf['facts']['lock']>;

function lockCause(
  asked: Asked,
  record: Cause['record'],
  { key, startTs }: Lock,
  because: Cause['because'],
): Cause {
  const sentence = t('{key} was locked by transaction {txn}.', {
    key: shown(key),
    txn: txnLabel(asked.world, startTs),
  });
  // The lock may be gone by the time the client learns of it, so use the time at which the store sent its response.
  const reply =
    record.event.type === 'client/lock-met'
      ? withId(asked, 'network/sent', record, record.cause)
      : null;
  const { at } = reply ?? record;
  const op = lockingOf(asked, startTs, at, key)?.event.op ?? null;
  return {
    ...cause('locked', record, sentence, because),
    decision: rulingBehind(asked, reply ?? record)?.decision ?? null,
    claims: [{ type: 'holds', key, startTs, op, at }],
  };
}

/**
 * Finds a lock that a request ran into without waiting for it. This happens if the client already knows the outcome of
 * the lock's transaction, or if waiting would cause a deadlock.
 */
function locksRefused(asked: Asked, course: Course, delays: readonly Delay[]): Cause[] {
  const { op, started, to } = course;
  const span = { from: started.at, to };
  const [locking] = during(asked, 'client/txn-locking', span, ({ event }) => event.op === op);
  const startTs = locking?.event.startTs;
  const [met] = [
    ...during(asked, 'txn/deadlock-found', span, ({ event }) => event.startTs === startTs),
    ...during(asked, 'client/lock-met', span, ({ event }) => event.op === op),
  ];
  if (met === undefined || delays.some(({ cost }) => cost === 'lock')) return [];
  const { key, lockTs } = met.event;
  const because = (): Cause[] =>
    ofKind(whyLocked(asked, lockTs, { from: met.at, to: met.at }, key), 'action');
  return [lockCause(asked, met, { key, startTs: Number(lockTs) }, because)];
}

/** Explains a node's first death during `span`. The result is empty if the node did not die. */
export function deathOf(asked: Asked, node: NodeId, span: Span): Cause[] {
  const [death] = deathsIn(asked, node, span);
  return death === undefined ? [] : whyStopped(asked, death, node);
}

/**
 * Returns the significant delays of `ops` during `span`, for an operation that waited for them. A kind of delay is
 * significant if it adds up to at least a quarter of `wait`, and to at least half of the longest kind.
 */
function faultsOf(asked: Asked, ops: readonly number[], span: Span, wait: Micros): Cause[] {
  const delays = ops
    .flatMap((op) => journeyOf(asked, op)?.delays ?? [])
    .filter(({ from, to }) => from <= span.to && to >= span.from)
    // Ignore the time that these operations spent queued behind each other.
    .filter(({ cost, facts }) => cost !== 'queue' || !ops.includes(facts.op ?? 0));
  const parts = within(delays, span);
  const shareOf = ({ cost }: Delay): Micros => timeOf(parts.filter((part) => part.cost === cost));
  const most = Math.max(
    ...delays.filter(({ cost }) => cost !== 'conflict' && cost !== 'queue').map(shareOf),
    0,
  );
  const dear = delays.filter((each) => 4 * shareOf(each) >= Math.max(wait, 2 * most));
  const longest = new Set(longestFirst(dear));
  return dear.filter((each) => longest.has(each)).map((each) => each.cause);
}

/**
 * Finds faults that delayed a transaction's background cleanup of its locks. The transaction's own result does not wait
 * for the cleanup, but other transactions may.
 */
function stuckCleanups(asked: Asked, ops: readonly number[], span: Span): Cause[] {
  const trace = journeyOf(asked, ops.at(-1) ?? 0)?.trace;
  const calls = trace?.spans.filter(({ from, to }) => from >= trace.to && to > span.from) ?? [];
  return calls.flatMap((call) => {
    const [client = '', store = ''] = call.nodes;
    const wait = {
      from: call.from,
      to: Math.min(call.to, span.to),
      awaited: ofCalls(asked, [call]),
    };
    return silence(asked, client, store, wait);
  });
}

/** Finds the record of the pessimistic lock request or prewrite that took the lock that a transaction held at `at`. */
function lockingOf(asked: Asked, startTs: number | 'max', at: Micros, key?: Bytes) {
  const isOfKey = ({ event }: RecordOf<'client/txn-locking' | 'client/txn-prewriting'>): boolean =>
    event.startTs === startTs && (key === undefined || event.keys.includes(key));
  const locking = last(asked, 'client/txn-locking', at, isOfKey);
  const prewriting = last(asked, 'client/txn-prewriting', at, isOfKey);
  if (locking === null || prewriting === null) return locking ?? prewriting;
  // A prewrite normally just replaces the pessimistic lock, so the earlier request is the one that took the lock. If
  // another client removed that lock in between, the prewrite took a new one.
  const isOurs = having({ startTs, key: key ?? '' });
  const taken = last(asked, 'mvcc/lock-written', prewriting, isOurs);
  const isThere = ({ n, id }: JournalRecord): boolean => id.node === taken?.id.node && n > taken.n;
  const again = last(asked, 'mvcc/lock-written', at, (each) => isOurs(each) && isThere(each));
  const isGone = (each: RecordOf<'mvcc/lock-removed'>) => isThere(each) && each.event.key === key;
  const since = { from: locking.at, to: (again ?? prewriting).at };
  return during(asked, 'mvcc/lock-removed', since, isGone).length > 0 ? prewriting : locking;
}

/**
 * Explains why a transaction held locks during `span`: which request took them, and what kept the transaction from
 * finishing. If `key` is given, only a request that locked that key is considered.
 */
export function whyLocked(asked: Asked, startTs: number | 'max', span: Span, key?: Bytes): Cause[] {
  const locking = lockingOf(asked, startTs, span.from, key);
  if (locking === null || startTs === 'max') return [];
  const client = locking.id.node;
  const ops = operationsOf(asked, startTs).map(({ op }) => op);
  const kept = deathOf(asked, client, { from: locking.at, to: span.to });
  if (kept.length === 0)
    kept.push(
      ...outages(asked, client, span),
      ...faultsOf(asked, ops, span, lengthOf(span)),
      ...stuckCleanups(asked, ops, span),
    );
  const sentence = t('{client} set out to take the lock, and was later held up.', {
    client: nodeName(client),
  });
  return [
    ...(kept.length === 0 ? [] : [cause('held-up', locking, sentence, () => kept)]),
    ...requestOf(asked, locking.event.op),
  ];
}
