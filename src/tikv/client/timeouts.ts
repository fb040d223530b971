// Computes how long a client waits for a store's answer, and how much of that time the store may use. (client-go:
// internal/client/client.go ReadTimeoutShort, MaxWriteExecutionTime)

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';
import type { KvRequest } from '../raftstore/message.ts';
import { isOn } from '../rules/decide.ts';
import type { Broken } from '../rules/rule.ts';
import { WAIT_FOR_LOCK_TIMEOUT } from '../txn/lock-wait-timeout.ts';
import type { TxnKvRequest } from '../txn/message.ts';
import { isOutsideCall, OUTSIDE_TIMEOUT } from './outside.ts';
import { outwaitLockWait } from './rules.ts';
import type { StoreRequest } from './wait.ts';

/** Returns a request's timeout. A lock request may queue behind another lock, so its timeout must outlast that wait. */
export function timeoutOf(request: StoreRequest, settings: Settings, broken: Broken): Micros {
  const rpcTimeout = microsOf(settings['client.rpc-timeout']);
  const mayWait = request.type === 'acquire-pessimistic-lock' && request.waitTimeoutMs !== null;
  return mayWait && isOn(outwaitLockWait, broken)
    ? Math.max(rpcTimeout, 2 * WAIT_FOR_LOCK_TIMEOUT)
    : rpcTimeout;
}

/**
 * How long after its arrival a request is still worth serving. The rest of the timeout is reserved for the network round
 * trip, a read index and replication. Without that margin, an overloaded store would serve each request just before its
 * deadline, and every response would arrive too late. (kvrpcpb: Context.max_execution_duration_ms)
 */
export function maxExecutionDuration(
  { id, request }: KvRequest | TxnKvRequest,
  settings: Settings,
  broken: Broken,
): Micros {
  const timeout = isOutsideCall(id) ? OUTSIDE_TIMEOUT : timeoutOf(request, settings, broken);
  const roundTrip = 2 * microsOf(settings['network.latency'] + settings['network.jitter']);
  const reserve = Math.min(Math.max(timeout / 10, 3 * roundTrip), (3 * timeout) / 4);
  return Math.floor(timeout - reserve);
}
