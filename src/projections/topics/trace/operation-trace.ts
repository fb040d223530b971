// Builds the trace of one operation. It has a span for each call and sleep that the operation had to wait for. These form
// its critical path, and the other calls are shown alongside.

import { t } from '../../../language/translate.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { requestWords } from '../clients/request-words.ts';
import { earlierMark } from '../commands/all.ts';
import { givenEarlier } from '../commands/given.ts';
import { atNow, during, having, last, type Asked, type Span } from '../journal/search.ts';
import { nodeName, series } from '../../state/format.ts';
import { callSpan, pauseAt, type CallEnd } from './call-span.ts';
import { fateOf, refusalIn, type Call } from '../journal/calls.ts';
import { pausedSpan } from './hops.ts';
import { recordsIn } from '../journal/inputs.ts';
import { courseOf, failureIn, pathOf, type Course, type Leg, type Path } from './path.ts';
import { callKind, callLabel, requestType } from './span-words.ts';
import { aside, spanOf, waitSpan, type Moment } from './spans.ts';
import type { SpanKind, Trace, TraceMark, TraceSpan } from './trace.ts';
import { withWaits, type Row } from './waits.ts';

/** A trace shows at most this many calls that are not on the operation's critical path. */
const OTHERS_MAX = 24;

/** Builds the trace of operation `op`. Returns null if the journal has no record of its start. */
export function traceOperation(question: Asked, op: number): Trace | null {
  const asked = atNow(question);
  const course = courseOf(asked, op);
  return course && traceOf(asked, course);
}

export function traceOf(asked: Asked, course: Course): Trace {
  const { op, client, started, ended, death, to } = course;
  const path = pathOf(asked, course);
  const queued = queueSpans(course, path);
  const begun = queued.at(-1)?.to ?? started.at;
  const lost = waitSpan({ ...started, at: begun }, path.legs[0]?.start[0].at ?? to, {
    wait: 'unknown',
    nodes: [client],
    name: nodeName(client),
  });
  const others = new Set(path.others.slice(0, OTHERS_MAX));
  const rows = path.legs.flatMap((leg) => rowsOf(asked, course, leg, others));
  const isOpen = ended === null && death === null;
  const deciding = [...queued, lost, ...withWaits(asked, rows)].filter(
    (span) => span.to > span.from,
  );
  const span = { from: started.at, to };
  return {
    title: t('{client}: {operation}', {
      client: nodeName(client),
      operation: requestWords(started.event.request),
    }),
    op,
    client,
    ...span,
    end: ended !== null ? 'ended' : isOpen ? 'open' : 'abandoned',
    spans: [
      ...deciding.map((each) => (isOpen && each.to === to ? { ...each, isOpen } : each)),
      ...[...others].map((call) => otherSpan(asked, course, call)),
    ].toSorted((a, b) => a.from - b.from),
    marks: marksIn(asked, span),
  };
}

export const marksIn = (asked: Asked, span: Span): TraceMark[] =>
  during(
    asked,
    'command/given',
    span,
    ({ at, event }) => earlierMark(asked.world, at, event.command).kind === 'fault',
  )
    // A fault that was injected at the instant when the operation ended came too late to affect it.
    .filter(({ at }) => at < span.to || span.to === asked.world.at)
    .map(({ at, n, event }) => ({
      at,
      n,
      given: givenEarlier(asked.world, { at, command: event.command }),
    }));

function queueSpans({ client, started, to }: Course, { queue }: Path): TraceSpan[] {
  const waiting = { wait: 'queue', nodes: [client], name: nodeName(client) } as const;
  return queue.map(({ op, end }, i) => {
    const since = queue[i - 1]?.end ?? started;
    const span = waitSpan(since, end?.at ?? to, { ...waiting, facts: { op } });
    return { ...span, where: t('operation {op}', { op }) };
  });
}

/**
 * Returns the trace rows for a leg, which is one call or sleep on the critical path. The leg's own row is followed by
 * rows for any time that the client then spent asleep or paused.
 */
function rowsOf(asked: Asked, course: Course, leg: Leg, others: Set<Call>): Row[] {
  const { op, client } = course;
  const [first] = leg.start;
  const to = leg.end?.[0].at ?? course.to;
  const name = nodeName(client);
  if (leg.type === 'held')
    return [{ span: waitSpan(first, to, { wait: 'held', nodes: [client], name }) }];
  const isOpen = leg.end === null && course.death === null;
  const pause = pauseAt(asked, client, to);
  const due = dueOf(asked, leg, to);
  const error =
    leg.type === 'call' ? (failureIn(leg.end, op)?.type ?? silenceOf(asked, leg, due)) : undefined;
  // A paused client does not handle an answer or an expired timer until it resumes.
  const resting = pause === null ? to : Math.max(first.at, pause.at, due?.at ?? 0);
  const heard = leg.type === 'call' && error === undefined ? due : null;
  const end = heard?.at ?? resting;
  const rest = (since: Moment, until: Micros): TraceSpan =>
    waitSpan(since, until, { wait: 'backoff', nodes: [client], name });
  const tails = [
    heard && rest(heard, resting),
    pause && pausedSpan(asked, client, { at: resting, n: pause.n }, to),
  ].flatMap((span) => (span && span.from < span.to ? { span } : []));
  if (leg.type === 'rest') return [{ span: rest(first, end) }, ...tails];
  if (leg.type === 'backoff') {
    const { kind, error: from } = leg.backoff.event;
    const facts = {
      error: from.type === 'refused' ? from.error : from.type,
      record: leg.backoff.n,
    };
    const label = t('Back off');
    const span = spanOf(leg.backoff, end, {
      kind: 'wait',
      label,
      where: name,
      cost: 'backoff',
      isOpen,
      nodes: [client],
      facts,
    });
    const isLock = ['txnLock', 'txnLockFast', 'txnNotFound'].includes(kind);
    const backoff = kind === 'txnRestart' ? 'restart' : isLock ? 'lock' : 'error';
    return [{ span, backoff, isAsking: isLock }, ...tails];
  }
  const own = callSpan(asked, leg.call, { to: end, isOpen: isOpen && end === to, error });
  const [met] = recordsIn(leg.end, 'client/lock-met').filter(({ event }) => event.op === op);
  const lock = met && { lock: { key: met.event.key, startTs: met.event.lockTs }, record: met.n };
  const span = withSiblings(asked, course, { ...leg, span: named(asked, op, own, leg) }, others);
  const isAsking = ASKING.includes(callKind(leg.call.sent.event.message));
  const coming = own.isOpen && leg.call.reply !== null ? refusalIn(leg.call.reply) : null;
  return [{ span, met: lock, isAsking, coming }, ...tails];
}

/**
 * Infers from the duration of an unanswered call whether it timed out or the store was unreachable. The journal does
 * not always say: a read that has used up its backoff tries the next replica without recording the failure.
 */
function silenceOf(
  { world }: Asked,
  { start, end, call }: Leg & { type: 'call' },
  heard: Moment | null,
): CallEnd['error'] {
  if (end === null || heard !== null || !('context' in call.sent.event.message)) return undefined;
  const hasWaited = end[0].at - start[0].at >= microsOf(world.settings['client.rpc-timeout']);
  return hasWaited ? 'timed-out' : 'unreachable';
}

const ASKING: readonly SpanKind[] = ['timestamp', 'lookup', 'resolve', 'rollback'];

/**
 * Returns the moment at which the client could stop waiting. For a call, that is the arrival of the reply, or null if
 * none arrived by `to`. For a backoff, it is the end of the sleep, capped at `to`.
 */
function dueOf(asked: Asked, leg: Leg, to: Micros): Moment | null {
  if (leg.type === 'backoff') {
    const { at, n, event } = leg.backoff;
    return { at: Math.min(to, at + microsOf(event.waitMs)), n };
  }
  const fate =
    leg.type === 'call' && leg.call.reply !== null ? fateOf(asked, leg.call.reply, to) : null;
  return fate?.event.type === 'network/delivered' ? fate : null;
}

/** Labels a request for a timestamp by its purpose, which is inferred from what the client did with the timestamp. */
function named(asked: Asked, op: number, span: TraceSpan, { end }: Leg): TraceSpan {
  if (span.kind !== 'timestamp') return span;
  if (recordsIn(end, 'client/txn-begun').length > 0)
    return { ...span, label: t('Get a start timestamp') };
  if (recordsIn(end, 'client/read-ts-chosen').length > 0)
    return { ...span, label: t('Get a read timestamp') };
  // Once a stale read has chosen its timestamp, it asks PD for another for only two reasons: to validate the chosen
  // one, or to check a lock that it has run into.
  const hasHad = (type: 'client/stale-ts-chosen' | 'client/lock-met'): boolean =>
    last(asked, type, span.from, having({ op })) !== null;
  if (hasHad('client/stale-ts-chosen') && !hasHad('client/lock-met'))
    return { ...span, label: t('Check the timestamp with PD') };
  const isCommit = recordsIn(end, 'client/txn-committing').length > 0;
  return isCommit ? { ...span, label: t('Get a commit timestamp') } : span;
}

/**
 * Merges calls of the same kind that were sent at the same instant into one row, and removes them from `others`. When
 * expanded, the row shows the steps of the call on the critical path, followed by the other calls.
 */
function withSiblings(
  asked: Asked,
  course: Course,
  { call, span }: { readonly call: Call; readonly span: TraceSpan },
  others: Set<Call>,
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
  return {
    ...span,
    label: callLabel(
      message,
      siblings.map(({ sent }) => sent.event.message),
    ),
    where: series([...new Set(stores)].map(nodeName)),
    children: [...span.children, ...siblings.map((each) => otherSpan(asked, course, each))],
  };
}

function otherSpan(asked: Asked, { ended, death }: Course, call: Call): TraceSpan {
  const { world } = asked;
  const { sent, reply } = call;
  const limit = Math.min(
    death?.at ?? world.at,
    sent.at + microsOf(world.settings['client.rpc-timeout']),
  );
  const fate = fateOf(asked, reply ?? sent, limit);
  const isOver = fate !== null && (reply !== null || fate.event.type === 'network/lost');
  const isOpen = !isOver && limit === world.at;
  const span = aside(callSpan(asked, call, { to: isOver ? fate.at : limit, isOpen }));
  if (ended === null || sent.at < ended.at) return span;
  const label = isOpen
    ? t('{call}: in the background, still waiting', { call: span.label })
    : t('{call}: in the background', { call: span.label });
  return { ...span, label };
}
