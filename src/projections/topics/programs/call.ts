// Defines an external program's API call, with the requests behind it, and derives its outcome.

import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { ProgramRpc } from '../../state/program.ts';
import { requestStatusOf, requestKeys, txnAnswerIn, type RequestStatus } from './wire.ts';

/** One request of an API call. `exchange` is replaced when the response arrives. */
export interface CallRequest {
  exchange: ProgramRpc;
  /** True if a later request of the same call retries this one. */
  isRetried: boolean;
  isRetry: boolean;
  /** A `call` request does the call's own work. The others prepare for it or clean up. */
  readonly part: 'call' | 'start-ts' | 'commit-ts' | 'lookup' | 'other-lock' | 'cleanup';
}

export interface ApiCall {
  readonly type: 'call';
  readonly id: number;
  /** The name that programs use, such as `get` or `commit`. */
  readonly name: string;
  /** Null outside a transaction. */
  readonly startTs: number | null;
  at: Micros;
  /** The call's requests, in the order they were sent. */
  readonly requests: CallRequest[];
  /** The number of requests dropped because there were too many. */
  dropped: number;
}

/** Something that happened to the cluster between two calls. */
export interface CallNote {
  readonly type: 'note';
  readonly id: number;
  readonly at: Micros;
  readonly node: NodeId;
  readonly what: 'leads' | 'killed' | 'restarted' | 'paused' | 'resumed';
  /** Set only if `what` is `leads`. `isNews` is true if the program last contacted a different store. */
  readonly region?: { readonly id: RegionId; readonly isNews: boolean };
}

export type CallItem = ApiCall | CallNote;

/** Whether the call sends a request to each store, instead of to each Region. */
export const asksEveryStore = ({ name }: ApiCall): boolean => name === 'unsafe-destroy-range';

/** Returns the requests that determine the call's result, leaving out attempts that were retried. */
export const decidingRequests = ({ requests }: ApiCall): CallRequest[] =>
  requests.filter(({ part, isRetried }) => (part === 'call' || part === 'start-ts') && !isRetried);

/** Checks whether a `commit` call has succeeded. An async commit succeeds once every key's lock has a min_commit_ts. */
export function isCommitted(call: ApiCall): boolean {
  const locked = new Set<string>();
  let needed = Infinity;
  for (const { exchange } of call.requests) {
    const { message } = exchange;
    const answer = txnAnswerIn(exchange);
    if (answer?.type === 'commit') return true;
    if (answer?.type !== 'prewrite' || message.type !== 'txn-request') continue;
    if (answer.onePcCommitTs !== 0) return true;
    if (answer.minCommitTs === 0 || message.request.type !== 'prewrite') continue;
    const { primary, secondaries, useAsyncCommit } = message.request;
    const keys = requestKeys(message);
    for (const key of keys) locked.add(key);
    if (useAsyncCommit && keys.includes(primary)) needed = secondaries.length + 1;
  }
  return locked.size >= needed;
}

/** Returns a call's status. `retry` means that its last request failed, and the client has not sent another one. */
export function callStatusOf(call: ApiCall): RequestStatus {
  if (call.name === 'commit' && isCommitted(call)) return 'ok';
  const statuses = decidingRequests(call).map(({ exchange }) => requestStatusOf(exchange));
  const isRolledBack =
    call.name === 'commit' && call.requests.some(({ part }) => part === 'cleanup');
  if (isRolledBack || statuses.includes('error')) return 'error';
  if (statuses.includes('open')) return 'open';
  if (statuses.includes('retry')) return 'retry';
  return call.name === 'commit' ? 'open' : 'ok';
}

export const hasRetries = ({ requests }: ApiCall): boolean =>
  requests.some(({ isRetry }) => isRetry);

export const hasFailed = ({ exchange, isRetried }: CallRequest): boolean =>
  isRetried || /retry|error/.test(requestStatusOf(exchange));

export const hasProblem = ({ requests }: ApiCall): boolean =>
  requests.some((request) => request.isRetry || hasFailed(request));

/** Returns the time until the call's last response, or until `now` if one is pending. Cleanup requests do not count. */
export function callDuration(call: ApiCall, now: Micros): Micros {
  let end = call.at;
  for (const { exchange, part, isRetried } of call.requests)
    if (part !== 'cleanup' && !isRetried) end = Math.max(end, exchange.endedAt ?? now);
  return end - call.at;
}
