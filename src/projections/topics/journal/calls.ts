// A client's calls as the journal has them: what was sent, and what came back.

import { sameId } from '../../../sim/record-id.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { PlainTxnError } from '../../../tikv/txn/error.ts';
import { during, having, last, type Asked, type RecordOf, type Span } from './search.ts';
import { inputOf, recordsIn } from './inputs.ts';
import type { JournalRecord } from '../../../sim/record.ts';

export type Sent = RecordOf<'network/sent'>;

export interface Call {
  readonly sent: Sent;
  /** A client repeats a call to a PD group when it learns of another leader. */
  readonly repeats: Sent[];
  /** The answer may still be on its way, or be lost. */
  reply: Sent | null;
}

export const callId = ({ event: { message } }: Sent): number | null =>
  'id' in message ? message.id : null;

/** The message with which a client had made this call by the time of a record. */
export const callSent = (asked: Asked, from: NodeId, id: number | null, { at }: JournalRecord) =>
  last(asked, 'network/sent', at, (sent) => sent.event.from === from && callId(sent) === id);

/** Any replica can answer such a call alone, so it waits for no leader. */
export const needsNoLeader = ({ event: { message } }: Sent): boolean =>
  'context' in message &&
  (message.context.read === 'stale' || message.request.type === 'get-store-safe-ts');

/** The calls that a client began in this time, oldest first. */
export function callsOf(asked: Asked, client: NodeId, span: Span): Call[] {
  const calls = new Map<number | null, Call>();
  const isOurs = ({ event }: Sent): boolean =>
    (event.from === client || event.to === client) && 'id' in event.message;
  for (const sent of during(asked, 'network/sent', span, isOurs)) {
    const { from, message } = sent.event;
    const call = calls.get(callId(sent));
    if (from !== client) {
      const isRedirect = message.type === 'pd-response' && message.answer.type === 'not-leader';
      if (call !== undefined && !isRedirect) call.reply ??= sent;
    } else if (call !== undefined) call.repeats.push(sent);
    else if (message.type !== 'pd-request' || message.call.type !== 'get-members')
      calls.set(callId(sent), { sent, repeats: [], reply: null });
  }
  return [...calls.values()];
}

/** The record in which a message arrived or was lost by then. */
export function fateOf(
  asked: Asked,
  sent: Sent,
  until: Micros,
): RecordOf<'network/delivered' | 'network/lost'> | null {
  const isOurs = ({ event }: RecordOf<'network/delivered' | 'network/lost'>): boolean =>
    sameId(event.sent, sent.id);
  const within = (span: Span) =>
    during(asked, 'network/delivered', span, isOurs)[0] ??
    during(asked, 'network/lost', span, isOurs)[0];
  // Most messages keep their schedule, which saves the search.
  const due = Math.min(until, sent.event.arrivesAt ?? sent.event.lostAt ?? until);
  return within({ from: due, to: due }) ?? within({ from: sent.at, to: until }) ?? null;
}

/** A client records where it routes each call to a store, and sends the calls of one input in that order. */
export function routeOf(asked: Asked, sent: Sent): RecordOf<'client/routed'> | null {
  const input = inputOf(asked, sent);
  const toStores = recordsIn(input, 'network/sent').filter(
    ({ event }) => 'context' in event.message,
  );
  const routes = recordsIn(input, 'client/routed');
  // A client that is killed at a step of its commit may not send all that it has routed.
  return routes[toStores.findIndex(({ n }) => n === sent.n)] ?? null;
}

/** The name of the error with which the whole call was turned away, or null. */
export function refusalIn({ event: { message } }: Sent): string | null {
  if (message.type === 'kv-response' || message.type === 'txn-response')
    return message.result.ok ? null : message.result.error.type;
  if (message.type !== 'pd-response') return null;
  const { answer } = message;
  if (answer.type === 'get-region' && answer.region === null) return 'no-region';
  return answer.type === 'refused' ? 'pd-refused' : null;
}

/** Whether a call failed by an answer, and not for lack of one. */
export const isRefusal = (error: string | undefined): boolean =>
  error !== undefined && error !== 'timed-out' && error !== 'unreachable';

/** The errors with which a store refused single keys of a transaction's call. */
export function keyErrorsIn({ event: { message } }: Sent): readonly PlainTxnError[] {
  const response = message.type === 'txn-response' && message.result.ok && message.result.response;
  return response && response.type === 'refused' ? response.errors : [];
}

/** Whether a call of this operation was lost, was refused or met a lock. It may be off the deciding path, and its client may not know yet. */
export function hasFailedCall(asked: Asked, client: NodeId, op: number, span: Span): boolean {
  const isRefused = (reply: Sent): boolean =>
    keyErrorsIn(reply).length > 0 ||
    refusalIn(reply) !== null ||
    recordsIn(inputOf(asked, reply), 'mvcc/read-blocked').length > 0;
  const hasFailed = ({ sent, reply }: Call): boolean =>
    fateOf(asked, reply ?? sent, span.to)?.event.type === 'network/lost' ||
    (reply !== null && isRefused(reply));
  return (
    during(asked, 'client/backed-off', span, having({ op })).length > 0 ||
    callsOf(asked, client, span).some(
      (call) => hasFailed(call) && routeOf(asked, call.sent)?.event.op === op,
    )
  );
}
