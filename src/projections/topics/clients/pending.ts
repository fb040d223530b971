// Relates a client's pending calls to the locks in its way.

import type { NodeId } from '../../../tikv/ids.ts';
import { keysOf } from '../../../tikv/txn/request.ts';
import type { LockInWay, Pending, PendingCall } from '../../state/clients.ts';
import type { World } from '../../state/world.ts';

const NOTHING: Pending = { calls: [], backoffs: [], locks: [], active: null };

export const pendingOf = (world: World, client: NodeId): Pending =>
  world.clients[client]?.pending ?? NOTHING;

/** Whether the call is an attempt at the locked key, by the operation that met the lock. */
export function asksFor({ op, request }: PendingCall, { by, key }: LockInWay): boolean {
  if (request === null || op !== by.op) return false;
  switch (request.type) {
    case 'get':
      return request.key === key;
    case 'batch-get':
      return request.keys.includes(key);
    case 'scan':
      return true;
    case 'prewrite':
    case 'acquire-pessimistic-lock':
      return keysOf(request).includes(key);
    default:
      return false;
  }
}

/** Whether the call only finds out if the lock is still there, or if its transaction still runs. */
export const polls = (call: PendingCall, lock: LockInWay): boolean =>
  call.request?.type === 'check-txn-status'
    ? call.request.lockTs === lock.lockTs
    : asksFor(call, lock);
