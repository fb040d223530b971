// Tracks the pending calls, backoffs and lock waits of clients' transactions. No event reports that a client has
// finished its background work, so that is derived from its messages.

import type { EventOfType } from '../../sim/record.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import { microsOf } from '../../tikv/config.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import { WAIT_FOR_LOCK_TIMEOUT } from '../../tikv/txn/lock-wait-timeout.ts';
import type { BlockingLock, PendingWork, PendingCall } from '../state/clients.ts';
import { ownClient, type Writable } from '../state/copy-on-write.ts';
import type { Flight } from '../state/messages.ts';
import type { World } from '../state/world.ts';
import { accessesLockedKey, pendingOf } from '../topics/clients/pending.ts';
import { isAlive } from '../topics/cluster/selectors.ts';
import { errorsIn } from '../topics/programs/wire.ts';
import { txnOf } from '../topics/transactions/transaction.ts';
import { routedAt } from './fold-clients.ts';

/** Updates a client's pending work, and drops the calls, backoffs and lock waits that have expired or ended. */
function updatePending(
  world: Writable<World>,
  at: Micros,
  node: NodeId,
  change: Partial<PendingWork>,
): void {
  const client = ownClient(world, node);
  if (client === undefined) return;
  const { calls, backoffs, locks, active } = { ...pendingOf(world, node), ...change };
  client.pending = {
    calls: calls.filter(({ timesOutAt }) => timesOutAt >= at),
    backoffs: backoffs.filter(({ until }) => until >= at),
    locks: locks.filter(({ by }) => client.open.some(({ op }) => op === by.op)),
    active,
  };
  world.changes += 1;
}

/** Records a client's outgoing call. Must run before `foldCall` removes the routing entry that names its operation. */
export function foldPendingCall(
  world: World,
  at: Micros,
  { from, to, message }: EventOfType<'network/sent'>,
): void {
  if (message.type !== 'txn-request' && message.type !== 'pd-request') return;
  const client = world.clients[from];
  if (client === undefined) return;
  const { calls, backoffs, active } = pendingOf(world, from);
  const add = (op: number, request: PendingCall['request']): void => {
    const minTimeout = request?.type === 'acquire-pessimistic-lock' ? 2 * WAIT_FOR_LOCK_TIMEOUT : 0;
    const timesOutAt = at + Math.max(minTimeout, microsOf(world.settings['client.rpc-timeout']));
    const call = { call: message.id, to, op, request, sentAt: at, timesOutAt };
    // Replace any call with the same ID, because a lookup keeps its ID when it is retried at another PD member.
    updatePending(world, at, from, {
      calls: [...calls.filter((each) => each.call !== message.id), call],
    });
  };
  if (message.type === 'pd-request') {
    // A Region lookup has no operation ID. Assume the operation that was just `active`, or whose backoff just ended.
    const caller = active?.at === at ? active : backoffs.find(({ until }) => until === at);
    if (message.call.type === 'get-region' && caller !== undefined) add(caller.op, null);
    return;
  }
  const [op] = routedAt(client, at);
  if (op !== undefined && !isLoadOp(op) && message.request.type !== 'txn-heart-beat')
    add(op, message.request);
}

/**
 * Returns the locks that block a client after the response to `call`. The response supersedes what was known about the
 * requested keys. A lock's `by` is the call that ran into it.
 */
function locksAfter(
  known: readonly BlockingLock[],
  call: PendingCall,
  errors: readonly PlainTxnError[],
): BlockingLock[] {
  const encountered = errors.flatMap((error): BlockingLock[] => {
    if (error.kind !== 'KeyIsLocked') return [];
    const { key } = error;
    const lockTs = Number(error.lockVersion);
    const before = known.find(
      (each) => each.by.op === call.op && each.key === key && each.lockTs === lockTs,
    );
    return [{ key, lockTs, found: null, queuedAt: null, ...before, by: call }];
  });
  return [...known.filter((lock) => !accessesLockedKey(call, lock)), ...encountered];
}

export function foldPendingAnswer(world: World, at: Micros, { to, message }: Flight): void {
  if (message.type !== 'txn-response' && message.type !== 'pd-response') return;
  const { calls, locks } = pendingOf(world, to);
  const answered = calls.find(({ call }) => call === message.id);
  if (answered === undefined) return;
  const errors =
    message.type === 'txn-response' && message.result.ok ? errorsIn(message.result.response) : [];
  updatePending(world, at, to, {
    calls: calls.filter(({ call }) => call !== message.id),
    locks: locksAfter(locks, answered, errors),
    active: { op: answered.op, at },
  });
}

/** Stops tracking a dead client's call once its request or response is lost. Until then, it may still change a key. */
export function foldPendingLoss(world: World, at: Micros, { from, to, message }: Flight): void {
  const client = world.clients[from] === undefined ? to : from;
  if (!('id' in message) || isAlive(world, client)) return;
  const { calls } = pendingOf(world, client);
  if (calls.length > 0)
    updatePending(world, at, client, { calls: calls.filter(({ call }) => call !== message.id) });
}

export function foldLockQueued(
  world: World,
  at: Micros,
  { startTs, key, lockTs }: EventOfType<'txn/lock-wait-started'>,
): void {
  const client = txnOf(world, startTs)?.client;
  if (client === undefined) return;
  const { calls, locks } = pendingOf(world, client);
  const by = calls.findLast(
    ({ request }) =>
      request?.type === 'acquire-pessimistic-lock' &&
      request.startTs === startTs &&
      request.keys.some((each) => each.key === key),
  );
  if (by === undefined) return;
  const queued: BlockingLock = { key, lockTs: Number(lockTs), by, found: 'alive', queuedAt: at };
  updatePending(world, at, client, { locks: [...locksAfter(locks, by, []), queued] });
}

type Step = EventOfType<'client/txn-cleaning' | 'client/lock-settled' | 'client/backed-off'>;

export function foldPending(world: World, at: Micros, node: NodeId, event: Step): void {
  if (isLoadOp(event.op)) return;
  const active = { op: event.op, at };
  if (event.type === 'client/txn-cleaning') return updatePending(world, at, node, { active });
  if (event.type === 'client/backed-off') return backOff(world, at, node, event);
  const locks = pendingOf(world, node).locks.flatMap((lock): BlockingLock[] => {
    if (lock.by.op !== event.op || lock.key !== event.key) return [lock];
    return event.status === 'alive' ? [{ ...lock, found: 'alive' }] : [];
  });
  updatePending(world, at, node, { locks, active });
}

function backOff(
  world: World,
  at: Micros,
  node: NodeId,
  { op, kind, error, waitMs }: Step & { type: 'client/backed-off' },
): void {
  if (kind === 'txnLock' || kind === 'txnLockFast') return;
  const { calls, backoffs, locks, active } = pendingOf(world, node);
  // Update the status of the operation's locks. Unless the error is `txnNotFound`, the operation is now waiting for the
  // cluster, not for a lock.
  const lockStatus = kind === 'txnNotFound' ? 'no-primary' : null;
  if (locks.some(({ by }) => by.op === op))
    updatePending(world, at, node, {
      locks: locks.map((lock) => (lock.by.op === op ? { ...lock, found: lockStatus } : lock)),
    });
  if (lockStatus !== null) return;
  const failedCall = calls.find(
    (call) =>
      'node' in error &&
      call.op === op &&
      (kind === 'pdRPC' ? call.request === null : call.to === error.node),
  );
  if (failedCall === undefined && active?.at !== at) return;
  updatePending(world, at, node, {
    calls: calls.filter((call) => call !== failedCall),
    backoffs: [...backoffs, { op, until: at + microsOf(waitMs) }],
  });
}
