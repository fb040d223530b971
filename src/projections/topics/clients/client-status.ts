// Determines whether a client is still working or is waiting for someone's next step. The simulation may pause once no
// client is working.

import type { Bytes } from '../../../base/bytes.ts';
import type { CommitStep } from '../../../tikv/client/commit-step.ts';
import { isLoadOp } from '../../../tikv/client/load-runner.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { keysOf } from '../../../tikv/txn/request.ts';
import type { BlockingLock, Operation } from '../../state/clients.ts';
import type { World } from '../../state/world.ts';
import { isAlive } from '../cluster/selectors.ts';
import { leaderOfKey, versionsOfKey } from '../transactions/key-lookup.ts';
import { expiryOf, txnOf } from '../transactions/transaction.ts';
import { areQueuesSteady } from './lock-queues.ts';
import { pendingOf, polls } from './pending.ts';

export type ClientStatus =
  | { readonly type: 'idle' | 'down' | 'busy' }
  | { readonly type: 'held'; readonly startTs: number; readonly step: CommitStep }
  | { readonly type: 'blocked'; readonly key: Bytes; readonly lockTs: number };

/** Returns a client's status. A client that is only polling a lock counts as `blocked`, not `busy`. */
export function clientStatus(world: World, client: NodeId): ClientStatus {
  if (!isAlive(world, client)) return { type: 'down' };
  if (busyOperations(world, client).length > 0 || hasWorkPending(world, client))
    return { type: 'busy' };
  const [lock] = blockingLocks(world, client);
  if (lock !== undefined) return { type: 'blocked', key: lock.key, lockTs: lock.lockTs };
  const pausedTxn = world.transactions.list.findLast((txn) => txn.client === client && txn.heldAt);
  return pausedTxn?.heldAt
    ? { type: 'held', startTs: pausedTxn.startTs, step: pausedTxn.heldAt }
    : { type: 'idle' };
}

/**
 * Checks whether all clients are idle or blocked, so that only the user's next step or a lock's expiry can change their
 * results. Operations in `ignored` do not count.
 */
export function isSettled(world: World, ignored: ReadonlySet<number> = NO_OPS): boolean {
  const clients = Object.keys(world.clients);
  const isBusy = (client: NodeId): boolean =>
    busyOperations(world, client).some(({ op }) => !ignored.has(op)) ||
    hasWorkPending(world, client, ignored);
  if (clients.some(isBusy)) return false;
  const locks = clients
    .flatMap((client) => blockingLocks(world, client))
    .filter(({ by }) => !ignored.has(by.op));
  return !locks.some((lock) => mayMeetConflict(world, lock)) && areQueuesSteady(world, locks);
}

const NO_OPS: ReadonlySet<number> = new Set();

/** Returns the open operations that can make progress: not paused, not blocked by a lock, and not queued behind one that is. */
export function busyOperations(world: World, client: NodeId): Operation[] {
  const open = world.clients[client]?.open.filter(({ op }) => !isLoadOp(op)) ?? [];
  if (open.length === 0) return [];
  const txn = world.transactions.list.findLast((each) => each.client === client);
  const { locks } = pendingOf(world, client);
  const busy: Operation[] = [];
  for (const operation of open) {
    const isStatement = txn?.endedAt === null && txn.lastOp === operation.op;
    const encountered = locks.filter(({ by }) => by.op === operation.op);
    const isWaiting =
      encountered.length > 0
        ? encountered.every((lock) => blocks(world, lock))
        : isStatement && txn.heldAt;
    if (!isWaiting) busy.push(operation);
    else if (isStatement) break;
  }
  return busy;
}

function blockingLocks(world: World, client: NodeId): BlockingLock[] {
  const open = world.clients[client]?.open ?? [];
  return pendingOf(world, client).locks.filter(({ by }) => open.some(({ op }) => op === by.op));
}

/** Checks for a pending call or backoff that does more than poll a lock, such as the commit of a secondary key. */
export function hasWorkPending(
  world: World,
  client: NodeId,
  ignored: ReadonlySet<number> = NO_OPS,
): boolean {
  const { calls, backoffs, locks } = pendingOf(world, client);
  const counted = calls.filter(
    (call) => call.timesOutAt >= world.at && !locks.some((lock) => polls(call, lock)),
  );
  const sleeps = isAlive(world, client) ? backoffs.filter(({ until }) => until > world.at) : [];
  return [...counted, ...sleeps].some(({ op }) => !ignored.has(op));
}

/** Checks whether a waiter's next attempt would be blocked by the same lock. As in the client, the primary's state decides. */
function blocks(world: World, { key, lockTs, found, by }: BlockingLock): boolean {
  const lock = versionsOfKey(world, key)?.lock;
  if (found === null || lock?.startTs !== lockTs || !isAlive(world, by.to)) return false;
  // A lock held by a generated workload does not count as blocking, because that transaction finishes by itself.
  const holder = txnOf(world, lockTs);
  if (holder?.endedAt === null && isLoadOp(holder.lastOp)) return false;
  if (leaderOfKey(world, lock.primary) === null) return false;
  const primary = versionsOfKey(world, lock.primary);
  if (primary?.lock?.startTs === lockTs)
    return found === 'alive' && expiryOf(world, primary.lock) > world.at;
  const isDecided = primary?.writes.some(({ startTs }) => startTs === lockTs) === true;
  return !isDecided && expiryOf(world, lock) > world.at;
}

/** Checks whether a blocked prewrite may fail on its next attempt, because another of its keys has changed since it was sent. */
function mayMeetConflict(world: World, { key, by: { request, sentAt } }: BlockingLock): boolean {
  if (request?.type !== 'prewrite') return false;
  return keysOf(request).some(
    (other) => other !== key && (versionsOfKey(world, other)?.changedAt ?? 0) > sentAt,
  );
}
