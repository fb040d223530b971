// Finds the waits in a trace that extend over several calls: retries, a lock that outlasts one call, and the discarded
// attempts of a bank transfer. It groups their spans, and attributes their network and disk time to the wait.

import { equalPlain } from '../../../base/plain.ts';
import { t } from '../../../language/translate.ts';
import { isPdNode, type Micros, type RegionId } from '../../../tikv/ids.ts';
import { instantAt, last, type Query, type Interval, having } from '../journal/search.ts';
import { shown } from '../../state/format.ts';
import { txnName } from '../transactions/txn-words.ts';
import { blockingPeriodOf } from './lock-period.ts';
import { leavesOf, longestWaitIn } from './parts.ts';
import { costLabel } from './span-words.ts';
import { groupOf, lengthOf, timeOf, within } from './spans.ts';
import type { SpanCost, SpanFacts, TraceSpan, WaitReason } from './trace.ts';
import { stateAt } from '../raft/past-state.ts';
import { isLeading } from '../cluster/replica-state.ts';
import { needsNoLeader, type SendRecord } from '../journal/calls.ts';
import { plainWriteOf } from '../transactions/plain-writes.ts';

/** A span on an operation's critical path, with the details that are needed to assign it to a longer wait. */
export interface PathRow {
  readonly span: TraceSpan;
  /** The lock that the client found in the call's answer. */
  readonly met?: SpanFacts | undefined;
  /** The reason for the backoff, if the span is one. */
  readonly backoff?: 'error' | 'lock' | 'restart';
  /** Whether this step can be part of a wait for a lock, such as a call that checks the status of the lock's owner. */
  readonly isAsking?: boolean;
  /** The error in a response that is still in flight. */
  readonly coming?: string | null;
}

const BASE_COSTS: readonly (SpanCost | null)[] = ['network', 'disk', 'cpu', 'backoff'];

/** Reclassifies the span's network, disk, CPU, backoff and `also` time as `cost`. Other waits are unchanged. */
function attributeTo(
  span: TraceSpan,
  cost: WaitReason,
  facts?: SpanFacts,
  also?: SpanCost,
): TraceSpan {
  if (span.cost === null)
    return { ...span, children: span.children.map((each) => attributeTo(each, cost, facts, also)) };
  return BASE_COSTS.includes(span.cost) || span.cost === also
    ? { ...span, cost, facts: facts ?? span.facts }
    : span;
}

/** Groups consecutive items that have the same key. An item with a null key gets a group of its own. */
function runsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string | null): Item[][] {
  const runs: Item[][] = [];
  let previous = null;
  for (const item of items) {
    const key = keyOf(item);
    if (key !== null && key === previous) runs.at(-1)?.push(item);
    else runs.push([item]);
    previous = key;
  }
  return runs;
}

export function withWaits(query: Query, rows: readonly PathRow[]): TraceSpan[] {
  const attempts: TraceSpan[] = [];
  let current: PathRow[] = [];
  for (const row of withRetries(query, rows)) {
    current.push(row);
    if (row.backoff !== 'restart') continue;
    const { facts } = row.span;
    const label = t('Attempt {number}, discarded', { number: attempts.length + 1 });
    const children = withLocks(query, current).map((each) => attributeTo(each, 'conflict'));
    attempts.push(groupOf(children, { kind: 'attempt', label, where: facts.error ?? '', facts }));
    current = [];
  }
  return [...attempts, ...withLocks(query, current)];
}

/** Maps an error to a wait. A lowercase key is mostly the real cause behind a generic error (`facts.hidden`). */
const BY_ERROR: Readonly<Partial<Record<string, WaitReason>>> = {
  DiskFull: 'full',
  RecoveryInProgress: 'recovery',
  ProposalInMergingMode: 'merge',
  ServerIsBusy: 'store',
  ReadIndexNotReady: 'store',
  RegionNotInitialized: 'store',
  transferring: 'transfer',
  unready: 'store',
  crowded: 'room',
  expired: 'room',
  latched: 'store',
  lagging: 'store',
  starting: 'start',
  'pd-refused': 'pd',
};

/** If one of these waits makes the client try other stores to find the leader, those retries are blamed on it too. */
const DETOURS: readonly WaitReason[] = ['answer', 'transfer', 'room'];
const UNANSWERED: readonly string[] = ['timed-out', 'unreachable'];
const LEADERLESS: readonly string[] = [
  ...UNANSWERED,
  'NotLeader',
  'StaleCommand',
  'UndeterminedResult',
  'starting',
];

/**
 * Whether the row is a failed call or the backoff after one. `DataIsNotReady` does not count: the client was right to
 * try its stale read on that replica first, so the call is not part of any wait that follows.
 */
const isRetry = ({ span, backoff }: PathRow): boolean =>
  (span.kind === 'failed' && span.facts.error !== 'DataIsNotReady') || backoff === 'error';

/** Whether the call is pending, and no response is coming. */
const isUnanswered = ({ isOpen, children }: TraceSpan): boolean =>
  isOpen && children.at(-1)?.cost === 'answer';

/**
 * Checks whether a pending call is bound to fail: either no response is coming, or the response in flight carries the
 * same error as the previous row.
 */
const isDoomed = ({ span, coming = null }: PathRow, before: PathRow): boolean =>
  isUnanswered(span) || (span.isOpen && coming === before.span.facts.error);

/** Merges each run of failed calls and backoffs into one row, and attributes its time to the cause of the failures. */
function withRetries(query: Query, rows: readonly PathRow[]): PathRow[] {
  const groupKeys = new Map<PathRow, string | null>();
  for (const [i, row] of rows.entries()) {
    const before = rows[i - 1];
    const followsRetry = before !== undefined && groupKeys.get(before) !== null;
    const continues = followsRetry && (row.span.kind === 'lookup' || isDoomed(row, before));
    groupKeys.set(row, isRetry(row) || continues ? 'retry' : null);
  }
  return runsOf(rows, (row) => groupKeys.get(row) ?? null).flatMap((run) => {
    // A redirect that the client follows at once costs only a round trip, so it does not count as a wait.
    const hasWaited = run.some(
      ({ span, backoff }) => backoff === 'error' || UNANSWERED.includes(span.facts.error ?? ''),
    );
    if (!hasWaited) return run;
    let reason: RetryReason | null = null;
    const children = run.map(({ span: original, coming }) => {
      const span = withSilenceNamed(original);
      if (span.kind === 'failed') reason = reasonFor(query, span, reason);
      // Another error is on its way. Check the reason again, because the Region may have lost its leader by now.
      else if (coming && reason?.wait === 'route')
        reason = reasonFor(query, { ...span, facts: { ...span.facts, error: coming } }, reason);
      // The reason is unknown if the client was paused after its call failed, as that call is in an earlier group.
      if (reason === null) return span;
      // If a Region lookup had to wait for PD, keep that attribution instead of blaming the earlier failed call.
      if (span.kind === 'lookup' && span.children.some(({ kind }) => kind === 'wait')) return span;
      // A store that never answers is not a routing problem, even if a redirect led the client there.
      if (reason.wait === 'route' && isUnanswered(span)) return span;
      const { wait, facts } = reason;
      // If a call timed out, or a store held it before refusing it, its child spans already show where it was stuck.
      const isHeld = span.children.some(
        ({ kind, cost }) => kind === 'wait' && cost !== 'answer' && cost !== 'pd',
      );
      return span.kind === 'failed' && (span.facts.error === 'timed-out' || isHeld)
        ? span
        : attributeTo(span, wait, facts, 'answer');
    });
    const [only] = children;
    const isAsking = run[0]?.isAsking === true;
    if (only !== undefined && children.length === 1) return [{ span: only, isAsking }];
    const label = retriesLabel(children);
    const count = run.filter(({ span }) => span.kind === 'failed').length;
    const where = t('{count, plural, one {# failed call} other {# failed calls}}', { count });
    return [{ span: groupOf(children, { kind: 'retries', label, where }), isAsking }];
  });
}

/** Renames the rows in which a call goes unanswered. They are only parts of a wait, so they must not bear its name. */
const withSilenceNamed = (call: TraceSpan): TraceSpan => ({
  ...call,
  children: call.children.map((each) =>
    each.kind === 'wait' && (each.cost === 'answer' || each.cost === 'pd')
      ? { ...each, label: t('No answer yet') }
      : each,
  ),
});

/** Names a group of retries after its longest wait, and says so if the group is longer than that wait. */
function retriesLabel(spans: readonly TraceSpan[]): string {
  const { cost = 'backoff', time = 0 } = longestWaitIn(spans) ?? {};
  const total = timeOf(spans);
  const share = time === total ? 'all' : 2 * time > total ? 'most' : 'some';
  return t('Retries: {share, select, all {} most {mostly } other {partly }}{part}', {
    share,
    part: costLabel(cost),
  });
}

interface RetryReason {
  readonly wait: WaitReason;
  readonly facts: SpanFacts;
}

/** Decides which wait a failed call and the backoff after it are attributed to. */
function reasonFor(query: Query, call: TraceSpan, previous: RetryReason | null): RetryReason {
  const { nodes } = call;
  // If the call timed out in a store's queue, that queue is also the reason for the retries.
  const queued = call.facts.error === 'timed-out' ? dominantQueueOf(call) : undefined;
  const facts = queued === undefined ? call.facts : { ...call.facts, queued };
  const { was: replicaState } = facts;
  const sent = query.records.numbered(call.n) as SendRecord | null;
  // The Region whose leader the call needed, or undefined if it needed no leader.
  const region = sent !== null && needsNoLeader(sent) ? undefined : facts.region;
  const error = facts.hidden ?? facts.error ?? '';
  // The child spans of a call that timed out already explain its duration. Only the backoff after it needs a reason.
  const period = error === 'timed-out' ? instantAt(call.to) : call;
  if (region !== undefined && LEADERLESS.includes(error) && lacksLeader(query, region, period))
    return { wait: 'leader', facts };
  const isUnreachableFollower =
    error === 'unreachable' &&
    region !== undefined &&
    !nodes.includes(lastWinner(query, region, call.from)?.id.node ?? '');
  // After a failure, the client tries the other stores in turn to find the leader. If one of them is unreachable but is
  // not the leader, the original failure remains the reason for the wait.
  if (previous !== null && DETOURS.includes(previous.wait) && isUnreachableFollower)
    return previous;
  if (UNANSWERED.includes(error)) return { wait: nodes.some(isPdNode) ? 'pd' : 'answer', facts };
  // The original failure also remains the reason if a follower only redirects the client to a leader that is silent,
  // busy or transferring leadership.
  if (error === 'NotLeader' && previous !== null && DETOURS.includes(previous.wait))
    return previous;
  // A new leader rejects reads until it has committed an entry. That is a wait for the store, not a routing error.
  if (error === 'StaleCommand' && isLeading(replicaState?.state)) return { wait: 'store', facts };
  return { wait: BY_ERROR[error] ?? 'route', facts };
}

/** Returns the number of the call's `cpu/queued` record if it spent most of its time queued, not counting lock waits. */
function dominantQueueOf(call: TraceSpan): number | undefined {
  const queued = call.children.filter(({ facts }) => facts.queued !== undefined);
  const locked = call.children.filter(({ cost }) => cost === 'lock');
  return 2 * timeOf(queued) > lengthOf(call) - timeOf(locked) ? queued[0]?.facts.queued : undefined;
}

const lastWinner = (query: Query, region: RegionId, at: Micros) =>
  last(query, 'raft/became-leader', at, having({ region }));

/** Whether the Region had no leader at the end of the span, or elected one during it. */
function lacksLeader(query: Query, region: RegionId, { from, to }: Interval): boolean {
  const won = lastWinner(query, region, to);
  if (won === null) return !isLedAt(query, region, to);
  return won.at >= from || !isLeading(stateAt(query, { store: won.id.node, region }, to).state);
}

/** Whether a leader had committed an entry by `at`. This reveals a leader whose election record is no longer kept. */
const isLedAt = (query: Query, region: RegionId, at: Micros): boolean =>
  last(query, 'raft/committed', at, having({ region, by: 'quorum' })) !== null;

const lockWaitIndex = ({ children }: TraceSpan): number =>
  children.findIndex(({ cost, isDeciding }) => cost === 'lock' && isDeciding);

const isSameLock = (a: SpanFacts, b: SpanFacts): boolean => equalPlain(a.lock, b.lock);

/**
 * Returns `earlier` if both arguments describe the same lock, so that the trace refers to the first encounter with it.
 * The same transaction's lock on another key counts as a different lock, because it may have been written later.
 */
const firstEncounter = (earlier: SpanFacts | null, encounter: SpanFacts): SpanFacts =>
  earlier !== null && isSameLock(earlier, encounter) ? earlier : encounter;

/**
 * Groups the rows in which an operation waits for a lock. The wait lasts from the first encounter with the lock to the
 * last, and includes the status checks and retries in between.
 */
function withLocks(query: Query, rows: readonly PathRow[]): TraceSpan[] {
  let awaited: SpanFacts | null = null;
  const withLock = rows.map((row): RowWithLock => {
    const { span, met = null, isAsking } = row;
    const waitIndex = lockWaitIndex(span);
    // A row encounters a lock either by waiting for it at the store, or by finding it in the response (`met`).
    const encounter = span.children[waitIndex]?.facts ?? met;
    const before = awaited;
    if (encounter === null) {
      awaited = isAsking ? before : null;
      // Leave a group of retries unchanged, because its time is already attributed to another wait.
      return awaited === null || span.kind === 'retries'
        ? { row, lock: awaited }
        : { row: { ...row, span: attributeTo(span, 'lock', awaited, 'latch') }, lock: awaited };
    }
    const lock = firstEncounter(before, encounter);
    awaited = met && firstEncounter(lock, met);
    const children = span.children.map((child, i) => {
      if (i === waitIndex) return { ...child, facts: lock };
      if (waitIndex >= 0 && i > waitIndex)
        return awaited === null ? child : attributeTo(child, 'lock', awaited);
      // The lock's owner holds the key's latch while it commits, so a latch wait counts as a lock wait.
      return before === null ? child : attributeTo(child, 'lock', before, 'latch');
    });
    return { row: { ...row, span: { ...span, children } }, lock };
  });
  const all = withBusyStores(query, rows, withLock);
  return runsOf(all, ({ lock }) => (lock?.lock ? `${lock.lock.startTs}` : null)).flatMap((run) => {
    const spans = run.map(({ row }) => row.span);
    const lock = run[0]?.lock?.lock;
    if (lock === undefined || run.length === 1) return spans;
    return groupOf(spans, {
      kind: 'retries',
      label:
        plainWriteOf(query.world, lock.startTs) === null
          ? t('Retries: {key} is locked', { key: shown(lock.key) })
          : t('Retries: {key} is being written', { key: shown(lock.key) }),
      where: t('held by {txn}', { txn: txnName(query.world, lock.startTs) }),
      facts: { lock },
    });
  });
}

/** A trace row, paired with the lock that the operation was waiting for during it, if any. */
interface RowWithLock {
  readonly row: PathRow;
  readonly lock: SpanFacts | null;
}

/** Checks whether a busy store caused this wait: the request was queued, rejected as busy, or timed out in the queue. */
const isBusyWait = ({ cost, facts }: TraceSpan): boolean =>
  cost === 'busy' || cost === 'room' || (cost === 'answer' && facts.queued !== undefined);

/**
 * Reattributes time spent at busy stores to a lock, for as long as that lock blocked the operation. Even at an idle
 * store, the request would have spent that time waiting for the lock.
 */
function withBusyStores(
  { world }: Query,
  original: readonly PathRow[],
  withLock: readonly RowWithLock[],
): readonly RowWithLock[] {
  if (!leavesOf({ spans: original.map(({ span }) => span) }).some(isBusyWait)) return withLock;
  // Count a read as blocked only if it backed off, because one status check usually gets a reader past a lock.
  const hasBackedOff = original.some(({ backoff }) => backoff === 'lock');
  const encounters = original.flatMap(({ span, met }) => {
    if (span.kind === 'read' && !hasBackedOff) return [];
    // Search all leaf spans, because a lock wait that timed out is nested inside a group of retries.
    const facts = leavesOf({ spans: [span] }).find(({ cost }) => cost === 'lock')?.facts ?? met;
    const period = facts?.lock && blockingPeriodOf(world, facts.lock, span.to);
    return facts && period ? { facts, period, metFrom: span.from } : [];
  });
  return encounters
    .filter(
      (encounter, i) =>
        encounters.findIndex(({ facts }) => isSameLock(facts, encounter.facts)) === i,
    )
    .reduce(
      (rows, { facts, period, metFrom }) =>
        rows.map(({ row, lock }) => {
          const [span = row.span] = lockedDuring(row.span, period, facts);
          const isWaiting = metFrom <= span.from && span.from < period.to;
          return { row: { ...row, span }, lock: lock ?? (isWaiting ? facts : null) };
        }),
      withLock,
    );
}

/** Blames the lock for the span's network, disk, CPU and queue time during `period`, splitting queue spans as needed. */
function lockedDuring(span: TraceSpan, period: Interval, facts: SpanFacts): TraceSpan[] {
  if (!span.isDeciding || span.to <= period.from || span.from >= period.to) return [span];
  const children = span.children.flatMap((each) => lockedDuring(each, period, facts));
  if (span.cost === null) return [{ ...span, children }];
  if (!isBusyWait(span) && !BASE_COSTS.includes(span.cost) && span.cost !== 'latch') return [span];
  const locked: TraceSpan = { ...span, cost: 'lock', facts };
  if (span.cost !== 'busy') return [locked];
  return [
    ...within([span], { from: span.from, to: period.from }),
    ...within([locked], period),
    ...within([span], { from: period.to, to: span.to }),
  ].map((part) => ({ ...part, isOpen: span.isOpen && part.to === span.to }));
}
