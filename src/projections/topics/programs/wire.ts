// Inspects an external program's request and response: its keys, its transaction, and whether the client will retry it.

import type { Bytes } from '../../../base/bytes.ts';
import type { OutsideEvent, OutsideMessage } from '../../../tikv/client/outside.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import type { RawResponse, RegionError } from '../../../tikv/raftstore/message.ts';
import type { PlainTxnError } from '../../../tikv/txn/error.ts';
import type { TxnAnswer } from '../../../tikv/txn/message.ts';
import type { ProgramRpc } from '../../state/program.ts';
import { keysIn } from '../network/message-kind.ts';

type Sent = Extract<OutsideEvent, { type: 'client/outside-sent' }>;
export type RequestEndEvent = Exclude<OutsideEvent, Sent>;

export const exchangeOf = ({ op, to, rpc, message }: Sent, at: Micros): ProgramRpc => ({
  op,
  to,
  rpc,
  message,
  sentAt: at,
  endedAt: null,
  answer: null,
  silence: null,
});

export const endedBy = (exchange: ProgramRpc, event: RequestEndEvent, at: Micros): ProgramRpc =>
  event.type === 'client/outside-answered'
    ? { ...exchange, endedAt: at, answer: event.answer }
    : { ...exchange, endedAt: at, silence: event.why };

/** Returns the keys in a request, or the start key for a range request. */
export function requestKeys(message: OutsideMessage): readonly Bytes[] {
  if (message.type === 'pd-request') {
    const key = 'key' in message.call ? keyOfBound(message.call.key)?.key : undefined;
    return key === undefined ? [] : [key];
  }
  return 'startKey' in message.request ? [message.request.startKey] : keysIn(message);
}

/** Returns a request's writes. A null value is a delete. */
export function requestWrites(
  message: OutsideMessage,
): readonly (readonly [Bytes, Bytes | null])[] {
  if (message.type === 'pd-request') return [];
  const { request } = message;
  if ('value' in request) return [[request.key, request.value]];
  if ('pairs' in request) return request.pairs;
  if (request.type !== 'prewrite') return [];
  return request.mutations
    .filter(({ op }) => op !== 'Lock' && op !== 'CheckNotExists')
    .map(({ op, key, value }) => [key, op === 'Del' ? null : value]);
}

/** The start timestamp of the transaction that a request reads for or acts on. */
export function requestStartTs(message: OutsideMessage): number | null {
  if (message.type !== 'txn-request') return null;
  const { request } = message;
  if ('version' in request) return request.version === 'max' ? null : request.version;
  if (request.type === 'check-txn-status') return request.lockTs;
  if (request.type === 'resolve-lock') return request.txns[0]?.startTs ?? null;
  return 'startTs' in request ? request.startTs : null;
}

/** Returns the Region that a request targets or, for a PD lookup, the Region in the response. */
export function requestRegion({ message, answer }: ProgramRpc): RegionId | null {
  if (message.type !== 'pd-request') return message.context.regionId;
  if (answer?.type !== 'pd-response') return null;
  if ('regions' in answer.answer) return answer.answer.regions[0]?.region.id ?? null;
  return 'region' in answer.answer ? (answer.answer.region?.id ?? null) : null;
}

/** Returns the leader in PD's response to a Region lookup: null if PD knew of none, undefined for any other RPC. */
export function leaderNamed({ answer }: ProgramRpc): NodeId | null | undefined {
  if (answer?.type !== 'pd-response' || !('region' in answer.answer && 'leader' in answer.answer))
    return undefined;
  const { leader } = answer.answer;
  return leader === null ? null : storeNode(leader.storeId);
}

export const regionErrorIn = ({ answer }: ProgramRpc): RegionError | null =>
  answer !== null && answer.type !== 'pd-response' && !answer.result.ok
    ? answer.result.error
    : null;

export const txnAnswerIn = ({ answer }: ProgramRpc): TxnAnswer | null =>
  answer?.type === 'txn-response' && answer.result.ok ? answer.result.response : null;

export const keyErrorsIn = (exchange: ProgramRpc): readonly PlainTxnError[] =>
  errorsIn(txnAnswerIn(exchange));

export function errorsIn(answer: TxnAnswer | RawResponse | null): readonly PlainTxnError[] {
  if (answer?.type === 'refused') return answer.errors;
  const hasPairs = answer?.type === 'batch-get' || answer?.type === 'scan';
  return hasPairs ? answer.pairs.flatMap(({ error }) => error ?? []) : [];
}

/** Key errors that client libraries retry automatically. */
const RETRIED: ReadonlySet<PlainTxnError['kind']> = new Set([
  'KeyIsLocked',
  'CommitTsExpired',
  'MaxTimestampNotSynced',
  'TxnNotFound',
]);

/** `retry` means that the request did not get through and may be resent. `error` means that the program gets an error. */
export type RequestStatus = 'open' | 'ok' | 'retry' | 'error';

export function requestStatusOf(exchange: ProgramRpc): RequestStatus {
  const { endedAt, answer } = exchange;
  if (endedAt === null) return 'open';
  if (answer === null) return 'retry';
  if (answer.type === 'pd-response') return answer.answer.type === 'refused' ? 'retry' : 'ok';
  if (!answer.result.ok)
    return answer.result.error.type === 'RaftEntryTooLarge' ? 'error' : 'retry';
  const errors = keyErrorsIn(exchange);
  if (errors.length === 0) return 'ok';
  const isRetried = (error: PlainTxnError): boolean =>
    RETRIED.has(error.kind) ||
    (error.kind === 'WriteConflict' && error.reason === 'PessimisticRetry');
  return errors.every(isRetried) ? 'retry' : 'error';
}
