// Finds a safe moment to issue the next step while pessimistic transactions are waiting for locks. A store times out each
// waiter periodically, and the deadlock detector forgets the waiter until it retries. If a step closed a cycle during
// that gap, the wrong transaction would become the deadlock victim.

import type { Micros } from '../../../tikv/ids.ts';
import { WAIT_FOR_LOCK_TIMEOUT } from '../../../tikv/txn/lock-wait-timeout.ts';
import type { BlockingLock } from '../../state/clients.ts';
import type { Flight } from '../../state/messages.ts';
import { defaultTiming, type World } from '../../state/world.ts';

/** The approximate number of one-way trips that a new or retried request needs to reach a lock queue. */
const TRIPS_TO_QUEUE = 10;

/** Checks that every waiter is queued, is known to the deadlock detector, and will stay queued until another step can arrive. */
export function areQueuesSteady(world: World, locks: readonly BlockingLock[]): boolean {
  const ages = locks.flatMap(({ queuedAt }) => (queuedAt === null ? [] : world.at - queuedAt));
  if (ages.length === 0) return true;
  if (world.flights.some((flight) => isDetecting(world, flight)) || hasCycle(locks)) return false;
  const oldest = Math.max(...ages);
  if (oldest <= WAIT_FOR_LOCK_TIMEOUT / 2) return true;
  // Waiters with staggered timeouts are never all freshly queued, so settle for a moment just after one has requeued.
  const trip = slowestTrip(world, locks);
  const round = WAIT_FOR_LOCK_TIMEOUT + TRIPS_TO_QUEUE * trip;
  const newest = Math.min(...ages);
  return newest <= trip + FRESH_FOR && oldest - newest <= round - round / ages.length;
}

/** How long after a waiter has requeued, in addition to one network trip, it still counts as freshly queued. */
const FRESH_FOR: Micros = 60_000;

function slowestTrip(world: World, locks: readonly BlockingLock[]): Micros {
  const links = Object.values(world.links).filter(({ to }) => locks.some(({ by }) => by.to === to));
  return Math.max(defaultTiming(world).latency, ...links.map(({ latency }) => latency));
}

/** Checks whether a message is part of deadlock detection, including a store's Region lookups to find the detector. */
function isDetecting({ clients }: World, { message, from, to, arrivesAt }: Flight): boolean {
  if (arrivesAt === null || from in clients || to in clients) return false;
  if (message.type === 'pd-request') return message.call.type === 'get-region';
  if (message.type === 'pd-response') return message.answer.type === 'get-region';
  return message.type === 'deadlock-request' || message.type === 'deadlock-response';
}

/** Checks for an unresolved wait cycle. If the detector missed one of the waits, it finds the cycle on a later retry. */
function hasCycle(locks: readonly BlockingLock[]): boolean {
  const behindWaiters = locks.filter(({ lockTs }) =>
    locks.some(
      ({ by: { request } }) =>
        request?.type === 'acquire-pessimistic-lock' && request.startTs === lockTs,
    ),
  );
  return behindWaiters.length < locks.length ? hasCycle(behindWaiters) : locks.length > 0;
}
