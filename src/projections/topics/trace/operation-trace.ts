// Builds an operation's trace: a span for each call and sleep on its critical path, with its other calls alongside.

import { t } from '../../../language/translate.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { requestWords } from '../clients/request-words.ts';
import { earlierMark } from '../commands/command-words.ts';
import { issuedEarlier } from '../commands/issued-command.ts';
import { atNow, during, having, last, type Query, type Interval } from '../journal/search.ts';
import { nodeName, series } from '../../state/format.ts';
import { callSpan, pauseAt, type CallEnd } from './call-span.ts';
import { deliveryOf, refusalIn, type RpcCall } from '../journal/calls.ts';
import { pausedSpan } from './hops.ts';
import { recordsIn } from '../journal/inputs.ts';
import {
  lifetimeOf,
  failureIn,
  criticalPathOf,
  type OpLifetime,
  type PathLeg,
  type CriticalPath,
} from './critical-path.ts';
import { callKind, callLabel, requestType } from './span-words.ts';
import { offPath, newSpan, waitSpan, type Timepoint } from './spans.ts';
import type { SpanKind, Trace, TraceMark, TraceSpan } from './trace.ts';
import { withWaits, type PathRow } from './waits.ts';

/** A trace shows at most this many calls that are not on the operation's critical path. */
const OTHERS_MAX = 24;

/** Builds the trace of operation `op`. Returns null if the journal has no record of its start. */
export function traceOperation(query: Query, op: number): Trace | null {
  const current = atNow(query);
  const lifetime = lifetimeOf(current, op);
  return lifetime && traceOf(current, lifetime);
}

export function traceOf(query: Query, lifetime: OpLifetime): Trace {
  const { op, client, started, ended, death, to } = lifetime;
  const path = criticalPathOf(query, lifetime);
  const queued = queueSpans(lifetime, path);
  const leftQueueAt = queued.at(-1)?.to ?? started.at;
  const unexplained = waitSpan({ ...started, at: leftQueueAt }, path.legs[0]?.start[0].at ?? to, {
    wait: 'unknown',
    nodes: [client],
    name: nodeName(client),
  });
  const offPathCalls = new Set(path.others.slice(0, OTHERS_MAX));
  const rows = path.legs.flatMap((leg) => rowsOf(query, lifetime, leg, offPathCalls));
  const isOpen = ended === null && death === null;
  const critical = [...queued, unexplained, ...withWaits(query, rows)].filter(
    (span) => span.to > span.from,
  );
  const span = { from: started.at, to };
  const unfinished = isOpen ? 'open' : 'abandoned';
  return {
    title: t('{client}: {operation}', {
      client: nodeName(client),
      operation: requestWords(started.event.request),
    }),
    op,
    client,
    ...span,
    end: ended === null ? unfinished : 'ended',
    spans: [
      ...critical.map((each) => (isOpen && each.to === to ? { ...each, isOpen } : each)),
      ...[...offPathCalls].map((call) => otherSpan(query, lifetime, call)),
    ].toSorted((a, b) => a.from - b.from),
    marks: marksIn(query, span),
  };
}

export const marksIn = (query: Query, span: Interval): TraceMark[] =>
  during(
    query,
    'command/given',
    span,
    ({ at, event }) => earlierMark(query.world, at, event.command).kind === 'fault',
  )
    // Leave out a fault injected at the very moment the operation ended, because it came too late to have an effect.
    .filter(({ at }) => at < span.to || span.to === query.world.at)
    .map(({ at, n, event }) => ({
      at,
      n,
      given: issuedEarlier(query.world, { at, command: event.command }),
    }));

function queueSpans({ client, started, to }: OpLifetime, { queue }: CriticalPath): TraceSpan[] {
  const waiting = { wait: 'queue', nodes: [client], name: nodeName(client) } as const;
  return queue.map(({ op, end }, i) => {
    const since = queue[i - 1]?.end ?? started;
    const span = waitSpan(since, end?.at ?? to, { ...waiting, facts: { op } });
    return { ...span, where: t('operation {op}', { op }) };
  });
}

/**
 * Returns the trace rows for one call or sleep on the critical path, followed by rows for any time that the client then
 * spent asleep or paused.
 */
function rowsOf(query: Query, lifetime: OpLifetime, leg: PathLeg, others: Set<RpcCall>): PathRow[] {
  const { op, client } = lifetime;
  const [first] = leg.start;
  const to = leg.end?.[0].at ?? lifetime.to;
  const name = nodeName(client);
  if (leg.type === 'held')
    return [{ span: waitSpan(first, to, { wait: 'held', nodes: [client], name }) }];
  const isOpen = leg.end === null && lifetime.death === null;
  const pause = pauseAt(query, client, to);
  const wakeUp = wakeUpOf(query, leg, to);
  const error =
    leg.type === 'call'
      ? (failureIn(leg.end, op)?.type ?? inferredErrorOf(query, leg, wakeUp))
      : undefined;
  // A paused client does not handle a response or an expired timer until it resumes.
  const pausedFrom = pause === null ? to : Math.max(first.at, pause.at, wakeUp?.at ?? 0);
  const received = leg.type === 'call' && error === undefined ? wakeUp : null;
  const end = received?.at ?? pausedFrom;
  const sleep = (since: Timepoint, until: Micros): TraceSpan =>
    waitSpan(since, until, { wait: 'backoff', nodes: [client], name });
  const idleRows = [
    received && sleep(received, pausedFrom),
    pause && pausedSpan(query, client, { at: pausedFrom, n: pause.n }, to),
  ].flatMap((span) => (span && span.from < span.to ? { span } : []));
  if (leg.type === 'rest') return [{ span: sleep(first, end) }, ...idleRows];
  if (leg.type === 'backoff') {
    const { kind, error: cause } = leg.backoff.event;
    const facts = {
      error: cause.type === 'refused' ? cause.error : cause.type,
      record: leg.backoff.n,
    };
    const label = t('Back off');
    const span = newSpan(leg.backoff, end, {
      kind: 'wait',
      label,
      where: name,
      cost: 'backoff',
      isOpen,
      nodes: [client],
      facts,
    });
    const isLock = ['txnLock', 'txnLockFast', 'txnNotFound'].includes(kind);
    const retryReason = isLock ? 'lock' : 'error';
    const backoff = kind === 'txnRestart' ? 'restart' : retryReason;
    return [{ span, backoff, isAsking: isLock }, ...idleRows];
  }
  const rpcSpan = callSpan(query, leg.call, { to: end, isOpen: isOpen && end === to, error });
  const met = recordsIn(leg.end, 'client/lock-met').find(having({ op }));
  const lock = met && { lock: { key: met.event.key, startTs: met.event.lockTs }, record: met.n };
  const labeled = labelTimestamp(query, op, rpcSpan, leg);
  const span = withSiblings(query, lifetime, { ...leg, span: labeled }, others);
  const isAsking = LOCK_WAIT_KINDS.includes(callKind(leg.call.sent.event.message));
  const coming = rpcSpan.isOpen && leg.call.reply !== null ? refusalIn(leg.call.reply) : null;
  return [{ span, met: lock, isAsking, coming }, ...idleRows];
}

/**
 * Infers from an unanswered call's duration whether it timed out or the store was unreachable. The journal does not
 * always say, because a read that has exhausted its backoff budget tries the next replica without recording the failure.
 */
function inferredErrorOf(
  { world }: Query,
  { start, end, call }: PathLeg & { type: 'call' },
  received: Timepoint | null,
): CallEnd['error'] {
  if (end === null || received !== null || !('context' in call.sent.event.message))
    return undefined;
  const hasWaited = end[0].at - start[0].at >= microsOf(world.settings['client.rpc-timeout']);
  return hasWaited ? 'timed-out' : 'unreachable';
}

const LOCK_WAIT_KINDS: readonly SpanKind[] = ['timestamp', 'lookup', 'resolve', 'rollback'];

/**
 * Returns the moment at which the client could stop waiting. For a call, that is the arrival of the reply, or null if
 * none arrived by `to`. For a backoff, it is the end of the sleep, capped at `to`.
 */
function wakeUpOf(query: Query, leg: PathLeg, to: Micros): Timepoint | null {
  if (leg.type === 'backoff') {
    const { at, n, event } = leg.backoff;
    return { at: Math.min(to, at + microsOf(event.waitMs)), n };
  }
  const delivery =
    leg.type === 'call' && leg.call.reply !== null ? deliveryOf(query, leg.call.reply, to) : null;
  return delivery?.event.type === 'network/delivered' ? delivery : null;
}

/** Labels a request for a timestamp by its purpose, which is inferred from what the client did with the timestamp. */
function labelTimestamp(query: Query, op: number, span: TraceSpan, { end }: PathLeg): TraceSpan {
  if (span.kind !== 'timestamp') return span;
  if (recordsIn(end, 'client/txn-begun').length > 0)
    return { ...span, label: t('Get a start timestamp') };
  if (recordsIn(end, 'client/read-ts-chosen').length > 0)
    return { ...span, label: t('Get a read timestamp') };
  // Once a stale read has its timestamp, it asks PD for another only to validate the first or to check a lock.
  const hasRecord = (type: 'client/stale-ts-chosen' | 'client/lock-met'): boolean =>
    last(query, type, span.from, having({ op })) !== null;
  if (hasRecord('client/stale-ts-chosen') && !hasRecord('client/lock-met'))
    return { ...span, label: t('Check the timestamp with PD') };
  const isCommit = recordsIn(end, 'client/txn-committing').length > 0;
  return isCommit ? { ...span, label: t('Get a commit timestamp') } : span;
}

/**
 * Merges calls of the same kind that were sent at the same instant into one row, and removes them from `others`. When
 * expanded, the row shows the steps of the call on the critical path, followed by the other calls.
 */
function withSiblings(
  query: Query,
  lifetime: OpLifetime,
  { call, span }: { readonly call: RpcCall; readonly span: TraceSpan },
  others: Set<RpcCall>,
): TraceSpan {
  const { message } = call.sent.event;
  const siblings = [...others].filter(
    ({ sent }) =>
      sent.at === call.sent.at && requestType(sent.event.message) === requestType(message),
  );
  if (siblings.length === 0 || span.kind === 'failed') return span;
  for (const sibling of siblings) others.delete(sibling);
  const stores = [call, ...siblings]
    .toSorted((a, b) => a.sent.n - b.sent.n)
    .map(({ sent }) => sent.event.to);
  const messages = siblings.map(({ sent }) => sent.event.message);
  return {
    ...span,
    label: callLabel(message, messages),
    where: series([...new Set(stores)].map(nodeName)),
    children: [...span.children, ...siblings.map((each) => otherSpan(query, lifetime, each))],
  };
}

function otherSpan(query: Query, { ended, death }: OpLifetime, call: RpcCall): TraceSpan {
  const { world } = query;
  const { sent, reply } = call;
  const limit = Math.min(
    death?.at ?? world.at,
    sent.at + microsOf(world.settings['client.rpc-timeout']),
  );
  const delivery = deliveryOf(query, reply ?? sent, limit);
  const isOver = delivery !== null && (reply !== null || delivery.event.type === 'network/lost');
  const isOpen = !isOver && limit === world.at;
  const span = offPath(callSpan(query, call, { to: isOver ? delivery.at : limit, isOpen }));
  if (ended === null || sent.at < ended.at) return span;
  const label = isOpen
    ? t('{call}: in the background, still waiting', { call: span.label })
    : t('{call}: in the background', { call: span.label });
  return { ...span, label };
}
