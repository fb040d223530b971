// Finds an operation's critical path: the chain of calls and sleeps that the client waited for. The path is built
// backward, because each of the client's journal records points to the response, failure or timer that caused it.

import type { JournalRecord } from '../../../sim/record.ts';
import { isPlain, type ClientRequest } from '../../../tikv/client/request.ts';
import { microsOf } from '../../../tikv/config.ts';
import { isPdNode, type Micros, type NodeId } from '../../../tikv/ids.ts';
import { isRoutineCall } from '../../../tikv/pd/message.ts';
import {
  deathsIn,
  during,
  last,
  latest,
  newest,
  type Query,
  type RecordOf,
  having,
} from '../journal/search.ts';
import { pauseAt } from './call-span.ts';
import {
  callId,
  callsOf,
  deliveryOf,
  routeOf,
  type RpcCall,
  type SendRecord,
} from '../journal/calls.ts';
import { inputOf, recordsIn, triggerOf, type InputRecords } from '../journal/inputs.ts';
import { requestType } from './span-words.ts';

type Ended = RecordOf<'client/op-ended'>;
type BackedOff = RecordOf<'client/backed-off'>;

/**
 * One call or sleep on the critical path. `start` and `end` are the journal records that the client wrote when it began
 * and ended. `end` is null if the client was still waiting.
 */
export type PathLeg = { readonly start: InputRecords; readonly end: InputRecords | null } & (
  | { readonly type: 'call'; readonly call: RpcCall }
  | { readonly type: 'backoff'; readonly backoff: BackedOff }
  /** The client slept on a timer without recording a backoff. */
  | { readonly type: 'rest' }
  /** A commit in step-by-step mode waited for the user's `continue` command. */
  | { readonly type: 'held' }
);

export interface OpLifetime {
  readonly op: number;
  readonly client: NodeId;
  readonly started: RecordOf<'client/op-started'>;
  readonly ended: Ended | null;
  /** The record of the client's death, if that ended the operation. */
  readonly death: JournalRecord | null;
  readonly to: Micros;
}

/** Finds when an operation started and how it ended. Returns null if the journal no longer has all of its records. */
export function lifetimeOf(query: Query, op: number): OpLifetime | null {
  const isForOp = having({ op });
  const started = newest(query, 'client/op-started', isForOp);
  // Give up if the journal may have dropped records since the start, because a gap would look like a lost message.
  if (started === null || started.n < query.records.completeFrom) return null;
  const client = started.id.node;
  const since = { from: started.at, to: query.world.at };
  const [ended = null] = during(query, 'client/op-ended', since, isForOp);
  const [death = null] = deathsIn(query, client, since).filter(
    ({ n }) => ended === null && n > started.n,
  );
  return { op, client, started, ended, death, to: (ended ?? death)?.at ?? since.to };
}

export interface CriticalPath {
  /** The earlier operations that this one waited for in the client's queue. `end` is null for an unfinished one. */
  readonly queue: readonly { readonly op: number; readonly end: Ended | null }[];
  readonly legs: readonly PathLeg[];
  /** The operation's other calls to stores. They ran in parallel with the path, or in the background after it. */
  readonly others: readonly RpcCall[];
}

export function criticalPathOf(query: Query, lifetime: OpLifetime): CriticalPath {
  const { op, client, started, ended, to } = lifetime;
  const timeout = microsOf(query.world.settings['client.rpc-timeout']);
  const replySpan = { from: started.at, to: Math.min(query.world.at, to + timeout) };
  // Calls sent after the operation ended are left out, so a trace shows a secondary key's commit but not its retry.
  const calls = callsOf(query, client, replySpan).filter(
    ({ sent }) => sent.at <= to && !isRoutine(sent),
  );
  const storeCalls = calls.filter(({ sent }) => routeOf(query, sent)?.event.op === op);
  const queue = queueOf(query, lifetime);
  const leftQueueAt = queue.length === 0 ? started.at : queue.at(-1)?.end?.at;
  if (leftQueueAt === undefined) return { queue, legs: [], others: [] };

  const walk = { query, op, begun: leftQueueAt, calls, storeCalls };
  // A client can be set to die at a given commit step. In that case, the path ends at that step.
  const [trap = null] = during(query, 'client/trap-met', { from: to, to }, having({ op }));
  const final = ended ?? trap;
  const open = final === null ? (heldLeg(walk, null) ?? openLeg(walk, lifetime)) : null;
  // An input is the group of records that the client wrote while handling one message or timer.
  const input = open?.start ?? (final && inputOf(query, final));
  const legs = [...legsTo(walk, input), ...(open === null ? [] : [open])];
  const others = storeCalls.filter(
    (call) => !legs.some((leg) => leg.type === 'call' && leg.call === call),
  );
  return { queue, legs, others };
}

/** Whether this is a background call that no operation waits for, such as a transaction's heartbeat. */
export const isRoutine = ({ event }: RpcCall['sent']): boolean =>
  (event.message.type === 'pd-request' && isRoutineCall(event.message.id)) ||
  ['txn-heart-beat', 'report-min-start-ts'].includes(requestType(event.message));

const isTagged = ({ event }: JournalRecord, op: number): boolean =>
  'op' in event && event.op === op;

/**
 * Returns the operations that this one had to wait for. A client runs the steps of its transactions one at a time, and
 * later requests queue up behind them.
 */
function queueOf(query: Query, { op, client, started, to }: OpLifetime): CriticalPath['queue'] {
  const showsImmediateStart = (record: JournalRecord): boolean =>
    record.n > started.n && (record.event.type === 'network/sent' || isTagged(record, op));
  if (inputOf(query, started).some(showsImmediateStart)) return [];
  const booted = last(query, 'node/booted', started, having({ node: client }));
  const isStep = ({ n, id, event }: RecordOf<'client/op-started' | 'client/op-ended'>): boolean =>
    id.node === client && n > (booted?.n ?? -1) && isSessionRequest(event.request);
  // The queue is served in order, so the search can start at the last request that ended before this one began.
  const lastEndedOp = last(query, 'client/op-ended', started, isStep)?.event.op;
  const first = last(query, 'client/op-started', started, ({ event }) => event.op === lastEndedOp);
  const since = { from: (first ?? booted)?.at ?? 0, to };
  const ends = during(query, 'client/op-ended', since, isStep);
  const ahead = during(query, 'client/op-started', since, isStep).filter(({ n }) => n < started.n);
  const queue = [];
  let previousEnd: JournalRecord = started;
  for (const [i, { event }] of ahead.entries()) {
    const end = ends.find((each) => each.event.op === event.op);
    if (end !== undefined && end.n < started.n) continue;
    const later = new Set(ahead.slice(i).map((each) => each.event.op));
    // A read outside a transaction does not block the queue.
    if (event.request.type === 'read' && !isInTransaction(query, previousEnd, later)) continue;
    queue.push({ op: event.op, end: end ?? null });
    if (end === undefined) break;
    previousEnd = end;
  }
  return queue;
}

/** Whether a request can be a step of a transaction. */
export const isSessionRequest = (request: ClientRequest): boolean =>
  !isPlain(request) &&
  request.type !== 'gc' &&
  (request.type !== 'read' || (request.at === null && request.read?.type !== 'stale'));

/** Checks whether the client had an open transaction at this record, ignoring the operations in `later`. */
function isInTransaction(query: Query, record: JournalRecord, later: ReadonlySet<number>): boolean {
  const { node } = record.id;
  const boundaries = (['client/txn-begun', 'client/txn-ended'] as const).map((type) =>
    last(query, type, record, ({ id, event }) => id.node === node && !later.has(event.op)),
  );
  const booted = last(query, 'node/booted', record, having({ node }));
  return latest([...boundaries, booted])?.event.type === 'client/txn-begun';
}

/** The context for tracing one operation's critical path backward through the journal. */
interface Walk {
  readonly query: Query;
  readonly op: number;
  /** When the operation left the queue. */
  readonly begun: Micros;
  /** Every RPC that the client made. */
  readonly calls: readonly RpcCall[];
  /** The RPCs that this operation sent to stores. */
  readonly storeCalls: readonly RpcCall[];
}

/** Returns the chain of calls and sleeps that led up to `end`, oldest first. */
function legsTo(walk: Walk, end: InputRecords | null): PathLeg[] {
  const legs: PathLeg[] = [];
  for (let input = end; input !== null && input[0].at > walk.begun;) {
    const leg = legBefore(walk, input);
    if (leg !== null) legs.unshift(leg);
    input = leg?.start ?? null;
  }
  return legs;
}

/** Checks whether this step of the path includes a sleep other than a backoff, on its own or after a response. */
function hasSlept({ query }: Walk, leg: PathLeg): boolean {
  if (leg.type !== 'call' || leg.end === null) return leg.type === 'rest';
  const [{ at, id }] = leg.end;
  return isAnswered(query, leg.call, at - 1) && pauseAt(query, id.node, at) === null;
}

/** If a step-by-step commit was waiting for `continue` at `end` (or now, if `end` is null), returns that wait. */
function heldLeg({ query, op }: Walk, end: InputRecords | null): PathLeg | null {
  const limit = end?.[0] ?? query.world.at;
  const isForOp = (each: JournalRecord): boolean =>
    isTagged(each, op) && each.n < (end?.[0].n ?? Infinity);
  const held = last(query, 'client/commit-held', limit, isForOp);
  if (held === null) return null;
  const continued = last(query, 'client/commit-continued', limit, isForOp);
  return held.n > (continued?.n ?? -1) ? { type: 'held', start: inputOf(query, held), end } : null;
}

function callLeg({ query }: Walk, call: RpcCall, end: InputRecords | null): PathLeg {
  return { type: 'call', call, start: inputOf(query, call.sent), end };
}

/** Returns the call or sleep that the client was waiting for until `end`, or null if it cannot be determined. */
function legBefore(walk: Walk, end: InputRecords): PathLeg | null {
  const { query, op, begun, calls, storeCalls } = walk;
  const held = heldLeg(walk, end);
  if (held !== null) return held;
  const trigger = triggerOf(query, end, begun);
  if (trigger === null) return null;
  if (trigger.event.type === 'network/sent') {
    const id = callId({ ...trigger, event: trigger.event });
    const call = calls.find(({ sent }) => callId(sent) === id);
    if (call !== undefined) return callLeg(walk, call, end);
  }
  if (trigger.id.node !== end[0].id.node) return null;
  // A timer woke the client. `trigger` is the first of the records that the client wrote when it set that timer.
  const start = inputOf(query, trigger);
  const backoff = recordsIn(start, 'client/backed-off').find(having({ op }));
  if (backoff !== undefined) return { type: 'backoff', backoff, start, end };
  const unanswered = calls.filter(
    (call) =>
      start.some(({ n }) => n === call.sent.n) &&
      (storeCalls.includes(call) || isPdNode(call.sent.event.to)) &&
      // A response that arrives exactly at the timeout is too late.
      (!isAnswered(query, call, end[0].at - 1) ||
        pauseAt(query, trigger.id.node, end[0].at) !== null),
  );
  const node = failureIn(end, op)?.node;
  const call = unanswered.find(({ sent }) => sent.event.to === node) ?? unanswered[0];
  return call === undefined ? { type: 'rest', start, end } : callLeg(walk, call, end);
}

const isAnswered = (query: Query, { reply }: RpcCall, by: Micros): boolean =>
  reply !== null && deliveryOf(query, reply, by)?.event.type === 'network/delivered';

/**
 * Returns the `timed-out` or `unreachable` error if these records show that the operation gave up on a call. The error
 * is reported either with the backoff that follows or with the operation's outcome.
 */
export function failureIn(input: InputRecords | null, op: number) {
  const errors = (input ?? []).flatMap(({ event }) => {
    if (event.type === 'client/backed-off' && event.op === op) return [event.error];
    if (event.type !== 'client/op-ended' || event.op !== op || event.outcome.status === 'ok')
      return [];
    const { why } = event.outcome;
    return [why.type === 'gave-up' ? why.last : why];
  });
  return errors.find((each) => each.type === 'timed-out' || each.type === 'unreachable');
}

const CLEANUP: readonly string[] = [
  'rollback',
  'pessimistic-rollback',
  'resolve-lock',
  'resolve-lock-lite',
];

/**
 * Returns the oldest call or backoff that an unfinished operation is still waiting for. Rollbacks and lock resolution
 * are chosen only if there is nothing else, because they usually run in the background.
 */
function openLeg(walk: Walk, { client, to }: OpLifetime): PathLeg | null {
  const { query, op, begun, calls, storeCalls } = walk;
  const now = pauseAt(query, client, to)?.at ?? to;
  const backoffs = during(query, 'client/backed-off', { from: begun, to }, having({ op }));
  const givenUp = new Set(
    backoffs.flatMap((backoff) => {
      const leg = legBefore(walk, inputOf(query, backoff));
      return leg?.type === 'call' ? [leg.call] : [];
    }),
  );
  const opCalls = calls.filter((call) => storeCalls.includes(call) || isPdCallFor(walk, call));
  // When a bank transfer restarts its transaction, it stops waiting for the calls of the previous attempt.
  const restart = backoffs.findLast(({ event }) => event.kind === 'txnRestart')?.n ?? -1;
  const backoffLeg = (backoff: BackedOff): PathLeg => ({
    type: 'backoff',
    backoff,
    start: inputOf(query, backoff),
    end: null,
  });
  const waiting = [
    ...opCalls
      .filter(
        (call) => call.sent.n > restart && !givenUp.has(call) && !isAnswered(query, call, now),
      )
      .map((call) => callLeg(walk, call, null)),
    ...backoffs.filter(({ at, event }) => at + microsOf(event.waitMs) > now).map(backoffLeg),
  ].toSorted((a, b) => a.start[0].n - b.start[0].n);
  const isCleanup = (leg: PathLeg | null): boolean =>
    leg?.type === 'backoff' && leg.backoff.event.kind !== 'txnRestart'
      ? isCleanup(legBefore(walk, leg.start))
      : leg?.type === 'call' && CLEANUP.includes(requestType(leg.call.sent.event.message));
  const foreground = waiting.filter((leg) => !isCleanup(leg));
  // Skip the PD calls made for the lock's heartbeat, because the operation does not wait for them. A heartbeat always
  // starts with a sleep, so prefer a call or backoff that does not trace back to one.
  const followsNoSleep = ({ start }: PathLeg): boolean =>
    !legsTo(walk, start).some((leg) => hasSlept(walk, leg));
  const found = foreground.find(followsNoSleep) ?? foreground[0] ?? waiting[0];
  if (found !== undefined) return found;
  // If nothing is outstanding, the client must be sleeping. Fall back to its most recent call or backoff.
  const call = opCalls.at(-1);
  const backoff = backoffs.at(-1);
  if (backoff !== undefined && backoff.n > (call?.sent.n ?? -1)) return backoffLeg(backoff);
  return call === undefined ? null : callLeg(walk, call, null);
}

/**
 * Checks whether this is a PD call made for the operation. A queued operation may start without writing a record, so also
 * accept a call that traces back to the end of the previous operation.
 */
const isPdCallFor = ({ query, op, begun }: Walk, { sent }: RpcCall): boolean =>
  isPdNode(sent.event.to) &&
  originOf(query, sent).some(
    (each) => isTagged(each, op) || (each.at === begun && each.event.type === 'client/op-ended'),
  );

/** A call to PD does not name its operation, so this follows its causes backward to the records that do. */
export function originOf(query: Query, sent: SendRecord): JournalRecord[] {
  const timeout = microsOf(query.world.settings['client.rpc-timeout']);
  for (let input = inputOf(query, sent); ;) {
    const named = input.filter(({ event }) => 'op' in event);
    if (named.length > 0) return named;
    const trigger = triggerOf(query, input, input[0].at - 2 * timeout);
    if (trigger === null) return [];
    const id =
      trigger.event.type === 'network/sent' ? callId({ ...trigger, event: trigger.event }) : null;
    const isCall = (each: SendRecord): boolean =>
      each.id.node === sent.id.node && callId(each) === id;
    const earlier =
      trigger.id.node === sent.id.node ? trigger : last(query, 'network/sent', trigger, isCall);
    if (earlier === null) return [];
    input = inputOf(query, earlier);
  }
}
