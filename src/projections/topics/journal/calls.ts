// Finds a client's RPCs in the journal, and pairs each request with its reply.

import { sameId } from '../../../sim/record-id.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { PlainTxnError } from '../../../tikv/txn/error.ts';
import { during, having, last, type Query, type RecordOf, type Interval } from './search.ts';
import { inputOf, recordsIn } from './inputs.ts';
import type { JournalRecord } from '../../../sim/record.ts';

export type SendRecord = RecordOf<'network/sent'>;

export interface RpcCall {
  readonly sent: SendRecord;
  /** Resent copies of the request. A client resends a request to PD when it learns that PD's leader has changed. */
  readonly repeats: SendRecord[];
  /** The record of the reply being sent, or null if none was. A reply that was sent may still be in flight, or lost. */
  reply: SendRecord | null;
}

export const callId = ({ event: { message } }: SendRecord): number | null =>
  'id' in message ? message.id : null;

/** Finds the last message that the client sent with this call id, up to the time of the given record. */
export const callSent = (query: Query, from: NodeId, id: number | null, { at }: JournalRecord) =>
  last(query, 'network/sent', at, (sent) => sent.event.from === from && callId(sent) === id);

/** Whether any replica can answer this call by itself, without a leader. */
export const needsNoLeader = ({ event: { message } }: SendRecord): boolean =>
  'context' in message &&
  (message.context.read === 'stale' || message.request.type === 'get-store-safe-ts');

/** Returns the calls that a client began during `span`, oldest first. */
export function callsOf(query: Query, client: NodeId, span: Interval): RpcCall[] {
  const calls = new Map<number | null, RpcCall>();
  const isCallOrReply = ({ event }: SendRecord): boolean =>
    (event.from === client || event.to === client) && 'id' in event.message;
  for (const sent of during(query, 'network/sent', span, isCallOrReply)) {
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

/** Returns the record of a message's delivery or loss, or null if neither has happened by `until`. */
export function deliveryOf(
  query: Query,
  sent: SendRecord,
  until: Micros,
): RecordOf<'network/delivered' | 'network/lost'> | null {
  const isForMessage = ({ event }: RecordOf<'network/delivered' | 'network/lost'>): boolean =>
    sameId(event.sent, sent.id);
  const within = (span: Interval) =>
    during(query, 'network/delivered', span, isForMessage)[0] ??
    during(query, 'network/lost', span, isForMessage)[0];
  // Most messages arrive or get lost at the scheduled instant, so look there before searching the whole span.
  const due = Math.min(until, sent.event.arrivesAt ?? sent.event.lostAt ?? until);
  return within({ from: due, to: due }) ?? within({ from: sent.at, to: until }) ?? null;
}

/**
 * Finds the `client/routed` record for a call to a store. Within one input (a message, timer or command), a client sends
 * its calls in the order it routed them, so the nth call matches the nth record.
 */
export function routeOf(query: Query, sent: SendRecord): RecordOf<'client/routed'> | null {
  const input = inputOf(query, sent);
  const toStores = recordsIn(input, 'network/sent').filter(
    ({ event }) => 'context' in event.message,
  );
  const routes = recordsIn(input, 'client/routed');
  // There may be more routes than calls, because a client can be killed in mid-commit before it has sent them all.
  return routes[toStores.findIndex(({ n }) => n === sent.n)] ?? null;
}

/** Returns the name of the error if this reply rejects the whole call, and null otherwise. */
export function refusalIn({ event: { message } }: SendRecord): string | null {
  if (message.type === 'kv-response' || message.type === 'txn-response')
    return message.result.ok ? null : message.result.error.type;
  if (message.type !== 'pd-response') return null;
  const { answer } = message;
  if (answer.type === 'get-region' && answer.region === null) return 'no-region';
  return answer.type === 'refused' ? 'pd-refused' : null;
}

/** Whether the error came in a reply, as opposed to a timeout or a failed connection. */
export const isRefusal = (error: string | undefined): boolean =>
  error !== undefined && error !== 'timed-out' && error !== 'unreachable';

/** Returns the per-key errors in a store's reply to a transactional request. */
export function keyErrorsIn({ event: { message } }: SendRecord): readonly PlainTxnError[] {
  const response = message.type === 'txn-response' && message.result.ok && message.result.response;
  return response && response.type === 'refused' ? response.errors : [];
}

/**
 * Whether any call of this operation was lost, was refused or ran into a lock. This includes calls that the operation
 * did not wait for, and failures that the client has not learned of yet.
 */
export function hasFailedCall(query: Query, client: NodeId, op: number, span: Interval): boolean {
  const isRefused = (reply: SendRecord): boolean =>
    keyErrorsIn(reply).length > 0 ||
    refusalIn(reply) !== null ||
    recordsIn(inputOf(query, reply), 'mvcc/read-blocked').length > 0;
  const hasFailed = ({ sent, reply }: RpcCall): boolean =>
    deliveryOf(query, reply ?? sent, span.to)?.event.type === 'network/lost' ||
    (reply !== null && isRefused(reply));
  return (
    during(query, 'client/backed-off', span, having({ op })).length > 0 ||
    callsOf(query, client, span).some(
      (call) => hasFailed(call) && routeOf(query, call.sent)?.event.op === op,
    )
  );
}
