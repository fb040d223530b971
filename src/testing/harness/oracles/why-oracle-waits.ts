// Verifies how “Why?” explanations account for an operation's time: each wait, and each span of a trace.
//
// In a `Checks` object, each value is a condition that must be true, and its key is the message to report if it is
// false. So a key says the opposite of its condition. Times are in microseconds, and `n` is a record's index in the
// journal. A span is “deciding” if it lies on the critical path.

import { isStayOf, processorOf } from './why-oracle-queues.ts';
import type { Trace, TraceSpan, WaitReason } from '../../../projections/topics/trace/trace.ts';
import { overlap, within } from './why-oracle-truth.ts';
import type { OracleCall, Checks, OracleOp, OracleSpan, GroundTruth } from './why-oracle-truth.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';

/** Lists the checks that failed. Each check's name describes the problem. */
export const failed = (checks: Checks): string[] =>
  Object.keys(checks).filter((flaw) => !checks[flaw]);

/**
 * An interval in which `op` is said to have waited, for the reason `wait`. `lockTs` is the lock holder's start
 * timestamp, and `behind` is the operation ahead of it in the client's queue.
 */
export interface Waited extends OracleSpan {
  readonly op: OracleOp;
  readonly wait: WaitReason;
  readonly region: number | null;
  readonly key: string | null;
  readonly lockTs: number | null;
  readonly behind: number | null;
}

const callsIn = (waited: Waited): OracleCall[] =>
  waited.op.calls.filter(
    (call) => overlap(call, waited) && (waited.region ?? call.region) === call.region,
  );

/** The calls that a store was processing during this entire wait. */
const atStore = (waited: Waited): OracleCall[] =>
  callsIn(waited).filter(
    ({ request, answer }) =>
      request.isDelivered && within(waited, { from: request.to, to: answer?.from ?? Infinity }),
  );

const refusedWith = (waited: Waited, ...errors: string[]): boolean =>
  waited.op.calls.some(({ error, from }) => from < waited.to && errors.includes(error ?? ''));

/** The operation's calls that were refused with this error by a store in this state. */
const refusedAs = ({ op }: Waited, error: string, state: string): OracleCall[] =>
  op.calls.filter((call) => call.error === error && call.refusedAs === state);

/** The periods in which a call's store led its Region. */
const leaderPeriodsOf = ({ store, region }: OracleCall, { reigns }: GroundTruth): OracleSpan[] =>
  (reigns.get(region) ?? []).filter((period) => period.store === store);

/** Errors that mean that the client's information about the Region does not match the store's. */
const OUTDATED_ROUTE_ERRORS = [
  'EpochNotMatch',
  'RegionNotFound',
  'KeyNotInRegion',
  'MismatchPeerId',
];

const regionsOf = (waited: Waited): number[] =>
  waited.region === null ? waited.op.calls.map(({ region }) => region) : [waited.region];

/** Checks whether a single running store led the Region for the whole interval. */
function isLedThrough(truth: GroundTruth, region: number, interval: OracleSpan): boolean {
  const period = truth.reigns.get(region)?.findLast(({ from }) => from < interval.to);
  if (period === undefined || !within(interval, period)) return false;
  return !(truth.outages.get(`pause ${period.store}`) ?? []).some((each) =>
    overlap(each, interval),
  );
}

function lockChecks(waited: Waited, truth: GroundTruth): Checks {
  const { op, key, lockTs } = waited;
  // On a busy store, a lock wait also includes the time before the request first hit the lock, if the lock already
  // existed.
  const isCrowded =
    refusedWith({ ...waited, to: op.to }, 'ServerIsBusy') ||
    op.calls.some((call) =>
      processorOf(truth, call.store).stays.some((stay) => isStayOf(call, stay)),
    );
  const isThisLock = (block: OracleCall['blocks'][number]) =>
    block.key === key &&
    (lockTs ?? block.lockTs) === block.lockTs &&
    (isCrowded || block.from <= waited.to);
  const blocked = op.calls.filter(({ blocks }) => blocks.some(isThisLock));
  const holders = blocked.flatMap(({ blocks }) => blocks.filter(isThisLock).map((b) => b.lockTs));
  const lockPeriods = (truth.locks.get(key ?? '') ?? []).filter(({ startTs }) =>
    holders.includes(startTs),
  );
  // Extend the wait to the next response about this key, because only then does the client learn that the lock is gone.
  const last = blocked.at(-1);
  const next = op.calls.find(
    ({ from, request: { sent }, error }) =>
      from >= (last?.to ?? 0) &&
      error === null &&
      isSameRequest(sent, last?.request.sent) &&
      isAbout(sent, key),
  );
  const isAwaited = isCrowded && lockPeriods.some((period) => overlap(period, waited));
  return {
    'no call of it met that lock': blocked.length > 0,
    'it begins before the first call that met the lock':
      isAwaited || (blocked[0]?.from ?? 0) <= waited.from,
    'it ends after the lock was gone and the request had passed':
      waited.to <= (next?.to ?? Infinity) || lockPeriods.some(({ to }) => waited.to <= to),
  };
}

/** Checks whether a call includes this key. Multi-key requests are split by Region, so only some of their calls do. */
function isAbout({ message }: OracleCall['request']['sent'], key: string | null): boolean {
  const request = message.type === 'txn-request' ? message.request : null;
  if (request?.type === 'get') return request.key === key;
  if (request?.type === 'prewrite') return request.mutations.some((each) => each.key === key);
  return request?.type !== 'batch-get' || request.keys.includes(key ?? '');
}

function isSameRequest(
  a: OracleCall['request']['sent'],
  b: OracleCall['request']['sent'] | undefined,
) {
  const typeOf = ({ message }: typeof a) => ('request' in message ? message.request.type : null);
  return b !== undefined && typeOf(a) === typeOf(b);
}

/** For each reason for a wait, what the journal must show. An empty object means that the wait passes. */
const WAITS: Readonly<Record<WaitReason, (waited: Waited, truth: GroundTruth) => Checks>> = {
  paused: (waited, { outages }) => ({
    'no node was paused all that time': [...outages].some(
      ([on, pauses]) => on.startsWith('pause ') && pauses.some((pause) => within(waited, pause)),
    ),
  }),
  queue: (waited, { operations }) => {
    const ahead = operations.get(waited.behind ?? -1);
    return {
      'it had left the queue': waited.to <= waited.op.began,
      'the operation ahead was not running all that time':
        ahead?.client === waited.op.client && within(waited, { from: ahead.began, to: ahead.to }),
    };
  },
  idle: () => ({ 'an operation is never idle': false }),
  leader: (waited, truth) => {
    // Count a failed call and its backoff in full if the Region was leaderless at any point during either.
    const { op } = waited;
    const since = op.backoffs.find((backoff) => overlap(backoff, waited))?.from ?? Infinity;
    const intervals = [
      waited,
      ...op.calls.filter(
        ({ from, to, error }) =>
          from < waited.to && to >= Math.min(since, waited.from) && (error !== null || to >= op.to),
      ),
    ];
    const combined = {
      from: Math.min(...intervals.map(({ from }) => from)),
      to: Math.max(...intervals.map(({ to }) => to)),
    };
    return {
      'one store led all that time': regionsOf(waited).some(
        (region) =>
          !isLedThrough(truth, region, { ...combined, to: Math.min(combined.to, waited.op.to) }),
      ),
    };
  },
  route: (waited, truth) => {
    // These refusals come from the right store, so the time is not spent on finding a route.
    const refusedByRightStore = [
      ...refusedAs(waited, 'NotLeader', 'transferring'),
      ...refusedAs(waited, 'RegionNotFound', 'starting'),
    ];
    if (
      callsIn(waited).some(
        (call) => call.from === waited.from && refusedByRightStore.includes(call),
      )
    )
      return { 'it had found the right store': false };
    // Also check PD's responses. If PD knows no Region for the key, a client that targets a specific replica records no
    // backoff.
    const isUnknown =
      waited.op.backoffs.some(({ error }) => error.type === 'pd-refused') ||
      truth
        .all('pd/region-answered')
        .some(
          ({ at, event }) =>
            event.to === waited.op.client &&
            event.region === null &&
            within({ from: at, to: at }, waited),
        );
    if (isUnknown || refusedWith(waited, ...OUTDATED_ROUTE_ERRORS)) return {};
    return {
      'no store turned it away': refusedWith(waited, 'NotLeader', 'StaleCommand'),
      'the Region had no leader': regionsOf(waited).some((region) =>
        truth.reigns.get(region)?.some((period) => overlap(period, waited)),
      ),
    };
  },
  answer: (waited) => ({
    'every call was answered at once':
      callsIn(waited).length > 0 || waited.op.backoffs.some((each) => overlap(each, waited)),
  }),
  store: (waited) => ({
    'no store had its request, or had turned it away':
      atStore(waited).length > 0 ||
      waited.op.calls.some(({ from, error }) => from < waited.to && error !== null),
  }),
  pd: (waited, { hops }) => ({
    'the client had not asked PD': [...hops.values()].some(
      ({ from, sent }) =>
        sent.from === waited.op.client &&
        sent.message.type === 'pd-request' &&
        !isRoutineCall(sent.message.id) &&
        waited.op.from <= from &&
        from <= waited.to,
    ),
  }),
  transfer: (waited) => ({
    'no leader refused it during a transfer': refusedAs(waited, 'NotLeader', 'transferring').some(
      ({ from }) => from < waited.to,
    ),
  }),
  start: (waited) => ({
    'no store refused it while starting': refusedAs(waited, 'RegionNotFound', 'starting').some(
      ({ from }) => from < waited.to,
    ),
  }),
  majority: (waited, truth) => ({
    'no store with its request led all that time': callsIn(waited).some((call) =>
      leaderPeriodsOf(call, truth).some((period) => within(waited, period)),
    ),
  }),
  deposed: (waited, truth) => ({
    'no store with its request had stopped leading': callsIn(waited).some((call) => {
      const reigns = leaderPeriodsOf(call, truth);
      return (
        reigns.some((period) => overlap(period, call)) &&
        !reigns.some((period) => overlap(period, waited))
      );
    }),
  }),
  snapshot: (waited, truth) => ({
    'no replica needed a snapshot': (['raft/snapshot-postponed', 'raft/snapshot-sent'] as const)
      .flatMap((type) => [...truth.all(type)])
      .some(
        ({ at, event }) =>
          at <= waited.to &&
          regionsOf(waited).includes(event.region) &&
          !truth
            .all('raft/snapshot-reported')
            .some(
              (done) =>
                done.event.region === event.region &&
                done.event.peer === event.to &&
                done.event.status === 'Finish' &&
                within({ from: done.at, to: done.at + 1e6 }, { from: at, to: waited.from }),
            ),
      ),
  }),
  apply: (waited) => ({ 'no store had its request': atStore(waited).length > 0 }),
  latch: (waited) => ({ 'no store had its request': atStore(waited).length > 0 }),
  busy: (waited, truth) => ({
    'no queue held its request all that time': atStore(waited).some((call) =>
      processorOf(truth, call.store).stays.some(
        (stay) => isStayOf(call, stay) && within(waited, stay),
      ),
    ),
  }),
  room: (waited) => ({ 'no busy store refused it': refusedWith(waited, 'ServerIsBusy') }),
  lock: lockChecks,
  conflict: ({ op, to }) => ({
    'the attempt was not thrown away':
      op.backoffs.some((each) => each.kind === 'txnRestart' && to <= each.to) ||
      op.calls.some(({ from, error }) => from < to && error === 'WriteConflict'),
  }),
  full: (waited) => ({ 'no disk refused it': refusedWith(waited, 'DiskFull') }),
  merge: (waited) => ({ 'no merge refused it': refusedWith(waited, 'ProposalInMergingMode') }),
  recovery: (waited) => ({ 'no recovery refused it': refusedWith(waited, 'RecoveryInProgress') }),
  backoff: (waited) => ({
    'it did not back off':
      waited.op.backoffs.some((each) => overlap(each, waited)) || callsIn(waited).length === 0,
  }),
  held: ({ op, from }, truth) => ({
    'its commit was not held': truth
      .all('client/commit-held')
      .some(({ at, event }) => event.op === op.op && at <= from),
  }),
  unknown: () => ({}),
};

export const flawsOfWait = (waited: Waited, truth: GroundTruth): string[] =>
  failed({
    'it lies outside the operation': waited.from <= waited.to && within(waited, waited.op),
    ...WAITS[waited.wait](waited, truth),
  }).map((flaw) => `a wait for ${waited.wait}: ${flaw}`);

/** Whether the spans on the critical path cover their parent from start to end without gaps. */
function isCovered(parent: OracleSpan, spans: readonly TraceSpan[]): boolean {
  const deciding = spans.filter(({ isDeciding }) => isDeciding);
  const ends = [parent.from, ...deciding.map(({ to }) => to)];
  return deciding.every(({ from }, i) => from === ends[i]) && ends.at(-1) === parent.to;
}

/**
 * Checks a span's bounds against the journal. It may be clipped by its parent, or by the time at which the question was
 * asked.
 */
function kindChecks(span: TraceSpan, parent: OracleSpan, truth: GroundTruth): Checks {
  const endsAt = (to: number) => span.to === to || (span.to < to && span.to === parent.to);
  const startsAt = (at: number) =>
    span.from === at || (at < span.from && span.from === parent.from);
  if (span.kind === 'travel') {
    const hop = truth.hopAt(span.n);
    return {
      'no such message was sent':
        hop?.sent.from === span.nodes[0] && hop?.sent.to === span.nodes[1],
      'its message is a routine call': !(
        hop &&
        'id' in hop.sent.message &&
        isRoutineCall(hop.sent.message.id)
      ),
      'its message took another time':
        hop === undefined || (startsAt(hop.from) && (endsAt(hop.to) || !hop.isDelivered)),
    };
  }
  if (span.kind === 'cpu') {
    const stay = processorOf(truth, span.nodes[0]!).stays.find(({ queued }) => queued.n === span.n);
    if (stay === undefined) return { 'no such request was queued': false };
    if (stay.isSkewed) return { 'it was not in the queue then': within(span, stay) };
    const isPaused = truth.outages
      .get(`pause ${span.nodes[0]}`)
      ?.some((pause) => overlap(pause, stay));
    return {
      'the processor served it at another time': isPaused
        ? within(span, { from: stay.start, to: stay.to })
        : Math.abs(span.from - stay.start) <= 1 && endsAt(stay.to),
    };
  }
  if (span.kind !== 'disk') return {};
  const isHere = ({ id }: { id: { node: string } }) => id.node === span.nodes[0];
  const durable = truth.all('disk/durable').filter(isHere);
  return {
    'that disk wrote nothing then': truth.all('disk/write-started').some((write) => {
      const { queue, write: number } = write.event;
      if (!isHere(write) || write.at > span.from) return false;
      const done = durable.find(
        ({ n, event }) => n > write.n && event.queue === queue && event.write >= number,
      );
      return endsAt(done?.at ?? Infinity);
    }),
  };
}

/** Checks whether the store had an older Region epoch than the client. `request` and `refusal` are journal indexes. */
function isStoreOlder(request: number, refusal: number | null, truth: GroundTruth): boolean {
  const message = truth.hopAt(request)?.sent.message;
  const event = truth.records[refusal ?? -1]?.event;
  const error = event?.type === 'raftstore/request-refused' ? event.error : null;
  if (error?.type !== 'EpochNotMatch' || !message || !('context' in message)) return false;
  const { regionId, regionEpoch } = message.context;
  return error.currentRegions.some(
    ({ id, epoch }) => id === regionId && epoch.version < regionEpoch.version,
  );
}

function flawsOfSpan(span: TraceSpan, parent: OracleSpan, truth: GroundTruth): string[] {
  const { from, to, cost, children, isDeciding, facts } = span;
  const checks = {
    'it ends before it begins': from <= to,
    'it cites no record, or a later one': (truth.records[span.n]?.at ?? Infinity) <= to,
    'its deciding spans do not cover it':
      !isDeciding ||
      (cost !== null && !children.some((child) => child.isDeciding)) ||
      isCovered(span, children),
    'its store was in another state':
      facts.was === undefined || truth.states.of(facts.was) === facts.was.state,
    'it mistakes who had the older epoch':
      span.kind !== 'failed' ||
      facts.error !== 'EpochNotMatch' ||
      facts.was === undefined ||
      isStoreOlder(span.n, facts.was.n, truth) === (facts.hidden === 'lagging'),
    ...kindChecks(span, parent, truth),
  };
  return [
    ...failed(checks).map((flaw) => `a ${span.kind} span: ${flaw} (${from} to ${to})`),
    ...children.flatMap((child) => flawsOfSpan(child, span, truth)),
  ];
}

/** Collects the waits on the critical path. The messages and backoffs of one retry are merged into a single wait. */
function waitsIn(
  spans: readonly TraceSpan[],
  op: OracleOp,
  truth: GroundTruth,
  waits: Waited[] = [],
) {
  for (const { kind, cost, from, to, facts, children } of spans.filter((s) => s.isDeciding)) {
    const spanOp = (kind === 'operation' && truth.operations.get(facts.op ?? -1)) || op;
    if (cost === null) waitsIn(children, spanOp, truth, waits);
    if (cost === null || cost === 'network' || cost === 'disk' || cost === 'cpu' || cost === 'idle')
      continue;
    const { region = null, op: behind = null, lock } = facts;
    const about = { region, behind, key: lock?.key ?? null, lockTs: lock?.startTs ?? null };
    const last = waits.at(-1);
    const isSame =
      last?.wait === cost &&
      last.op === spanOp &&
      Object.entries(about).every(([name, value]) => last[name as keyof Waited] === value);
    if (isSame && last.to === from) last.to = to;
    else waits.push({ from, to, op: spanOp, wait: cost, ...about });
  }
  return waits;
}

/** Lists the errors in a trace. Its start and end are checked only if it traces a single operation, not a transaction. */
export function flawsOfTrace(
  trace: Trace,
  isOfOp: boolean,
  truth: GroundTruth,
  now: number,
): string[] {
  const op = truth.operations.get(trace.op);
  if (op === undefined) return ['the trace is of no operation'];
  const checks = {
    'the trace has other ends than its operation':
      !isOfOp || (trace.from === op.from && trace.to === Math.min(op.to, now)),
    'the trace is open, or not, unlike its operation':
      !isOfOp || (trace.end === 'open') === (op.to === Infinity),
    'the deciding spans do not cover the trace': isCovered(trace, trace.spans),
    'a mark is no command': trace.marks.every(
      ({ n, at }) => truth.records[n]?.at === at && truth.records[n].event.type === 'command/given',
    ),
  };
  return [
    ...failed(checks),
    ...trace.spans.flatMap((span) => flawsOfSpan(span, trace, truth)),
    ...waitsIn(trace.spans, op, truth).flatMap((waited) =>
      flawsOfWait(waited, truth).map((flaw) => `${flaw} (${waited.from} to ${waited.to})`),
    ),
  ];
}
