// Validates the fields of a transactional call, and sends it to the store.

import { assert } from '../../base/assert.ts';
import { OUTSIDE_TS_MAX } from '../../lab/commands/outside.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import type { TxnAnswer } from '../../tikv/txn/message.ts';
import type { Mutation, TxnRequest } from '../../tikv/txn/request.ts';
import { checkedTs, send, type ServerCall } from './call.ts';
import { regionRefusal } from './store-errors.ts';
import { checkSpace, contextOf, checkedKey, keysLookedUp } from './store-request.ts';
import { BEFORE_START, unsupported, RequestRefusal, type Decoded } from './wire/codec.ts';

/** Ends a call with key errors, such as a lock or a conflict. */
export class KeyRefusal extends Error {
  readonly errors: readonly PlainTxnError[];

  constructor(errors: readonly PlainTxnError[]) {
    super(errors[0]?.kind);
    this.errors = errors;
  }
}

/** Sends a transactional request to the store. @throws KeyRefusal, RegionRefusal, RequestRefusal or Unavailable. */
export async function sendTxn<Request extends TxnRequest>(
  call: ServerCall,
  { context: wire }: { readonly context: Decoded<'Context'> },
  request: Request,
): Promise<Extract<TxnAnswer, { type: Request['type'] }>> {
  const context = contextOf(call, wire, 'version' in request ? 'snapshot-read' : 'other');
  const message = { type: 'txn-request', context, request } as const;
  if (request.type !== 'unsafe-destroy-range')
    checkSpace(call, wire, 'txn', () => keysLookedUp(message));
  const answer = await send(call, message);
  assert(answer.type === 'txn-response', 'a transactional request is answered as one');
  const { result } = answer;
  if (!result.ok) throw regionRefusal(result.error, 'txn', wire);
  if (result.response.type === 'refused') throw new KeyRefusal(result.response.errors);
  return result.response as Extract<TxnAnswer, { type: Request['type'] }>;
}

/** Validates the start timestamp that identifies a transaction. */
export function checkedStartTs(call: ServerCall, ts: number): number {
  if (ts > BEFORE_START) return checkedTs(call, ts);
  throw new RequestRefusal('A transaction needs a start timestamp from this playground’s PD.');
}

/** Converts a timestamp that is only used in comparisons. Values beyond the range of virtual time become `max`. */
export const plainTsOf = (ts: number): PlainTs => (ts > OUTSIDE_TS_MAX ? 'max' : ts);

/** Validates a read timestamp. It must not be far in the future, because it raises the store's max-ts. */
export const versionOf = (call: ServerCall, ts: number): PlainTs =>
  ts > OUTSIDE_TS_MAX ? 'max' : checkedTs(call, ts);

/** Rejects a timestamp below the transaction safe point. TiKV leaves this check to clients, and some skip it. */
export function afterSafePoint({ housekeeping }: ServerCall, ts: number): number {
  if (ts >= housekeeping.txnSafePoint) return ts;
  throw new RequestRefusal(
    'GC life time is shorter than transaction duration: the versions at this timestamp may be gone. Start the playground with a longer --gc-life-time.',
  );
}

export function readAt(call: ServerCall, req: { context: Decoded<'Context'>; version: number }) {
  const { isolationLevel: isolation, replicaRead, resolvedLocks, committedLocks } = req.context;
  if (isolation === 'RCCheckTS') throw unsupported('the isolation level RCCheckTS');
  const isInRange = (ts: number): boolean => ts <= OUTSIDE_TS_MAX;
  return {
    version: versionOf(call, afterSafePoint(call, req.version)),
    isolation,
    resolvedLocks: resolvedLocks.filter(isInRange),
    committedLocks: committedLocks.filter(isInRange),
    isReplicaRead: replicaRead && !req.context.staleRead,
  };
}

export function checkDistinct(mutations: readonly { readonly key: string }[]): void {
  if (new Set(mutations.map(({ key }) => key)).size < mutations.length)
    throw new RequestRefusal('A request must not change one key twice.');
}

export function mutationsOf(call: ServerCall, req: Decoded<'PrewriteRequest'>): Mutation[] {
  checkDistinct(req.mutations);
  const constraints = new Map(
    req.forUpdateTsConstraints.map((each) => [each.index, each.expectedForUpdateTs]),
  );
  if ([...constraints.keys()].some((index) => index >= req.mutations.length))
    throw new RequestRefusal('An entry of for_update_ts_constraints has no mutation.');
  // Do not check the number of actions, because the Rust client sends the whole transaction's actions to every Region.
  const actions = req.forUpdateTs === 0 ? [] : req.pessimisticActions;
  return req.mutations.map(({ op, key, value, assertion }, i) => {
    if (op !== 'Put' && op !== 'Del' && op !== 'Lock' && op !== 'Insert' && op !== 'CheckNotExists')
      throw unsupported(`the operation ${op} in a prewrite`);
    const expected = constraints.get(i);
    return {
      op,
      key: checkedKey(key),
      value: op === 'Put' || op === 'Insert' ? value : '',
      assertion,
      pessimisticAction: actions[i] ?? 'SkipPessimisticCheck',
      expectedForUpdateTs: expected === undefined ? null : checkedTs(call, expected),
    };
  });
}
